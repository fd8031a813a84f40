import assert from "node:assert/strict";
import type { SessionOption } from "../../../clients/typescript/src/index.ts";
import type { Rig } from "../rig/rig.ts";
import { type CompletedTurn, ScriptedSession } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

type Settings = ScriptedSession["settings"];

/** Checks of modes and models. An agent reports its settings to a session when it starts. */
export const SETTINGS_CHECKS: Checks = {
  async "lets the model be chosen"(session, rig) {
    const before = await session.run();
    assert(modelOption(session.settings) !== undefined, "No model is offered.");
    await chooseOtherModel(session, rig);
    const after = await session.run();
    assert.notEqual(after.requests.at(-1)?.model, before.requests.at(-1)?.model);
  },

  async "mode and model can be chosen for a new session"(_session, rig) {
    let chosen: { modeId: string; options: { model: string } } | undefined;
    const session = await rig.createSessionWith((offered) => {
      const modeId = readOnlyMode(offered);
      const option = modelOption(offered);
      // Not the last one: Claude Code replaces its smallest model in its plan mode.
      const model = option?.choices?.find(({ value }) => value !== option.value)?.value;
      assert(model !== undefined, "No model is offered.");
      chosen = { modeId, options: { model } };
      return chosen;
    });
    await session.run();
    assert.deepEqual({ modeId: modeOf(session), options: { model: modelOption(session.settings)?.value } }, chosen);
  },

  async "choosing a mode starts no turn"(session, rig) {
    await session.run();
    const starters: (string | undefined)[] = [];
    session.joined.on("turn_started", ({ startedBy }) => starters.push(startedBy));
    await chooseReadOnlyMode(session, rig);
    // A turn that the choice has started precedes this one.
    await session.run();
    assert(!starters.includes("agent"), "The agent started a turn.");
  },

  "a restarted agent keeps mode and model": (session, rig) => assertKeepsSettings(session, rig, () => rig.restart("SIGTERM")),

  "rewind keeps mode and model": (session, rig) =>
    assertKeepsSettings(session, rig, (turnId) => rig.client.rewindSession({ sessionId: session.id, turnId })),

  "a fork keeps mode and model": (session, rig) => assertKeepsSettings(session, rig, () => rig.fork(session)),
};

/** Chooses a mode and a model, and asserts that the turn after `disturb` still has them. @param disturb receives the latest turn, and may return another session */
async function assertKeepsSettings(session: ScriptedSession, rig: Rig, disturb: (turnId: string) => Promise<unknown>): Promise<void> {
  await session.run();
  await chooseOtherModel(session, rig);
  await chooseReadOnlyMode(session, rig);
  const turn = await session.run();
  const before = describeSettings(session, turn);
  const result = await disturb(turn.end.turnId);
  const next = result instanceof ScriptedSession ? result : session;
  const after = describeSettings(next, await next.run());
  assert(after === before, `The settings changed from ${before} to ${after}.`);
}

/** Names the mode and the model that users see, and the model that the turn has used. */
export function describeSettings(session: ScriptedSession, { requests }: CompletedTurn): string {
  return JSON.stringify({ mode: modeOf(session), model: modelOption(session.settings)?.value, usedModel: requests.at(-1)?.model });
}

function modeOf({ settings: { modes, options } }: ScriptedSession): unknown {
  return modes?.currentModeId ?? options.find(({ optionId }) => optionId === "mode")?.value;
}

export function modelOption({ options }: Settings): SessionOption | undefined {
  return options.find(({ optionId }) => optionId === "model");
}

function otherModel(settings: Settings): string | undefined {
  const option = modelOption(settings);
  return option?.choices?.findLast(({ value }) => value !== option.value)?.value;
}

/** The modes of pi are levels of thinking, so it gets the lowest one. */
function readOnlyMode({ modes }: Settings): string {
  return modes?.available.map(({ modeId }) => modeId).find((id) => /plan|read-only|^low$/.test(id)) ?? "plan";
}

/** Does nothing if the agent offers no models. */
async function chooseOtherModel({ id: sessionId, settings }: ScriptedSession, { client }: Rig): Promise<void> {
  const value = otherModel(settings);
  if (value !== undefined) await client.setOption({ sessionId, optionId: "model", value });
}

/** Agents offer their modes either as such or as an option. */
async function chooseReadOnlyMode({ id: sessionId, settings }: ScriptedSession, { client }: Rig): Promise<void> {
  const modeId = readOnlyMode(settings);
  if (settings.modes === null) await client.setOption({ sessionId, optionId: "mode", value: modeId });
  else await client.setMode({ sessionId, modeId });
}
