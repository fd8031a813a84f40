import { expect, test } from "vitest";
import { openTestSessions } from "../testing/test-sessions.ts";

/** Starts a turn. `steerLate` sends guidance that reaches the agent when it has completed the turn. */
async function begin() {
  const sessions = await openTestSessions();
  (await sessions.accept()).begin();
  const turn = await sessions.agents.next();
  const steerLate = (...guidance: string[]) => {
    turn.complete();
    return Promise.all(guidance.map((content) => sessions.session.turn.steer(content, "ada")));
  };
  return { ...sessions, steerLate };
}

test("guidance that misses its turn starts another one", async () => {
  const { agents, events, steerLate } = await begin();
  await steerLate("Use PAPAYA", "Use GUAVA");
  expect((await agents.next()).input.text).toBe("Use PAPAYA\n\nUse GUAVA");
  expect((await events()).filter(({ type }) => type === "turn_started")).toMatchObject([{ text: "go" }, { startedBy: "agent" }]);
});

test("guidance that misses its turn precedes the prompt of a queued one", async () => {
  const { agents, accept, steerLate } = await begin();
  (await accept("ada", "queue")).begin();
  await steerLate("Use PAPAYA");
  expect((await agents.next()).input.text).toBe("Use PAPAYA\n\ngo");
});

test("after a stop, guidance that has missed its turn waits for the next prompt", async () => {
  const { agents, session, accept, steerLate } = await begin();
  await Promise.all([steerLate("Use PAPAYA"), session.turn.stop("ada")]);
  await expect.poll(() => session.state.status).toBe("ready");
  (await accept()).begin();
  expect((await agents.next()).input.text).toBe("Use PAPAYA\n\ngo");
});
