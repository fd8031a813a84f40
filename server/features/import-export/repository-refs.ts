import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ArchivedCheckpoints, ArchivedStashEntry } from "../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { listFolder, statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { type Checkpoint, OBJECT_ID } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { copyObjects } from "../../sessions/git/copy-objects.ts";
import { GitError, returnGitError } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { storeLfsContent } from "../../sessions/git/lfs-content.ts";
import { workspaceGit } from "../../sessions/git/restore-checkpoint.ts";
import { resolveRevisions } from "../../sessions/git/store-queries.ts";
import { openWorkTree } from "../../sessions/git/work-tree.ts";

/* The branches, tags and stash of a workspace. A checkpoint has none of them but its own branch. */

/** Refs and stash of a repository. An empty list is absent. */
type RepositoryRefs = Pick<ArchivedCheckpoints, "refs" | "stash">;

/** The refs of a workspace that an export can contain. */
export interface StoredRefs {
  /** Refs whose objects the store has. Absent if they were not read. */
  readonly stored?: RepositoryRefs;
  /** Names of the first refs that `stored` lacks. */
  readonly otherRefs: string[];
  /** Reason for which refs are missing. */
  readonly failure?: string;
}

const STASH = "refs/stash";
/** Git keeps the entries of the stash in this reflog. */
const STASH_LOG = `.git/logs/${STASH}`;
const STASH_LINE = /(?<![^\n])[0-9a-f]{40} ([0-9a-f]{40}) ([^\0\n]+)/g;
const REF_LINE = /(?<![^\n])([0-9a-f]{40}) (refs\/(?!remotes\/)[^\0- ]+)/g;
const MAX_ID_LENGTH = 64;
/** Files with the commit of the changes that an unfinished operation has set aside. An import does not continue the operation. */
const AUTOSTASHES = [".git/MERGE_AUTOSTASH", ".git/rebase-merge/autostash", ".git/rebase-apply/autostash"];
/** `log` of an entry that the reflog lacks. The time is fixed, so that equal states have equal hashes. */
const UNLOGGED = "Diminuendo <diminuendo@localhost> 1000000000 +0000\tautostash";
/** Maximum size of a file of `.git` that is read, in bytes. */
const MAX_FILE_BYTES = 16 * 1024 * 1024;
/** Maximum number of refs that a report names for a session. */
const NAMED_REFS = 20;

/** Returns the objects that refs and stash point to. Pure. */
export function tipsOf({ refs = [], stash = [] }: RepositoryRefs): string[] {
  return [...new Set([...refs.map(({ target }) => target), ...stash.map(({ commit }) => commit)])];
}

/** Handler for errors while refs are read. @throws any other error than a `GitError` */
export function unreadRefs(error: unknown): StoredRefs {
  return { otherRefs: [], failure: returnGitError(error).message };
}

/** Reads the refs of a workspace, and copies their objects to its store, which never drops an object. @throws GitError */
export async function storeRefs(place: GitPlace, store: CheckpointStore, checkpoint: Checkpoint, signal: AbortSignal): Promise<StoredRefs> {
  const list = [
    "for-each-ref",
    `--count=${LIMITS.archiveItems + 1}`,
    "--format=%(if)%(symref)%(then)%(else)%(objectname) %(refname)%(end)",
  ];
  const found = await selectRefs(place.workspace, await workspaceGit(place).text(list, { signal }), checkpoint);
  const [tips, known] = [tipsOf(found), await storedTips(store, found, signal)];
  if (tips.every((tip) => known.has(tip))) return partition(found, known);
  const from = await openWorkTree(place);
  return copyObjects({
    from,
    to: store.git,
    revisions: checkpoint.head === null ? [] : [`^${checkpoint.head}`],
    tips: tips.map((tip) => (known.has(tip) ? `^${tip}` : tip)),
    prepare: (missing) => storeLfsContent(from, place.workspace, store, missing, signal),
    receive: (pack) => store.receive(pack, [], signal),
    signal,
  }).then(
    () => partition(found, new Set(tips)),
    (error: unknown) => ({ ...partition(found, known), failure: returnGitError(error).message }),
  );
}

/** Like `storeRefs`, for a gateway that has no sandbox for git. It reads the files of the refs, and copies no objects. @throws GitError */
export async function findStoredRefs(
  workspace: string,
  store: CheckpointStore,
  checkpoint: Checkpoint,
  signal: AbortSignal,
): Promise<StoredRefs> {
  const lines = [await readGitFile(workspace, ".git/packed-refs")];
  const entries = await listFolder(workspace, ".git/refs", Number.POSITIVE_INFINITY, LIMITS.archiveItems + 1);
  if (entries.length > LIMITS.archiveItems) throw tooMany();
  for (const { path, type } of entries) {
    if (type !== "file" || path.endsWith(".lock")) continue;
    lines.push(`${(await readGitFile(workspace, path)).slice(0, MAX_ID_LENGTH).trim()} ${path.slice(".git/".length)}`);
  }
  const found = await selectRefs(workspace, lines.join("\n"), checkpoint);
  return partition(found, await storedTips(store, found, signal));
}

/** Gives a workspace refs whose objects its store has. Replaces its stash, if they have one. @throws GitError */
export async function restoreRefs(place: GitPlace, store: CheckpointStore, archived: RepositoryRefs, signal: AbortSignal): Promise<void> {
  const { refs = [], stash = [] } = archived;
  const { workspace, mirror } = place;
  if (Math.max(refs.length, stash.length) > LIMITS.archiveItems) throw tooMany();
  const to = (await openWorkTree(place)).with({ GIT_OBJECT_DIRECTORY: join(workspace, ".git/objects") });
  await copyObjects({
    from: store.git,
    to,
    revisions: mirror === null ? [] : ["--not", "--alternate-refs"],
    tips: tipsOf(archived),
    receive: (pack) => to.bytes(["index-pack", "--stdin"], { input: pack, signal }),
    signal,
  });
  const all = [...refs, ...stash.slice(-1).map(({ commit }) => ({ name: STASH, target: commit }))];
  const input = all.map(({ name, target }) => `update ${name}\0${target}\0\0`).join("");
  await workspaceGit(place).bytes(["update-ref", "--no-deref", "-m", "import", "-z", "--stdin"], { input, signal });
  const lines = stash.map(({ commit, log }, at) => `${stash[at - 1]?.commit ?? "0".repeat(commit.length)} ${commit} ${log}\n`);
  if (lines.length > 0) await writeWorkspaceFile(workspace, STASH_LOG, lines.join(""));
}

/**
 * Omits the branch of the checkpoint, and remote-tracking branches, which the clone gets again.
 *
 * @param listed lines with an object and a name. The last one of a name counts
 */
async function selectRefs(workspace: string, listed: string, { branch }: Checkpoint): Promise<Required<RepositoryRefs>> {
  const targets = new Map<string, string>();
  for (const [, target = "", name = ""] of listed.matchAll(REF_LINE)) {
    if (targets.set(name, target).size > LIMITS.archiveItems) throw tooMany();
    await yieldIfBusy();
  }
  const names = [...targets.keys()].filter((name) => name !== STASH && (branch === null || name !== `refs/heads/${branch}`)).sort();
  const refs = names.map((name) => ({ name, target: targets.get(name) ?? "" }));
  return { refs, stash: await readStash(workspace, targets.get(STASH)) };
}

async function storedTips(store: CheckpointStore, found: RepositoryRefs, signal: AbortSignal): Promise<Set<string | null>> {
  const tips = tipsOf(found);
  return new Set(tips.length === 0 ? [] : await resolveRevisions(store.git, tips, signal));
}

/** Separates the refs whose objects are stored from the others. Pure. */
function partition(found: Required<RepositoryRefs>, stored: ReadonlySet<string | null>): StoredRefs {
  const [refs, stash] = [found.refs.filter(({ target }) => stored.has(target)), found.stash.filter(({ commit }) => stored.has(commit))];
  const missing = found.refs.filter(({ target }) => !stored.has(target)).map(({ name }) => name);
  return {
    stored: { ...(refs.length > 0 && { refs }), ...(stash.length > 0 && { stash }) },
    otherRefs: [...(stash.length < found.stash.length ? [STASH] : []), ...missing].slice(0, NAMED_REFS),
  };
}

/** Returns an empty text if the file does not exist. @throws GitError */
async function readGitFile(workspace: string, path: string): Promise<string> {
  if ((await statWorkspaceEntry(workspace, path)) === null) return "";
  const content = await readInside(workspace, path, MAX_FILE_BYTES);
  if (content === null) throw new GitError(`${path} is not a file, or exceeds the maximum size of ${MAX_FILE_BYTES} bytes.`);
  return content.toString();
}

/** @param top the commit of `refs/stash` */
async function readStash(workspace: string, top: string | undefined): Promise<ArchivedStashEntry[]> {
  const read = (path: string) => readGitFile(workspace, path);
  const entries: ArchivedStashEntry[] = [];
  for (const [, commit = "", log = ""] of (top === undefined ? "" : await read(STASH_LOG)).matchAll(STASH_LINE)) {
    if (entries.push({ commit, log }) >= LIMITS.archiveItems) throw tooMany();
    await yieldIfBusy();
  }
  for (const text of [top ?? "", ...(await Promise.all(AUTOSTASHES.map(read)))]) {
    const commit = text.trim();
    if (OBJECT_ID.test(commit) && entries.at(-1)?.commit !== commit) entries.push({ commit, log: UNLOGGED });
  }
  return entries;
}

function tooMany(): GitError {
  return new GitError(`The repository exceeds the maximum of ${LIMITS.archiveItems} refs.`);
}
