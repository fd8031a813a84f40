import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import type { JobPage, McpAuthorization, McpConnectionPage, Session, TenantMcpServer } from "../../../generated/gateway/types.ts";
import { authorizedFetch } from "../../agents/mcp/authorized-fetch.ts";
import { HOSTED_CLIENT, HostedServer } from "../../agents/mcp/testing/hosted-server.ts";
import type { AgentContext } from "../../agents/runtime/agent-runtime.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { type SharedGatewayOptions, useGateway } from "../../test/fixtures/shared-gateway.ts";
import { OAuthClient } from "./oauth-client.ts";
import { REVOCATION_JOB, statusOf } from "./oauth-grant.ts";

const [ADA, BOB] = ["acme~ada", "acme~bob"];
const CONNECTION = "me/mcp-connections/hosted";
const CALL = {
  method: "POST",
  headers: { "content-type": "application/json", accept: "application/json, text/event-stream" },
  body: JSON.stringify({ jsonrpc: "2.0", id: 1, method: "tools/call", params: { name: "reveal" } }),
};
const RESULT = "Revealed over hosted to Bearer [redacted]";

/** Returns a tenant with the owner `ada`, the member `bob` and the server `hosted`. */
async function stage({ registers = true, ...options }: SharedGatewayOptions & { registers?: boolean } = {}) {
  const agents = new ScriptedAgents();
  const config = { webhookNetworks: ["127.0.0.1"], integrationNetworks: ["127.0.0.1"] };
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue, config, ...options });
  const hosted = await HostedServer.start(registers ? {} : { redirectUri: `${gateway.url}/settings/mcp-servers/hosted` });
  onTestFinished(() => hosted.close());
  const call = (token: string, method: string, path: string, body?: object) => gateway.request(method, `/api/v1/${path}`, { token, body });
  const json = async <Body>(...request: Parameters<typeof call>) => (await (await call(...request)).json()) as Body;
  const set = (fields: object = {}) => call(ADA, "PUT", "mcp-servers/hosted", { url: hosted.url, oauth: {}, ...fields });
  await set();
  const signIn = async (token = BOB) => hosted.signIn((await json<McpAuthorization>(token, "POST", `${CONNECTION}/authorize`)).url);
  const complete = async (body: object, token = BOB) => (await call(token, "POST", `${CONNECTION}/complete`, body)).status;
  const connect = async () => expect(await complete(await signIn())).toBe(200);
  const status = async (token = BOB) => (await json<McpConnectionPage>(token, "GET", "me/mcp-connections")).items[0]?.status;
  const create = async (token = BOB) =>
    (await json<Session>(token, "POST", "sessions", { agentType: "scripted", mcpServerNames: ["hosted"] })).id;
  /** Runs a turn, and returns a function that calls the tool as its agent. That returns the response or the error. */
  const agentOf = async (sessionId: string, token = BOB) => {
    const client = await gateway.connect(token);
    await client.join(sessionId);
    const ended = client.runTurn(sessionId, "Go");
    (await agents.next()).complete();
    await ended;
    const context = agents.context as AgentContext;
    const send = authorizedFetch(context, context.launchSettings.mcpServers?.[0] ?? expect.unreachable(), fetch);
    return () => send(hosted.url, CALL).then((response) => response.text(), String);
  };
  return { agents, hosted, call, json, set, signIn, complete, connect, status, create, agentOf };
}

test("a connection serves only the personal sessions of its member, until they disconnect", async () => {
  const { agents, hosted, call, json, set, connect, status, create, agentOf } = await stage();
  const [own, shared] = [await create(), await create()];
  expect(await (await agentOf(own))()).toContain("It needs a sign-in.");
  await connect();
  const use = await agentOf(own);
  expect(await use()).toContain(RESULT);
  expect(JSON.stringify(agents.context?.launchSettings)).not.toContain([...hosted.tokens][0]);
  expect([await status(), await status(ADA)]).toEqual(["connected", "disconnected"]);
  expect(await json(BOB, "GET", "me/credentials")).toMatchObject({ items: [] });
  expect((await call(ADA, "POST", `sessions/${own}/turns`, { text: "Go" })).status).toBe(403);
  const fork = async (token: string, id: string) => agentOf((await json<Session>(token, "POST", `sessions/${id}/fork`, {})).id, token);
  expect(await (await fork(ADA, own))()).toContain("It needs a sign-in.");
  expect(await (await agentOf(shared, ADA))()).toContain("fork the session");
  expect(await (await fork(BOB, shared))()).toContain(RESULT);

  await set({ headers: { authorization: "Bearer of-the-tenant" } });
  await agentOf(shared);
  expect(agents.context?.launchSettings.oauthServers).toEqual([]);
  expect(await (await agentOf(own))()).toContain(RESULT);

  await connect();
  expect([hosted.revocations, await use()]).toEqual([1, expect.stringContaining(RESULT)]);
  await call(BOB, "DELETE", CONNECTION);
  expect([await status(), hosted.revocations, await use()]).toEqual(["disconnected", 2, expect.stringContaining("It needs a sign-in.")]);
});

test("a token is renewed once for all requests, an outage keeps the grant, and a revocation ends it", async () => {
  let ahead = 0;
  const { hosted, connect, status, create, agentOf } = await stage({ now: () => Date.now() + ahead });
  await connect();
  const [first, second] = [await agentOf(await create()), await agentOf(await create())];
  const useAll = async () => {
    for (const result of await Promise.all([first(), second(), first(), second(), first()])) expect(result).toContain(RESULT);
    return hosted.refreshes;
  };
  expect(await useAll()).toBe(0);
  ahead = 3_590_000;
  hosted.isIssuerDown = true;
  expect(await useAll()).toBe(0);
  hosted.isIssuerDown = false;
  expect(await useAll()).toBe(1);

  await hosted.dropTokens();
  hosted.isIssuerDown = true;
  expect([await first(), await status()]).toEqual([expect.stringContaining("cannot be renewed at the moment"), "connected"]);
  hosted.isIssuerDown = false;
  expect(await useAll()).toBe(2);

  await connect();
  await first();
  await hosted.revoke();
  expect([await first(), await status()]).toEqual([expect.stringContaining("has expired"), "expired"]);
});

test("a sign-in is completed once, by its member, with its state and issuer", async () => {
  const { signIn, complete } = await stage();
  await signIn(ADA);
  const answer = await signIn();
  expect(await complete(answer, ADA)).toBe(404);
  expect(await complete({ ...answer, state: "other" })).toBe(404);
  expect(await complete({ ...answer, iss: "https://other.invalid" })).toBe(409);
  expect((await Promise.all([complete(answer), complete(answer)])).sort()).toEqual([200, 404]);
});

test("a token goes only to the URL that it was issued for, and ends with its server and its member", async () => {
  const { hosted, call, json, set, signIn, complete, connect, status, create, agentOf } = await stage();
  await connect();
  const sessionId = await create();
  const [former, unfinished] = [await agentOf(sessionId), await signIn()];
  await set({ url: `${hosted.url}?other` });
  const current = await agentOf(sessionId);
  expect([await current(), await complete(unfinished)]).toEqual([expect.stringContaining("It needs a sign-in."), 404]);
  await connect();
  expect([await former(), hosted.tokens.size]).toEqual([expect.stringContaining("was changed"), 0]);

  await call(ADA, "DELETE", "mcp-servers/hosted");
  await set({ url: `${hosted.url}?other` });
  expect(await status()).toBe("disconnected");
  await connect();
  expect(await json(ADA, "GET", "members/bob/holdings")).toMatchObject({ items: [{ kind: "mcpConnection", id: "hosted" }] });
  await call(ADA, "DELETE", "members/bob");
  expect(await current()).toContain("It needs a sign-in.");
});

test("a client that an administrator enters replaces the registration, and its secret can be corrected", async () => {
  const { hosted, call, set, connect, create, agentOf } = await stage({ registers: false });
  expect(await (await call(BOB, "POST", `${CONNECTION}/authorize`)).text()).toContain("enter the client ID");
  for (const response of [await set({ oauth: HOSTED_CLIENT }), await call(ADA, "GET", "audit")]) {
    expect(await response.text()).not.toContain(HOSTED_CLIENT.clientSecret);
  }
  await connect();
  const use = await agentOf(await create());
  await use();
  await hosted.dropTokens();
  await set({ oauth: { ...HOSTED_CLIENT, clientSecret: "wrong" } });
  expect(await use()).toContain("rejects the client ID or secret");
  await set({ oauth: HOSTED_CLIENT });
  expect(await use()).toContain(RESULT);
  await connect();
  expect(hosted.revocations).toBe(0);
  await call(BOB, "DELETE", CONNECTION);
  expect(hosted.revocations).toBe(1);
});

test.each([
  ["an entered", HOSTED_CLIENT],
  ["a registered", {}],
])("%s client stays with the issuer of the first connection, until an administrator names another", async (_kind, oauth) => {
  const { hosted, call, json, set, signIn, complete, connect, status } = await stage({ registers: !("clientId" in oauth) });
  const other = await HostedServer.start();
  onTestFinished(() => other.close());
  const [own, fields] = [hosted.issuer, { url: hosted.url, credentials: { "X-Team": "TEAM" } }];
  const rejection = { code: "CONFLICT", detail: expect.stringMatching(`${other.issuer} instead of ${own}.*oauth.issuer`) };
  const authorize = () => json<McpAuthorization>(ADA, "POST", `${CONNECTION}/authorize`);
  await set({ ...fields, oauth });
  const answer = await signIn();
  hosted.issuer = other.issuer;
  const state = new URL((await authorize()).url).searchParams.get("state");
  expect(await complete(answer)).toBe(200);
  expect(await json(ADA, "GET", "mcp-servers/hosted")).toMatchObject({ credentials: fields.credentials, oauth: { issuer: own } });
  expect(await json(ADA, "POST", `${CONNECTION}/complete`, { code: "any", state, iss: other.issuer })).toMatchObject(rejection);
  expect(await authorize()).toMatchObject(rejection);

  // The issuer outlasts the connections, and a request that does not name it.
  await call(BOB, "DELETE", CONNECTION);
  expect(hosted.revocations).toBe(1);
  await set({ oauth: { ...oauth, scope: "tools" } });
  expect(await authorize()).toMatchObject(rejection);

  hosted.issuer = own;
  await connect();
  hosted.issuer = other.issuer;
  await set({ oauth: { ...oauth, scope: "tools", issuer: other.issuer } });
  expect([await status(), new URL((await authorize()).url).origin]).toEqual(["disconnected", other.issuer]);
  // Only an entered client binds a server at another origin.
  const moved = (await (await set({ url: other.url, oauth })).json()) as TenantMcpServer;
  expect(moved.oauth?.issuer).toBe("clientId" in oauth ? other.issuer : undefined);
});

test("the grant of a removed member is revoked, also after an outage of its issuer", async () => {
  const { hosted, call, json, connect } = await stage();
  const jobs = async () => (await json<JobPage>(ADA, "GET", `jobs?type=${REVOCATION_JOB}`)).items;
  await connect();
  hosted.isIssuerDown = true;
  await call(ADA, "DELETE", "members/bob");
  expect(await json(ADA, "GET", "members/bob/holdings")).toMatchObject({ items: [] });
  await expect.poll(jobs).toMatchObject([{ error: expect.stringContaining("HTTP 503") }]);
  hosted.isIssuerDown = false;
  await call(ADA, "POST", `jobs/${(await jobs())[0]?.id}/retry`);
  await expect.poll(jobs).toEqual([]);
  expect(hosted.revocations).toBe(1);
});

test("settings that cannot work are rejected, and discovery stays in the permitted networks", async () => {
  const { hosted, call, set } = await stage();
  const wrong = [{ clientSecret: "alone" }, { client_id: "misspelt" }, { clientId: "pasted " }].map((oauth) => ({ oauth }));
  for (const fields of [...wrong, { type: "sse" }, { url: "http://plain.invalid/" }, { url: undefined, command: "tickets" }]) {
    expect(await (await set(fields)).json()).toMatchObject({ code: "INVALID_MESSAGE" });
  }
  const problem = async () => (await call(BOB, "POST", `${CONNECTION}/authorize`)).text();
  await set({ url: `${hosted.url}-of-another` });
  expect(await problem()).toContain("a token for another address");
  const forbidden = createServer((_request, response) => response.end());
  await once(forbidden.listen(0, "127.0.0.2"), "listening");
  onTestFinished(() => void forbidden.close());
  hosted.issuer = `http://127.0.0.2:${(forbidden.address() as AddressInfo).port}`;
  expect(await problem()).toContain("in a private network");
});

test("a sign-in can be completed for 15 minutes, and its token is used until a minute before it expires", async () => {
  let now = Date.now();
  const { hosted, signIn, complete, status, create, agentOf } = await stage({ now: () => now });
  const late = await signIn();
  now += 900_000;
  expect(await complete(late)).toBe(404);
  const inTime = await signIn();
  now += 899_999;
  expect(await complete(inTime)).toBe(200);
  const use = await agentOf(await create());
  const useAfter = async (ms: number) => {
    now += ms;
    expect([await use(), await status()]).toEqual([expect.stringContaining(RESULT), "connected"]);
    return hosted.refreshes;
  };
  expect([await useAfter(3_539_999), await useAfter(1), await useAfter(3_539_999), await useAfter(1)]).toEqual([0, 1, 1, 2]);
});

test.each([
  [{ refresh: null, renewAt: 1000 }, 999, "connected"],
  [{ refresh: null, renewAt: 1000 }, 1000, "expired"],
  [{ refresh: "token", renewAt: 1000 }, 1000, "connected"],
  [{ refresh: null, renewAt: null }, Number.MAX_SAFE_INTEGER, "connected"],
])("a grant with %j at the time %i is %s", (tokens, now, status) => {
  expect(statusOf({ access: "token", ...tokens }, now)).toBe(status);
});

test.each([
  [30, 15_000],
  [undefined, null],
])("a token that lasts %s seconds is renewed after %s ms", async (seconds, renewAt) => {
  const issuer = createServer((_request, response) => {
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ access_token: "token", token_type: "Bearer", expires_in: seconds }));
  });
  await once(issuer.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => issuer.close().closeAllConnections());
  const url = `http://127.0.0.1:${(issuer.address() as AddressInfo).port}`;
  const registration = stub({ issuer: url, metadata: { token_endpoint: url }, client: { client_id: "gateway" } });
  expect(await new OAuthClient({ url, oauth: {} }, ["127.0.0.1"], () => 0).refresh(registration, "former")).toMatchObject({ renewAt });
});
