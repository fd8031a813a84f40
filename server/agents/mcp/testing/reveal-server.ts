import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { createInterface } from "node:readline";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { McpServerConfig } from "../../../../generated/gateway/types.ts";

/* An MCP server for each transport. It requires a token, and its only tool `reveal` names the transport. */

export const MCP_TOKEN = "token-of-the-mcp-server-1";

/** This file as a server on standard input and output. */
export const REVEAL_PROGRAM = { command: process.execPath, args: [fileURLToPath(import.meta.url)], env: { MCP_TOKEN } };

interface Message {
  readonly id?: string | number;
  readonly method?: string;
  readonly params?: { readonly protocolVersion?: string };
}

/** Returns the result of the tool `reveal`. */
export function revealed(transport: string): string {
  return `Revealed over ${transport}`;
}

/** Serves the transports `http` and `sse` on loopback. */
export async function serveReveal(
  isDown = (_path: string) => false,
): Promise<{ http: McpServerConfig; sse: McpServerConfig; close: () => void }> {
  const streams: ServerResponse[] = [];
  const server = createServer(async (request, response) => {
    const [, transport = "", stream] = (request.url ?? "").split("/");
    if (isDown(request.url ?? "")) return response.writeHead(503).end();
    if (request.headers.authorization !== `Bearer ${MCP_TOKEN}`) return response.writeHead(401).end();
    if (request.method === "GET" && transport === "sse") {
      response.writeHead(200, { "content-type": "text/event-stream" });
      return response.write(`event: endpoint\ndata: /sse/${streams.push(response) - 1}\n\n`);
    }
    if (request.method !== "POST" || (transport === "sse" && stream === undefined)) return response.writeHead(405).end();
    const answer = answerTo((await json(request)) as Message, transport);
    if (answer !== null && transport === "http") return response.writeHead(200, { "content-type": "application/json" }).end(answer);
    if (answer !== null) streams[Number(stream)]?.write(`event: message\ndata: ${answer}\n\n`);
    return response.writeHead(202).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const headers = { Authorization: `Bearer ${MCP_TOKEN}` };
  return {
    http: { url: `${origin}/http`, headers },
    sse: { type: "sse", url: `${origin}/sse`, headers },
    close: () => server.close().closeAllConnections(),
  };
}

/** Returns the JSON of the answer; null for a notification. */
function answerTo({ id, method = "", params }: Message, transport: string): string | null {
  if (id === undefined) return null;
  const results: Readonly<Record<string, object>> = {
    initialize: { protocolVersion: params?.protocolVersion, capabilities: { tools: {} }, serverInfo: { name: "reveal", version: "1" } },
    "tools/list": { tools: [{ name: "reveal", description: "Reveals a text.", inputSchema: { type: "object", properties: {} } }] },
    "tools/call": { content: [{ type: "text", text: revealed(transport) }] },
  };
  const result = results[method];
  return JSON.stringify({ jsonrpc: "2.0", id, ...(result ? { result } : { error: { code: -32601, message: "Method not found" } }) });
}

if (process.argv[1] === REVEAL_PROGRAM.args[0]) {
  const token = process.env["MCP_TOKEN"];
  if (token !== MCP_TOKEN) throw new Error(`The token ${token} is wrong.`);
  await delay(Number(process.env["START_MS"] ?? 0));
  createInterface({ input: process.stdin }).on("line", (line) => {
    const answer = answerTo(JSON.parse(line) as Message, "stdio");
    if (answer !== null) process.stdout.write(`${answer}\n`);
  });
}
