import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import type { TurnEnd, TurnUsage } from "../../../clients/typescript/src/index.ts";
import { USAGE } from "../model/model-api.ts";
import type { Step } from "../model/scripted-model.ts";
import type { Rig } from "../rig/rig.ts";
import type { ScriptedSession } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Time of a model for a step, in ms. It exceeds every timer that stands in for a signal. */
const STEP_MS = 2500;
const POLL_MS = 100;

/** Checks of work that outlasts a prompt. */
export const BACKGROUND_CHECKS: Checks = {
  async "a background command is pending until its real end"(session, rig) {
    const ends = endsIn(session);
    await writeFile(session.path("held.sh"), "until [ -e released ]; do sleep 0.1; done\n");
    const continued = [slowly({ run: "touch first" }), slowly({ run: "touch second" }), slowly({ say: "All fixed." })];
    const { end, events } = await session.run([{ run: "sh held.sh", inBackground: true }, { say: "Started." }, ...continued]);
    assert.equal(end.background?.[0]?.kind, "command", "No command is pending.");
    assert(
      events.some((event) => event.type === "tool_result" && event.inBackground),
      "The command reads as done.",
    );
    await rig.restart("SIGKILL");
    const { items } = (await rig.rest.activity.list()).body;
    assert(
      items.some((item) => item.session.id === session.id && item.background),
      "The restart has lost the pending command.",
    );
    await writeFile(session.path("released"), "");
    await realEnd(ends);
    assert.equal(ends.length, 2, "The work has not ended in one further turn.");
    // Only Claude Code gives the result to its model by itself.
    if (rig.agent === "claude") assert(session.has("second"), "The work has ended early.");
    assertCountedOnce(ends, rig.agent === "claude" ? 5 : 2);
  },

  async "a background sub-agent is pending until its real end"(session, rig) {
    const ends = endsIn(session);
    const [first, second] = [session.path("first.txt"), session.path("second.txt")];
    await Promise.all([writeFile(first, "APRICOT\n"), writeFile(second, "MEDLAR\n")]);
    // The sub-agent of Gemini CLI can only read.
    const last = rig.agent === "gemini" ? { read: second } : { run: "touch explored && cat second.txt" };
    const subagent = [slowly({ read: first }), slowly(last), slowly({ say: "Explored." })];
    const before = rig.model.requests.length;
    await session.run([{ subagent }, { say: "Delegated." }, slowly({ say: "All fixed." })].slice(0, resumes(rig) ? 3 : 2));
    await realEnd(ends);
    const hasRead = rig.model.requests.slice(before).some(({ body }) => body.includes("MEDLAR"));
    assert(hasRead && ends.length <= 2, `The work has ended early, or in ${ends.length} turns.`);
    assertCountedOnce(ends, rig.model.requests.length - before);
  },

  async "passes on a sub-agent's permission request"(session, rig) {
    assert(rig.agent !== "gemini", "The sub-agent has no tool for commands.");
    await session.run();
    const { modes, options } = session.settings;
    for (const kind of ["allow_once", "reject_once"]) {
      const ends = endsIn(session);
      const hadRun: boolean[] = [];
      session.decide = async (request) => {
        hadRun.push(session.has(kind));
        return request.options.find((option) => option.kind === kind);
      };
      await session.begin([{ subagent: [{ run: `touch ${kind}`, leavesSandbox: true }, { say: "Explored." }] }, { say: "Delegated." }]);
      while (!ends.some(isReal)) await sleep(POLL_MS);
      assert.deepEqual(hadRun, [false], "The user was not asked once, before the command.");
      assert.equal(session.has(kind), kind === "allow_once", `The sub-agent has ignored the answer ${kind}.`);
    }
    assert.deepEqual([session.settings.modes, session.settings.options], [modes, options], "The sub-agent has changed the settings.");
  },
};

function resumes({ agent }: Rig): boolean {
  return agent === "claude";
}

function slowly(step: Step): Step {
  return { ...step, afterMs: STEP_MS };
}

/** Collects the ends of turns. */
function endsIn({ joined }: ScriptedSession): readonly TurnEnd[] {
  const ends: TurnEnd[] = [];
  for (const type of ["turn_complete", "turn_stopped", "turn_error"] as const) joined.on(type, (end) => ends.push(end));
  return ends;
}

function isReal(end: TurnEnd): boolean {
  return end.type !== "turn_complete" || end.background === undefined;
}

/** Waits for the real end, and asserts that nothing follows it. */
async function realEnd(ends: readonly TurnEnd[]): Promise<void> {
  while (!ends.some(isReal)) await sleep(POLL_MS);
  await sleep(2 * STEP_MS);
  assert.deepEqual(
    ends.filter(isReal).map(({ type }) => type),
    ["turn_complete"],
  );
}

function assertCountedOnce(ends: readonly TurnEnd[], requests: number): void {
  // The totals of a turn of Claude Code exclude its sub-agents.
  const counts = ends.flatMap<Pick<TurnUsage, "inputTokens" | "outputTokens">>(({ usage }) => usage?.models ?? usage ?? []);
  const tokens = counts.reduce((sum, { inputTokens, outputTokens }) => sum + inputTokens + outputTokens, 0);
  assert.equal(tokens, requests * (USAGE.input + USAGE.output), "The tokens are not counted once.");
}
