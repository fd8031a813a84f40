import { expect, test } from "vitest";
import { ScriptedAgents, scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import type { Member } from "../../core/request/membership.ts";
import { expectNeedsMember, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { openTestSessions } from "../../sessions/testing/test-sessions.ts";
import { AccessTenant, type ApiRequest } from "../../test/fixtures/access-tenant.ts";
import { postJob } from "./posts/post-job.ts";
import { runJob, WITHOUT_OWNER } from "./run-job.ts";
import { RemoteTurns } from "./turns/agent-turns.ts";

const ACTING = ["session:create", "session:write"] as const;
const HOOKED = { name: "Review", triggers: [{ type: "webhook", scheme: "none" }] };
const WAITING = { ...HOOKED, steps: [{ type: "approval", name: "decide", question: "Continue?" }] };

/** Returns the paths of a new automation of `bob`, and of its run, which waits. */
async function withRun(tenant: AccessTenant) {
  const path = `automations/${(await tenant.ok("bob", "POST automations", WAITING)).id}`;
  const run = `automation-runs/${(await tenant.ok("bob", `POST ${path}/run`)).id}`;
  await expect.poll(() => tenant.ok("bob", `GET ${run}`)).toMatchObject({ status: "waiting" });
  return { path, run };
}

test("only its creator directs an automation, and only with the permissions that it uses", async () => {
  const tenant = await AccessTenant.open();
  await tenant.expectNeeds(ACTING, ["POST automations", WAITING], "automations");
  const [first, second] = [await withRun(tenant), await withRun(tenant)];
  for (const { run } of [first, second]) await tenant.ok("bob", `POST ${run}/cancel`);
  await tenant.ok("bob", `POST ${first.path}/pause`);
  const requests: [string, ApiRequest][] = [
    [first.path, [`PATCH ${first.path}`, { name: "Other" }]],
    [first.path, [`POST ${first.path}/resume`]],
    [first.path, [`POST ${first.path}/rotate-url`]],
    [first.path, [`POST ${first.path}/run`]],
    [second.path, [`POST ${second.run}/retry`]],
  ];
  for (const [watched, request] of requests) {
    await tenant.expectDenied("ada", request, "belongs to another user", watched);
    await tenant.expectNeeds(ACTING, request, watched);
  }
});

test("others need automation:manage to stop an automation, and its creator does not", async () => {
  const tenant = await AccessTenant.open();
  await tenant.limitBob("automation:manage");
  for (const user of ["ada", "bob"]) {
    const { path, run } = await withRun(tenant);
    for (const line of [`POST ${run}/cancel`, `POST ${path}/pause`, `DELETE ${path}`]) {
      await tenant.expectDenied("eve", [line], "does not include automation:manage", path);
      await tenant.ok(user, line);
    }
  }
});

test("only a creator who may start an automation sees the URL of its webhook", async () => {
  const tenant = await AccessTenant.open();
  const { id, webhookUrl } = await tenant.ok("bob", "POST automations", WAITING);
  const seenBy = async (user: string) => (await tenant.ok(user, `GET automations/${id}`)).webhookUrl;
  expect([await seenBy("bob"), await seenBy("ada")]).toEqual([webhookUrl, undefined]);
  await tenant.limitBob("automation:write");
  expect(await seenBy("bob")).toBeUndefined();
});

test("a run uses the permissions that the creator has at its time", async () => {
  const tenant = await AccessTenant.open();
  const { id, webhookUrl } = await tenant.ok("bob", "POST automations", { ...HOOKED, agentType: "echo", prompt: "Go" });
  const expectRun = async (outcome: object) => {
    expect((await fetch(webhookUrl, { method: "POST" })).status).toBe(202);
    await expect.poll(async () => (await tenant.ok("ada", `GET automations/${id}/runs`)).items[0]).toMatchObject(outcome);
  };
  for (const permission of ACTING) {
    await tenant.limitBob(permission);
    await expectRun({ status: "failed", error: { code: "FORBIDDEN", message: expect.stringContaining(permission) } });
  }
  expect(await tenant.ok("ada", "GET sessions")).toMatchObject({ items: [] });
  await tenant.limitBob();
  await expectRun({ status: "succeeded" });
});

test("a run fails and pauses its automation if the creator is no longer a member", async () => {
  const automation = { id: "automation", createdBy: "bob", state: "active", definition: { triggers: [] }, version: 1 };
  const runs = { read: async () => ({ id: "run", automationId: automation.id, endedAt: null, definition: automation.definition }) };
  const job = runJob(stub({ runs, automations: { read: async () => automation }, members: { current: async () => null }, now: Date.now }));
  const statements = (await job.run({ runId: "run", automationId: automation.id }, stub({ tenantId: "acme" }))) as readonly Statement[];
  const values = statements.flatMap(({ params }) => params);
  expect(values).toEqual(expect.arrayContaining(["failed", WITHOUT_OWNER, expect.stringContaining('"state":"paused"')]));
});

test.each([
  ["a member", "bob", memberWithout(), null],
  ["a former member", "bob", null, WITHOUT_OWNER],
  ["a member without session:write", "bob", memberWithout("session:write"), "does not include session:write"],
  ["the successor of the member who has run it", "eve", memberWithout(), WITHOUT_OWNER],
])("a result goes to GitHub only for a creator who may run turns: %s", async (_who, userId, owner, rejection) => {
  const committed: unknown[] = [];
  const job = postJob(
    stub({
      runs: { read: async () => ({ id: "run", sessionId: "session", github: { status: "pending" } }) },
      automations: { read: async () => ({ id: "automation", name: "Review", createdBy: "bob" }) },
      proposals: {
        commit: async (work: unknown) => {
          committed.push(work);
          return null;
        },
      },
      storage: { transact: async () => [] },
      members: { current: async () => owner },
    }),
  );
  const context = stub({ tenantId: "acme", job: { userId }, signal: new AbortController().signal });
  const posting = job.run(stub({ runId: "run", kind: "pullRequest", text: "Done" }), context);
  await (rejection === null ? posting : expect(posting).rejects.toThrow(rejection));
  expect(committed).toHaveLength(rejection === null ? 1 : 0);
});

test("a turn that another gateway requests needs a member, and changes no setting of a personal session", async () => {
  const { session, storage, agents } = await openTestSessions();
  agents.firstSettings = scriptedSettings();
  const ignore = () => undefined;
  const serve = (current: () => Promise<Member | null>) => {
    const request = { tenantId: "acme", userId: "bob", maxCost: null, spentId: null, terms: { settings: { modeId: "auto" } } };
    const handlers: ((...call: unknown[]) => unknown)[] = [];
    const owners = { serve: (_name: string, handler: () => unknown) => handlers.push(handler) };
    const broadcaster = { joinLog: ignore, leaveLog: ignore };
    new RemoteTurns(
      stub({ owners, gateways: { subscribe: ignore }, members: { current }, broadcaster, storage, turns: { acceptTurn: pass } }),
    );
    return handlers[0]?.(session, request, new AbortController().signal);
  };
  session.record.credentialScope = "personal";
  expect(await outcomeOf(() => serve(async () => memberWithout()))).toMatch(/^FORBIDDEN: .*personal key/);
  expect(agents.started).toBe(0);
  session.record.credentialScope = "shared";
  await expectNeedsMember(serve);
});

test("only those with automation:read learn of runs", async () => {
  const tenant = await AccessTenant.open();
  await tenant.limitBob("automation:read");
  const [ada, bob] = [await tenant.gateway.connect("acme~ada"), await tenant.gateway.connect("acme~bob")];
  const { id } = await tenant.ok("ada", "POST automations", WAITING);
  await tenant.ok("ada", `POST automations/${id}/run`);
  await ada.next("automation_run");
  await bob.request({ type: "ping" }, "pong");
  expect(JSON.stringify(bob.heard)).not.toContain(id);
});

test("the policy of a running turn approves nothing more once the creator has lost session:write", async () => {
  const agents = new ScriptedAgents();
  const tenant = await AccessTenant.open({ catalogue: agents.catalogue });
  const automation = { ...HOOKED, agentType: "scripted", prompt: "Go", policy: { permissions: "allow" } };
  const { id } = await tenant.ok("bob", "POST automations", automation);
  await tenant.ok("bob", `POST automations/${id}/run`);
  const turn = await agents.next();
  const ask = () => turn.output.requestPermission({ title: "Run", options: [{ optionId: "yes", name: "Allow", kind: "allow_once" }] });
  expect(await ask()).toMatchObject({ optionId: "yes" });
  const [{ id: sessionId }] = (await tenant.ok("ada", "GET sessions")).items;
  const ada = await tenant.gateway.connect("acme~ada");
  await ada.join(sessionId);
  await tenant.limitBob("session:write");
  const second = ask();
  const { requestId } = await ada.next("permission_requested");
  await tenant.ok("ada", `GET sessions/${sessionId}/events`);
  await tenant.ok("ada", `POST sessions/${sessionId}/answers`, { requestId, dismissed: true });
  expect(await second).toMatchObject({ dismissed: true });
  turn.succeed();
});

test("the event of a run has the address of its actor only if the creator may read the audit", async () => {
  const agents = new ScriptedAgents();
  const tenant = await AccessTenant.open({ catalogue: agents.catalogue });
  const triggers = [{ type: "event", types: ["session.created"] }];
  await tenant.ok("bob", "POST automations", {
    name: "Watch",
    agentType: "scripted",
    prompt: "{{event.actor}} {{event.address}}",
    triggers,
  });
  const nextPrompt = async () => {
    await tenant.ok("eve", "POST sessions", { agentType: "echo" });
    const turn = await agents.next();
    turn.succeed();
    return turn.input.text.trim();
  };
  expect(await nextPrompt()).toBe("user:eve 127.0.0.1");
  await tenant.limitBob("audit:read");
  expect(await nextPrompt()).toBe("user:eve");
});
