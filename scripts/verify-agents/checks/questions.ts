import assert from "node:assert/strict";
import { choiceQuestions, readChoiceAnswer } from "../../../packages/conversation/schema-choices.ts";
import { QUESTION_OPTIONS } from "../rig/observed-session.ts";
import { completionOf, wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Checks for the agents that ask questions and write plans: Claude Code and Codex. */
export const QUESTION_CHECKS: Checks = {
  async "a question has explained options, and takes the user's own words"(session, { agent, model }) {
    const explanations: unknown[] = [];
    session.joined.on("question_requested", ({ requestId, fields }) => {
      const questions = choiceQuestions(fields);
      explanations.push(...questions.map(({ choices }) => choices[1]?.description ?? choices[1]?.title));
      const answers = questions[0] && readChoiceAnswer(questions[0], "Drop the field");
      void session.joined.answer(requestId, answers ? { answers } : { dismissed: true });
    });
    await session.run([{ ask: "How should the field change?", options: QUESTION_OPTIONS }]);
    // The tool of Codex's default model has no explanations, and the answer follows the call as a message.
    assert.deepEqual(explanations, [agent === "codex" ? "Alias" : "Keeps the old name working."]);
    await session.run();
    assert(wasSent(model, "Drop the field"), "The model did not get the answer.");
  },

  async "a written plan and a compaction are each shown once"(session, { agent, client }) {
    const [sessionId, plan] = [session.id, "Rename the field."];
    await session.run();
    if (agent === "codex") await client.setOption({ sessionId, optionId: "collaboration_mode", value: "plan" });
    else await client.setMode({ sessionId, modeId: "plan" });
    const { end } = await session.run([agent === "codex" ? { say: `<proposed_plan>\n${plan}\n</proposed_plan>` } : { plan }]);
    // Claude Code's plan is only in its request for approval.
    assert.equal(end.finalText.split(plan).length - 1, agent === "codex" ? 1 : 0);
    const { events } = await completionOf(await session.joined.runTurn("/compact"));
    const calls = events.flatMap((event) => (event.type === "tool_call_start" ? event.toolName : []));
    assert.deepEqual([calls, events.some(({ type }) => type === "tool_result")], [["compact"], true]);
  },
};

/** Checks for Claude Code, each of whose approvals of a plan sets a mode. */
export const PLAN_CHECKS: Checks = {
  async "the approval of a plan keeps the user's mode"(session, rig) {
    const sessionId = session.id;
    await session.run();
    let requests = 0;
    session.joined.on("permission_requested", () => requests++);
    for (const [index, modeId] of ["default", "auto", "acceptEdits", "acceptEdits"].entries()) {
      await rig.client.setMode({ sessionId, modeId });
      await rig.client.setMode({ sessionId, modeId: "plan" });
      if (index === 3) await rig.restart("SIGTERM");
      const edits = modeId === "acceptEdits" ? [{ write: session.path(`${index}.txt`), text: "done", afterMs: 500 }] : [];
      await session.run([{ plan: "Write a file." }, ...edits]);
      assert.deepEqual({ mode: session.settings.modes?.currentModeId, requests }, { mode: modeId, requests: index + 1 });
    }
    assert(session.has("3.txt"), "The agent did not follow its plan.");
  },
};
