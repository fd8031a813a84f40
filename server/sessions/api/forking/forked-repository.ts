import { existsSync } from "node:fs";
import { link, mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { pathText, toBytePath } from "../../../core/util/byte-path.ts";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { prependExclusions } from "../../../files/workspace/git-exclusions.ts";
import { PrivatePaths } from "../../../files/workspace/versions/private-paths.ts";
import { restorePermissions } from "../../../files/workspace/versions/write-version.ts";
import { writeWorkspaceFile } from "../../../files/workspace/workspace.ts";
import { nullIfOutside, openInside } from "../../../files/workspace/workspace-path.ts";
import type { Checkpoint } from "../../git/checkpoint.ts";
import type { CheckpointStore } from "../../git/checkpoint-store.ts";
import { expectSuccess, Git, GitError, splitRecords } from "../../git/git.ts";
import { globalIgnoreRules } from "../../git/global-ignore-rules.ts";
import { copyIndex } from "../../git/index-copy.ts";
import { readHead } from "../../git/read-head.ts";
import { adoptSessionBranch, type BranchNaming, sessionBranch } from "../../git/session-branch.ts";
import { fields, isBelow, joined, openWorkTree } from "../../git/work-tree.ts";
import type { SessionGit } from "../../session-git.ts";
import { type SessionRecord, type StoredSource, workspaceOf } from "../../session-record.ts";
import type { ForkedFiles } from "./forked-files.ts";
import type { NewestCheckpoint } from "./forked-log.ts";

/** Files with objects, below `objects`. Temporary ones have other names. */
const OBJECT_FILE = /^([0-9a-f]{2}\/[0-9a-f]{38}|pack\/pack-[0-9a-f]{40}\.(pack|idx)|lfs\/[0-9a-f]{64})$/;

/** Rules by which a clone ignores attachments and copied files, and the maximum size that is copied of them. */
const [EXCLUDE, EXCLUDE_BYTES] = [".git/info/exclude", 1024 * 1024];

/** Options of `git update-index` that hide the edits of a file, with the tags that such files have in `git ls-files -v`. */
const MARKS = { "--assume-unchanged": /[hs]/, "--skip-worktree": /[sS]/ };

const REFLOG_BYTES = 16 * 1024 * 1024;
const REFLOG_ENTRY = /^[0-9a-f]{40} ([0-9a-f]{40}) [^\t\n]*> (\d+) [+-]\d{4}/gm;
/** Maximum number of entries that are tried. The store lacks the commits that were discarded. */
const MAX_REFLOG_CANDIDATES = 20;

export interface RepositoryFork {
  readonly git: SessionGit;
  readonly layout: Layout;
  readonly tenantId: string;
  readonly original: SessionRecord;
  readonly fork: SessionRecord;
  /** IDs of all checkpoints that the fork's log names. */
  readonly checkpoints: readonly string[];
}

/** Returns the source of a fork, which has its own branch and repeats the set-up. Pure. */
export function forkedSource(original: StoredSource, fork: SessionRecord, naming: BranchNaming | null): StoredSource {
  const { progress: _progress, message: _message, isRenamed: _isRenamed, ...source } = original;
  return { ...source, branch: sessionBranch(fork.name, fork.id, naming), state: "cloning" };
}

/**
 * Gives a fork the checkpoints of its log, and restores the newest one.
 *
 * @returns the files with versions that the checkpoint does not describe; null if the store lacks the checkpoint
 * @throws GitError
 */
export async function forkRepository(options: RepositoryFork, newest: NewestCheckpoint, files: ForkedFiles): Promise<string[] | null> {
  const restoredFrom = await restoreInFork(options, newest.id);
  if (restoredFrom === null) return null;
  const { store, checkpoint } = restoredFrom;
  const restored = new Set(await store.git.records(["ls-tree", "-r", "-z", "--name-only", checkpoint.tree]));
  const isSkipped = (path: string) => newest.skipped.some((skipped) => path === skipped || path.startsWith(`${skipped}/`));
  const { wanted = [], others = [] } = Object.groupBy(files.paths, (path) =>
    newest.changed.has(path) || isSkipped(path) ? "wanted" : "others",
  );
  const differing = await files.differing(others.filter((path) => restored.has(path)));
  if (differing.length > 0) await restoreExactBytes(options, checkpoint, files, differing);
  const absent = others.filter((path) => !restored.has(path) && !isBelow(restored, path));
  if (absent.length === 0) return wanted;
  // Files that git does not ignore were deleted before the checkpoint. The prefix turns off pathspec magic.
  const input = absent.map((path) => `./${path}\0`).join("");
  const { output, ...exit } = await inFork(options, (git) => git.run(["check-ignore", "--no-index", "--stdin", "-z"], { input }));
  if (exit.exitCode !== 1) expectSuccess(exit);
  for (const path of splitRecords(output)) wanted.push(path.slice(2));
  return wanted;
}

/**
 * Gives files their versions where git converts or hides the difference to the checkpoint. Hidden ones get the marks that they have in the
 * original, so that their edits, which may be secrets, stay out of checkpoints and commits.
 *
 * @param differing files of the checkpoint whose newest version is another one
 */
async function restoreExactBytes(
  options: RepositoryFork,
  checkpoint: Checkpoint,
  files: ForkedFiles,
  differing: readonly string[],
): Promise<void> {
  const { git, layout, tenantId, fork } = options;
  const tags = await indexTags(options);
  // The original may have hidden a file later that has a visible edit here.
  const edited = new Set(
    fields(await inFork(options, (own) => own.bytes(["diff-index", "-z", "--cached", "--name-only", checkpoint.tree, "--"]))),
  );
  const marked = (pattern: RegExp) => differing.map(toBytePath).filter((path) => !edited.has(path) && pattern.test(tags.get(path) ?? ""));
  const hidden = new Set(marked(/[hsS]/).map(pathText));
  const visible = differing.filter((path) => !hidden.has(path));
  if (visible.length > 0) {
    await files.write(visible);
    // This undoes the versions that are older or newer than the checkpoint, and keeps those that git converts.
    const head = await readHead(layout.workspace(fork.id));
    await git.checkpoints.restore(tenantId, fork, checkpoint.id, undefined, [], head?.branch ?? undefined);
  }
  for (const [mark, pattern] of Object.entries(MARKS)) {
    const paths = marked(pattern);
    if (paths.length > 0) await inFork(options, (own) => own.bytes(["update-index", mark, "-z", "--stdin"], { input: joined(paths) }));
  }
  await files.write([...hidden]);
}

/** Returns the tag of `git ls-files -v` for each file in the index of the original, by the bytes of its path; none if it is damaged. */
function indexTags({ git, layout, tenantId, original, fork }: RepositoryFork): Promise<Map<string, string>> {
  return git.sandboxes.reuse(tenantId, fork, async (place) => {
    const own = await openWorkTree(place);
    await copyIndex({ ...place, workspace: workspaceOf(layout, original) }, Date.now()).catch(nullIfOutside);
    const { output } = await own.run(["ls-files", "-z", "-v"]);
    return new Map(fields(output).map((entry) => [entry.slice(2), entry.charAt(0)]));
  });
}

/**
 * Gives a fork the repository as of a time that has no checkpoint, without uncommitted changes. File versions have those.
 *
 * @param later ID of a later checkpoint
 * @param time in Unix milliseconds
 * @throws GitError
 */
export async function forkEarlierRepository(options: RepositoryFork, later: string, time: number): Promise<void> {
  const restoredFrom = await restoreInFork(options, later);
  if (restoredFrom === null) return;
  const { store, checkpoint } = restoredFrom;
  const head = checkpoint.head && (await earlierHead(store.git, workspaceOf(options.layout, options.original), checkpoint.head, time));
  await inFork(options, async (git) => {
    await git.bytes(["reset", "--quiet", "--hard", ...(head === null ? [] : [head])]);
    await git.bytes(["clean", "--quiet", "--force", "-d"]);
  });
}

/** Gives a fork the files of one checkpoint, without their versions. @throws GitError */
export async function forkCheckpoint(options: RepositoryFork, id: string): Promise<void> {
  const { layout, original, fork } = options;
  if ((await restoreInFork(options, id)) === null) throw new GitError("The files of the session are no longer stored.");
  await restorePermissions(layout.workspace(fork.id), (await PrivatePaths.read(layout, original.id)).all);
}

/** Returns null if the store of the original lacks the checkpoint. */
async function restoreInFork(options: RepositoryFork, id: string): Promise<{ store: CheckpointStore; checkpoint: Checkpoint } | null> {
  const { git, layout, tenantId, original, fork } = options;
  const from = await git.checkpoints.storeOf(tenantId, original);
  const checkpoint = await from.read(id);
  if (checkpoint === null) return null;
  await mkdir(layout.session(fork.id), { recursive: true });
  const store = await git.checkpoints.storeOf(tenantId, fork);
  await copyStore(from, store, [...options.checkpoints, id]);
  await git.checkpoints.restore(tenantId, fork, id);
  const rules = await openInside(workspaceOf(layout, original), EXCLUDE).catch(nullIfOutside);
  if (rules !== null) await writeWorkspaceFile(layout.workspace(fork.id), EXCLUDE, await rules.read(EXCLUDE_BYTES));
  await prependExclusions(layout.workspace(fork.id), [Buffer.from(await globalIgnoreRules(original))]);
  await adoptSessionBranch(git.sandboxes, tenantId, fork, checkpoint.branch);
  return { store, checkpoint };
}

/** Runs git on the workspace of a fork. The gateway has just created the repository, so its configuration names no programs. */
function inFork<Result>({ git, tenantId, fork }: RepositoryFork, work: (git: Git) => Promise<Result>): Promise<Result> {
  return git.sandboxes.reuse(tenantId, fork, ({ sandbox, workspace }) => work(new Git(sandbox, workspace)));
}

/** Shares the objects of a store by hard links, which is safe because only the gateway writes stores. */
export async function shareObjects(from: CheckpointStore, to: CheckpointStore): Promise<void> {
  while (!(await linkObjects(join(from.path, "objects"), join(to.path, "objects"))));
}

/** Like `shareObjects`, and copies the refs of the base and of some checkpoints. */
async function copyStore(from: CheckpointStore, to: CheckpointStore, checkpoints: readonly string[]): Promise<void> {
  const wanted = new Set(["refs/base", ...checkpoints.map((id) => `refs/checkpoints/${id}`)]);
  // The refs come first, so that all of their objects are listed afterwards.
  const refs = (await from.git.text(["for-each-ref", "--format=%(refname) %(objectname)"])).split("\n");
  await shareObjects(from, to);
  const input = refs.flatMap((line) => (wanted.has(line.split(" ")[0] ?? "") ? [`update ${line}\n`] : [])).join("");
  await to.git.bytes(["update-ref", "--stdin"], { input });
}

/** Returns false if a file has disappeared, because the packs were combined meanwhile. */
async function linkObjects(from: string, to: string): Promise<boolean> {
  for (const name of (await readdir(from, { recursive: true })).filter((found) => OBJECT_FILE.test(found))) {
    if (existsSync(join(to, name))) continue;
    await mkdir(join(to, name, ".."), { recursive: true });
    if ((await link(join(from, name), join(to, name)).catch(nullIfAbsent)) === null) return false;
  }
  return true;
}

/**
 * Estimates the commit that a workspace had checked out at a time for which there is no checkpoint. It prefers an older one: later
 * commits then appear as uncommitted changes, whereas a newer one would make the files look as if they reverted it.
 *
 * @param store git on the store of the session
 * @param head a later HEAD, which the store has
 * @param time in Unix milliseconds
 * @returns `head` or one of its ancestors
 */
async function earlierHead(store: Git, workspace: string, head: string, time: number): Promise<string> {
  const seconds = Math.floor(time / 1000);
  const reflog = await openInside(workspace, ".git/logs/HEAD").catch(nullIfOutside);
  const entries = [...((await reflog?.read(REFLOG_BYTES))?.toString() ?? "").matchAll(REFLOG_ENTRY)];
  const earlier = entries.filter(([, , at], index) => index === 0 || Number(at) < seconds);
  const firstLine = async (...args: string[]) => (await store.run(args)).output.toString().trim();
  let found = "";
  for (const [, commit = ""] of earlier.reverse().slice(0, MAX_REFLOG_CANDIDATES)) found ||= await firstLine("merge-base", commit, head);
  found ||= head;
  // The reflog of a fork or an import begins later.
  return (await firstLine("rev-list", "--max-count=1", "--first-parent", `--min-age=${seconds}`, found)) || found;
}
