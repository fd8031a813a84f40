import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import type { Turn } from "../../../clients/typescript/src/index.ts";
import type { Step } from "../model/scripted-model.ts";
import { completionOf, type PromptOptions, type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Words that `HELD` prints before and after its release. */
export const HELD_OUTPUT = { before: "TAMARIND", after: "RAMBUTAN" } as const;
/**
 * Runs until the file `released` exists. It holds a lock for as long as it lives. It reports its start after a second, because Codex kills
 * a command that is stopped at once, but not one that has run for a while.
 */
const HELD_SCRIPT = `exec 9>lock; flock 9; sleep 1
echo ${HELD_OUTPUT.before}; touch began
until [ -e released ]; do sleep 0.1; done
echo ${HELD_OUTPUT.after}; touch finished
`;
export const HELD: Step = { run: "sh held.sh" };
const POLL_MS = 50;
/** Time for guidance to interrupt a command. No event reports that an agent has left a command running. */
const GUIDANCE_MS = 15_000;
/** Time for an agent to react to guidance, for example by moving its command to the background. */
export const REACTION_MS = 3_000;

/** Checks of what happens to a running command. */
export const INTERRUPTION_CHECKS: Checks = {
  async "guidance lets the running command finish"(session, { model }) {
    const turn = await beginHeldCommand(session);
    const before = model.requests.length;
    await session.joined.steer("Also use PAPAYA");
    await Promise.race([turn.ended, sleep(GUIDANCE_MS)]);
    const hasFinished = await releaseCommand(session);
    const { events } = await completionOf(turn);
    assert(wasSent({ requests: model.requests.slice(before) }, "PAPAYA"), "The model did not receive the guidance.");
    assert(hasFinished && !events.some(({ type }) => type === "tool_error"), "The command was cancelled.");
  },

  async "guidance outlives kill -9"(session, rig) {
    const turn = await beginHeldCommand(session);
    await session.joined.steer("Also use PAPAYA");
    await rig.restart("SIGKILL");
    await session.joined.steer("Also use GUAVA");
    assert(await releaseCommand(session), "The command was cancelled.");
    await completionOf(turn);
    // An agent may end its turn before the second guidance.
    for (let waited = 0; !wasSent(rig.model, "GUAVA") && waited < GUIDANCE_MS; waited += POLL_MS) await sleep(POLL_MS);
    const last = rig.model.requests.findLast(({ body }) => body.includes("GUAVA"));
    assert(last?.body.includes("PAPAYA"), "The model did not receive all guidance.");
  },

  async "stop ends the command, and the queued turn runs"(session) {
    const turn = await beginHeldCommand(session);
    const queued = await session.begin([{ say: "Queued answer." }]);
    await session.joined.stop();
    assert.equal((await turn.ended).type, "turn_stopped");
    assert.match((await completionOf(queued)).end.finalText, /Queued answer\./);
    assert(!(await releaseCommand(session)), "The command continued after the stop.");
  },

  async "stop after guidance ends the command"(session) {
    // An agent may leave its command in the background when guidance arrives, and continue with the next step.
    const turn = await beginHeldCommand(session, [HELD, { run: "sh -c 'sleep 60'" }]);
    await session.joined.steer("Also use PAPAYA");
    await sleep(REACTION_MS);
    await session.joined.stop();
    assert.equal((await turn.ended).type, "turn_stopped");
    assert(!(await releaseCommand(session)), "The command continued after the stop.");
  },

  async "a turn outlives kill -9"(session, rig) {
    const turn = await beginHeldCommand(session, [HELD, { say: "Survived." }]);
    await rig.restart("SIGKILL");
    assert(await releaseCommand(session), "The command was killed.");
    assert.match((await completionOf(turn)).end.finalText, /Survived\./);
  },
};

/** Starts a turn whose steps include `HELD`, and waits until that command runs. */
export async function beginHeldCommand(
  session: ScriptedSession,
  steps: readonly Step[] = [HELD],
  options: PromptOptions = {},
): Promise<Turn> {
  await writeFile(session.path("held.sh"), HELD_SCRIPT);
  const turn = await session.begin(steps, options);
  while (!session.has("began")) {
    const end = await Promise.race([turn.ended, sleep(POLL_MS)]);
    assert(end === undefined, `The turn ended before its command began: ${JSON.stringify(end)}`);
  }
  return turn;
}

/** Releases the command and waits until it has exited. Returns false if it had been killed. */
export async function releaseCommand(session: ScriptedSession): Promise<boolean> {
  await writeFile(session.path("released"), "");
  await promisify(execFile)("flock", [session.path("lock"), "true"]);
  return session.has("finished");
}
