import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import type { TurnEvent } from "../../../clients/typescript/src/index.ts";
import { USAGE } from "../model/model-api.ts";
import { wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

export const PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";
/** Prefix of every PNG image in base64. Agents may encode an image again. */
const PNG_SIGNATURE = "iVBORw0KGgo";
export const SPREADSHEET = {
  name: "budget.xlsx",
  mimeType: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  data: btoa("PK\x03\x04\0\0 cells"),
};

/** Checks of single turns: answers, tools, usage and attachments. */
export const TURN_CHECKS: Checks = {
  async "answers and thinks"(session) {
    const { end, events } = await session.run([{ think: "pondering", say: "Noted." }]);
    assert.match(end.finalText, /Noted\./);
    const thoughts = events.flatMap((event) => (event.type === "thinking.progress" ? event.text : []));
    assert.match(thoughts.join(""), /pondering/);
  },

  async "tells its model about the sandbox"(session, { isSandboxed }) {
    for (const turn of [await session.run(), await session.run()]) {
      for (const text of ["Your commands run in a sandbox.", "sudo, apt and Docker", "its network reaches"]) {
        assert.equal(wasSent(turn, text), isSandboxed, `The model's request ${isSandboxed ? "lacks" : "has"} "${text}".`);
      }
    }
  },

  async "creates a file"(session) {
    const { events } = await session.run([{ write: session.path("new.txt"), text: "one\n" }]);
    assert(session.has("new.txt"), `The file is missing: ${events.find((event) => event.type === "tool_error")?.message}`);
    assert.equal(await readFile(session.path("new.txt"), "utf8"), "one\n");
  },

  async "tells a missing file from an empty one"(session) {
    const path = session.path("missing.txt");
    const { events } = await session.run([{ read: path }, { edit: path, from: "", to: "one" }]);
    assert(
      session.has("missing.txt") || !JSON.stringify(events).includes("already exists"),
      "The agent takes the file for an existing one.",
    );
  },

  async "edits a file"(session) {
    const path = session.path("old.txt");
    await writeFile(path, "one\ntwo\n");
    const { events } = await session.run([{ read: path }, { edit: path, from: "two", to: "three" }]);
    assert.equal(await readFile(path, "utf8"), "one\nthree\n");
    const isReported = events.some((event) => event.type === "file_changed" && event.path === "old.txt");
    assert(isReported, "The turn has no file_changed.");
  },

  async "shows the output of a command"(session) {
    const turn = await session.run([{ run: "echo result | tr a-z A-Z | sed s/$/-42/; exit 3" }]);
    assert(wasSent(turn, "RESULT-42"), "The command did not run.");
    assert(JSON.stringify(turn.events).includes("RESULT-42"), "The model has the output, but the session does not.");
  },

  async "shows the first output of a long command"(session) {
    const turn = await session.run([{ run: "echo first-$((6*7)); sleep 1; echo second-$((6*7))" }]);
    assert(wasSent(turn, "second-42"), "The command did not run.");
    const shown = JSON.stringify(turn.events);
    assert(shown.includes("second-42"), "The session has no output.");
    assert(shown.includes("first-42"), "The session has only the later output.");
  },

  async "shows the first matches of a long search"(session) {
    await writeFile(session.path("fast.txt"), "first-42\n");
    // Codex recognizes a search only as a single command, so a named pipe delays it.
    execFileSync("mkfifo", [session.path("slow.txt")]);
    const writer = spawn("sh", ["-c", "{ sleep 1; echo second-42; } >slow.txt"], { cwd: session.workspace, stdio: "ignore" });
    const { events } = await session.run([{ run: "grep --line-buffered 42 fast.txt slow.txt" }]).finally(() => writer.kill());
    assert(/first-42.*second-42/.test(JSON.stringify(events)), "The session does not have all matches.");
  },

  async "counts the tokens of every request"(session) {
    const { end } = await session.run([{ run: "true" }, { run: "pwd" }, { say: "Done." }]);
    assert(end.usage.inputTokens === 3 * USAGE.input, `The turn counts ${end.usage.inputTokens} of ${3 * USAGE.input} input tokens.`);
  },

  async "passes an image on"(session) {
    const turn = await session.run([], { attachments: [{ name: "a.png", mimeType: "image/png", data: PNG }] });
    assert(wasSent(turn, PNG_SIGNATURE), "The model did not receive the image.");
  },

  async "a spreadsheet becomes a file that tools can open"(session) {
    const turn = await session.run([], { attachments: [SPREADSHEET] });
    const isStored = (await readdir(session.workspace, { recursive: true })).some((path) => path.endsWith(SPREADSHEET.name));
    assert(isStored, "The spreadsheet is not in the workspace.");
    assert(wasSent(turn, SPREADSHEET.name), "The model did not receive the name of the spreadsheet.");
  },
};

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
