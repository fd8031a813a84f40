import { rename } from "node:fs/promises";
import { join } from "node:path";
import { pathText, toBytePath } from "../../core/util/byte-path.ts";
import { namesIn } from "../../core/util/files.ts";
import { Spellings } from "../../files/workspace/spellings.ts";
import { withWritableFolders } from "../../files/workspace/versions/write-version.ts";
import { listFolder, removeTreeInside, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside, withFolder } from "../../files/workspace/workspace-path.ts";
import { absentPaths, type Checkpoint, EMPTY_TREE } from "./checkpoint.ts";
import { ALTERNATES, alternatesLine, type CheckpointStore } from "./checkpoint-store.ts";
import { copyObjects } from "./copy-objects.ts";
import { configVariables, expectSuccess, Git, GitError, NO_HOOKS, REFLOG_COMMITTER } from "./git.ts";
import type { GitPlace } from "./git-sandboxes.ts";
import { restoreLfsContent } from "./lfs-content.ts";
import { restoreMerge } from "./merge-state.ts";
import { readHead } from "./read-head.ts";
import { moveCheckouts, recordWorkingCommits } from "./submodule-checkouts.ts";
import {
  classifyFiles,
  fields,
  forgetOutdatedStats,
  ignoredInCase,
  isBelow,
  joined,
  LARGE_FILES_MARK,
  MAX_COPIED_BYTES,
  OWN_GIT,
  openWorkTree,
  renamedInCase,
  untrackedFiles,
  updateIndex,
} from "./work-tree.ts";

/** Entries of `.git` that stay in place: they cannot make a restore fail, or were set aside earlier. */
const KEPT_GIT_ENTRIES = /^(hooks|info|lfs|modules|damaged-\d+)$/;
const MAX_GIT_ENTRIES = 100_000;
const INDEX = ".git/index";
const PARALLEL = ["-c", "checkout.workers=2"];

export interface Restore {
  readonly place: GitPlace;
  readonly store: CheckpointStore;
  readonly checkpoint: Checkpoint;
  /** Files that stay although the checkpoint neither has, ignores nor skips them. */
  readonly kept?: readonly string[];
  /** Whether the workspace is the folder of a user. Its repository is never replaced, and its locks are respected. */
  readonly isInPlace: boolean;
  readonly signal: AbortSignal;
}

/** Entries of `.git` that mean an unfinished merge, rebase, cherry-pick or revert. */
const OPERATIONS = [
  "AUTO_MERGE",
  "CHERRY_PICK_HEAD",
  "MERGE_AUTOSTASH",
  "MERGE_HEAD",
  "MERGE_MODE",
  "MERGE_MSG",
  "MERGE_RR",
  "REBASE_HEAD",
  "REVERT_HEAD",
  "SQUASH_MSG",
  "rebase-apply",
  "rebase-merge",
  "sequencer",
];
/** Entries that killed commands leave, and one that would lead git to another repository. */
const OBSTACLES = ["index.lock", "HEAD.lock", "packed-refs.lock", "commondir"];
const CONFIG = "[core]\n\trepositoryformatversion = 0\n\tfilemode = true\n\tbare = false\n\tlogallrefupdates = true\n";
const EMPTY_BLOB = "e69de29bb2d1d6434b8b29ae775ad8c2e48c5391";
/** Maximum depth of new `.gitignore` files that hide each other. */
const CLEANING_ROUNDS = 10;

/** See `Checkpoints.restore`. */
export async function restoreCheckpoint(restore: Restore): Promise<string | null> {
  const { place, isInPlace, signal } = restore;
  // A clone keeps the path of a mirror that is missing at present.
  if (!isInPlace && place.mirror === null && (await statWorkspaceEntry(place.workspace, ALTERNATES)) !== null) await expectStored(restore);
  try {
    await attempt(restore);
    return null;
  } catch (error) {
    if (isInPlace || !(error instanceof GitError)) throw error;
    await expectStored(restore);
    const { exitCode } = await workspaceGit(place).run(["fsck", "--connectivity-only", "--no-dangling"], { signal });
    if (exitCode === 0) throw error;
  }
  return replaceRepository(place.workspace, () => attempt(restore));
}

/** @throws GitError if the store or its mirror lacks a part of the checkpoint */
async function expectStored({ store, checkpoint, signal }: Restore): Promise<void> {
  expectSuccess(await store.git.run(["rev-list", "--objects", "--quiet", checkpoint.id], { signal }), "The checkpoint is incomplete.");
}

async function attempt(restore: Restore): Promise<void> {
  const { place, store, checkpoint, isInPlace, signal } = restore;
  const { workspace } = place;
  const isNew = (await statWorkspaceEntry(workspace, ".git/config")) === null;
  // One command fills an empty folder, because no file has to be compared, kept or deleted.
  const isPlain = (await namesIn(workspace)).length === 0 && checkpoint.skipped.length === 0 && !restore.kept?.length;
  const borrows = !isInPlace && (await repair(restore));
  const hasLfsContent = !isInPlace && (await restoreLfsContent(workspace, store, signal));
  if (hasLfsContent && isNew) await writeWorkspaceFile(workspace, LARGE_FILES_MARK, "");
  const git = (await openWorkTree(place)).with({
    GIT_OBJECT_DIRECTORY: join(workspace, ".git/objects"),
    GIT_INDEX_FILE: join(workspace, INDEX),
    // The clone gets the content afterwards.
    ...(isNew && !hasLfsContent && { GIT_LFS_SKIP_SMUDGE: "1" }),
  });
  await copyObjects({
    from: store.git,
    to: git,
    revisions: [checkpoint.id, ...(borrows ? ["--not", "--alternate-refs"] : [])],
    receive: (pack) => git.bytes(["index-pack", "--stdin"], { input: pack, signal }),
    signal,
  });
  const formerIndex = await readInside(workspace, INDEX, MAX_COPIED_BYTES).catch(() => null);
  await (isPlain ? git.bytes([...PARALLEL, "read-tree", "--reset", "-u", checkpoint.tree], { signal }) : stageFiles(git, restore));
  try {
    if (!isPlain) await restoreFiles(git, restore);
    if (!isPlain || checkpoint.index !== checkpoint.tree) await git.bytes(["read-tree", "--reset", checkpoint.index], { signal });
    await restoreIntended(git, restore);
    await restoreHead(restore);
  } catch (error) {
    // HEAD has not moved, so the next commit would contain all files of the checkpoint, also its untracked ones.
    if (formerIndex !== null) await writeWorkspaceFile(workspace, INDEX, formerIndex).catch(() => undefined);
    throw error;
  }
  for (const name of OPERATIONS) await removeTreeInside(workspace, `.git/${name}`);
  await restoreMerge(git, workspace, checkpoint, signal);
  if (isNew) await recordWorkingCommits(workspace, git, checkpoint, signal);
  if (!isInPlace && !isPlain) await moveCheckouts(place, git, checkpoint.tree, signal);
}

/** Repeats `git add --intent-to-add`. That needs a file, so those that are gone get an empty one outside of the workspace. */
async function restoreIntended(git: Git, { place: { workspace, scratch }, checkpoint, signal }: Restore): Promise<void> {
  const [present, gone]: [string[], string[]] = [[], []];
  for (const path of checkpoint.intended)
    ((await statWorkspaceEntry(workspace, path))?.isDirectory() === false ? present : gone).push(path);
  const add = (root: string, paths: readonly string[]) =>
    git.bytes(["-C", root, "add", "--intent-to-add", "--force", "--pathspec-from-file=-", "--pathspec-file-nul"], {
      environment: { GIT_WORK_TREE: root },
      input: joined(paths.map(toBytePath)),
      signal,
    });
  if (present.length > 0) await add(workspace, present);
  if (gone.length === 0) return;
  await removeTreeInside(scratch, "intended");
  for (const path of gone) await writeWorkspaceFile(scratch, `intended/${path}`, "");
  await add(join(scratch, "intended"), gone);
}

/** Creates what a repository lacks. Returns whether it borrows from the mirror. */
async function repair({ place: { workspace, mirror }, checkpoint }: Restore): Promise<boolean> {
  for (const path of [".git", ".git/refs", ".git/objects", ".git/objects/info"]) {
    if (!(await statWorkspaceEntry(workspace, path))?.isDirectory()) await removeTreeInside(workspace, path);
    await withFolder(workspace, path, { createsFolders: true }, async () => undefined);
  }
  const locks = checkpoint.branch === null ? [] : [`refs/heads/${checkpoint.branch}.lock`];
  for (const name of [...OBSTACLES, ...locks]) await removeTreeInside(workspace, `.git/${name}`);
  // As `git init` does.
  const ofCase = (await statWorkspaceEntry(workspace, ".GIT")) === null ? "" : "\tignorecase = true\n";
  const config = CONFIG + ofCase + (process.platform === "darwin" ? "\tprecomposeunicode = true\n" : "");
  const head = `ref: refs/heads/${checkpoint.branch ?? "main"}\n`;
  for (const [path, content] of Object.entries({ ".git/HEAD": head, ".git/config": config })) {
    if ((await statWorkspaceEntry(workspace, path))?.isFile()) continue;
    await removeTreeInside(workspace, path);
    await writeWorkspaceFile(workspace, path, content);
  }
  await removeTreeInside(workspace, ALTERNATES);
  if (mirror !== null) await writeWorkspaceFile(workspace, ALTERNATES, alternatesLine(join(workspace, ".git"), mirror));
  return mirror !== null;
}

/** Fills the index with the working files of the checkpoint. Replaces a damaged index. */
async function stageFiles(git: Git, { place: { workspace, scratch }, checkpoint, isInPlace, signal }: Restore): Promise<void> {
  const readTree = () => git.bytes(["read-tree", "--reset", checkpoint.tree], { signal });
  await readTree().catch(async (error: unknown) => {
    if (isInPlace || !(error instanceof GitError)) throw error;
    // The index is at fault only if the tree can be read without it.
    await git.bytes(["read-tree", "--dry-run", checkpoint.tree], {
      environment: { GIT_INDEX_FILE: join(scratch, OWN_GIT, "none") },
      signal,
    });
    await removeTreeInside(workspace, INDEX);
    await readTree();
  });
}

/** Writes the staged files that differ. Only then does it delete others, so that the checkpoint's own rules decide what is ignored. */
async function restoreFiles(git: Git, restore: Restore): Promise<void> {
  const { checkpoint, signal } = restore;
  const { workspace, scratch } = restore.place;
  const kept = new Set([...absentPaths(checkpoint.skipped), ...(restore.kept ?? [])].map(toBytePath));
  await updateIndex(git, ["--force-remove", "--stdin"], [...kept], signal);
  // A file that differs from its object only in what git converts, such as line endings, keeps its bytes.
  await forgetOutdatedStats(git, signal);
  await git.bytes(["update-index", "-q", "--ignore-submodules", "--ignore-missing", "--refresh"], { signal });
  // The checkpoint lacks the edits of `hiddenFiles`. These are written only if they are missing and marked `assume-unchanged`.
  const tagged = fields(await git.bytes(["ls-files", "-z", "-v", "--cached", "--deleted"], { signal }));
  const files = tagged.flatMap((entry) => (/^[Hr]/.test(entry) ? [entry.slice(2)] : []));
  const checkout = [...PARALLEL, "checkout-index", "--force", "--index", "-z", "--stdin"];
  await withWritableFolders(workspace, files.map(pathText), () => git.bytes(checkout, { input: joined(files), signal }));
  const removing = git.with({ GIT_INDEX_FILE: join(scratch, OWN_GIT, "removed") });
  for (let round = 1; ; round++) {
    const listed = await untrackedAfterRenames(git, workspace, signal);
    const ignored = await ignoredInCase(git, workspace, listed, signal);
    const untracked = listed.filter((path) => !ignored.has(path));
    const extra = [...(await classifyFiles(workspace, untracked)).stored.keys()].filter((path) => !kept.has(path) && !isBelow(kept, path));
    const rules = round < CLEANING_ROUNDS ? extra.filter((path) => /(^|\/)\.gitignore$/.test(path)) : [];
    if (extra.length === 0) return;
    // Git deletes the files of an index that the new tree lacks, and the folders that become empty.
    await removeTreeInside(scratch, `${OWN_GIT}/removed`);
    const entries = (rules.length > 0 ? rules : extra).map((path) => `100644 ${EMPTY_BLOB}\t${path}`);
    await updateIndex(removing, ["--index-info"], entries, signal);
    await withWritableFolders(workspace, extra.map(pathText), () => removing.bytes(["read-tree", "--reset", "-u", EMPTY_TREE], { signal }));
    if (rules.length === 0) return;
  }
}

/** Gives files the case that they have in the index. Under another one, they would be deleted as untracked. */
async function untrackedAfterRenames(git: Git, workspace: string, signal: AbortSignal): Promise<string[]> {
  const untracked = await untrackedFiles(git, signal);
  const renamed = await renamedInCase(git, workspace, untracked, signal);
  const spellings = new Spellings(workspace);
  for (const path of renamed) await spellings.restore(pathText(path));
  return renamed.length === 0 ? untracked : untrackedFiles(git, signal);
}

async function restoreHead({ place, checkpoint: { head, branch }, signal }: Restore): Promise<void> {
  const git = workspaceGit(place);
  const ref = branch === null ? "HEAD" : `refs/heads/${branch}`;
  await git.bytes(["update-ref", "--no-deref", "-m", "restore a checkpoint", ...(head === null ? ["-d", ref] : [ref, head])], { signal });
  if (branch !== null && branch !== (await readHead(place.workspace))?.branch) await git.bytes(["symbolic-ref", "HEAD", ref], { signal });
}

/** Returns git with the workspace's own configuration, for commands that run no other program of it than hooks and the monitor. */
export function workspaceGit({ sandbox, workspace }: GitPlace): Git {
  const settings = configVariables(NO_HOOKS);
  return new Git(sandbox, workspace, { GIT_DIR: join(workspace, ".git"), GIT_ALLOW_PROTOCOL: "none", ...settings, ...REFLOG_COMMITTER });
}

/**
 * Moves the repository of a workspace to a folder within `.git`, and calls a function that creates a new one. If that fails, the cause was
 * not the damage, and the repository is moved back.
 *
 * @returns path of the folder
 */
export async function replaceRepository(workspace: string, create: () => Promise<void>): Promise<string> {
  const aside = `.git/damaged-${Date.now()}`;
  await moveEntries(workspace, ".git", aside);
  try {
    await create();
    return aside;
  } catch (error) {
    for (const name of await movableEntries(workspace, ".git")) await removeTreeInside(workspace, `.git/${name}`);
    await moveEntries(workspace, aside, ".git");
    await removeTreeInside(workspace, aside);
    throw error;
  }
}

async function moveEntries(workspace: string, from: string, to: string): Promise<void> {
  const names = await movableEntries(workspace, from);
  await withFolder(workspace, from, {}, (source) =>
    withFolder(workspace, to, { createsFolders: true }, async (target) => {
      for (const name of names) await rename(source.entry(name), target.entry(name));
    }),
  );
}

async function movableEntries(workspace: string, folder: string): Promise<string[]> {
  const entries = await listFolder(workspace, folder, 1, MAX_GIT_ENTRIES);
  return entries.map(({ path }) => path.slice(folder.length + 1)).filter((name) => !KEPT_GIT_ENTRIES.test(name));
}
