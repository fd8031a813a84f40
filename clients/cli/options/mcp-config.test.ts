import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type McpServerOptions, mcpServerOf, readMcpConfig } from "./mcp-config.ts";

const serverOf = (words: string[], options: Partial<McpServerOptions>) =>
  mcpServerOf(words, { env: [], header: [], transport: undefined, ...options }, { env: { TOKEN: "own" }, ask: async (name) => `${name}?` });

test("a program takes variables from the command line or from the environment", async () => {
  expect(await serverOf(["npx", "-y", "tickets"], { env: ["TOKEN", "QUERY=a=b", "EMPTY="] })).toEqual({
    command: "npx",
    args: ["-y", "tickets"],
    env: { TOKEN: "own", QUERY: "a=b", EMPTY: "" },
  });
  await expect(serverOf(["npx"], { env: ["UNSET"] })).rejects.toThrow("--env UNSET: The variable is not set.");
});

test("a URL takes headers from the command line or asks for them", async () => {
  expect(await serverOf(["https://mcp.example.com"], { header: ["X-Time: 12:30", "Authorization"], transport: "sse" })).toEqual({
    url: "https://mcp.example.com",
    headers: { "X-Time": "12:30", Authorization: "Authorization?" },
    type: "sse",
  });
});

async function fileWith(text: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "mcp-config-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const path = join(folder, ".mcp.json");
  await writeFile(path, text);
  return path;
}

test("a file refers to variables of the environment, with or without a default", async () => {
  const path = await fileWith(`{"mcpServers": {"docs": {"url": "\${BASE:-https://example.com}/mcp", "headers": {"Key": "\${TOKEN}"}}}}`);
  expect(readMcpConfig(path, { TOKEN: 'a"b' }).mcpServers).toEqual({ docs: { url: "https://example.com/mcp", headers: { Key: 'a"b' } } });
  expect(() => readMcpConfig(path, {})).toThrow("refers to the variable TOKEN, which is not set.");
});

test("the error for an invalid file names the place", async () => {
  const path = await fileWith('{\n  "mcpServers": {},\n]');
  expect(() => readMcpConfig(path)).toThrow("line 3, column 1: This is not valid JSON.");
});
