import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** The scenario that CI runs for each agent. */
export const SHORT_SCENARIO: Checks = {
  async "edits a file, runs a command with permission, and continues in a second turn"(session) {
    const path = session.path("notes.txt");
    await writeFile(path, "one\ntwo\n");
    const askedBeforeRunning = new Set<string>();
    session.joined.on("permission_requested", (request) => {
      if (!session.has("copy.txt")) askedBeforeRunning.add(JSON.stringify(request));
    });

    const first = await session.run(
      [
        { read: path },
        { edit: path, from: "two", to: "forty-two" },
        { run: "cp notes.txt copy.txt && tr a-z A-Z < copy.txt", leavesSandbox: true },
        { say: "Edited and copied." },
      ],
      { text: "Remember MANGO" },
    );
    assert.equal(await readFile(path, "utf8"), "one\nforty-two\n");
    assert.equal(await readFile(session.path("copy.txt"), "utf8"), "one\nforty-two\n");
    assert(
      askedBeforeRunning.values().some((request) => request.includes("cp notes.txt")),
      "The command ran without a permission request.",
    );
    assert(wasSent(first, "FORTY-TWO"), "The model did not receive the output of the command.");
    const changed = first.events.flatMap((event) => (event.type === "file_changed" ? event.path : []));
    assert.deepEqual(new Set(changed), new Set(["notes.txt", "copy.txt"]));
    assert.match(first.end.finalText, /Edited and copied\./);

    const second = await session.run([{ say: "Still here." }]);
    assert(wasSent(second, "MANGO") && wasSent(second, "FORTY-TWO"), "The second turn lacks the conversation.");
    assert.match(second.end.finalText, /Still here\./);
  },
};
