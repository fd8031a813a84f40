import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { advanceTurn, changesOf, git, readTurn } from "./turn.ts";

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
  commit(root, 1, { ".gitignore": ".ci", "moved.ts": "moved", "edited.ts": "one", "committed.ts": "one" });
  mkdirSync(join(root, ".ci"));
  writeFileSync(join(root, ".ci/turn"), `4 ${"0".repeat(40)}\r\n`);
  return root;
}

test("the changes of a turn are those since it began, committed or not, without moves", async () => {
  const root = await checkout();
  expect(advanceTurn(root)).toEqual({ number: 5, base: git(["rev-parse", "HEAD"], root) });
  commit(root, 1, { "committed.ts": "two" });
  writeFileSync(join(root, "edited.ts"), "two");
  writeFileSync(join(root, "new file.ts"), "new");
  renameSync(join(root, "moved.ts"), join(root, "elsewhere.ts"));
  git(["add", "moved.ts", "elsewhere.ts"], root);
  expect(changesOf(readTurn(root), root)).toEqual(["committed.ts", "edited.ts", "new file.ts"]);
});

test("a base that is unknown or more than 300 commits old is rejected, as is a damaged file", async () => {
  const root = await checkout();
  expect(() => changesOf(readTurn(root), root)).toThrow("is not in this clone");
  const turn = advanceTurn(root);
  commit(root, 300);
  expect(changesOf(turn, root)).toEqual([]);
  commit(root, 1);
  expect(() => changesOf(turn, root)).toThrow("is 301 commits old, and the limit is 300");
  writeFileSync(join(root, ".ci/turn"), "<<<<<<< HEAD");
  expect(() => readTurn(root)).toThrow("must contain a number and a commit hash");
});
