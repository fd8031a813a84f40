import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { McpConnection, type McpServerContext } from "./mcp-connection.ts";

const outputSchema = { type: "object", properties: { word: { type: "string", pattern: "^(a+)+$" } } };
const RESULTS: Readonly<Record<string, object>> = {
  initialize: { protocolVersion: "2025-06-18", capabilities: { tools: {} }, serverInfo: { name: "words", version: "1" } },
  "tools/list": { tools: [{ name: "word", inputSchema: { type: "object" }, outputSchema }] },
  "tools/call": { content: [], structuredContent: { word: "aaa!" } },
};

async function answer(_url: unknown, init?: RequestInit): Promise<Response> {
  if (init?.method !== "POST") return new Response(null, { status: 405 });
  const { id, method } = JSON.parse(String(init.body));
  return id === undefined ? new Response(null, { status: 202 }) : Response.json({ jsonrpc: "2.0", id, result: RESULTS[method] });
}

test("the patterns in the output schema of a tool are not run", async ({ signal }) => {
  const place = { fetch: answer } as McpServerContext;
  const connection = await McpConnection.open({ type: "http", name: "words", url: "http://mcp.test/", headers: [] }, place, signal);
  onTestFinished(() => connection.close());
  expect(await connection.call("word", {}, signal)).toMatchObject({ structuredContent: { word: "aaa!" } });
});

test.for(["application/json", "text/event-stream"])("a result with too many values fails its call: %s", async (type, { signal }) => {
  const json = JSON.stringify({ result: Array(LIMITS.jsonValues).fill({}) });
  const large = new Response(type === "application/json" ? json : `data: ${json}\n\n`, { headers: { "content-type": type } });
  const fetch: typeof answer = async (url, init) => (String(init?.body).includes("tools/call") ? large : answer(url, init));
  const place = { fetch } as McpServerContext;
  const connection = await McpConnection.open({ type: "http", name: "words", url: "http://mcp.test/", headers: [] }, place, signal);
  await expect(connection.call("word", {}, signal)).rejects.toThrow(`maximum of ${LIMITS.jsonValues} values`);
  expect(connection.isOpen).toBe(false);
});
