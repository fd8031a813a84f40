import { existsSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { filesOf, GitWork, gitStateOf, sh } from "./testing/git-work.ts";

const sample = useSample();

const NAMES = ["a", "d", "d/b", "d/new", "run", "link", "-n", "two words", ":(top)*", 'é\n"x"', "out/x"];
/** Scripts for the paths `$p` and `$q`, and the unique word `$w`. Each may fail, as in a real session. */
const OPERATIONS = {
  write: 'put "$p" "$w"',
  append: 'test -L "$p" || echo "$w" >> "$p"',
  delete: 'rm -rf "$p"',
  chmod: 'test -L "$p" || { test -f "$p" && if test -x "$p"; then chmod -x "$p"; else chmod +x "$p"; fi; }',
  link: 'put "$p" x; rm "$p"; ln -s "nowhere-$w" "$p"',
  linkToFolder: "rm -rf link; ln -s d link",
  folder: 'put "$p" x; rm "$p"; put "$p/inner" "$w"',
  // A rewind keeps a file that has left an ignored folder, because no other copy exists. `rewind-service.test.ts` tests that.
  rename: 'test "$p" = ./out/x || git mv "$p" "$q" || mv "$p" "$q"',
  stage: 'git add "$p"',
  partlyStage: 'put "$p" "$w"; git add "$p"; echo more >> "$p"',
  unstage: 'git rm -rq --cached "$p"',
  intend: 'put "$p" "$w"; git add -N "$p"',
  commit: 'put "$p" "$w"; git add -A; git commit -qm "$w"',
  amend: 'git commit -qa --amend --allow-empty -m "$w"',
  reset: "git reset -q --hard HEAD~",
  branch: 'git checkout -qb "$w"',
  orphan: 'git checkout -q --orphan "$w"',
  detach: "git checkout -q --detach",
  stash: "git stash -qu",
  merge: 'diverge; git merge "$w"',
  rebase: 'diverge; git rebase "$w"',
  ignore: 'echo out/ >> .gitignore; put out/x "$w"',
  unignore: "echo .env > .gitignore",
  forceAdd: "git add -f .env",
  destroy: "rm -rf .git",
  gc: "git reflog expire --expire=now --all; git gc -q --prune=now",
  replace: 'git replace -f HEAD "$(git commit-tree -m "$w" "$(git hash-object -t tree /dev/null)")"',
};
const FUNCTIONS = `export GIT_LITERAL_PATHSPECS=1
  put() { test -d "\${1%/*}" || { rm -f "\${1%/*}"; mkdir -p "\${1%/*}"; }; rm -rf "$1"; echo "$2" > "$1"; }
  diverge() { put ./a "$w-1"; git add -A; git commit -qm one; git branch "$w"; put ./a "$w-2"; git commit -qa --amend -m two; }`;

const operation = fc.record({
  name: fc.constantFrom(...(Object.keys(OPERATIONS) as (keyof typeof OPERATIONS)[])),
  p: fc.constantFrom(...NAMES),
  q: fc.constantFrom(...NAMES),
});
const turns = fc.array(fc.array(operation, { minLength: 2, maxLength: 5 }), { minLength: 3, maxLength: 3 });

function scriptOf(operations: readonly (typeof operation extends fc.Arbitrary<infer One> ? One : never)[], turn: number): string {
  const lines = operations.map(({ name, p, q }, at) => `(p='./${p}' q='./${q}' w=w${turn}${at}; ${OPERATIONS[name]}) || true`);
  return [FUNCTIONS, ...lines].join("\n");
}

/** Returns the state that a checkpoint reproduces; null without a repository. Ignored files are not part of it. */
function stateOf(workspace: string) {
  if (!existsSync(join(workspace, ".git"))) return null;
  const ignored = new Set(sh(workspace, "git ls-files -zoi --exclude-standard").split("\0"));
  const files = new Map([...filesOf(workspace)].filter(([path]) => path === ".env" || !ignored.has(path)));
  return { git: gitStateOf(workspace), isMerging: existsSync(join(workspace, ".git/MERGE_HEAD")), files };
}

test("after random git operations, a fork and a rewind reproduce the state, and the preview names the files", {
  timeout: 3_600_000,
}, async () => {
  const property = fc.property(turns, async (scripts) => {
    const session = await GitWork.begin();
    const { workspace } = session;
    const done = [];
    for (const [index, operations] of scripts.entries()) {
      done.push({ before: stateOf(workspace), ...(await session.turn(scriptOf(operations, index))) });
    }
    const last = stateOf(workspace);
    if (last !== null) expect(stateOf(await session.fork())).toEqual(last);

    for (const turn of done.reverse()) {
      if (turn.before === null) continue;
      const present = filesOf(workspace);
      const { deleted, restored } = await session.preview(turn);
      expect(filesOf(workspace)).toEqual(present);
      await session.rewind(turn);
      expect(stateOf(workspace)).toEqual(turn.before);
      expect(sh(workspace, "ls .git")).not.toContain("rebase-merge");
      const result = filesOf(workspace);
      expect(deleted.paths).toEqual([...present.keys()].filter((path) => !result.has(path)).sort());
      expect(restored.paths).toEqual([...result.keys()].filter((path) => result.get(path) !== present.get(path)).sort());
      if (sample.isFull || turn === done.at(-1)) expect((await session.turn("true")).changed).toEqual([]);
    }
  });
  await fc.assert(property, { ...sample.runs(1, 100), endOnFailure: true });
});
