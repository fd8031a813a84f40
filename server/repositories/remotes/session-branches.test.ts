import { mkdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { type BranchPlace, SessionBranches } from "./session-branches.ts";

test("a branch stays the session's if others add to it, but not if it was replaced, or merged or deleted and its name used again", async () => {
  const [layout, mirror] = [new Layout(await temporaryFolder()), await temporaryFolder()];
  await mkdir(layout.session("a"), { recursive: true });
  const script = `git init -qb main --template=; add() { git commit -qm $1 --allow-empty; git rev-parse HEAD; }
    add First; add Own; add Added; git reset -q HEAD~2; add Other`;
  const [first = "", own = "", added = "", other = ""] = (await sh(mirror, script)).split("\n");
  const branches = new SessionBranches(layout, async () => undefined);
  const place: BranchPlace = { remote: stub({ kind: "git", mirror }) };
  const mayWrite = (tips: Record<string, string>) =>
    branches.mayWrite(
      { id: "a", source: null },
      place,
      { branches: new Map(Object.entries({ main: first, ...tips })), tags: [], head: "main" },
      "fix",
    );
  await branches.set("a", place, "fix", own);
  expect([await branches.lastCommits("a", "fix"), await branches.lastCommits("a", "other")]).toEqual([[own], []]);
  expect([await mayWrite({ fix: own }), await mayWrite({ fix: added })]).toEqual([true, true]);
  for (const tips of [{ fix: other }, { fix: "1".repeat(40) }, { fix: added, main: own }]) {
    expect(await mayWrite(tips), JSON.stringify(tips)).toBe(false);
  }
  expect([await mayWrite({}), await mayWrite({ fix: added })]).toEqual([true, false]);
});
