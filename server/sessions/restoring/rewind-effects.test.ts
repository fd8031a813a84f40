import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import type { Checkpoint } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import { Git } from "../git/git.ts";
import { affectedCommits } from "./rewind-effects.ts";
import { sh } from "./testing/git-work.ts";

test("a dropped commit counts as delivered if a delivery or the session's branch in the mirror contains it", async () => {
  const folder = await temporaryFolder();
  const script = "git init -q; for n in 0 1 2 3; do git commit -q --allow-empty -m $n; done; git branch own HEAD~2; git rev-list HEAD";
  const [three = "", two = "", one = "", zero = ""] = sh(folder, script).split("\n");
  const at = (head: string) => ({ head, branch: "own" }) as Checkpoint;
  const plan = {
    store: { git: Git.outside(folder) } as CheckpointStore,
    target: at(zero),
    present: { ...at(three), ignored: [], touched: [] },
    failure: null,
  };
  const mirror = join(folder, ".git");
  for (const [delivered, pushed, expected] of [
    [[], null, []],
    [[zero, "f".repeat(40)], { mirror, branch: "missing" }, []],
    [[two], { mirror: join(folder, "missing"), branch: "own" }, [two, one]],
    [[], { mirror, branch: "own" }, [one]],
  ] as const) {
    const { commits, deliveredCommits } = await affectedCommits(plan, delivered, pushed);
    expect([commits.map(({ subject }) => subject), deliveredCommits]).toEqual([["3", "2", "1"], expected]);
  }
});
