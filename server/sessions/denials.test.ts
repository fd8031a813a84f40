import { expect, test, vi } from "vitest";
import { ScriptedAgents, scriptedSettings } from "../agents/testing/scripted-agents.ts";
import type { Member } from "../core/request/membership.ts";
import { expectNeedsMember, memberWithout, outcomeOf, pass, stub } from "../core/request/testing/access-checks.ts";
import { openTestStorage, registerSession } from "../core/storage/testing/test-storage.ts";
import { AccessTenant, type ApiRequest } from "../test/fixtures/access-tenant.ts";
import { RawClient } from "../transports/acp/testing/raw-client.ts";
import { backgroundSessions } from "./api/background/background-sessions.ts";
import { runJobTurn } from "./api/background/job-turn.ts";
import { SessionList } from "./directory/session-list.ts";
import { leaversModule } from "./leavers-module.ts";
import { Broadcaster } from "./log/broadcaster.ts";
import { TenantMcpServers } from "./mcp/tenant-mcp-servers.ts";
import { EffectRunner } from "./runtime/effect-runner.ts";
import { listSessions, markPrepared, preparedSessionId } from "./session-store.ts";
import { REQUESTER } from "./testing/job-access.ts";
import { NO_HOOKS, openTestSessions } from "./testing/test-sessions.ts";

test("only its creator directs a session with a personal key, on every interface", async () => {
  const agents = new ScriptedAgents(["TOKEN"]);
  agents.firstSettings = scriptedSettings();
  const tenant = await AccessTenant.open({ catalogue: agents.catalogue });
  await tenant.ok("bob", "PUT me/credentials/TOKEN", { value: "of-bob" });
  const { id: sessionId } = await tenant.ok("bob", "POST sessions", { agentType: "scripted" });
  const path = `sessions/${sessionId}`;
  const requests: ApiRequest[] = [
    [`PATCH ${path}/queue/${sessionId}`, { text: "go" }],
    [`POST ${path}/answers`, { requestId: sessionId, dismissed: true }],
    [`GET ${path}/rewind?turnId=${sessionId}`],
    [`POST ${path}/files/restore`, { path: "a.txt", iteration: 1 }],
    [`DELETE ${path}/mcp-servers/tool`],
    [`POST ${path}/commits`, { message: "Work", tree: "0".repeat(40) }],
  ];
  for (const request of requests) await tenant.expectDenied("ada", request, "personal key", path);
  await tenant.expectDenied("ada", [`POST ${path}/conversations`, {}], "personal key", path);
  const ada = await tenant.gateway.connect("acme~ada");
  const messages = [
    { type: "set_mode", sessionId, modeId: "auto" },
    { type: "set_option", sessionId, optionId: "loud", value: true },
  ];
  for (const message of messages) expect(await ada.refusal(message), message.type).toBe("FORBIDDEN");
  const editor = await RawClient.initialized(tenant.gateway.url, { token: "acme~ada" });
  await editor.result("session/load", { sessionId, cwd: "/", mcpServers: [{ name: "tool", command: "/bin/true", args: [], env: [] }] });
  const calls = {
    "session/set_mode": { modeId: "auto" },
    "session/set_config_option": { configId: "model", value: "large" },
    "session/prompt": { prompt: [{ type: "text", text: "go" }] },
  };
  for (const [method, params] of Object.entries(calls))
    expect(await editor.refusal(method, { sessionId, ...params }), method).toBe("FORBIDDEN");
  expect(agents.started).toBe(0);

  // The requests name things that the session does not have.
  for (const request of requests) expect([404, 409], request[0]).toContain((await tenant.call("bob", ...request)).status);
  const bob = await tenant.gateway.connect("acme~bob");
  for (const message of messages) await bob.request(message, "ack");
});

test("a call of a turn needs the permissions of all that it does", async () => {
  const tenant = await AccessTenant.open();
  const turn: ApiRequest = ["POST turns", { agentType: "echo", text: "Hello" }];
  const { sessionId } = await tenant.expectNeeds(["session:read", "session:create"], turn, "sessions");
  await tenant.limitBob("session:create");
  await tenant.ok("bob", "POST turns", { sessionId, text: "Hello" });
});

test("setting MCP servers needs session:write, because they run programs", async () => {
  const tenant = await AccessTenant.open({ catalogue: new ScriptedAgents().catalogue });
  const tool = { command: "env" };
  const create = (fields: object): ApiRequest => ["POST sessions", { agentType: "scripted", ...fields }];
  await tenant.limitBob("session:write");
  await tenant.expectDenied("bob", create({ mcpServerNames: ["shared"] }), "does not include session:write", "sessions");
  await tenant.ok("bob", ...create({}));
  await tenant.expectNeeds(["session:write"], create({ mcpServers: { tool } }), "sessions");
  await tenant.expectNeeds(["session:write"], ["PUT agents/scripted/mcp-servers/tool", tool], "agents/scripted/mcp-servers");
});

test("an MCP server of a tenant has a command only if commands run in a sandbox", async () => {
  const write = (permitsCommands: boolean) => {
    const servers = new TenantMcpServers(stub({ store: { list: pass }, permitsCommands: async () => permitsCommands }));
    return outcomeOf(() => servers.write(stub({ membership: memberWithout() }), "tool", { command: "env" }, {}));
  };
  expect([await write(false), await write(true)]).toEqual([expect.stringMatching(/^FORBIDDEN: .*sandbox/), "passed"]);
});

test.each([
  [{ userId: "bob" }, ["prompt"]],
  [{ userId: "ben" }, ["finished FORBIDDEN"]],
  [{ userId: "system", startedBy: "agent", chargedTo: "bob" }, ["prompt"]],
  [{ userId: "system", startedBy: "agent", chargedTo: "ben" }, ["prompt", "stop"]],
])("a turn without reserved credits ends if its user, ben, was removed: %j", async (fields, expected) => {
  const turn = { turnId: "turn", ...fields };
  const steps: string[] = [];
  const ignore = () => undefined;
  const dispatch = ({ kind, outcome }: { kind: string; outcome?: { code: string } }) =>
    steps.push(outcome ? `${kind} ${outcome.code}` : kind);
  const runner = new EffectRunner(
    stub({
      loop: { state: { active: { turn } }, dispatch },
      log: { whenCommitted: ignore },
      driver: () => ({ prompt: () => steps.push("prompt"), reportUnpromptedActivity: ignore }),
      charges: { has: () => false, reserve: ignore, prompted: ignore },
      workspace: { beforeTurn: () => null },
      storage: { query: async (_registry: unknown, _sql: string, [userId]: string[]) => (userId === "ben" ? [{}] : []) },
      slot: { update: ignore },
      access: { createdBy: "ada" },
    }),
  );
  runner.run([stub({ kind: "prompt", turn })]);
  await expect.poll(() => steps).toEqual(expected);
});

test.each(["runTurn", "answer"] as const)("`%s` in the background needs a member who sees the session", async (name) => {
  const send = (visibility: string, current: () => Promise<Member | null>) => {
    const session = { record: { id: "session", createdBy: "ada", visibility } };
    const define = (_name: string, operation: (...call: unknown[]) => unknown) => (request: unknown) => operation(session, request);
    return backgroundSessions(stub({ owners: { define }, members: { current }, turns: { runTurn: pass, answerQuestion: pass } }))[name](
      stub({}),
    );
  };
  await expectNeedsMember((memberOf) => send("tenant", memberOf));
  expect(await outcomeOf(() => send("private", async () => memberWithout()))).toMatch(/^SESSION_NOT_FOUND/);
});

test("waiting for events fails for a member who loses the session meanwhile", async () => {
  const waitAs = (userId: string) => {
    const session = { record: { id: "session", createdBy: "ada", visibility: "tenant" }, log: { committedSeq: 0 } };
    const joinLog = (_id: string, subscriber: { deliverEvents(events: object): void }) =>
      setImmediate(() => {
        session.record.visibility = "private";
        subscriber.deliverEvents({ lastSeq: 1 });
      });
    const define = (_name: string, operation: (...call: unknown[]) => unknown) => (request: unknown) =>
      operation(session, request, new AbortController().signal);
    const sessions = backgroundSessions(stub({ owners: { define }, broadcaster: { joinLog, leaveLog: () => undefined } }));
    return outcomeOf(() => sessions.awaitEvents(stub({ afterSeq: 0, userId })));
  };
  expect([await waitAs("bob"), await waitAs("ada")]).toEqual([expect.stringMatching(/^SESSION_NOT_FOUND/), "passed"]);
});

test.each([
  ["is still removed", [{}], ["of bob", "charged to bob"]],
  ["has joined again", [], []],
])("the job that follows the removal of a member who %s", async (_state, removed, expected) => {
  const queue = [
    { turnId: "of bob", userId: "bob" },
    { turnId: "of ada", userId: "ada" },
    { turnId: "charged to bob", userId: "system", chargedTo: "bob" },
  ];
  const stopped: string[] = [];
  const session = {
    state: { queue, active: null, awaited: null, origin: null },
    queue: { has: () => true, withdraw: (turnId: string) => stopped.push(turnId) },
  };
  const define = (_name: string, operation: (...call: unknown[]) => unknown) => (request: unknown) => operation(session, request);
  const { jobs } = leaversModule(
    stub({ storage: { query: async () => removed, onNotification: () => undefined }, gateways: { serve: () => undefined } }),
    stub({
      sessions: { settleFormerMembers: async () => undefined },
      parts: { owners: { define }, directory: { recovery: { live: async () => ({ working: ["session"] }) } } },
    }),
  );
  await jobs[0]?.run({ userId: "bob" }, stub({ tenantId: "acme" }));
  expect(stopped).toEqual(expected);
});

const LOSSES = ["role", "membership", "API key", "session", "right to approve"];
const POLICIES = [{ permissions: "allow" }, { permissions: "ask", allows: async () => true }] as const;

test.each(LOSSES.flatMap((lost) => POLICIES.map((policy) => [lost, policy] as const)))(
  "a job approves nothing more once its member has lost the %s, with %j",
  async (lost, policy) => {
    const { session, storage, agents, accept, published } = await openTestSessions();
    const broadcaster = new Broadcaster();
    vi.spyOn(published, "push").mockImplementation((...committed) => {
      broadcaster.publish(committed);
      return 0;
    });
    let isLost = false;
    const lacks = (what: string) => isLost && what === lost;
    const current = async () => (lacks("membership") ? null : lacks("role") ? memberWithout("session:write") : memberWithout());
    const apiKeys = { permissionsOf: async () => (lacks("API key") ? [] : ["session:write"]) };
    const { turnId, begin } = await accept("bob");
    const sessions = { broadcaster, turns: { acceptTurn: async () => ({ turnId }) } };
    const waiting = Promise.withResolvers<void>();
    const result = runJobTurn(stub({ storage, sessions, members: { current }, apiKeys }), {
      call: stub({ session, membership: memberWithout(), replied: begin }),
      requester: REQUESTER,
      id: "job.1",
      prompt: async () => ({ text: "Go" }),
      ...policy,
      isStopped: async () => false,
      onWaiting: async (isWaiting) => isWaiting && waiting.resolve(),
      signal: AbortSignal.any([]),
    });
    const turn = await agents.next();
    const ask = () => turn.output.requestPermission({ title: "Run", options: [{ optionId: "yes", name: "Allow", kind: "allow_once" }] });
    expect(await ask()).toMatchObject({ optionId: "yes" });
    isLost = true;
    if (lost === "session") session.record.visibility = "private";
    if (lost === "right to approve") vi.spyOn(NO_HOOKS, "approversOf").mockResolvedValueOnce(["role:nobody"]);
    const second = ask();
    expect(await Promise.race([second, waiting.promise.then(() => "waiting")])).toBe("waiting");
    const [requestId = ""] = session.state.requests.keys();
    await session.turn.answer(requestId, { dismissed: true }, "ada");
    expect(await second).toMatchObject({ dismissed: true });
    turn.complete();
    await result;
  },
);

test("a list omits a session that has become private since its row was written", async () => {
  const { storage } = await openTestStorage();
  const record = await registerSession(storage);
  const arrived = async () => ({ record: { ...record, visibility: "private" }, log: { whenPersisted: async () => undefined } });
  const list = new SessionList(stub({ storage, now: Date.now }), stub({ arrived, recovery: { withoutAgent: async () => [] } }), NO_HOOKS);
  const listedFor = async (userId: string) =>
    (await list.page({ tenantId: "acme", userId }, { limit: 10, includeArchived: false })).sessions.map(({ id }) => id);
  expect([await listedFor("bob"), await listedFor("ada")]).toEqual([[], [record.id]]);
});

test("a prepared session is found only for its creator, and others do not list it", async () => {
  const { storage } = await openTestStorage();
  const [prepared, created] = [await registerSession(storage), await registerSession(storage)];
  const preparedFor = (userId: string) => preparedSessionId(storage, "acme", userId);
  expect(await preparedFor("ada")).toBeNull();
  await storage.transact({ kind: "registry", tenantId: "acme" }, [markPrepared(prepared.id, 0)]);
  expect([await preparedFor("bob"), await preparedFor("ada")]).toEqual([null, prepared.id]);
  expect(await listSessions(storage, "acme", stub({ userId: "bob", search: "", limit: 10 }))).toMatchObject([{ id: created.id }]);
});
