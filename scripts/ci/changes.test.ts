import { execFileSync } from "node:child_process";
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { NUMBER_FILE, readRunNumber } from "../test/shards.ts";
import { baseOfSubmission, changesSince, git, hashOfCheckout } from "./changes.ts";

/** Appends commits that each write the files. */
function commit(root: string, count: number, files: Record<string, string> = {}): void {
  const contents = Object.entries(files).map(([name, text]) => `M 644 inline ${name}\ndata ${text.length}\n${text}\n`);
  const from = git(["branch", "--list"], root) === "" ? "" : "from refs/heads/main^0\n";
  const header = "commit refs/heads/main\ncommitter Test <test@example.com> 0 +0000\ndata 0\n";
  const input = `${header}${from}${contents.join("")}\n${`${header}\n`.repeat(count - 1)}`;
  execFileSync("git", ["fast-import", "--quiet"], { cwd: root, input });
  git(["reset", "--hard", "--quiet"], root);
}

async function checkout(): Promise<string> {
  const root = await temporaryFolder();
  git(["init", "--quiet", "--initial-branch=main"], root);
  commit(root, 1, { [NUMBER_FILE]: "4", "moved.ts": "moved", "edited.ts": "one", "committed.ts": "one" });
  return root;
}

test("a submission begins where the number is raised, whether that is committed or not", async () => {
  const root = await checkout();
  commit(root, 2);
  const base = git(["rev-parse", "HEAD"], root);
  writeFileSync(join(root, NUMBER_FILE), "\uFEFF5 \r\n");
  expect([readRunNumber(root), baseOfSubmission(root)]).toEqual([5, base]);
  commit(root, 3, { [NUMBER_FILE]: "5" });
  expect(baseOfSubmission(root)).toBe(base);
});

test("changes count whether they are committed or not, and moves do not", async () => {
  const root = await checkout();
  commit(root, 1, { "committed.ts": "two" });
  writeFileSync(join(root, "edited.ts"), "two");
  writeFileSync(join(root, "new file.ts"), "new");
  renameSync(join(root, "moved.ts"), join(root, "elsewhere.ts"));
  git(["add", "moved.ts", "elsewhere.ts"], root);
  expect(changesSince("HEAD^", root)).toEqual(["committed.ts", "edited.ts", "new file.ts"]);
});

test("a base that is missing or more than 300 commits old is rejected, as is a damaged number", async () => {
  const root = await checkout();
  expect(() => baseOfSubmission(root)).toThrow("git fetch --unshallow");
  commit(root, 300, { [NUMBER_FILE]: "5" });
  expect(changesSince(baseOfSubmission(root), root)).toEqual([NUMBER_FILE]);
  commit(root, 1);
  expect(() => baseOfSubmission(root)).toThrow("is 301 commits old, and the limit is 300");
  writeFileSync(join(root, NUMBER_FILE), "<<<<<<< HEAD");
  expect(() => readRunNumber(root)).toThrow("must contain only a positive whole number");
});

test("the hash of a checkout follows edits and untracked code, but no other untracked file", async () => {
  const root = await checkout();
  const hashes = [hashOfCheckout(root)];
  for (const [index, name] of ["edited.ts", "new.ts", "new.ts", "notes.txt"].entries()) {
    writeFileSync(join(root, name), String(index));
    hashes.push(hashOfCheckout(root));
  }
  expect(hashes.map((hash) => hashes.indexOf(hash))).toEqual([0, 1, 2, 3, 3]);
});
