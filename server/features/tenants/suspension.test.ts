import { expect, test } from "vitest";
import { Peer } from "../../../packages/rooms/src/testing/peer.ts";
import { GATEWAY } from "../../../spec/test/gateway-model.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { readRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { Endpoint } from "../webhooks/testing/endpoint.ts";
import { ADA, apiOf, formWith, GIL, startWithOperator } from "./testing/test-tenants.ts";

const CLOSED = [
  ["suspend", 503, "TENANT_SUSPENDED", 4503],
  ["archive", 410, "TENANT_ARCHIVED", 4410],
] as const;

test.each(CLOSED)(
  "%s: every surface rejects the tenant with %i, and other tenants notice nothing",
  async (action, status, code, closeCode) => {
    const { gateway, operator, ada, gil } = await startWithOperator();
    const { url } = gateway;
    const authorization = `Bearer ${ADA}`;
    const [socket, neighbour] = [await gateway.connect(ADA), await gateway.connect(GIL)];
    const sessionId = await socket.createSession();
    const editor = await RawClient.initialized(url, { token: ADA });
    const streams = await Promise.all(
      [`sessions/${sessionId}/events`, "journal"].map((path) =>
        SseClient.open(`${url}/api/v1/${path}`, { authorization, accept: "text/event-stream" }),
      ),
    );
    const peer = await Peer.connect(url, { token: ADA });
    const newKey = async () => apiOf(url, (await ada("POST", "api-keys", { name: "CI", permissions: ["session:read"] })).body.key);
    const [usedKey, unusedKey] = [await newKey(), await newKey()];
    await usedKey("GET", "me");
    const triggers = [{ type: "webhook", scheme: "none" }];
    const { webhookUrl } = (await ada("POST", "automations", { name: "Hook", agentType: "echo", prompt: "go", triggers })).body;
    const file = (await ada("POST", "files", formWith("a.txt", "a"))).body;
    const link = (await ada("POST", `files/${file.id}/sign`, {})).body.url;

    expect(await operator("POST", `tenants/acme/${action}`)).toMatchObject({ status: 200 });

    expect([(await socket.closed).code, (await editor.closed).code]).toEqual([closeCode, closeCode]);
    expect(socket.heard.at(-1)).toMatchObject({ type: "error", code });
    await Promise.all(streams.map(({ ended }) => ended));
    await peer.next("disconnect");
    expect(await new Peer(url, { token: ADA }).next("connect_error")).toMatchObject({ data: { code } });
    const refusal = { status, body: { code } };
    for (const { method, path } of GATEWAY.operations.filter(({ authenticated, forOperators }) => authenticated && !forOperators)) {
      expect(await ada(method, path.replace("/api/v1/", "").replace(/\{\w+\}/g, "a")), `${method} ${path}`).toMatchObject(
        method === "HEAD" ? { status } : refusal,
      );
    }
    for (const api of [usedKey, unusedKey, apiOf(url, "acme~newcomer")]) expect(await api("GET", "me")).toMatchObject(refusal);
    expect(await (await gateway.open()).ask({ type: "authenticate", token: ADA })).toMatchObject({ code });
    expect(await (await RawClient.initialized(url)).refusal("authenticate", { methodId: "token", _meta: { token: ADA } })).toBe(code);
    const post = { method: "POST", headers: { authorization, "content-type": "application/json" } };
    const initialize = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "initialize", params: { protocolVersion: 1 } });
    const others = [fetch(link), fetch(webhookUrl, { method: "POST" }), fetch(`${url}/hooks/slack/acme`, { method: "POST" })];
    for (const response of await Promise.all([...others, fetch(`${url}/acp`, { ...post, body: initialize })])) {
      expect(response.status, response.url).toBe(status);
    }
    await neighbour.createSession();
    expect(await gil("GET", "me")).toMatchObject({ status: 200 });

    await operator("POST", "tenants/acme/resume");
    await (await gateway.connect(ADA)).join(sessionId);
    for (const api of [usedKey, unusedKey]) expect(await api("GET", "me")).toMatchObject({ status: 200 });
    expect((await fetch(link)).status).toBe(200);
  },
);

test.each(["running", "restarted"])("the running turn stops, and a queued one waits until a %s gateway resumes the tenant", async (how) => {
  const agents = new ScriptedAgents();
  let { gateway, operator } = await startWithOperator({ catalogue: agents.catalogue });
  const client = await gateway.connect(ADA);
  const [sessionId, archived] = [await client.createSession("scripted"), await client.createSession("scripted")];
  await client.request({ type: "archive_session", sessionId: archived }, "session_archived");
  await client.request({ type: "run_turn", sessionId, text: "first" }, "ack");
  await agents.next();
  await client.request({ type: "run_turn", sessionId, text: "second", whenBusy: "queue" }, "ack");

  await operator("POST", "tenants/acme/suspend");
  if (how === "restarted") {
    await gateway.close();
    ({ gateway, operator } = await startWithOperator({ catalogue: agents.catalogue, dataDir: gateway.dataDir }));
    await gateway.app.opened;
    expect(await apiOf(gateway.url, ADA)("GET", "me")).toMatchObject({ status: 503 });
  }
  const rows = readRows(registryPath(gateway.dataDir, "acme"), `SELECT status, queued_turns FROM sessions WHERE id = '${sessionId}'`);
  expect([rows, agents.started]).toEqual([[{ status: "inactive", queued_turns: 1 }], 1]);

  await operator("POST", "tenants/acme/resume");
  const second = await agents.next();
  expect(second.input.text).toBe("second");
  second.complete();
  const back = await gateway.connect(ADA);
  await back.join(sessionId, { afterSeq: 0 });
  await back.next("turn_complete");
  const turnEvents = back.eventsOf(sessionId).flatMap(({ type }) => (type.startsWith("turn_") ? [type] : []));
  expect(turnEvents).toEqual(["turn_started", "turn_stopped", "turn_started", "turn_complete"]);
  expect(await back.refusal({ type: "run_turn", sessionId: archived, text: "go" })).toBe("SESSION_ARCHIVED");
});

test("a running job is interrupted without losing an attempt, and runs again when the tenant is resumed", async () => {
  const endpoint = await Endpoint.start();
  const { gateway, operator, ada } = await startWithOperator({ config: { webhookNetworks: ["127.0.0.1"] } });
  const { answer } = endpoint;
  endpoint.answer = () => undefined;
  await ada("POST", "webhooks", { url: endpoint.url, types: ["session.created"] });
  await ada("POST", "sessions", { agentType: "echo" });
  await endpoint.receive(1);

  await operator("POST", "tenants/acme/suspend");
  endpoint.answer = answer;
  // The job is due, so the runner would take it within these requests.
  for (const tenantId of ["brill", "globex"]) await operator("POST", "tenants", { id: tenantId });
  const jobs = readRows(registryPath(gateway.dataDir, "acme"), "SELECT state, attempt FROM jobs WHERE type = 'webhook.deliver'");
  expect([jobs, endpoint.received.length]).toEqual([[{ state: "queued", attempt: 0 }], 1]);

  await operator("POST", "tenants/acme/resume");
  const [first, second] = await endpoint.receive(2);
  expect(second?.headers["webhook-id"]).toBe(first?.headers["webhook-id"]);
});

test("an operator who suspends the tenant in their own token can resume it", async () => {
  const { operator } = await startWithOperator();
  await operator("GET", "me");
  expect(await operator("POST", "tenants/staff/suspend")).toMatchObject({ status: 200 });
  expect(await operator("GET", "me")).toMatchObject({ status: 503 });
  expect(await operator("POST", "tenants/staff/resume")).toMatchObject({ status: 200 });
  expect(await operator("GET", "me")).toMatchObject({ status: 200 });
});
