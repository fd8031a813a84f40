import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { readVisit } from "./terminal-turns.ts";

const line = (sessionId: string, cwd = "/work") =>
  `${JSON.stringify({ type: "user", sessionId, uuid: "u", cwd, timestamp: new Date(2000), message: { content: sessionId } })}\n`;
/** The start of a compressed file, without its rest. */
const DAMAGED = Buffer.from("1f8b0800", "hex");

test.each([
  ["a new conversation", { resumed: line("resumed"), new: line("new") }, ["new", "resumed"], true],
  ["a damaged line in a new conversation", { resumed: line("resumed"), new: `junk\n${line("new")}` }, ["new", "resumed"], false],
  ["a file that cannot be opened", { resumed: line("resumed"), new: DAMAGED }, ["resumed"], false],
  ["a resumed log in an unknown format", { resumed: "{}\n" }, [], false],
  ["a resumed log that is gone", {}, [], false],
  ["a damaged log of other work", { resumed: line("resumed"), other: `junk\n${line("other", "/other")}` }, ["resumed"], true],
])("a visit with %s has what can be read, and reports whether that is all", async (_name, logs, ids, isComplete) => {
  const root = await temporaryFolder();
  for (const [id, content] of Object.entries(logs)) await writeFile(join(root, `${id}.jsonl`), content);
  const visit = {
    processId: crypto.randomUUID(),
    since: 1000,
    seq: 0,
    logs: { root, path: "" },
    id: "resumed",
    folder: "/work",
    trust: null,
  };
  expect(await readVisit(visit, "ada")).toMatchObject({ ids, isComplete });
});
