import { type McpServer, methods } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { checkMcpAddresses } from "../../agents/mcp/mcp-addresses.ts";
import { CWD, refusal, scriptedSession } from "./testing/acp-gateway.ts";

const at = (url: string): McpServer => ({ type: "http", name: "tools", url, headers: [] });

const ADDRESSES: Readonly<Record<string, string[]>> = { "inner.test": ["127.0.0.2"], "mixed.test": ["127.0.0.1", "127.0.0.2"] };
const resolve = async (host: string) => (ADDRESSES[host] ?? []).map((address) => ({ address, family: 4 }));
const check = (url: string) => checkMcpAddresses([{ name: "local", command: "x", args: [], env: [] }, at(url)], ["127.0.0.1"], resolve);

test.each(["http://127.0.0.2", "http://0x7f000002", "http://[::1]", "https://inner.test", "https://mixed.test", "file:///x", "tools"])(
  "an MCP server at %s is rejected",
  async (url) => {
    await expect(check(url)).rejects.toMatchObject({ code: "INVALID_MESSAGE", data: { details: [{ path: "/mcpServers/1/url" }] } });
  },
);

test.each(["http://127.0.0.1:3000/mcp", "https://unknown.test"])("an MCP server at %s is accepted", async (url) => {
  await expect(check(url)).resolves.toBeUndefined();
});

test("dev mode permits an MCP server on loopback", async () => {
  const { editor, agents } = await scriptedSession();
  const mcpServers = [at("http://localhost:3000/mcp")];
  await editor.agent.request(methods.agent.session.new, { cwd: CWD, mcpServers, _meta: { agentType: "scripted" } });
  expect(agents.context).toMatchObject({ mcpServers, launchSettings: { networks: ["127.0.0.0/8", "::1"] } });
});

test("production rejects it wherever a session opens, and creates no session", async () => {
  const token = "acme~ada";
  const { editor, sessionId } = await scriptedSession({ token }, { withTokens: true });
  const params = { sessionId, cwd: CWD, mcpServers: [at("http://localhost:3000/mcp")] };
  const { session } = methods.agent;
  for (const method of [session.new, session.load, session.resume]) {
    const { name, data } = await refusal(editor.agent.request(method, params));
    expect([name, JSON.stringify(data)], method).toEqual(["INVALID_MESSAGE", expect.stringContaining("WEBHOOK_ALLOW")]);
  }
  expect((await editor.agent.request(session.list, {})).sessions).toHaveLength(1);
});

test("keys of _meta that the spec does not define give a session neither servers nor settings", async () => {
  const { editor, agents } = await scriptedSession();
  const _meta = { agentType: "scripted", mcpServers: { tools: { command: "x" } }, settings: { mode: 5 } };
  await editor.agent.request(methods.agent.session.new, { cwd: CWD, mcpServers: [], _meta });
  expect([agents.started, agents.context?.launchSettings.mcpServers]).toEqual([2, []]);
});
