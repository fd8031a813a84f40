import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, request } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { WebSocket } from "ws";
import { CONSOLE_PATHS } from "../../../generated/gateway/console-paths.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { ROUTES } from "../../../generated/gateway/routes.ts";
import { SOCKETS } from "../../../generated/gateway/sockets.ts";
import type { PairedDevicePage } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { landingAgents, landingClient } from "../../repositories/landings/testing/test-landings.ts";
import { ProcessesService } from "../../sessions/processes/processes-service.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { answerTo, HttpClient } from "../../transports/acp/transport/testing/http-client.ts";
import { OperationPipeline } from "../../transports/rest/operation-pipeline.ts";
import { TestPushService } from "../notifications/testing/push-service.ts";
import { startTunnel, stubPrograms } from "./testing/test-tunnel.ts";

const env = { OWNER_ONLY: "true" };
const DEVICES = "/api/v1/paired-devices";
const ALL_SOCKETS = [...Object.values(SOCKETS), "/socket.io/?EIO=4&transport=websocket"];
const UPGRADE = { connection: "Upgrade", upgrade: "websocket", "sec-websocket-version": "13", "sec-websocket-key": `${"A".repeat(22)}==` };
const PAGES = [...CONSOLE_PATHS, "/", "/docs", "/favicon.ico", "/service-worker.js", "/assets/x", "/socket.io/?EIO=4&transport=polling"];

async function start(options: TestGatewayOptions = {}) {
  const gateway = await startTestGateway({ env, ...options });
  const tunnel = await startTunnel(gateway);
  /** Sends a request as a tunnel does that replaces `Host`. */
  const send = async (method: string, path: string, headers: Record<string, string> = {}, body?: object) => {
    const target = { host: "127.0.0.1", port: tunnel.route.port, method, path };
    const sent = request({ ...target, headers: { "content-type": "application/json", ...headers } }).end(JSON.stringify(body));
    const [response] = (await Promise.race([once(sent, "response"), once(sent, "upgrade")])) as [IncomingMessage];
    return `${response.statusCode} ${await text(response)}`;
  };
  const list = async () => ((await (await gateway.request("GET", DEVICES)).json()) as PairedDevicePage).items;
  const revokeFirst = async () => (await gateway.request("DELETE", `${DEVICES}/${(await list())[0]?.id}`)).status;
  return { ...tunnel, gateway, send, list, revokeFirst };
}

testWith("Linux")("an unpaired and a revoked device get nothing from any route or socket, even with the owner's keys", async () => {
  const { gateway, pair, send, revokeFirst } = await start();
  const revoked = await pair();
  expect(await send("GET", "/health", { cookie: revoked })).toMatch(/^200/);
  await revokeFirst();
  const ownerKey = (await readFile(join(gateway.dataDir, "owner-key"), "utf8")).trim();
  const { paths } = JSON.parse(await readFile(new URL("../../../generated/openapi/gateway.json", import.meta.url), "utf8"));
  const routes = Object.entries<object>(paths).flatMap(([path, item]) => Object.keys(item).map((method) => ({ method, path })));
  expect(routes.length).toBeGreaterThan(ROUTES.length);
  routes.push(...[...PAGES, `/?key=${ownerKey}`].map((path) => ({ method: "get", path })));
  routes.push(...["get", "post", "delete", "options"].map((method) => ({ method, path: SOCKETS.acp })));
  for (const headers of [{ cookie: `owner-key=${ownerKey}`, authorization: "Bearer any" }, { cookie: revoked }]) {
    for (const { method, path } of routes) {
      expect(await send(method, path.replace(/[{}]/g, ""), headers), path).toMatch(method === "head" ? /^403/ : /^403 .*not paired/);
    }
    for (const path of ALL_SOCKETS) expect(await send("GET", path, { ...headers, ...UPGRADE }), path).toMatch(/^403 .*not paired/);
    expect(await send("GET", "/", { ...headers, host: "preview.localhost" })).toMatch(/^403 .*not paired/);
    expect(await send("GET", "/pair/../health", headers)).toMatch(/^403/);
  }
});

testWith("Linux")("a link needs HTTPS, survives previews, and works once, for five minutes", async () => {
  let time = Date.now();
  const { gateway, url, create, newLink, list } = await start({ now: () => time });
  for (const bad of [gateway.url, `${url}/path`, "nonsense"]) expect(await create({ url: bad })).toMatchObject({ code: "INVALID_MESSAGE" });
  const [link, late] = [await newLink(), await newLink()];
  time += LIMITS.pairingTime - 1;
  for (const method of ["GET", "HEAD"]) expect((await fetch(link, { method })).status).toBe(200);
  const post = (to: string, origin = url) => fetch(to, { method: "POST", redirect: "manual", headers: { origin } });
  expect((await post(link, "https://other.example")).status).toBe(403);
  const cookies = (await Promise.all([post(link), post(link)])).flatMap(({ headers }) => headers.getSetCookie());
  expect(cookies).toEqual([expect.stringMatching(/^__Host-.*; Secure; HttpOnly; SameSite=Lax$/)]);
  expect(await readFile(join(gateway.dataDir, "paired-devices.json"), "utf8")).not.toContain(cookies[0]?.split(/[=;]/)[1]);
  time++;
  expect((await post(late)).status).toBe(403);
  expect(await list()).toMatchObject([{ origin: url }]);
});

testWith("Linux")("other sites cannot use the cookie, and the device cannot give out access", async () => {
  const allowed = "http://localhost:3000";
  const { url, pair, send } = await start({ env: { ...env, ALLOWED_ORIGINS: allowed } });
  const cookie = await pair();
  const sites = [
    ...["https://other.example", "https://localhost:1", url.replace("https", "http"), allowed, "null"].map((origin) => ({ origin })),
    ...["same-site", "cross-site"].map((site) => ({ "sec-fetch-site": site, "sec-fetch-dest": "iframe" })),
  ];
  for (const site of sites) {
    expect(await send("GET", "/api/v1/sessions", { cookie, ...site })).toMatch(/^403/);
    for (const path of ALL_SOCKETS) expect(await send("GET", path, { cookie, ...site, ...UPGRADE })).toMatch(/^403/);
  }
  expect(await send("GET", "/", { cookie, "sec-fetch-site": "cross-site", "sec-fetch-dest": "document" })).toMatch(/^200/);
  const lasting = [
    "PairedDevices.createLink",
    "ApiKeys.create",
    "ApiKeys.rotate",
    "RoomTokens.create",
    "Invitations.create",
    "Webhooks.create",
  ];
  for (const name of [...lasting, "Notifications.replace"]) {
    const { method = "", path = "" } = ROUTES.find(({ operation }) => operation === name) ?? {};
    expect(await send(method, path, { cookie }, { webhookUrl: "https://hooks.example" }), name).toMatch(/^403 .*cannot give out access/);
  }
  expect(await send("PUT", "/api/v1/me/notifications", { cookie }, {})).toMatch(/^200/);
  const prefer = (notifications: object) => send("PATCH", "/api/v1/me/preferences", { cookie }, { preferences: { notifications } });
  expect(await prefer({ webhookUrl: "https://hooks.example" })).toMatch(/^403 .*cannot give out access/);
  expect(await prefer({ timeZone: "UTC" })).toMatch(/^200/);
  expect(await send("POST", "/api/v1/sessions/x/previews", { cookie }, {})).toMatch(/^403 .*Previews are unavailable/);
});

testWith("Linux")("the sockets of a device know it, also after it has authenticated again", async () => {
  const { gateway, route, pair, list } = await start();
  const [cookie, tunnelled] = [await pair(), `http://127.0.0.1:${route.port}`];
  const write = { scope: "user", key: "notifications", value: { webhookUrl: "https://hooks.example" } };
  const device = await RawClient.open(tunnelled, { cookie });
  await device.result("initialize", { protocolVersion: 1 });
  expect(await device.refusal("config/set", write)).toBe("FORBIDDEN");
  await device.result("authenticate", { methodId: "token", _meta: { token: "any" } });
  expect(await device.refusal("config/batch", { operations: [{ op: "set", ...write }] })).toBe("FORBIDDEN");
  await device.result("config/set", { ...write, value: { timeZone: "UTC" } });
  await (await RawClient.initialized(gateway.url)).result("config/set", write);

  // `admit` keeps a device from the terminal of an agent.
  const admit = vi.spyOn(ProcessesService.prototype, "admit");
  onTestFinished(() => admit.mockRestore());
  const sessionId = await (await gateway.connect()).createSession();
  const socket = new WebSocket(`${tunnelled}${SOCKETS.ws}`, { headers: { cookie } });
  await once(socket, "open");
  // A rejected room token leaves the connection without a member.
  for (const token of ["dimrt.invalid", "any"]) socket.send(JSON.stringify({ type: "authenticate", token }));
  socket.send(JSON.stringify({ type: "write_process", sessionId, processId: sessionId, data: "a" }));
  await expect.poll(() => admit.mock.calls.map(([, call]) => call.membership.pairedDeviceId)).toEqual([(await list())[0]?.id]);
  socket.close();
});

testWith("Linux")("ACP over HTTP and the tools of MCP know the device too", async () => {
  const { gateway, route, pair, send, list } = await start();
  const cookie = await pair();
  const write = { scope: "user", key: "notifications", value: { webhookUrl: "https://hooks.example" } };
  const open = async (url: string, headers = {}) => {
    const client = await HttpClient.open({ url }, undefined, headers);
    const stream = await client.stream();
    let id = 0;
    return async (method: string, params: object) => {
      await client.send({ id: ++id, method, params });
      return JSON.stringify(await answerTo(stream, id));
    };
  };
  const device = await open(`http://127.0.0.1:${route.port}`, { cookie });
  expect(await device("config/set", write)).toContain("cannot give out access");
  expect(await device("authenticate", { methodId: "token", _meta: { token: "any" } })).toContain('"result"');
  expect(await device("config/set", write)).toContain("cannot give out access");
  expect(await (await open(gateway.url))("config/set", write)).toContain('"result"');

  // No tool has an endpoint that is closed to devices, so only the pipeline, which checks that, shows the difference.
  const deviceId = (await list())[0]?.id;
  const handle = vi.spyOn(OperationPipeline.prototype, "handle");
  onTestFinished(() => handle.mockRestore());
  const call = { jsonrpc: "2.0", id: 1, method: "tools/call", params: { name: "list_sessions" } };
  expect(await send("POST", "/api/v1/mcp", { cookie }, call)).toMatch(/^200 .*"isError":false/);
  expect(handle.mock.lastCall).toMatchObject([{ operation: "Sessions.list" }, {}, { pairedDeviceId: deviceId }, expect.anything()]);
});

testWith("Linux")("revoking closes the connections and ends the push messages of that device only", async () => {
  const { gateway, url, route, pair, send, list, revokeFirst } = await start({ config: { webhookNetworks: ["127.0.0.1"] } });
  const sessionId = await (await gateway.connect()).createSession();
  const connect = async (name: string) => {
    const [headers, push] = [{ cookie: await pair(), origin: url }, await TestPushService.start()];
    expect(await send("PUT", `/api/v1/me/devices/${name}`, headers, { name, pushToken: push.token })).toMatch(/^201/);
    const sockets = ALL_SOCKETS.map((path) => new WebSocket(`ws://127.0.0.1:${route.port}${path}`, { headers }));
    await Promise.all(sockets.map((socket) => once(socket, "open")));
    return { headers, push, sockets };
  };
  const [lost, kept] = [await connect("lost"), await connect("kept")];
  const notify = () => gateway.request("POST", "/api/v1/me/notifications/test", { body: { channel: "push" } });
  await notify();
  const events = await fetch(`${url}/api/v1/sessions/${sessionId}/events`, { headers: { ...lost.headers, accept: "text/event-stream" } });
  await Promise.all([expect(events.text()).rejects.toThrow(), ...lost.sockets.map((socket) => once(socket, "close")), revokeFirst()]);
  await notify();
  expect([lost.push.received.length, kept.push.received.length]).toEqual([1, 2]);
  const [, claims = ""] = String(kept.push.received[0]?.headers.authorization).split(".");
  expect(JSON.parse(Buffer.from(claims, "base64url").toString()).sub).toBe(url);
  for (const socket of kept.sockets) expect(socket.readyState).toBe(WebSocket.OPEN);

  // A revocation that cannot be stored fails, and can be repeated.
  await mkdir(join(gateway.dataDir, "paired-devices.json.new"));
  expect(await revokeFirst()).toBe(500);
  expect(await list()).toHaveLength(1);
});

testWith("Linux")("revoking stops the turns, terminals, landings and automations of that device only", async () => {
  const agents = new ScriptedAgents();
  agents.catalogue.add(landingAgents({ outlivesGateway: false }));
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const { gateway, pair, send, revokeFirst } = await start({ catalogue: agents.catalogue, config });
  const [lost, kept] = [await pair(), await pair()];
  const read = async (path: string) => (await gateway.request("GET", `/api/v1/${path}`)).json();
  const postAs = async (cookie: string, path: string, body: object) => {
    const response = await send("POST", `/api/v1/${path}`, { cookie }, body);
    expect(response).toMatch(/^2/);
    return JSON.parse(response.slice(4));
  };
  const session = `sessions/${await (await gateway.connect()).createSession("scripted")}`;
  const startWork = async (cookie: string) => ({
    turn: await postAs(cookie, `${session}/turns`, { text: "Work", whenBusy: "queue" }),
    terminal: await postAs(cookie, `${session}/processes`, { command: "sleep 60" }),
    automation: await postAs(cookie, "automations", { name: "Daily", prompt: "Work", triggers: [{ type: "webhook", scheme: "none" }] }),
  });
  const [stopped, running] = [await startWork(lost), await startWork(kept)];
  await postAs(lost, `${session}/turns`, { text: "More", whenBusy: "queue" });
  await agents.next();
  const { post, work } = landingClient(gateway);
  const repository = await post("/repositories", { kind: "folder", location: await createRepository({ a: "" }), testCommand: "sleep 60" });
  const changed = `sessions/${await work(repository.id, "echo more > a")}`;
  const landing = await postAs(lost, `${changed}/landings`, { tree: ((await read(`${changed}/changes`)) as { to: string }).to });

  expect(await revokeFirst()).toBe(204);
  expect(await read(`${session}/processes`)).toMatchObject({ items: [{ id: running.terminal.id }] });
  expect(await read(`automations/${stopped.automation.id}`)).toMatchObject({
    state: "paused",
    problem: expect.stringContaining("revoked"),
  });
  expect(await read(`automations/${running.automation.id}`)).toMatchObject({ state: "active" });
  await expect.poll(() => read(`${changed}/landings/${landing.id}`)).toMatchObject({ state: "stopped" });
  await agents.next();
  expect(await read(`${session}/queue`)).toEqual({ items: [] });
  expect(await read("activity")).toMatchObject({
    items: expect.arrayContaining([expect.objectContaining({ activeTurn: expect.objectContaining({ turnId: running.turn.turnId }) })]),
  });
});

testWith("Linux")("revoking cancels a run whose step the device has approved", async () => {
  const { gateway, pair, send, revokeFirst } = await start();
  const cookie = await pair();
  const call = async (method: string, path: string, body?: object) =>
    (await gateway.request(method, `/api/v1/${path}`, { body })).json() as Promise<{ id: string }>;
  const steps = ["first", "second"].map((name) => ({ name, type: "approval", question: "Continue?" }));
  const automation = await call("POST", "automations", { name: "Release", steps });
  const run = `automation-runs/${(await call("POST", `automations/${automation.id}/run`)).id}`;
  await expect.poll(() => call("GET", run)).toMatchObject({ status: "waiting" });
  expect(await send("POST", `/api/v1/${run}/steps/first/decide`, { cookie }, { approved: true })).toMatch(/^200/);
  await expect.poll(() => call("GET", run)).toMatchObject({ status: "waiting", steps: [{}, { status: "waiting" }] });

  expect(await revokeFirst()).toBe(204);
  expect(await call("GET", run)).toMatchObject({ status: "cancelled" });
});

testWith("Linux")("devices, revocations and the port survive a restart, and Tailscale follows a changed port", async () => {
  const { gateway, url, route, bin, create, pair, send, revokeFirst } = await start();
  const { host, port } = new URL(url);
  const serve = { TCP: { [port]: { HTTPS: true } }, Web: { [host]: { Handlers: { "/": { Proxy: `http://127.0.0.1:${route.port}` } } } } };
  await writeFile(join(bin, "state.json"), JSON.stringify({ status: { BackendState: "Running", CertDomains: ["localhost"] }, serve }));
  // Tailscale reports a route that leads elsewhere.
  const devicePort = route.port;
  route.port = gateway.app.address.port;
  expect((await create({})).detail).toContain("does not lead to the port for paired devices");
  route.port = devicePort;
  expect((await create({})).link).toContain(`${url}/pair/`);
  const cookies = [await pair(), await pair()];
  const statuses = () => Promise.all(cookies.map(async (cookie) => (await send("GET", "/api/v1/me", { cookie })).slice(0, 3)));
  await revokeFirst();
  await gateway.close();
  const second = await startTestGateway({ env, dataDir: gateway.dataDir });
  expect(await statuses()).toEqual(["403", "200"]);
  await second.close();

  const other = createServer().listen(route.port, "127.0.0.1");
  onTestFinished(() => void other.close());
  await once(other, "listening");
  await startTestGateway({ env, dataDir: gateway.dataDir });
  const storedPort = async () => JSON.parse(await readFile(join(gateway.dataDir, "paired-devices.json"), "utf8")).port;
  await expect.poll(storedPort).not.toBe(route.port);
  route.port = await storedPort();
  expect(JSON.parse(await readFile(join(bin, "state.json"), "utf8")).serve.Web[host].Handlers["/"].Proxy).toContain(`:${route.port}`);
  expect(await statuses()).toEqual(["403", "200"]);
});

testWith("Linux")("with a paired device, the machine stays awake during a turn and a landing", async () => {
  const intervals = vi.spyOn(globalThis, "setInterval");
  onTestFinished(() => intervals.mockRestore());
  const agents = new ScriptedAgents();
  agents.catalogue.add(landingAgents({ outlivesGateway: false }));
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const { gateway, bin, pair } = await start({ catalogue: agents.catalogue, config });
  const sleep = async () => {
    for (const [check, ms] of intervals.mock.calls) if (ms === 20_000) await check();
    return readFile(join(bin, "sleep"), "utf8");
  };
  await pair();
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.request({ type: "run_turn", sessionId, text: "Work" }, "ack");
  const turn = await agents.next();
  await expect.poll(sleep).toBe("awake\n");
  turn.succeed();
  await expect.poll(sleep).toBe("allowed\n");

  const { post, work, land, stop } = landingClient(gateway);
  const repository = await post("/repositories", { kind: "folder", location: await createRepository({ a: "" }), testCommand: "sleep 60" });
  const changed = await work(repository.id, "echo more > a");
  await land(changed);
  await expect.poll(sleep).toBe("awake\n");
  await stop(changed);
  await expect.poll(sleep).toBe("allowed\n");
  await land(changed, { after: [await work(repository.id, "echo other > b")] });
  // The second check sees a program that the first one has started.
  await sleep();
  expect(await sleep()).toBe("allowed\n");
});

testWith("Linux")("a tunnel to the main port gets the advice to pair, and one that is allowed works with a warning", async () => {
  const lines: string[] = [];
  const origins = { ALLOWED_ORIGINS: "https://old.example,http://localhost:3000" };
  const { gateway, route, send } = await start({ env: { ...env, ...origins }, logLevel: "warn", logTo: (line) => lines.push(line) });
  route.port = gateway.app.address.port;
  expect(lines.filter((line) => line.includes("may be a tunnel"))).toEqual([expect.stringContaining("old.example")]);
  expect(await send("GET", "/health", { host: "old.example" })).toMatch(/^200/);
  for (const headers of [{ host: "new.example" }, { origin: "https://new.example" }]) {
    expect(await send("GET", "/health", headers)).toMatch(/^403 (?!.*ALLOWED_ORIGINS).*diminuendo pair/);
  }
});

test("only a user's own gateway pairs devices", async () => {
  await stubPrograms();
  const response = await (await startTestGateway()).request("POST", `${DEVICES}/links`, { body: {} });
  expect(await response.json()).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("sign in instead") });
});
