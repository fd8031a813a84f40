import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { NoSandbox } from "../../../agents/process/no-sandbox.ts";
import type { Checkpoint } from "../checkpoint.ts";
import { CheckpointStore } from "../checkpoint-store.ts";
import type { GitPlace } from "../git-sandboxes.ts";
import { type Restore, restoreCheckpoint } from "../restore-checkpoint.ts";
import { type CheckpointRequest, takeCheckpoint } from "../take-checkpoint.ts";

const NAMES = {
  GIT_AUTHOR_NAME: "A",
  GIT_AUTHOR_EMAIL: "a@example.com",
  GIT_COMMITTER_NAME: "A",
  GIT_COMMITTER_EMAIL: "a@example.com",
};
/** Script that creates a repository with one commit. */
export const FIRST = "git init -qb main; mkdir d; echo a > a; echo b > d/b; echo .env > .gitignore; git add -A; git commit -qm first";

/** Creates a workspace with a script, and an empty store for its checkpoints. */
export async function repository(script: string) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "checkpoints-")));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const workspace = join(root, "workspace");
  mkdirSync(workspace);
  const env = { PATH: process.env["PATH"], HOME: root, ...NAMES };
  const sh = (command: string) => execFileSync("sh", ["-ec", command], { cwd: workspace, env, encoding: "latin1", stdio: "pipe" });
  sh(script);
  const store = await CheckpointStore.open(join(root, "store"), null);
  const common = (place: Partial<GitPlace>) => ({
    place: { sandbox: new NoSandbox(), workspace, scratch: mkdtempSync(join(root, "scratch-")), mirror: null, isIsolated: false, ...place },
    store,
    signal: new AbortController().signal,
  });
  const read = (options: Partial<CheckpointRequest>, place: Partial<GitPlace> = {}) =>
    takeCheckpoint({ ...common(place), previous: null, earlier: undefined, onRead() {}, ...options });
  return {
    root,
    sh,
    store,
    read,
    take: async (previous: Checkpoint | null = null, place: Partial<GitPlace> = {}) => (await read({ previous }, place)).checkpoint,
    restore: (checkpoint: Checkpoint, options: Partial<Restore> = {}, place: Partial<GitPlace> = {}) =>
      restoreCheckpoint({ ...common(place), checkpoint, isInPlace: false, ...options }),
  };
}
