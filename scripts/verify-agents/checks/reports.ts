import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import type { TurnEvent } from "../../../clients/typescript/src/index.ts";
import { wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Checks of what an agent reports beside its answer. */
export const REPORT_CHECKS: Checks = {
  async "shows which sub-agent made a call"(session) {
    const path = session.path("note.txt");
    await writeFile(path, "QUINCE\n");
    // Agents may run the sub-agent in the background, so the turn waits for its text.
    session.joined.on("subagent.text", () => writeFileSync(session.path("answered"), ""));
    const waiting = { run: "for i in $(seq 60); do test -e answered && break; sleep 0.1; done" };
    const turn = await session.run([{ subagent: [{ read: path }, { say: "GUAVA" }] }, waiting]);
    const { end, events } = turn;
    assert(wasSent(turn, "QUINCE"), "The sub-agent did not run.");
    assert(!end.finalText.includes("GUAVA"), "The text of the sub-agent is part of the answer.");
    const starts = events.filter((event) => event.type === "tool_call_start");
    const parentId = starts.find(({ parentToolCallId }) => parentToolCallId !== undefined)?.parentToolCallId;
    assert(parentId !== undefined, "The session has no call of the sub-agent.");
    assert(
      starts.some(({ toolCallId }) => toolCallId === parentId),
      "The call that started the sub-agent is missing.",
    );
    const isItsText = (event: TurnEvent) => event.type === "subagent.text" && event.parentToolCallId === parentId;
    assert(events.some(isItsText), "The text of the sub-agent is missing.");
  },

  async "reports the size of its context"(session) {
    const { events } = await session.run();
    const context = events.findLast((event) => event.type === "usage.updated")?.context;
    assert(context !== undefined && context.used > 0 && context.used < context.size, `The context is ${JSON.stringify(context)}.`);
  },

  async "knows the output of its commands after a rewind"(session, { client }) {
    await session.run([{ run: "echo papaya | tr a-z A-Z" }]);
    const { end } = await session.run();
    await client.rewindSession({ sessionId: session.id, turnId: end.turnId });
    assert(wasSent(await session.run(), "PAPAYA"), "The output is lost.");
  },
};
