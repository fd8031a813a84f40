import { type McpServer, methods } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { checkMcpUrls, permittedMcpServers } from "../../agents/mcp/mcp-addresses.ts";
import { CWD, prompt, scriptedSession } from "./testing/acp-gateway.ts";

const at = (url: string): McpServer => ({ type: "http", name: "tools", url, headers: [] });
const LOCAL: McpServer = { name: "local", command: "x", args: [], env: [] };

const ADDRESSES: Readonly<Record<string, string[]>> = { "inner.test": ["127.0.0.2"], "mixed.test": ["127.0.0.1", "127.0.0.2"] };
const resolve = async (host: string) => (ADDRESSES[host] ?? []).map((address) => ({ address, family: 4 }));
const check = (url: string) => permittedMcpServers([LOCAL, at(url)], ["127.0.0.1"], resolve);

test.each(["http://127.0.0.2", "http://0x7f000002", "http://[::1]", "https://inner.test", "https://mixed.test", "file:///x", "tools"])(
  "an MCP server at %s is omitted if an editor passes it, and otherwise rejected",
  async (url) => {
    expect(await check(url)).toEqual({ servers: [LOCAL], notice: expect.stringContaining("The MCP server tools") });
    const checked = checkMcpUrls([{ url, path: "/url" }], ["127.0.0.1"], resolve);
    await expect(checked).rejects.toMatchObject({ code: "INVALID_MESSAGE", data: { details: [{ path: "/url" }] } });
  },
);

test.each(["http://127.0.0.1:3000/mcp", "https://unknown.test"])("an MCP server at %s is accepted", async (url) => {
  expect(await check(url)).toEqual({ servers: [LOCAL, at(url)], notice: null });
});

test("dev mode permits an MCP server on loopback", async () => {
  const { editor, agents } = await scriptedSession();
  const mcpServers = [at("http://localhost:3000/mcp")];
  await editor.agent.request(methods.agent.session.new, { cwd: CWD, mcpServers, _meta: { agentType: "scripted" } });
  expect(agents.context).toMatchObject({ mcpServers, launchSettings: { networks: ["127.0.0.0/8", "::1"] } });
});

test("production opens the session without it, and the next answer says so once", async () => {
  const { editor, agents } = await scriptedSession({ token: "acme~ada" }, { withTokens: true });
  const params = { cwd: CWD, mcpServers: [LOCAL, at("http://localhost:3000/mcp")] };
  const { session } = methods.agent;
  const { sessionId } = await editor.agent.request(session.new, { ...params, _meta: { agentType: "scripted" } });
  expect(agents.context?.mcpServers).toEqual([LOCAL]);
  const noticesAfterTurn = async () => {
    const answered = prompt(editor, sessionId, "go");
    (await agents.next()).complete();
    await answered;
    return editor.updates(sessionId).filter(({ _meta }) => _meta?.["notice"] === "mcp_server.failed");
  };
  expect(await noticesAfterTurn()).toMatchObject([{ content: { text: expect.stringMatching(/server tools .*WEBHOOK_ALLOW/) } }]);
  expect(await noticesAfterTurn()).toHaveLength(1);
  for (const [index, method] of [session.load, session.resume].entries()) {
    await editor.agent.request(method, { ...params, sessionId });
    expect(await noticesAfterTurn(), method).toHaveLength(index + 2);
    expect(agents.context?.mcpServers).toEqual([LOCAL]);
  }
});

test("keys of _meta that the spec does not define give a session neither servers nor settings", async () => {
  const { editor, agents } = await scriptedSession();
  const _meta = { agentType: "scripted", mcpServers: { tools: { command: "x" } }, settings: { mode: 5 } };
  await editor.agent.request(methods.agent.session.new, { cwd: CWD, mcpServers: [], _meta });
  expect([agents.started, agents.context?.launchSettings.mcpServers]).toEqual([2, []]);
});
