import { expect, onTestFinished, test, vi } from "vitest";
import { openTestSessions } from "../testing/test-sessions.ts";

test("an agent can be started without a turn, and then runs the next turn", async () => {
  const { session, agents, accept, story } = await openTestSessions();
  await session.agent.activate();
  expect(agents.started).toBe(1);
  expect(session.state.status).toBe("ready");
  const { begin } = await accept();
  begin();
  (await agents.next()).complete();
  await session.agent.activate();
  expect(agents.started).toBe(1);
  expect(await story()).toEqual(["activating", "ready", "turn_started", "running"]);
});

test("concurrent requests to start the agent start only one", async () => {
  const { session, agents } = await openTestSessions();
  const release = agents.holdStarts();
  const wanted = [session.agent.activate(), session.agent.activate(), session.agent.activate()];
  release();
  await Promise.all(wanted);
  expect(agents.started).toBe(1);
});

test("a failed start is reported to all waiting callers, and the next call tries again", async () => {
  const { session, agents, story } = await openTestSessions();
  agents.failNextStart();
  const release = agents.holdStarts();
  const wanted = [session.agent.activate(), session.agent.activate()];
  release();
  for (const refused of wanted)
    await expect(refused).rejects.toMatchObject({ code: "AGENT_UNAVAILABLE", message: "The agent is not there." });
  await session.agent.activate();
  expect(await story()).toEqual(["activating", "error", "activating", "ready"]);
});

test("turns accepted while the agent is starting run in order once it is ready", async () => {
  const { session, agents, accept } = await openTestSessions();
  const release = agents.holdStarts();
  const wanted = session.agent.activate();
  const first = await accept();
  first.begin();
  const second = await accept("bob", "queue");
  second.begin();
  await expect(accept()).rejects.toMatchObject({ code: "TURN_IN_PROGRESS" });
  release();
  await wanted;
  (await agents.next()).complete();
  (await agents.next()).complete();
  expect(agents.started).toBe(1);
});

test("stopping a turn does not abandon the start of an agent that was also requested independently", async () => {
  const { session, agents, accept, story } = await openTestSessions();
  const release = agents.holdStarts();
  const wanted = session.agent.activate();
  const { begin } = await accept();
  begin();
  await session.turn.stop("bob");
  await expect(session.turn.stop("bob")).rejects.toMatchObject({ code: "NO_ACTIVE_TURN" });
  release();
  await wanted;
  expect(agents.started).toBe(1);
  expect(await story()).toEqual(["activating", "turn_started", "turn_stopped", "ready"]);
});

test("a caller waiting for an agent whose start is abandoned with its turn gets a new agent", async () => {
  const { session, agents, accept } = await openTestSessions();
  const release = agents.holdStarts();
  const { begin } = await accept();
  begin();
  await session.turn.stop("bob");
  const wanted = session.agent.activate();
  release();
  await wanted;
  expect(session.state.status).toBe("ready");
});

test("an agent is not started in a closing session, and waiting callers get an error", async () => {
  const { session, agents } = await openTestSessions();
  agents.holdStarts();
  const wanted = session.agent.activate();
  await session.close("archived");
  await expect(wanted).rejects.toMatchObject({ code: "SESSION_ARCHIVED" });
  await expect(session.agent.setMode("auto", "ada")).rejects.toMatchObject({ code: "SESSION_ARCHIVED" });
  session.reopen();
  await session.close("deleted");
  await expect(session.agent.activate()).rejects.toMatchObject({ code: "INVALID_STATE" });
});

test("an agent that becomes ready after its start was abandoned is killed", async () => {
  const { session, agents } = await openTestSessions();
  const release = agents.holdStarts();
  const wanted = session.agent.activate();
  wanted.catch(() => undefined);
  await session.close("archived");
  release();
  session.reopen();
  await session.agent.activate();
  expect(session.state.status).toBe("ready");
});

test("closeIdleAgent shuts down an idle agent, but not one with a running or starting turn", async () => {
  const { session, agents, accept, story } = await openTestSessions();
  session.closeIdleAgent();
  await session.agent.activate();
  const accepting = accept();
  session.closeIdleAgent();
  const { begin } = await accepting;
  session.closeIdleAgent();
  begin();
  session.closeIdleAgent();
  const turn = await agents.next();
  session.closeIdleAgent();
  turn.complete();
  await session.log.whenCommitted(session.log.lastSeq);
  while (session.isBusy) await new Promise(setImmediate);
  session.closeIdleAgent();
  expect(session.state.status).toBe("deactivating");
  await session.agent.activate();
  expect(agents.started).toBe(2);
  expect(await story()).toEqual([
    ...["activating", "ready", "turn_started", "running", "turn_complete", "ready"],
    ...["deactivating", "inactive", "activating", "ready"],
  ]);
});

test("each start uses the latest MCP servers", async () => {
  const { session, agents } = await openTestSessions();
  const server = (name: string) => ({ name, command: "node", args: [], env: [{ name: "TOKEN", value: "secret" }] });
  session.mcpServers = [server("first")];
  await session.agent.activate();
  session.mcpServers = [server("second")];
  expect(agents.context?.mcpServers).toEqual([server("first")]);
  session.closeIdleAgent();
  await session.agent.activate();
  expect(agents.context?.mcpServers).toEqual([server("second")]);
});

test("a turn that a shutdown has overtaken fails with SHUTTING_DOWN, after which clients repeat it", async () => {
  const { session, accept } = await openTestSessions();
  await session.close("shutdown");
  await expect(accept()).rejects.toMatchObject({ code: "SHUTTING_DOWN" });
});

test("a turn is queued at once during a change between turns, and starts after it", async () => {
  const { session, agents, accept } = await openTestSessions();
  const commit = Promise.withResolvers<void>();
  const changing = session.betweenTurns(false, () => commit.promise);
  await expect(session.betweenTurns(false, () => commit.promise)).rejects.toMatchObject({
    code: "TURN_IN_PROGRESS",
    data: { retryAfterMs: 2000 },
  });
  const { begin, ...reply } = await accept();
  begin();
  expect([reply, session.state.active]).toMatchObject([{ queued: true, position: 1 }, null]);
  commit.resolve();
  await changing;
  (await agents.next()).complete();
});

test("a change beside turns waits for another change, unless that takes long", async () => {
  const { session } = await openTestSessions();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const [commit, save] = [Promise.withResolvers<void>(), vi.fn(async () => undefined)];
  const changing = session.betweenTurns(false, () => commit.promise);
  const early = session.besideTurns(save).catch((error: unknown) => error);
  vi.advanceTimersByTime(5000);
  expect(await early).toMatchObject({ code: "INVALID_STATE" });
  const late = session.besideTurns(save);
  commit.resolve();
  await Promise.all([changing, late]);
  expect(save).toHaveBeenCalledOnce();
});

test("a restart lets a change end, and leaves the turns behind it queued", async () => {
  const { session, accept } = await openTestSessions();
  const commit = Promise.withResolvers<void>();
  void session.betweenTurns(false, () => commit.promise);
  (await accept()).begin();
  const drained = session.drainChange();
  commit.resolve();
  await drained;
  expect(session.state).toMatchObject({ isHeld: false, active: null, queue: [{}] });
});
