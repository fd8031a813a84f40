import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { NoSandbox } from "../../../agents/process/no-sandbox.ts";
import { CheckpointStore } from "../../git/checkpoint-store.ts";
import { ReducedWorkspaces } from "../../git/reduced-workspaces.ts";
import { takeCheckpoint } from "../../git/take-checkpoint.ts";
import { testWorkspace } from "./test-workspace.ts";

const SESSION = { id: "a", source: null };
const FIRST = `git init -qb main; mkdir -p d/e; for f in a d/b d/e/c plain; do echo $f > $f; done; echo '*.env' > .gitignore
  git add -A; git commit -qm first`;

/** Creates a workspace with a commit, runs a script in it, and takes the checkpoint to which it is reduced. */
export async function checkpointed(script: string) {
  const { layout, sh } = await testWorkspace();
  sh(`${FIRST}\n${script}`);
  const scratch = mkdtempSync(join(layout.root, "scratch-"));
  const place = { sandbox: new NoSandbox(), workspace: layout.workspace("a"), scratch, mirror: null, isIsolated: false };
  const [store, { signal }] = [await CheckpointStore.open(layout.checkpoints("a"), null), new AbortController()];
  const { checkpoint } = await takeCheckpoint({ place, store, signal, previous: null, earlier: undefined, onRead() {} });
  return {
    layout,
    sh,
    reduce: (workspaces = new ReducedWorkspaces(layout)) => workspaces.reduce("acme", SESSION, checkpoint.id),
    restore: (workspaces = new ReducedWorkspaces(layout)) => workspaces.restore("acme", SESSION),
  };
}
