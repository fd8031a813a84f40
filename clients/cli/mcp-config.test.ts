import { expect, test } from "vitest";
import { type McpServerOptions, mcpServerOf } from "./mcp-config.ts";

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
