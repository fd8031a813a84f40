import type { McpServer } from "@agentclientprotocol/sdk";
import { expect, onTestFinished, test } from "vitest";
import type { McpFailure } from "../../mcp/mcp-failure.ts";
import { NoSandbox } from "../../process/no-sandbox.ts";
import { NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { McpProxy } from "./mcp-proxy.ts";

const TOKEN = "token-of-the-member";
const SERVER = { type: "http", name: "hosted", url: "https://mcp.test/mcp", headers: [{ name: "x-team", value: "a" }] } satisfies McpServer;

/** Opens the proxy without a sandbox, for a server with these responses. */
async function open(...responses: Response[]) {
  const requests: Request[] = [];
  const failures: McpFailure[] = [];
  const proxy = new McpProxy({
    launchSettings: { ...NO_LAUNCH_SETTINGS, mcpServers: [SERVER], oauthServers: [SERVER.name] },
    mcpToken: async () => ({ token: TOKEN }),
    fetch: async (url, init) => responses[requests.push(new Request(url, init)) - 1] ?? new Response(null, { status: 401 }),
    report: (failure) => void failures.push(failure),
  });
  const sandbox = new NoSandbox(undefined, proxy);
  onTestFinished(() => sandbox.close());
  await sandbox.start({ command: "/bin/sh", args: ["-c", ":"], cwd: "/", env: {}, shell: false });
  const { url, headers } = sandbox.adaptServer(SERVER) as typeof SERVER;
  const send = (path = "", authorization = headers[0]?.value ?? "") =>
    fetch(url + path, { method: "POST", body: "{}", headers: { authorization, "mcp-session-id": "1", cookie: "a=b" } });
  return { sandbox, requests, failures, send };
}

test("a program with the placeholder reaches only the server's URL, and does not see the token", async () => {
  const redirect = (location: string) => new Response(null, { status: 307, headers: { location } });
  const echo = new Response(`Got ${TOKEN}.`, { headers: { "mcp-session-id": "2", "mcp-echo": TOKEN } });
  const { sandbox, requests, send } = await open(redirect("/mcp/"), echo, redirect("https://other.test/"));
  expect([(await send("", "Bearer other")).status, (await send("/other")).status, requests]).toEqual([404, 404, []]);
  const response = await send();
  expect([await response.text(), response.headers.get("mcp-session-id"), response.headers.has("mcp-echo")]).toEqual([
    "Got [redacted].",
    "2",
    false,
  ]);
  expect(["authorization", "x-team", "mcp-session-id", "cookie"].map((name) => requests[1]?.headers.get(name))).toEqual([
    `Bearer ${TOKEN}`,
    "a",
    "1",
    null,
  ]);
  expect(await (await send()).text()).toContain("redirects to another address");
  expect(requests.map(({ url }) => url)).toEqual([SERVER.url, `${SERVER.url}/`, SERVER.url]);
  const ofEditor = { ...SERVER };
  expect(sandbox.adaptServer(ofEditor)).toBe(ofEditor);
});

test("a rejected sign-in is reported once", async () => {
  const { requests, failures, send } = await open();
  expect([(await send()).status, (await send()).status, requests.length]).toEqual([502, 502, 4]);
  expect(failures).toMatchObject([{ name: "hosted", needsConnection: true }]);
});
