import { expect, test, vi } from "vitest";
import type { Agent, TurnQueue } from "../../../generated/gateway/types.ts";
import type { TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { pass, stub } from "../../core/request/testing/access-checks.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { expectRechecksAccess, REQUESTER } from "../testing/job-access.ts";
import { Pauses } from "./pauses.ts";

const [ADA, BOB, EVE] = ["acme~ada", "acme~bob", "other~eve"];
const HOURS_MS = 3 * 3_600_000;

/** Starts a gateway whose wall clock can jump, as after a sleep of its machine. */
async function start(dataDir?: string) {
  const agents = new ScriptedAgents(["MODEL_KEY"]);
  const clock = { aheadMs: 0 };
  const now = () => Date.now() + clock.aheadMs;
  const gateway = await startTestGateway({ withTokens: true, catalogue: agents.catalogue, now, ...(dataDir && { dataDir }) });
  const call = (method: string, path: string, body?: object, token = ADA) => gateway.request(method, `/api/v1${path}`, { token, body });
  const read = async <Body>(path: string, token = ADA) => (await (await call("GET", path, undefined, token)).json()) as Body;
  const open = async (token = ADA, known?: string) => {
    const client = await gateway.connect(token);
    if (known === undefined) await call("PUT", "/credentials/MODEL_KEY", { value: "shared-key" }, token);
    const sessionId = known ?? (await client.createSession("scripted", { name: "Work" }));
    await client.join(sessionId);
    const run = (text: string) => client.request({ type: "run_turn", sessionId, text, whenBusy: "queue" }, "ack");
    return { client, sessionId, run, queue: () => read<TurnQueue>(`/sessions/${sessionId}/queue`, token) };
  };
  const resetsAt = new Date(Date.now() + HOURS_MS).toISOString();
  const pause = { reason: "usageLimit", limit: "5-hour limit", resetsAt } as const;
  const limited: TurnOutcome = { kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true };
  /** Lets the first turn of a session reach the limit. */
  const reach = async (session: Awaited<ReturnType<typeof open>>, ...queued: string[]) => {
    const { turnId = "" } = await session.run("First");
    const turn = await agents.next();
    for (const text of queued) await session.run(text);
    agents.context?.limitsChanged?.([{ name: pause.limit, usedPercent: 100, resetsAt }]);
    turn.end(limited);
    await session.client.turnEnd(turnId);
    return turnId;
  };
  /** Completes some turns, and returns their prompts. */
  const complete = async (count: number) => {
    const texts: string[] = [];
    while (texts.length < count) {
      const turn = await agents.next();
      texts.push(turn.input.text);
      turn.succeed();
    }
    return texts;
  };
  return { gateway, agents, clock, call, read, open, reach, complete, resetsAt };
}

test("the work continues once at the reset, before the edited queue, across a restart and a sleep", async () => {
  const first = await start();
  const before = await first.open();
  const failed = await first.reach(before, "Second");
  const { sessionId } = before;
  const { items, pause } = await before.queue();
  expect(pause).toMatchObject({ reason: "usageLimit", resumesAt: first.resetsAt });
  await before.client.request({ type: "change_queued_turn", sessionId, turnId: items[0]?.turnId, text: "Edited" }, "ack");
  await first.gateway.close();

  const second = await start(first.gateway.dataDir);
  const after = await second.open(ADA, sessionId);
  expect(await after.queue()).toMatchObject({ items: [{ text: "Edited" }], pause });
  expect(await after.run("Third")).toMatchObject({ queued: true, position: 2, pause });
  expect(second.agents.started).toBe(0);
  second.clock.aheadMs = HOURS_MS;
  expect(await second.complete(3)).toEqual(["Continue the work where it was interrupted.", "Edited", "Third"]);
  expect(await after.client.next("turn_started")).toMatchObject({ turnId: pause?.turnId, continues: failed, userId: "ada" });
});

test("other sessions of the sign-in wait until one succeeds; those of other sign-ins and tenants neither wait nor see it", async () => {
  const { open, reach, complete, call, read, resetsAt } = await start();
  const [limited, sibling, foreign] = [await open(), await open(), await open(EVE)];
  await open(BOB);
  await call("PUT", "/me/credentials/MODEL_KEY", { value: "key-of-bob" }, BOB);
  const personal = await open(BOB);
  await reach(limited);
  expect(await sibling.run("Sibling")).toMatchObject({ queued: true, position: 1, pause: { resumesAt: resetsAt } });
  const limitsOf = async (token: string) => (await read<Agent>("/agents/scripted", token)).limits?.[0]?.usedPercent;
  expect([await limitsOf(ADA), await limitsOf(BOB), await limitsOf(EVE)]).toEqual([100, undefined, undefined]);
  await Promise.all([personal.run("Other"), foreign.run("Other")]);
  expect(await complete(2)).toEqual(["Other", "Other"]);
  expect((await sibling.queue()).pause).toBeDefined();
  await call("POST", `/sessions/${limited.sessionId}/pause/resume`, {});
  expect((await complete(2)).at(-1)).toBe("Sibling");
});

test("a turn that began before the limit was reached does not lift it by succeeding", async () => {
  const { agents, clock, open, reach, read, resetsAt } = await start();
  const [early, limited, sibling] = [await open(), await open(), await open()];
  const { turnId = "" } = await early.run("Early");
  const running = await agents.next();
  clock.aheadMs = 1000;
  await reach(limited);
  running.succeed();
  expect(await early.client.turnEnd(turnId)).toMatchObject({ type: "turn_complete" });
  expect((await read<Agent>("/agents/scripted")).limits).toMatchObject([{ usedPercent: 100 }]);
  expect(await sibling.run("Sibling")).toMatchObject({ queued: true, pause: { resumesAt: resetsAt } });
});

test("a personal limit is only that member's, and ends with a new key", async () => {
  const { open, reach, call, read } = await start();
  const shared = await open(BOB);
  await call("PUT", "/me/credentials/MODEL_KEY", { value: "first-key" });
  const [personal, sibling] = [await open(), await open()];
  await reach(personal);
  expect((await read<Agent>("/agents/scripted", BOB)).limits).toBeUndefined();
  expect((await shared.run("Other")).pause).toBeUndefined();
  expect((await call("POST", `/sessions/${personal.sessionId}/pause/resume`, {}, BOB)).status).toBe(403);
  expect((await read<Agent>("/agents/scripted")).limits).toHaveLength(1);
  await call("PUT", "/me/credentials/MODEL_KEY", { value: "second-key" });
  expect((await sibling.run("Sibling")).pause).toBeUndefined();
});

test.each(["by request", "by the standing choice"])("another agent takes over the task and the queue %s", async (how) => {
  const { open, reach, call } = await start();
  const session = await open();
  if (how !== "by request") await call("PUT", "/agents/scripted/limit-choice", { action: "switch", to: "echo" });
  await reach(session, "Second");
  if (how === "by request") await call("POST", `/sessions/${session.sessionId}/pause/resume`, { agentType: "echo" });
  const started = await session.client.next("conversation.started");
  expect(started).toMatchObject({ agentType: "echo", takesOver: "usageLimit", summary: expect.stringContaining("User: First") });
  for (const text of ["First", "Second"]) expect((await session.client.next("turn_complete")).finalText).toContain(text);
});

test.each<[string, (turnId: string) => object, string[]]>([
  ["pause/stop", () => ({}), ["Second"]],
  ["rewind", (turnId) => ({ turnId }), []],
  ["conversations", () => ({ agentType: "echo" }), []],
  ["archive", () => ({}), []],
])("nothing continues after %s", async (path, body, queued) => {
  const { open, reach, call } = await start();
  const session = await open();
  const turnId = await reach(session, ...queued);
  const { pause } = await session.queue();
  expect((await call("POST", `/sessions/${session.sessionId}/${path}`, body(turnId))).ok).toBe(true);
  expect(await session.client.turnEnd(pause?.turnId ?? "")).toMatchObject({ withdrawn: true });
  expect(await session.queue()).toEqual({ items: [] });
});

test("a fork has no work to continue, and neither has the session of a removed member", async () => {
  const { open, reach, call, read } = await start();
  await open();
  const session = await open(BOB);
  await reach(session);
  const fork = (await (await call("POST", `/sessions/${session.sessionId}/fork`, {})).json()) as { id: string };
  expect(await read(`/sessions/${fork.id}/queue`)).toEqual({ items: [] });
  expect((await call("DELETE", "/members/bob")).ok).toBe(true);
  await expect.poll(() => read(`/sessions/${session.sessionId}/queue`)).toEqual({ items: [] });
});

test.each([
  [{ action: "switch" }, 400],
  [{ action: "ask", to: "echo" }, 400],
  [{ action: "switch", to: "scripted" }, 400],
  [{ action: "switch", to: "missing" }, 404],
])("rejects the choice %j", async (body, status) => {
  const { call, read } = await start();
  expect((await call("PUT", "/agents/scripted/limit-choice", body)).status).toBe(status);
  expect((await read<Agent>("/agents/scripted")).limitChoice).toBeUndefined();
});

test("a standing choice switches the agent only while its member has access", async () => {
  await expectRechecksAccess(async ({ parts, session }) => {
    const warn = vi.fn();
    await new Pauses(stub({ ...parts, conversations: { takeOver: pass }, logger: { warn } })).switchAgent(
      stub(session),
      "echo",
      REQUESTER.userId,
    );
    throw warn.mock.calls[0]?.[0].error;
  }, false);
});
