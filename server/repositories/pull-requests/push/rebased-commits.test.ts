import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { Git } from "../../../sessions/git/git.ts";
import { DEFAULT_RULES } from "../../../sessions/git/merge-rules.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { isRebasedIn } from "./rebased-commits.ts";

test("a rebase replaces a pushed branch only if it has each of its commits, and nobody else has altered one", async () => {
  const root = await temporaryFolder();
  const folder = join(root, "store");
  await sh(
    root,
    `git init -qb main --template= store; cd store; add() { echo $1 > $1; git add $1; git commit -qm $1; }; from() { git switch -qc "$@"; }
    add first; from own; add a; from two own; add b; from extended own; add colleague
    from altered own; echo colleague > a; git commit -qa --amend --no-edit
    from amended own; echo session > a; git commit -qa --amend --no-edit
    git switch -q main; add base; from rebased own; git rebase -q main
    git update-ref refs/checkpoints/a $(git commit-tree -m Checkpoint -p main -p two HEAD^{tree})
    git clone -q --bare --single-branch -b main --template= . ../mirror; echo $PWD/../mirror/objects > .git/objects/info/alternates`,
  );
  const store = stub({ path: join(folder, ".git"), git: Git.outside(folder), mergeRules: async () => DEFAULT_RULES });
  for (const [pushed, head, isReplaced] of [
    ["own", "rebased", true],
    ["two", "rebased", false],
    ["extended", "rebased", false],
    ["altered", "rebased", false],
    ["own", "amended", false],
    ["1".repeat(40), "rebased", false],
  ] as const) {
    const [tip = "", commit = ""] = (await sh(folder, `git rev-parse ${pushed} ${head}`)).split("\n");
    expect(await isRebasedIn(store, tip, commit), `${pushed} by ${head}`).toBe(isReplaced);
  }
});
