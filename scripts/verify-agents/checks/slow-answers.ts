import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Turn } from "../../../clients/typescript/src/index.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Rig } from "../rig/rig.ts";
import { completionOf, type ScriptedSession } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

const ANSWER = "Mango first, guava second, lychee third.";
const POLL_MS = 50;

/** Checks of what happens while the model answers. */
export const SLOW_ANSWER_CHECKS: Checks = {
  async "an answer arrives in pieces, and outlives kill -9"(session, rig) {
    const turn = await beginSlowAnswer(session, rig);
    await rig.restart("SIGKILL");
    assert.equal((await completionOf(turn)).end.finalText, ANSWER);
  },

  async "guidance during an answer reaches the model once"(session, rig) {
    const turn = await beginSlowAnswer(session, rig);
    await session.joined.steer("Also use PAPAYA");
    await completionOf(turn);
    for (const text of ["Name three fruits", "Also use PAPAYA"]) assertSentOnce(rig.model, text);
  },

  async "stop ends the wait for the model, and the agent remembers the prompt"(session, { model }) {
    const before = model.requests.length;
    const turn = await session.begin([{ say: ANSWER, afterMs: 60_000 }], { text: "Remember PAPAYA" });
    while (model.requests.length === before) await assertRunning(turn);
    await session.joined.stop();
    assert.equal((await turn.ended).type, "turn_stopped");
    const next = await session.run([{ say: "Still here." }]);
    assert(!next.events.some(({ type }) => type === "context.restored"), "The agent was restarted.");
    assert.equal(next.end.finalText, "Still here.");
    assertSentOnce(model, "Remember PAPAYA");
    await session.run();
    assertSentOnce(model, "Remember PAPAYA");
  },
};

/** Starts a turn whose answer pauses for longer than the gateway waits for a silent agent, and waits for its first piece. */
async function beginSlowAnswer(session: ScriptedSession, { model }: Rig): Promise<Turn> {
  const { pace } = model;
  model.pace = { ...pace, eventMs: 2 * LIMITS.lastWordsTime };
  let shown = "";
  session.joined.on("text_delta", ({ text }) => {
    shown += text;
  });
  const turn = await session.begin([{ say: ANSWER }], { text: "Name three fruits" });
  while (shown === "") await assertRunning(turn);
  assert(shown !== ANSWER, "The answer arrives only as a whole.");
  model.pace = pace;
  return turn;
}

/** Asserts that the latest request to the model contains a text exactly once. */
function assertSentOnce({ requests }: Rig["model"], text: string): void {
  const count = (requests.at(-1)?.body ?? "").split(text).length - 1;
  assert(count === 1, `The model has "${text}" ${count} times.`);
}

/** Waits briefly, and asserts that a turn has not ended. */
async function assertRunning(turn: Turn): Promise<void> {
  const end = await Promise.race([turn.ended, sleep(POLL_MS)]);
  assert(end === undefined, `The turn ended too early: ${JSON.stringify(end)}`);
}
