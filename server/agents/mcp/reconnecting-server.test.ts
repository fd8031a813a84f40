import type { McpServer } from "@agentclientprotocol/sdk";
import { createMcpHandler, Server } from "@modelcontextprotocol/server";
import { expect, onTestFinished, test } from "vitest";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { answerMcp } from "../model/testing/mcp-answers.ts";
import { NoSandbox } from "../process/no-sandbox.ts";
import { ReconnectingServer } from "./reconnecting-server.ts";

const REMOTE: McpServer = { type: "http", name: "words", url: "http://mcp.test/", headers: [] };
const JOINED = { content: [{ text: "a b" }] };

function serverWith(fetch: StreamingFetch, config = REMOTE) {
  const reasons: string[] = [];
  const place = { fetch, sandbox: new NoSandbox(), root: import.meta.dirname, environment: {} };
  const server = new ReconnectingServer(config, place, ({ reason }) => void reasons.push(reason));
  onTestFinished(() => server.close());
  return { server, reasons, join: () => server.call("join.words", { words: ["a", "b"] }, new AbortController().signal) };
}

/** Returns a server of 2025 that records the methods of requests. @param faults responses that replace the next ones, by method */
function earlierServer(faults: Record<string, Response[]>) {
  const methods: string[] = [];
  const fetch: StreamingFetch = async (_url, init) => {
    if (init?.method !== "POST") return new Response(null, { status: 405 });
    const message = JSON.parse(String(init.body));
    if (message.id === undefined) return new Response(null, { status: 202 });
    methods.push(message.method);
    return faults[message.method]?.shift() ?? Response.json(answerMcp(message), { headers: { "mcp-session-id": "1" } });
  };
  return { ...serverWith(fetch), count: (method: string) => methods.filter((one) => one === method).length };
}

const failing = (...statuses: number[]) => statuses.map((status) => new Response(null, { status }));

test("a server that has only the current version is used", async () => {
  const create = () => new Server({ name: "current", version: "1" }, { capabilities: {} });
  const handler = createMcpHandler(create, { legacy: "reject", logger: {} });
  const { server, reasons } = serverWith((url, init) => handler.fetch(new Request(url, init)));
  expect([await server.tools(), reasons]).toEqual([[], []]);
});

test("a program that has only the current version is used", async () => {
  const code = `import { Server } from "@modelcontextprotocol/server"; import { serveStdio } from "@modelcontextprotocol/server/stdio";
    serveStdio(() => new Server({ name: "current", version: "1" }, { capabilities: {} }), { legacy: "reject" });`;
  const { server, reasons } = serverWith(fetch, { name: "current", command: process.execPath, args: ["-e", code], env: [] });
  expect([await server.tools(), reasons]).toEqual([[], []]);
});

test.for([200, 403, 500])("a server that answers the question for its versions with an empty %i is used", async (status) => {
  expect(await earlierServer({ "server/discover": failing(status) }).join()).toMatchObject(JOINED);
});

test.for([404, 400])("after %i, a call is repeated once in a new session", async (status) => {
  const { join, count } = earlierServer({ "tools/call": failing(status, status, status) });
  await expect(join()).rejects.toThrow();
  expect(await join()).toMatchObject(JOINED);
  expect([count("initialize"), count("tools/call")]).toEqual([4, 4]);
});

test("a call that may have run fails at once, and is not repeated", async () => {
  const ended = new Response(": working\n\n", { headers: { "content-type": "text/event-stream" } });
  const { join, count } = earlierServer({ "tools/call": [...failing(502), ended] });
  await expect(join()).rejects.toThrow();
  await expect(join()).rejects.toThrow("The connection was lost");
  expect([await join(), count("tools/call")]).toMatchObject([JOINED, 3]);
});

test("a server that is down is reported once, and tried again", async () => {
  const { server, reasons } = earlierServer({ "tools/list": failing(503, 503) });
  expect([await server.tools(), await server.tools(), reasons.length]).toEqual([[], [], 1]);
  expect(await server.tools()).not.toEqual([]);
});
