import assert from "node:assert/strict";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Turn } from "../../../clients/typescript/src/index.ts";
import type { Step } from "../model/scripted-model.ts";
import type { Rig } from "../rig/rig.ts";
import { type ScriptedSession, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

const POLL_MS = 50;
/** Time that the model takes for a step during which guidance arrives. */
const STEP_MS = 3_000;
/** Longer than a turn waits for its open requests. */
const TITLE_MS = 6_000;
const WORDS = ["PAPAYA", "GUAVA"];
const ASKS: Step = { run: "touch asked", leavesSandbox: true };

/** Checks that no turn without a result counts as done, and that no guidance is lost. */
export const LOST_WORDS_CHECKS: Checks = {
  async "an empty answer, or a hook of Claude Code that rejects the prompt, is no success"(session, rig) {
    // Agents repeat a request whose answer is empty.
    const end = await (await session.begin(Array.from({ length: 12 }, () => ({ say: "" })))).ended;
    assert(end.type === "turn_error" || (end.type === "turn_complete" && end.emptyReason !== undefined), JSON.stringify(end));
    if (rig.agent !== "claude") return;
    const path = join(rig.home, ".claude/settings.json");
    const before = await readFile(path, "utf8").catch(() => null);
    const hooks = { UserPromptSubmit: [{ hooks: [{ type: "command", command: "echo Name a ticket first >&2; exit 2" }] }] };
    await mkdir(join(rig.home, ".claude"), { recursive: true });
    await writeFile(path, JSON.stringify({ hooks }));
    try {
      const { end } = await (await rig.createSession()).run();
      assert.match(end.emptyReason ?? JSON.stringify(end), /Last notice: .*Name a ticket first/s);
    } finally {
      await (before === null ? rm(path) : writeFile(path, before));
    }
  },

  async "a late title starts no turn"(session, { model }) {
    const { pace } = model;
    let turns = 0;
    session.joined.on("turn_started", () => turns++);
    model.pace = { ...pace, sideMs: TITLE_MS };
    try {
      await session.run([{ say: "The cart is faster now." }], { text: "Speed up the shopping cart of the shop" });
      await sleep(TITLE_MS + STEP_MS);
    } finally {
      model.pace = pace;
    }
    assert.equal(turns, 1);
  },

  async "a provider's error keeps its advice"(session) {
    let shown = "";
    session.joined.on("text_delta", ({ text }) => {
      shown += text;
    });
    const end = await (await session.begin(Array.from({ length: 30 }, () => ({ fail: "Use /v1/responses instead." })))).ended;
    assert(end.type === "turn_error", "The turn has not failed.");
    assert.match(end.message, /Use \/v1\/responses instead/);
    assert.doesNotMatch(`${shown}\n${end.message}`, /"message"/);
  },

  async "guidance at a request that is rejected arrives once"(session, rig) {
    await rejectRequests(session, rig, () => steer(session));
    await assertReadOnce(session, rig, await session.begin([ASKS]));
  },

  async "guidance before a request that is rejected arrives once"(session, rig) {
    await rejectRequests(session, rig);
    await assertReadOnce(session, rig, await steerDuring(session, rig, [{ ...ASKS, afterMs: STEP_MS }]));
  },

  async "guidance that the model has read is not repeated after a rejection"(session, rig) {
    await rejectRequests(session, rig);
    await assertReadOnce(session, rig, await steerDuring(session, rig, [{ say: "Looking.", afterMs: STEP_MS }, ASKS]));
  },

  async "guidance in a step that fails arrives once"(session, rig) {
    await assertReadOnce(session, rig, await steerDuring(session, rig, [{ fail: "The request is invalid.", afterMs: STEP_MS }]));
  },

  async "a stop returns the guidance that the model has not read"(session, rig) {
    const slow: Step = { say: "Slow.", afterMs: 10 * STEP_MS };
    const before = rig.model.requests.length;
    const turn = await steerDuring(session, rig, [slow, slow, slow]);
    await sleep(STEP_MS);
    await session.joined.stop();
    const { untakenGuidance = 0 } = await turn.ended;
    const { requests } = await session.run();
    for (const word of WORDS.slice(WORDS.length - untakenGuidance)) assert(!requests.at(-1)?.body.includes(word), `${word} was also sent.`);
    for (const word of WORDS.slice(0, WORDS.length - untakenGuidance)) {
      assert(wasSent({ requests: rig.model.requests.slice(before) }, word), `${word} was lost.`);
    }
  },
};

async function steer({ joined }: ScriptedSession): Promise<void> {
  for (const word of WORDS) await joined.steer(`Also use ${word}`);
}

/** Starts a turn, and sends guidance while the model works on the first step. */
async function steerDuring(session: ScriptedSession, { model }: Rig, steps: readonly Step[]): Promise<Turn> {
  const before = model.requests.length;
  const turn = await session.begin(steps);
  while (model.requests.length === before) await sleep(POLL_MS);
  await steer(session);
  return turn;
}

/** Makes the user choose the last option that rejects a request once, which for Codex ends the prompt. */
async function rejectRequests(session: ScriptedSession, rig: Rig, before?: () => Promise<void>): Promise<void> {
  if (rig.askingMode !== undefined) await rig.client.setMode({ sessionId: session.id, modeId: rig.askingMode });
  session.decide = async ({ options }) => {
    await before?.();
    await sleep(STEP_MS / 3);
    return options.findLast(({ kind }) => kind === "reject_once");
  };
}

/** Asserts that the model has read each word without a further prompt, and that its conversation has each once. */
async function assertReadOnce(session: ScriptedSession, { model }: Rig, turn: Turn): Promise<void> {
  await turn.ended;
  const { length } = model.requests;
  const marker = model.script([]);
  await (await session.joined.runTurn(`Continue ${marker}`, { whenBusy: "queue" })).ended;
  const earlier = model.requests.findLast(({ body }) => !body.includes(marker));
  for (const word of WORDS) {
    assert(earlier?.body.includes(word), `The model did not receive ${word}.`);
    assert.equal(
      model.requests.slice(length).at(-1)?.body.split(`Also use ${word}`).length,
      2,
      `The conversation does not have ${word} once.`,
    );
  }
}
