import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { createServer as createHttpServer, type RequestListener } from "node:http";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { type AgentEvent, NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { testIsolation } from "../testing/test-sandbox.ts";
import { serverFetch } from "./server-fetch.ts";
import { SessionNetwork, type SessionNetworkOptions } from "./session-network.ts";

async function listen(server: Server): Promise<number> {
  onTestFinished(() => void server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/** Answers with the request that it has received. */
const mirror: RequestListener = async (request, response) => {
  response.end(JSON.stringify({ url: request.url, headers: request.headers, body: await text(request) }));
};

/** Answers only after the client has ended its direction. */
const lateEcho = () => createServer({ allowHalfOpen: true }, (socket) => void readAll(socket).then((all) => socket.end(`got ${all}`)));

async function readAll(socket: Socket): Promise<string> {
  let all = "";
  await once(
    socket.on("data", (chunk) => (all += chunk)),
    "end",
  );
  return all;
}

/** Opens a network without a sandbox: each port inside is another one of this machine. Only `site.example` is known. */
async function openNetwork(hosts: string[], options: Partial<SessionNetworkOptions> = {}) {
  const events: AgentEvent[] = [];
  const ports = new Map<number, number>();
  const network = new SessionNetwork({
    entry: undefined,
    isolation: testIsolation({ hosts }),
    launchSettings: NO_LAUNCH_SETTINGS,
    gateway: {},
    resolve: async (host) => (host === "site.example" ? [{ address: "127.0.0.1", family: 4 }] : []),
    report: (event) => void events.push(event),
    warn: () => undefined,
    ...options,
  });
  onTestFinished(() => network.close());
  await network.open({
    pid: 0,
    network: "another launcher",
    kill: async () => undefined,
    listen: async (port, accept) => ports.set(port, await listen(createServer({ allowHalfOpen: true }, accept))).get(port) ?? 0,
  });
  const open = (port = 0) => connect({ host: "127.0.0.1", port: ports.get(port) ?? expect.unreachable(), allowHalfOpen: true });
  const send = (bytes: string) => {
    const socket = open();
    socket.write(bytes);
    return readAll(socket);
  };
  return { network, events, open, send };
}

test("a tunnel leads to the address that was checked, and its directions end independently", async () => {
  const port = await listen(lateEcho());
  const { open } = await openNetwork(["site.example", `127.0.0.1:${port}`]);
  const answer = await readAll(open().end(`CONNECT site.example:${port} HTTP/1.1\r\n\r\nearly`));
  expect(answer).toBe("HTTP/1.1 200 Connection established\r\n\r\ngot early");
});

test("a plain request keeps its path and the end of its body, and loses the headers of its connection", async () => {
  const port = await listen(createHttpServer(mirror));
  const { send } = await openNetwork(["site.example", `127.0.0.1:${port}`]);
  const headers = "Host: other.example\r\nConnection: x-hop, content-length\r\nX-Hop: 1\r\nProxy-Authorization: a\r\nContent-Length: 2";
  const answer = await send(`GET http://site.example:${port}/a/../%2f?b HTTP/1.0\r\n${headers}\r\n\r\nhi`);
  expect(JSON.parse(answer.split("\r\n\r\n")[1] ?? "")).toEqual({
    url: "/a/../%2f?b",
    headers: { host: `site.example:${port}`, "content-length": "2", connection: "close" },
    body: "hi",
  });
});

test("an upgrade becomes a tunnel only if the server agrees", async () => {
  const server = createHttpServer().on("upgrade", ({ url }, socket) => {
    if (url === "/no") return void socket.end("HTTP/1.1 426 No\r\nContent-Length: 2\r\n\r\nno");
    socket.write("HTTP/1.1 101 Yes\r\nConnection: upgrade\r\nUpgrade: echo\r\n\r\nhello ");
    socket.once("data", (data) => socket.end(data));
  });
  const port = await listen(server);
  const { send } = await openNetwork([`127.0.0.1:${port}`]);
  const upgrade = (path: string) => send(`GET ws://127.0.0.1:${port}${path} HTTP/1.1\r\nConnection: upgrade\r\nUpgrade: echo\r\n\r\nearly`);
  expect(await upgrade("/")).toMatch(/^HTTP\/1.1 101 Yes\r\n.*upgrade: echo\r\n\r\nhello early$/s);
  expect(await upgrade("/no")).toMatch(/^HTTP\/1.1 426 No\r\n.*\r\n\r\nno$/s);
});

test("the program and the session learn the same about a rejected host, unless it is the agent's telemetry", async () => {
  const { send, events } = await openNetwork(["none"], { entry: { runtime: "acp", command: "codex-acp" } });
  const description = "The operator can permit it with SANDBOX_HOSTS=site.example";
  for (const line of ["CONNECT site.example:443", "GET http://site.example"]) {
    expect(await send(`${line} HTTP/1.1\r\n\r\n`)).toMatch(new RegExp(`^HTTP/1.1 403 .*${description}\n$`, "s"));
  }
  expect(await send("CONNECT ab.chatgpt.com:443 HTTP/1.1\r\n\r\n")).toContain(" 403 ");
  const notice = { type: "agent.notice", code: "HOST_NOT_PERMITTED", description };
  expect(events).toMatchObject(["site.example:443", "site.example:80"].map((host) => ({ ...notice, host })));
});

test("the rejection of a host that the agent reaches through the key proxy is logged and withheld", async () => {
  const [withhold, warn] = [vi.fn(), vi.fn()];
  const { send, events } = await openNetwork(["none"], { proxiedHosts: ["site.example"], withhold, warn });
  expect(await send("CONNECT site.example:443 HTTP/1.1\r\n\r\n")).toContain(" 403 ");
  expect(events).toEqual([]);
  expect(withhold.mock.calls).toMatchObject([[{ code: "HOST_NOT_PERMITTED", host: "site.example:443" }]]);
  expect(warn.mock.calls).toEqual([["sandbox rejected a host", { host: "site.example:443" }]]);
});

test.each([
  ["GET / HTTP/1.1", 400],
  ["GET ftp://site.example/ HTTP/1.1", 400],
  ["CONNECT site.example HTTP/1.1", 400],
  ["CONNECT site.example:70000 HTTP/1.1", 400],
  ["nonsense", 400],
  ["CONNECT unknown.example:443 HTTP/1.1", 502],
])("%s is answered with %i", async (line, status) => {
  const { send, events } = await openNetwork(["unknown.example"]);
  expect(await send(`${line}\r\n\r\n`)).toMatch(`HTTP/1.1 ${status} `);
  expect(events).toEqual([]);
});

test("the operator's proxy gets its credentials and names that only it knows, and its rejections are explained", async () => {
  const authorization = `Basic ${Buffer.from("me:p@ss").toString("base64")}`;
  const proxy = createHttpServer(mirror).on("connect", ({ url, headers }, socket) => {
    socket.end(url === "far.example:443" ? `HTTP/1.1 200 OK\r\n\r\n${headers["proxy-authorization"]}` : "HTTP/1.1 407 No\r\n\r\n");
  });
  const address = `http://me:p%40ss@127.0.0.1:${await listen(proxy)}`;
  const entry = { runtime: "acp" as const, command: "agent", env: { HTTPS_PROXY: address } };
  const { send } = await openNetwork(["far.example"], { entry, gateway: { http_proxy: address } });
  expect(await send("CONNECT far.example:443 HTTP/1.1\r\n\r\n")).toBe(`HTTP/1.1 200 Connection established\r\n\r\n${authorization}`);
  expect(await send("CONNECT far.example:22 HTTP/1.1\r\n\r\n")).toMatch(
    / 502 .*proxy rejects the connection to far.example:22 \(HTTP 407\)/s,
  );
  const plain = await send("GET http://far.example/a HTTP/1.1\r\n\r\n");
  expect(JSON.parse(plain.split("\r\n\r\n")[1] ?? "")).toMatchObject({
    url: "http://far.example/a",
    headers: { host: "far.example", "proxy-authorization": authorization },
  });
});

test("a request that a program abandons leaves no connection to the operator's proxy", async () => {
  const silent = createServer();
  const { open } = await openNetwork(["far.example"], { gateway: { https_proxy: `http://127.0.0.1:${await listen(silent)}` } });
  const inner = open();
  inner.write("GET https://far.example/ HTTP/1.1\r\n\r\n");
  const [outer] = (await once(silent, "connection")) as [Socket];
  const received = readAll(outer);
  await once(outer, "data");
  inner.destroy();
  expect(await received).toMatch(/^CONNECT far.example:443 /);
});

test("the relay to the git proxy follows its port, and closing ends the connections", async () => {
  const folder = await temporaryFolder();
  const [file, former, current] = [join(folder, "git-proxy"), await listen(createServer()), lateEcho()];
  await writeFile(file, JSON.stringify({ port: await listen(current) }));
  const { network, open } = await openNetwork(["none"], { launchSettings: { ...NO_LAUNCH_SETTINGS, gitProxy: { port: former, file } } });
  expect(await readAll(open(former).end("push"))).toBe("got push");

  const ended = readAll(open(former));
  await once(current, "connection");
  await network.close();
  expect(await ended).toBe("");
});

test("the gateway's own requests to MCP servers obey the session's rules", async () => {
  const url = `http://127.0.0.1:${await listen(createHttpServer(mirror))}/mcp`;
  const servers = [{ type: "http" as const, name: "a", url, headers: [] }];
  const launchSettings = { ...NO_LAUNCH_SETTINGS, isolation: testIsolation() };
  await expect(serverFetch(launchSettings, servers)(url)).rejects.toThrow("SANDBOX_HOSTS=127.0.0.1:");
  const response = await serverFetch({ ...launchSettings, networks: ["127.0.0.1"] }, servers)(url, { method: "POST", body: "hi" });
  expect(await response.json()).toMatchObject({ url: "/mcp", body: "hi" });
});
