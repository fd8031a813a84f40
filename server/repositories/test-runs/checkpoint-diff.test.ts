import { execFileSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { CheckpointDiff, type DiffSide, MAX_TEXT_BYTES } from "./checkpoint-diff.ts";

const root = await mkdtemp(join(tmpdir(), "with:colon "));
afterAll(() => rm(root, { recursive: true }));
const layout = { checkpoints: (sessionId: string) => join(root, sessionId, ".git") };

async function stored(sessionId: string, files: Record<string, string>): Promise<DiffSide> {
  const cwd = join(root, sessionId);
  execFileSync("git", ["init", "-q", cwd]);
  for (const [path, text] of Object.entries(files)) await writeFile(join(cwd, path), text);
  execFileSync("git", ["add", "-A"], { cwd });
  return { sessionId, checkpoint: execFileSync("git", ["write-tree"], { cwd, encoding: "utf8" }).trim() };
}

const one = await stored("one", { a: "ä\n", binary: "text", deleted: "x", old: "moved\n", same: "same" });
const two = await stored("two", { a: "ö\n", binary: "\0", large: "y".repeat(MAX_TEXT_BYTES + 1), "new\nname": "moved\n", same: "same" });
const changes = await CheckpointDiff.open(layout, one, two);

test("reads the texts of changed files from two stores", async () => {
  expect(await changes.contents(await changes.files())).toEqual([
    { path: "a", oldText: "ä\n", newText: "ö\n" },
    { path: "binary", oldText: "", newText: "" },
    { path: "deleted", oldText: "x", newText: null },
    { path: "large", oldText: null, newText: "" },
    { path: "new\nname", oldPath: "old", oldText: "moved\n", newText: "moved\n" },
  ]);
});

test("compares a file only if it differs", async () => {
  expect(await changes.diff({ path: "a" })).toMatchObject({ hunks: [{ lines: ["-ä", "+ö"] }] });
  await expect(changes.diff({ path: "same" })).rejects.toMatchObject({ code: "FILE_NOT_FOUND" });
});

test("a cursor continues only the list of the same checkpoints", async () => {
  const cursor = (await changes.page(4)).nextCursor ?? "";
  expect(await changes.page(4, cursor)).toMatchObject({ items: [{ oldPath: "old" }], nextCursor: null, totals: { files: 5 } });
  await expect((await CheckpointDiff.open(layout, two, one)).page(4, cursor)).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
});

test.each([{ sessionId: "deleted" }, { checkpoint: "1".repeat(40) }])("reports the missing side %j", async (missing) => {
  await expect(CheckpointDiff.open(layout, one, { ...two, ...missing })).rejects.toMatchObject({ code: "NOT_FOUND" });
});
