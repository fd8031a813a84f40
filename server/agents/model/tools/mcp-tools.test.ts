import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { McpServer } from "@agentclientprotocol/sdk";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { answerMcp, type McpMessage } from "../testing/mcp-answers.ts";
import { testTools } from "../testing/test-tools.ts";
import { toolNames } from "./mcp-tools.ts";

const PROGRAM = fileURLToPath(new URL("../testing/mcp-server.ts", import.meta.url));
const program = (name = "local"): McpServer => ({ name, command: process.execPath, args: [PROGRAM], env: [] });

async function listen(handle: (request: IncomingMessage, response: ServerResponse) => void, address = "127.0.0.1"): Promise<string> {
  const server = createServer(handle);
  await new Promise<void>((resolve) => server.listen(0, address, resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  return `http://${address}:${(server.address() as AddressInfo).port}`;
}

const bearer = [{ name: "authorization", value: "Bearer of-the-user" }];

/** A server that redirects to its path, and answers each request with JSON. */
async function httpServer(): Promise<McpServer> {
  const url = await listen(async (request, response) => {
    if (request.headers.authorization !== "Bearer of-the-user") return response.writeHead(403).end();
    if (request.url === "/") return response.writeHead(307, { location: "/mcp/" }).end();
    if (request.method !== "POST") return response.writeHead(405).end();
    const answer = answerMcp((await json(request)) as McpMessage);
    return answer === undefined
      ? response.writeHead(202).end()
      : response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(answer));
  });
  return { type: "http", name: "http", url, headers: bearer };
}

/** A server of the first generation: one stream for all answers. */
async function sseServer(): Promise<McpServer> {
  let stream: ServerResponse | undefined;
  const url = await listen(async (request, response) => {
    if (request.headers.authorization !== "Bearer of-the-user") return response.writeHead(403).end();
    if (request.method === "GET") {
      stream = response.writeHead(200, { "content-type": "text/event-stream" });
      return stream.write("event: endpoint\ndata: /messages\n\n");
    }
    const answer = answerMcp((await json(request)) as McpMessage);
    if (answer !== undefined) stream?.write(`event: message\ndata: ${JSON.stringify(answer)}\n\n`);
    return response.writeHead(202).end();
  });
  return { type: "sse", name: "sse", url, headers: bearer };
}

test("tools of servers of each kind are listed and called", async () => {
  const { tools, output, call } = await testTools({
    mode: "auto",
    groups: ["mcp"],
    mcpServers: [program(), await httpServer(), await sseServer()],
  });
  const listed = await tools.list();
  expect(listed.map(({ name }) => name).filter((name) => name.endsWith("join_words"))).toEqual([
    "local_join_words",
    "http_join_words",
    "sse_join_words",
  ]);
  expect(listed[0]?.inputSchema).toMatchObject({ required: ["words"] });
  for (const server of ["local", "http", "sse"]) {
    expect(await call(`${server}_join_words`, { words: ["a", "b"] })).toEqual({ text: "a b", images: [], isError: false });
  }
  const picture = await call("local_picture", {});
  expect(picture).toMatchObject({ isError: false, images: [{ mimeType: "image/png", data: expect.stringMatching(/^iVBOR/) }] });
  expect(output.of("tool_result").at(-1)?.content).toMatchObject([
    { type: "text", text: "Look:" },
    { type: "text", media: { mimeType: "image/png", data: picture.images[0]?.data } },
  ]);
  expect(await call("local_fail", {})).toMatchObject({ isError: true, text: "That went wrong." });
});

test("a server with OAuth gets the token of the connection, which the model does not see", async () => {
  const connection = { server: { ...(await httpServer()), headers: [] }, token: "of-the-user" };
  const { call } = await testTools({ mode: "auto", groups: ["mcp"], connection });
  expect((await call("http_join_words", { words: ["Got", connection.token] })).text).toBe("Got [redacted]");
});

test("a server in a private network is not contacted, neither directly nor by a redirect", async () => {
  let arrived = 0;
  const forbidden = await listen((_request, response) => response.end(String(++arrived)), "127.0.0.2");
  const redirecting = await listen((_request, response) => response.writeHead(307, { location: forbidden }).end());
  const mcpServers = [forbidden, redirecting].flatMap((url) =>
    (["http", "sse"] as const).map((type) => ({ type, name: type, url, headers: [] })),
  );
  const { tools, notes } = await testTools({ groups: ["mcp"], mcpServers });
  expect([await tools.list(), notes.length, arrived]).toEqual([[], 4, 0]);
});

test("a call asks for permission as a command does, by tool", async () => {
  const { output, call } = await testTools({ mode: "edit", groups: ["mcp"], mcpServers: [program()] });
  output.answers = [{ optionId: "allow-session", dismissed: false }, { dismissed: true }];
  expect((await call("local_picture", {})).isError).toBe(false);
  expect((await call("local_picture", {})).isError).toBe(false);
  expect((await call("local_fail", {})).text).toContain("rejected");
  expect(output.of("permission").map(({ title }) => title)).toEqual(["A picture (local)", "fail (local)"]);
});

test("a server that fails takes only its own tools with it, and one that exits is started again", async () => {
  const missing: McpServer = { name: "missing", command: "no-such-program", args: [], env: [{ name: "KEY", value: "secret" }] };
  const { tools, notes, call } = await testTools({ mode: "auto", mcpServers: [missing, program()] });
  expect((await tools.list()).map(({ name }) => name)).toContain("local_picture");
  expect(notes).toEqual([
    { message: "an MCP server of a session is not available", detail: { name: "missing", reason: expect.stringContaining("ENOENT") } },
  ]);
  expect(await call("local_exit", {})).toMatchObject({
    isError: true,
    text: expect.stringContaining("The MCP server local returned no result"),
  });
  expect((await call("local_picture", {})).isError).toBe(false);
  expect((await call("list_files", {})).isError).toBe(false);
});

test("a call ends with the turn, and the server with the agent", async () => {
  const { tools, output, call } = await testTools({ mode: "auto", mcpServers: [program()] });
  const stop = new AbortController();
  const calling = call("local_wait", {}, stop.signal);
  await output.until(() => output.of("tool_call_update").length === 1);
  stop.abort();
  expect(await calling).toMatchObject({ isError: true, text: "The turn was stopped." });
  await tools.close();
  expect((await call("local_picture", {})).text).toContain("has ended");
});

test("any names give unique names that endpoints accept", async () => {
  expect(
    toolNames([
      ["my server", "read.file"],
      ["my server", "read file"],
    ]),
  ).toEqual(["my_server_read_file", "my_server_read_file_2"]);
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom("a", "a b", "x".repeat(70)), fc.constantFrom("", "t", "é", "y".repeat(70)))), (tools) => {
      const names = toolNames(tools);
      expect(new Set(names).size).toBe(tools.length);
      for (const name of names) expect(name).toMatch(/^[A-Za-z0-9_-]{1,64}$/);
    }),
  );
});
