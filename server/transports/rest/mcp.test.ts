import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { Ajv2020 } from "ajv/dist/2020.js";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { MCP_TOOLS } from "../../../generated/gateway/mcp-tools.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { testVerifier } from "../../identity/people/auth/testing/test-verifier.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { TestIssuer } from "../../test/fixtures/test-issuer.ts";

const ADA = "acme~ada";
const PATH = "/api/v1/mcp";

async function connect({ url }: TestGateway, token: string, mode: "legacy" | { pin: string } = "legacy") {
  const client = new Client({ name: "test", version: "1" }, { versionNegotiation: { mode } });
  const errors: Error[] = [];
  client.onerror = (error) => errors.push(error);
  const requestInit = { headers: { authorization: `Bearer ${token}` } };
  await client.connect(new StreamableHTTPClientTransport(new URL(url + PATH), { requestInit }));
  onTestFinished(() => client.close());
  // biome-ignore lint/suspicious/noExplicitAny: tests read any field
  const call = async (name: string, given: Record<string, unknown> = {}): Promise<any> => {
    const { content, structuredContent, isError } = await client.callTool({ name, arguments: given });
    expect(content).toEqual([{ type: "text", text: JSON.stringify(structuredContent) }]);
    expect(Buffer.byteLength(JSON.stringify(structuredContent))).toBeLessThanOrEqual(LIMITS.mcpResultBytes);
    return isError ? { problem: structuredContent } : structuredContent;
  };
  return { client, call, errors };
}

test.each(["legacy", { pin: "2026-07-28" }] as const)("a client of the version %j starts, follows and answers a turn", async (mode) => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const { client, call, errors } = await connect(gateway, ADA, mode);
  expect((await client.listTools()).tools).toEqual(MCP_TOOLS.map(({ definition }) => definition));
  const { id: sessionId } = await call("create_session", { agentType: "scripted" });
  const { turnId } = await call("start_turn", { sessionId, text: "Push" });
  const turn = await agents.next();
  const answer = turn.output.requestPermission({ title: "May I?", options: [{ optionId: "yes", name: "Yes", kind: "allow_once" }] });
  const find = async (type: string) =>
    (await call("list_events", { sessionId, afterSeq: 0, cursor: null })).items.find((event: { type: string }) => event.type === type);
  await expect.poll(() => find("permission_requested")).toBeDefined();
  await call("answer_request", { sessionId, requestId: (await find("permission_requested")).requestId, optionId: "yes" });
  expect(await answer).toMatchObject({ optionId: "yes" });
  turn.output.text("Pushed.");
  turn.succeed();
  await expect.poll(() => find("turn_complete")).toMatchObject({ turnId });
  expect(await call("list_messages", { sessionId, limit: 1 })).toMatchObject({ items: [{ text: "Pushed." }] });
  expect(errors).toEqual([]);
});

test("run_turn returns a validated answer, and the same one for the same key", async () => {
  const { call } = await connect(await useGateway({ withTokens: true }), ADA);
  const given = { agentType: "echo", text: '{"a":1}', outputSchema: { type: "object", required: ["a"] }, idempotencyKey: "once" };
  const result = await call("run_turn", given);
  expect(result).toMatchObject({ status: "completed", output: { a: 1 } });
  expect(await call("run_turn", given)).toMatchObject({ turnId: result.turnId });
  expect(await call("run_turn", { ...given, text: "Other" })).toMatchObject({ problem: { code: "CONFLICT" } });
});

test("every tool has a schema that a strict validator accepts without references, and names no endpoint that is a tool", () => {
  const ajv = new Ajv2020({ validateFormats: false, strictTypes: false, strictRequired: false });
  for (const { definition } of MCP_TOOLS) {
    ajv.compile(definition.inputSchema);
    expect(JSON.stringify(definition), definition.name).not.toMatch(/"\$ref"|`GET \/api\/v1\/agents`/);
    expect(definition.annotations.readOnlyHint, definition.name).toBe(/^(list|get|read)_/.test(definition.name));
  }
});

test("wrong arguments are results that name the argument, and an unknown tool is an error of the protocol", async () => {
  const { client, call } = await connect(await useGateway({ withTokens: true }), ADA);
  const pathOf = async (name: string, given: Record<string, unknown>) => (await call(name, given)).problem.details[0].path;
  expect(await pathOf("get_session", {})).toBe("/sessionId");
  expect(await pathOf("get_session", { sessionId: "../me" })).toBe("/sessionId");
  expect(await pathOf("list_sessions", { limit: 201 })).toBe("/limit");
  expect(await pathOf("create_session", { agentType: "echo", name: "" })).toBe("/name");
  expect((await call("create_session", { agentType: "echo", title: "A" })).problem.details[0].message).toContain("agentType, name");
  expect(await call("list_sessions")).toMatchObject({ items: [] });
  await expect(client.callTool({ name: "delete_session" })).rejects.toMatchObject({ code: -32602 });
});

test("a tool has the permission, the tenant, the rate limit and the audit entry of its endpoint", async () => {
  const gateway = await useGateway({ withTokens: true, config: { writeLimit: 1 } });
  await (await gateway.connect(ADA)).request({ type: "manage_members", action: "add", userId: "vic", role: "viewer" }, "member_list");
  const [owner, viewer, stranger] = [await connect(gateway, ADA), await connect(gateway, "acme~vic"), await connect(gateway, "other~eve")];
  const { id: sessionId } = await owner.call("create_session", { agentType: "echo" });
  expect(await owner.call("create_session", { agentType: "echo" })).toMatchObject({ problem: { code: "RATE_LIMITED" } });
  expect(await stranger.call("get_session", { sessionId })).toMatchObject({ problem: { code: "SESSION_NOT_FOUND" } });
  expect(await viewer.call("get_session", { sessionId })).toMatchObject({ id: sessionId });
  expect(await viewer.call("start_turn", { sessionId, text: "Go" })).toMatchObject({ problem: { code: "FORBIDDEN" } });
  expect(new Set((await viewer.client.listTools()).tools.map(({ annotations }) => annotations?.readOnlyHint))).toEqual(new Set([true]));
  const audit = async () => ((await (await gateway.request("GET", "/api/v1/audit", { token: ADA })).json()) as { items: object[] }).items;
  expect(await audit()).toContainEqual(expect.objectContaining({ type: "session.created", actor: "user:ada" }));
  await expect.poll(async () => JSON.stringify(await audit())).toContain("Sessions.runTurn");
});

test("the endpoint needs a token, rejects pages of other origins and unknown versions, and offers no stream", async () => {
  const gateway = await startTestGateway({ withTokens: true, config: { allowedOrigins: ["https://app.example.com"] } });
  const body = { jsonrpc: "2.0", id: 0, method: "ping" };
  const statusWith = async (headers: Record<string, string>) => (await gateway.request("POST", PATH, { token: ADA, body, headers })).status;
  expect((await gateway.request("POST", PATH, { body })).status).toBe(401);
  expect(await statusWith({ origin: "https://app.example.com" })).toBe(200);
  for (const accept of ["*/*", "application/json"]) expect(await statusWith({ accept })).toBe(200);
  expect(await statusWith({ origin: "https://other.example.com" })).toBe(403);
  expect(await statusWith({ "mcp-protocol-version": "2000-01-01" })).toBe(400);
  const stream = await gateway.request("GET", PATH, { token: ADA });
  expect([stream.status, stream.headers.get("allow")]).toEqual([405, "POST"]);
  const unknown = await gateway.request("POST", PATH, { token: ADA, body: { ...body, method: "prompts/list" } });
  expect(await unknown.json()).toMatchObject({ id: 0, error: { code: -32601 } });
});

test("long answers, files and lists arrive in parts, and reading on runs nothing again", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const { call } = await connect(gateway, ADA);
  const { id: sessionId } = await call("create_session", { agentType: "scripted" });
  const text = "0123456789".repeat(3000);
  const given = { sessionId, text };
  const restOf = async (name: string, first: object, { truncated }: { truncated: { next: object }[] }) => {
    let rest = "";
    for (let next = truncated[0]?.next; next;) {
      const part = await call(name, { ...first, ...next });
      rest += part.content;
      next = part.next;
    }
    return rest;
  };
  for (let count = 0; count < 3; count++) {
    const running = call("run_turn", given);
    const turn = await agents.next();
    turn.output.text(count + text);
    turn.succeed();
    const result = await running;
    expect(result.text + (await restOf("run_turn", given, result))).toBe(count + text);
  }
  expect((await call("run_turn", { ...given, range: { field: "/text" } })).problem.details[0].path).toBe("/idempotencyKey");

  const newest = await call("list_messages", { sessionId });
  expect(newest.items[0].text + (await restOf("list_messages", { sessionId }, newest))).toBe(`0${text}`);
  const oldest = await call("list_messages", { sessionId, cursor: newest.nextCursor });
  expect([newest.items.length, oldest.items.length, oldest.nextCursor]).toEqual([5, 1, null]);
  const pages = [await call("list_events", { sessionId })];
  while (pages.at(-1).nextCursor !== null) pages.push(await call("list_events", { sessionId, cursor: pages.at(-1).nextCursor }));
  const seqs = pages.flatMap(({ items }) => items).map(({ seq }) => seq);
  expect(seqs).toEqual(Array.from({ length: pages.at(-1).lastSeq }, (_, index) => index + 1));

  await writeFile(join(gateway.workspaceOf(sessionId), "log"), text);
  const read = (range: unknown) => call("read_file", { sessionId, path: "log", range });
  expect(await read(null)).toMatchObject({ size: 30_000, truncated: [{ field: "/content", total: 30_000 }] });
  expect(await read({ field: "/content", offset: 29_997, length: null })).toMatchObject({ content: "789", next: null });
  for (const range of ["1-2", {}, { field: "content" }, { field: "", offset: -1 }, { field: "", start: 1 }]) {
    expect((await read(range)).problem.details[0].path).toMatch(/^\/range/);
  }
});

test("a client finds the issuer, whose token for the endpoint alone has only its scopes, and only there", async () => {
  const issuer = await TestIssuer.start();
  const env = { AUTH_URL: issuer.url, AUTH_AUDIENCE: "diminuendo", PUBLIC_URL: "https://example.com/agents" };
  const gateway = await startTestGateway({ withTokens: true, env, verifier: await testVerifier(issuer.url, { env }) });
  const [resource, wellKnown] = [env.PUBLIC_URL + PATH, "/.well-known/oauth-protected-resource"];
  const { headers } = await gateway.request("POST", PATH, { body: {} });
  expect(headers.get("www-authenticate")).toBe(`Bearer resource_metadata="${env.PUBLIC_URL}${wellKnown}${PATH}"`);
  for (const path of [`/agents${wellKnown}${PATH}`, `${wellKnown}/agents${PATH}`]) {
    expect(await (await gateway.request("GET", path)).json()).toMatchObject({ resource, authorization_servers: [issuer.url] });
  }
  expect((await gateway.request("GET", "/.well-known/oauth-authorization-server")).status).toBe(404);

  const tokenFor = (aud: string[], scope = "openid session:read session:create") =>
    issuer.token({ sub: "ada", tenant_id: "acme", aud, scope });
  const [token, ordinary] = [await tokenFor([resource]), await tokenFor([resource, "diminuendo"])];
  const { call } = await connect(gateway, token);
  const turn = { sessionId: (await call("create_session", { agentType: "echo" })).id, text: "Go" };
  expect((await call("start_turn", turn)).problem.detail).toBe(
    "The scope of your token does not include session:write. Sign in again, and allow it.",
  );
  expect(await (await connect(gateway, ordinary)).call("start_turn", turn)).toHaveProperty("turnId");
  const writer = await connect(gateway, await tokenFor([resource], "session:read session:write"));
  const corrected = await writer.call("run_turn", { ...turn, whenBusy: "queue", outputSchema: { const: 7 }, maxCorrections: 1 });
  expect(corrected).toMatchObject({ problem: { turn: { corrections: 1 } } });
  const audit = await gateway.request("GET", "/api/v1/audit?type=session.created", { token: ordinary });
  expect(await audit.json()).toMatchObject({ items: [{ actor: "user:ada" }] });
  for (const path of ["/api/v1/sessions", "/api/v1/invitations/any/accept", "/api/v1/tenants", "/acp"]) {
    expect((await gateway.request("POST", path, { token, body: {} })).status, path).toBe(401);
  }
  expect(await (await gateway.open()).request({ type: "authenticate", token }, "error")).toMatchObject({ code: "AUTH_FAILED" });
});
