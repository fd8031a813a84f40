import { writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { type ScriptedAgents, scriptedSettings } from "../../../agents/testing/scripted-agents.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { openTestSessions } from "../../testing/test-sessions.ts";
import { addChoiceEvent, type ChoiceEvent, NO_CHOICES, wantedSettings } from "./chosen-settings.ts";
import { CHECKPOINT_EVENTS, readChoices } from "./read-choices.ts";

/**
 * Returns the choices of a log.
 *
 * @param steps `start MODE`, `user MODE`, `agent MODE`, `reset MODE`, `legacy MODE` for a user's event without `chosen`, or `rewind STEP`,
 * which keeps the steps up to that index
 */
function choicesAfter(steps: string[]): unknown[] {
  const events = steps.flatMap((step, seq): ChoiceEvent[] => {
    const [kind = "", word = ""] = step.split(" ");
    if (kind === "rewind") return [{ type: "session_rewound", seq, afterSeq: Number(word) }];
    const { modes, options } = scriptedSettings(word);
    const userId = "ada";
    const ofUser = { user: { userId, chosen: { modeId: word } }, legacy: { userId }, reset: { userId, isReset: true } }[kind];
    return [
      { type: "session_state", seq, status: kind === "start" ? "activating" : "ready" },
      { type: "settings.updated", seq, modes, options: [...options], ...ofUser },
    ];
  });
  return wantedSettings(events.reduce(addChoiceEvent, NO_CHOICES), undefined).map(({ value }) => value);
}

test.each([
  ["defaults are no choices", ["start ask", "start auto"], []],
  ["a start does not replace a choice", ["start auto", "user plan", "start auto"], ["plan"]],
  ["the agent's own change counts", ["start auto", "user plan", "agent ask"], ["ask"]],
  ["a rewind undoes the agent's change", ["start ask", "user plan", "agent auto", "rewind 1"], ["plan"]],
  ["a rewind keeps a user's change", ["start auto", "user plan", "rewind 0"], ["plan"]],
  ["the current value can be chosen", ["start auto", "user auto", "start ask"], ["auto"]],
  ["a change from an earlier version counts", ["start auto", "legacy plan", "rewind 0"], ["plan"]],
  ["a reset discards all choices", ["start auto", "user plan", "agent ask", "reset ask"], []],
  ["a later choice replaces one that was not restored", ["start auto", "user plan", "start auto", "user auto"], ["auto"]],
])("%s", (_name, steps, expected) => {
  expect(choicesAfter(steps)).toEqual(expected);
});

/** A session in which a user has chosen the mode `plan`. `restart` starts an agent whose default is `auto`. */
async function planning() {
  const sessions = await openTestSessions();
  const { session, agents } = sessions;
  agents.firstSettings = scriptedSettings("auto");
  const restart = () => {
    session.closeIdleAgent();
    return session.agent.activate();
  };
  await session.agent.setMode("plan", "ada");
  return { ...sessions, restart };
}

test("a new agent has the chosen mode when it is ready, and clients never see its default", async () => {
  const { session, restart, events } = await planning();
  await restart();
  expect(session.settings?.modes?.currentModeId).toBe("plan");
  const modes = (await events()).flatMap((event) => (event.type === "settings.updated" ? [event.modes?.currentModeId] : []));
  expect(modes).toEqual(["auto", "plan"]);
});

test.each([
  ["rejects", () => Promise.reject(new Error("No."))],
  ["ignores", () => Promise.resolve()],
  ["crashes on", (agents: ScriptedAgents) => new Promise<void>(() => agents.crash())],
])("if the agent %s the chosen mode, turns fail until a user sets one", async (_name, onSet) => {
  const { session, agents, restart, accept, events } = await planning();
  agents.onSet = () => onSet(agents);
  for (let start = 0; start < 2; start++) {
    await restart();
    const answer = session.nextAnswer();
    (await accept()).begin();
    expect(await answer).toBeNull();
    expect((await events()).findLast(({ type }) => type === "turn_error")).toMatchObject({
      code: "AGENT_FAILED",
      message: expect.stringContaining('mode could not be set to "plan"'),
    });
  }
  agents.onSet = async () => undefined;
  await session.agent.setMode("auto", "ada");
  await restart();
  (await accept()).begin();
  expect((await agents.next()).input.text).toBe("go");
});

test("an agent that starts a turn by itself without the chosen mode is shut down", async () => {
  const { session, agents, restart, events } = await planning();
  agents.onSet = async () => undefined;
  await restart();
  const answer = session.nextAnswer();
  agents.becomeActive();
  expect(await answer).toBeNull();
  expect((await events()).findLast(({ type }) => type === "turn_error")).toMatchObject({ message: expect.stringContaining('"plan"') });
  expect(session.state.status).not.toBe("ready");
});

test("a long log is read from a checkpoint of the same epoch", async () => {
  const { session, storage, events } = await planning();
  const { id, epoch } = session.record;
  session.append(Array.from({ length: CHECKPOINT_EVENTS }, () => ({ type: "commands.updated", commands: [] })));
  const { length: seq } = await events();
  const readFrom: unknown[] = [];
  const watched: Parameters<typeof readChoices>[0] = {
    layout: storage.layout,
    applyWal: (scope) => storage.applyWal(scope),
    query: (database, sql, params) => {
      readFrom.push(params?.[0]);
      return storage.query(database, sql, params);
    },
  };
  const read = (position = { epoch, seq }) =>
    readChoices(
      watched,
      id,
      position,
      testLog(() => expect.fail()),
    );
  const choices = await read();
  expect([await read(), await read({ epoch: "other", seq })]).toEqual([choices, choices]);
  await writeFile(storage.layout.settingsCheckpoint(id), "{");
  expect(await read()).toEqual(choices);
  expect(readFrom).toEqual([0, seq, 0, 0]);
});

test("a new agent enters the plan mode from the mode that the session had before it", () => {
  const events = ["auto", "plan"].map((modeId, seq): ChoiceEvent => {
    const modes = { currentModeId: modeId, available: [] };
    return { type: "settings.updated", seq, modes, options: [], userId: "ada", chosen: { modeId } };
  });
  expect(wantedSettings(events.reduce(addChoiceEvent, NO_CHOICES), undefined)).toMatchObject([{ value: "plan", enteredFrom: "auto" }]);
});
