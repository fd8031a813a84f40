import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Git } from "../../sessions/git/git.ts";
import { DEFAULT_RULES } from "../../sessions/git/merge-rules.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { planUpdate } from "./update-plan.ts";

test("a rebase is blocked if it would drop the changes that only a merge commit has", async () => {
  const folder = await temporaryFolder();
  const script = `git init -qb main --template=; add() { echo $1 > $1; git add $1; git commit -qm $1; }
    add first; git branch work; add second; git switch -q work; add own; git merge -q --no-edit main; git rev-parse HEAD
    echo fix > first; git commit -qa --amend --no-edit; git rev-parse HEAD; git switch -q main; add third; git rev-parse HEAD`;
  const [plain = "", edited = "", tip = ""] = (await sh(folder, script)).split("\n");
  const plan = (head: string) =>
    planUpdate(stub({ path: join(folder, ".git"), git: Git.outside(folder), mergeRules: async () => DEFAULT_RULES }), {
      head,
      tip,
      method: "rebase",
      merged: undefined,
    });
  expect([await plan(plain), await plan(edited)]).toMatchObject([{ kind: "replay", picks: [{}] }, { kind: "blocked" }]);
});
