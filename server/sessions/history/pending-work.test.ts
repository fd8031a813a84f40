import { expect, test } from "vitest";
import { stopTurns } from "../runtime/stop-turns.ts";
import { openTestSessions } from "../testing/test-sessions.ts";
import { upToDateQuery } from "./history.ts";
import { readPendingWork } from "./pending-work.ts";

/** Opens a session in which a turn of Ada has left work in the background. */
async function pending() {
  const sessions = await openTestSessions();
  const { agents, session, storage } = sessions;
  const { turnId, begin } = await sessions.accept();
  begin();
  agents.leaveWork(await agents.next());
  await session.nextAnswer();
  const read = async () => {
    await sessions.events();
    return readPendingWork(await upToDateQuery(storage, session.record.id), session.state.active !== null);
  };
  return { ...sessions, turnId, read };
}

test("the next gateway reads pending work and its user, also while the agent continues it", async () => {
  const { agents, turnId, read } = await pending();
  expect(await read()).toMatchObject({ awaited: turnId, background: [{ title: "npm test" }], origin: { userId: "ada" } });
  await agents.resumeWork();
  expect(await read()).toMatchObject({ awaited: null, origin: { userId: "ada" } });
});

test("an agent that has started since, as in a fork, has no pending work", async () => {
  const { session, read } = await pending();
  session.log.append({ type: "session_state", status: "activating", previous: "inactive" });
  expect(await read()).toBeNull();
});

test.each([false, true])("stopping the turns of a user stops only their pending work; resumed: %s", async (isResumed) => {
  const { agents, session, events } = await pending();
  if (isResumed) await agents.resumeWork();
  const before = session.state;
  await stopTurns(session, ({ userId }) => userId === "bob");
  expect(session.state).toBe(before);
  await stopTurns(session, ({ userId }) => userId === "ada");
  await session.whenNoTurnRuns();
  expect((await events()).filter(({ type }) => type === "turn_stopped")).toHaveLength(1);
});

test("a drain waits for the real end", async () => {
  const { agents, session } = await pending();
  const ended = session.whenNoTurnRuns().then(() => session.state);
  (await agents.resumeWork()).succeed();
  expect(await ended).toMatchObject({ active: null, awaited: null });
});

test("pending work keeps its user during and after another prompt that fails", async () => {
  const { agents, session, accept, read } = await pending();
  (await accept("bob")).begin();
  const turn = await agents.next();
  expect(await read()).toMatchObject({ awaited: null, origin: { userId: "ada" } });
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "No." });
  await session.nextAnswer();
  for (const work of [session.state, await read()]) expect(work).toMatchObject({ awaited: expect.any(String), origin: { userId: "ada" } });
});
