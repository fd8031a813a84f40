import { link, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import type { SessionSource } from "../../../generated/gateway/types.ts";
import type { CheckpointStore } from "../git/checkpoints.ts";
import { expectSuccess, Git } from "../git/git.ts";
import { sessionBranch } from "../git/session-branch.ts";
import type { SessionGit } from "../git/session-git.ts";
import type { SessionRecord } from "../session-record.ts";
import type { NewestCheckpoint } from "./forked-log.ts";

/** Files with objects, below `objects`. Temporary ones have other names. */
const OBJECT_FILE = /^([0-9a-f]{2}\/[0-9a-f]{38}|pack\/pack-[0-9a-f]{40}\.(pack|idx))$/;

export interface RepositoryFork {
  readonly git: SessionGit;
  readonly tenantId: string;
  readonly original: SessionRecord;
  readonly fork: SessionRecord;
  /** IDs of all checkpoints that the fork's log names. */
  readonly checkpoints: readonly string[];
  readonly newest: NewestCheckpoint;
  /** Called when the repository exists, before git is asked which files it ignores. */
  readonly onRestored: () => Promise<void>;
}

/** Returns the source of a fork, which has its own branch and repeats the set-up. Pure. */
export function forkedSource({ repositoryId, kind, name, ref, includeUncommitted }: SessionSource, fork: SessionRecord): SessionSource {
  return { repositoryId, kind, name, ref, branch: sessionBranch(fork.name, fork.id), includeUncommitted, state: "cloning" };
}

/**
 * Gives a fork the checkpoints of its log, and restores the newest one.
 *
 * @param versioned paths of the files that have versions
 * @returns those of the paths that the checkpoint does not describe; null if the store lacks the checkpoint
 * @throws GitError
 */
export async function forkRepository(options: RepositoryFork, versioned: readonly string[]): Promise<Set<string> | null> {
  const { git, tenantId, original, fork, newest } = options;
  const from = await git.checkpoints.storeOf(tenantId, original);
  const checkpoint = await from.read(newest.id);
  if (checkpoint === null) return null;
  const to = await git.checkpoints.storeOf(tenantId, fork);
  await copyStore(from, to, options.checkpoints);
  await git.checkpoints.restore(tenantId, fork, newest.id);
  await options.onRestored();
  const restored = new Set((await to.git.text(["ls-tree", "-r", "-z", "--name-only", checkpoint.tree])).split("\0"));
  const isSkipped = (path: string) => newest.skipped.some((skipped) => path === skipped || path.startsWith(`${skipped}/`));
  const wanted = new Set(versioned.filter((path) => newest.changed.has(path) || isSkipped(path)));
  const absent = versioned.filter((path) => !restored.has(path) && !wanted.has(path) && !isBelow(restored, path));
  const branch = checkpoint.branch === original.source?.branch ? fork.source?.branch : undefined;
  if (absent.length === 0 && branch === undefined) return wanted;
  // The gateway has just created the repository, so its configuration names no programs.
  await git.sandboxes.use(tenantId, fork, {}, async ({ sandbox, workspace }) => {
    const inside = new Git(sandbox, workspace);
    if (branch !== undefined) await inside.bytes(["branch", "--move", "--", branch]);
    if (absent.length === 0) return;
    // Files that git does not ignore were deleted before the checkpoint. The prefix turns off pathspec magic.
    const input = absent.map((path) => `./${path}\0`).join("");
    const { output, ...exit } = await inside.run(["check-ignore", "--no-index", "--stdin", "-z"], { input });
    if (exit.exitCode !== 1) expectSuccess(exit);
    for (const path of output.toString().split("\0").slice(0, -1)) wanted.add(path.slice(2));
  });
  return wanted;
}

/** Whether a path lies behind a file, a link or a submodule of a tree. */
function isBelow(entries: ReadonlySet<string>, path: string): boolean {
  for (let end = path.indexOf("/"); end > 0; end = path.indexOf("/", end + 1)) if (entries.has(path.slice(0, end))) return true;
  return false;
}

/** Shares the objects of a store by hard links, which is safe because only the gateway writes stores. Copies only the named refs. */
async function copyStore(from: CheckpointStore, to: CheckpointStore, checkpoints: readonly string[]): Promise<void> {
  const wanted = new Set(["refs/base", ...checkpoints.map((id) => `refs/checkpoints/${id}`)]);
  // The refs come first, so that all of their objects are listed afterwards.
  const refs = (await from.git.text(["for-each-ref", "--format=%(refname) %(objectname)"])).split("\n");
  const files = (await readdir(join(from.path, "objects"), { recursive: true })).filter((name) => OBJECT_FILE.test(name));
  for (const name of files) {
    await mkdir(join(to.path, "objects", name, ".."), { recursive: true });
    await link(join(from.path, "objects", name), join(to.path, "objects", name));
  }
  const input = refs.flatMap((line) => (wanted.has(line.split(" ")[0] ?? "") ? [`update ${line}\n`] : [])).join("");
  await to.git.bytes(["update-ref", "--stdin"], { input });
}
