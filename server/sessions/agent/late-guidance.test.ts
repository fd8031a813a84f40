import { expect, test } from "vitest";
import { EarlierConversation } from "../history/earlier-conversation.ts";
import { readHistoryBefore, upToDateQuery } from "../history/history.ts";
import { readGuidance, readRunningTurn } from "../hosting/read-running-turn.ts";
import { openTestSessions } from "../testing/test-sessions.ts";

/** Starts a turn. `steerLate` sends guidance that reaches the agent when it has ended the turn. */
async function begin() {
  const sessions = await openTestSessions();
  (await sessions.accept()).begin();
  const turn = await sessions.agents.next();
  const steerLate = (...guidance: string[]) => {
    turn.complete();
    return Promise.all(guidance.map((content) => sessions.session.turn.steer(content, "ada")));
  };
  return { ...sessions, turn, steerLate };
}

test("guidance that misses its turn becomes the next prompt, before queued ones", async () => {
  const { agents, accept, events, steerLate } = await begin();
  (await accept("ada", "queue")).begin();
  await steerLate("Use PAPAYA", "Use GUAVA");
  const next = await agents.next();
  expect(next.input.text).toBe("Use PAPAYA\n\nUse GUAVA");
  next.complete();
  expect((await agents.next()).input.text).toBe("go");
  expect((await events()).find(({ type }) => type === "turn_complete")).toMatchObject({ untakenGuidance: 2 });
});

test("guidance that the agent has taken is not repeated after a crash", async () => {
  const { agents, session, accept, turn } = await begin();
  await session.turn.steer("Use PAPAYA", "ada");
  await turn.steered;
  (await accept("ada", "queue")).begin();
  agents.crash();
  expect((await agents.next()).input.text).toBe("go");
});

test("after a stop, guidance that has missed its turn returns to its author, and never reaches the agent", async () => {
  const { agents, storage, session, accept, events, steerLate } = await begin();
  await Promise.all([steerLate("Use PAPAYA"), session.turn.stop("ada")]);
  await expect.poll(() => session.state.status).toBe("ready");
  expect((await events()).find(({ type }) => type === "turn_stopped")).toMatchObject({ untakenGuidance: 1, userId: "ada" });
  expect(JSON.stringify(await new EarlierConversation(storage, session.record.id).events(0, 10_000))).not.toContain("PAPAYA");
  (await accept()).begin();
  expect((await agents.next()).input.text).toBe("go");
});

test("the history marks an empty turn and untaken guidance, which a restored agent does not get", async () => {
  const { agents, storage, session, events, turn, steerLate } = await begin();
  await session.turn.steer("Use GUAVA", "ada");
  await turn.steered;
  await steerLate("Use PAPAYA");
  await agents.next();
  await events();
  const { messages } = await readHistoryBefore(await upToDateQuery(storage, session.record.id), Number.MAX_SAFE_INTEGER, 10);
  expect(messages.map(({ isUntaken }) => isUntaken)).toEqual([undefined, undefined, true, undefined, undefined]);
  expect(messages[3]?.emptyReason).toContain("without an answer");
  const conversation = new EarlierConversation(storage, session.record.id);
  expect([(await conversation.newest(10_000)).map(({ text }) => text), await conversation.count()]).toEqual([["", "Use GUAVA", "go"], 3]);
});

test("guidance that a shutdown cuts off is stored as a queued turn", async () => {
  const { storage, session } = await begin();
  await Promise.all([session.turn.steer("Use PAPAYA", "bob"), session.close("shutdown")]);
  expect((await storage.hydrate("acme", session.record.id))?.queued).toMatchObject([{ text: "Use PAPAYA", userId: "bob" }]);
});

test("the next gateway reads the guidance and the actions of a running turn from its log", async () => {
  const { storage, session, events, turn } = await begin();
  await session.turn.steer("Use PAPAYA", "ada");
  turn.output.emit({ type: "agent.notice", severity: "info", title: "Note" });
  for (const toolCallId of ["c1", "c2"]) {
    turn.output.emit({ type: "tool_call", toolCallId, toolName: "run", input: {} });
    turn.output.emit({ type: "tool_result", toolCallId, output: null });
  }
  await session.turn.steer("Use GUAVA", "bob");
  await events();
  const query = await upToDateQuery(storage, session.record.id);
  expect(await readGuidance(query)).toEqual(session.state.active?.guidance);
  expect(await readRunningTurn(query)).toMatchObject({ hasActed: true, lastNotice: { title: "Note" }, guidance: { taken: 1 } });
});
