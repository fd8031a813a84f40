import assert from "node:assert/strict";
import type { SessionOption } from "../../../clients/typescript/src/index.ts";
import type { Rig } from "../rig/rig.ts";
import type { CompletedTurn, ScriptedSession } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Checks of modes and models. An agent reports its settings when it starts, so each check begins with a turn. */
export const SETTINGS_CHECKS: Checks = {
  async "lets the model be chosen"(session, rig) {
    const before = await session.run();
    assert(modelOption(session) !== undefined, "No model is offered.");
    await chooseOtherModel(session, rig);
    const after = await session.run();
    assert.notEqual(after.requests.at(-1)?.model, before.requests.at(-1)?.model);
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
};

/** Chooses a mode and a model, and asserts that the turn after `disturb` still has them. @param disturb receives the latest turn */
async function assertKeepsSettings(session: ScriptedSession, rig: Rig, disturb: (turnId: string) => Promise<unknown>): Promise<void> {
  await session.run();
  await chooseOtherModel(session, rig);
  await chooseReadOnlyMode(session, rig);
  const turn = await session.run();
  const before = describeSettings(session, turn);
  await disturb(turn.end.turnId);
  const after = describeSettings(session, await session.run());
  assert(after === before, `The settings changed from ${before} to ${after}.`);
}

/** Names the mode and the model that users see, and the model that the turn has used. */
function describeSettings(session: ScriptedSession, { requests }: CompletedTurn): string {
  const { modes, options } = session.settings;
  const mode = modes?.currentModeId ?? options.find(({ optionId }) => optionId === "mode")?.value;
  return JSON.stringify({ mode, model: modelOption(session)?.value, usedModel: requests.at(-1)?.model });
}

function modelOption({ settings }: ScriptedSession): SessionOption | undefined {
  return settings.options.find(({ optionId }) => optionId === "model");
}

/** Does nothing if the agent offers no models. */
async function chooseOtherModel(session: ScriptedSession, { client }: Rig): Promise<void> {
  const option = modelOption(session);
  const other = option?.choices?.findLast(({ value }) => value !== option.value);
  if (other !== undefined) await client.setOption({ sessionId: session.id, optionId: "model", value: other.value });
}

/** Agents offer their modes either as such or as an option. */
async function chooseReadOnlyMode({ id: sessionId, settings }: ScriptedSession, { client }: Rig): Promise<void> {
  const modeId = settings.modes?.available.map((mode) => mode.modeId).find((id) => /plan|read-only/.test(id));
  if (modeId === undefined) await client.setOption({ sessionId, optionId: "mode", value: "plan" });
  else await client.setMode({ sessionId, modeId });
}
