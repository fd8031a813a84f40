import { createReadStream, existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ArchivedCheckpoints, SessionSource } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { ownBranchOf } from "../../repositories/remotes/session-branches.ts";
import { limited } from "../../sessions/git/checkpoints.ts";
import { type Git, GitError, returnGitError } from "../../sessions/git/git.ts";
import { objectHeaders, readObjects } from "../../sessions/git/read-objects.ts";
import { adoptSessionBranch, isBranchNameFor, sessionBranch } from "../../sessions/git/session-branch.ts";
import { resolveRevisions } from "../../sessions/git/store-queries.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { sessionEntries, waitingPack } from "./archive/archive-format.ts";
import { hasDiskSpace } from "./archive/disk-space.ts";
import { sourceAtRest } from "./archive/session-export.ts";
import type { ReadSession } from "./archive/session-source.ts";
import type { ImportContext } from "./parts/archive-part.ts";
import { restoreRefs, tipsOf } from "./repository-refs.ts";
import type { TransferRun } from "./transfer-services.ts";

/** Suffixes of a checkpoint's ID that name its working files, index, conflicts and HEAD. */
const CHECKPOINT_TREES = ["", "^1", "^1^1", "^2"];

/** Message of a source whose clone waits for the first turn. */
export const NOT_CLONED = "The repository is cloned when the next turn starts.";

const OBJECT_ID_BYTES = 20;
/** Depth of folders from which a tree counts as infinite. */
const MAX_TREE_DEPTH = 1000;

/** Drops the source of an imported session unless the tenant has that repository. Gives the session its own branch. */
export async function withOwnSource(session: ReadSession, context: ImportContext): Promise<ReadSession> {
  const { repositories, clones, tenantId, tally, repositoryIds } = context;
  const { record, originalId } = session;
  if (record === null) return session;
  const archived = record.source ?? (await githubSource(session, context));
  if (archived === null) return session;
  const repositoryId = repositoryIds.get(archived.repositoryId) ?? archived.repositoryId;
  const repository = await repositories.store.read(tenantId, repositoryId);
  if (repository === null) {
    const message = "The repository of the session is not registered here. The session keeps its history, but cannot push or deliver it.";
    tally.warn({ entry: sessionEntries(originalId ?? record.id).session }, message);
    return { ...session, record: { ...record, source: null } };
  }
  const { isRenamed, ...source } = { ...archived, repositoryId, kind: repository.kind };
  // A name gives no right to a branch at the server. But a copy must not share that of its original.
  const isOwn = (originalId ?? record.id) === record.id && isBranchNameFor(record.id, source.branch) && source.branch !== source.ref;
  if (isOwn) return { ...session, record: { ...record, source: { ...source, ...(isRenamed && { isRenamed }) } } };
  const branch = sessionBranch(record.name, record.id, await clones.branchNaming(tenantId, repositoryId, record.createdBy));
  return { ...session, record: { ...record, source: { ...source, branch } } };
}

/** Registers the repository at GitHub that a session names in place of a source. Returns null if it names none, or at the limit. */
async function githubSource({ id, originalId, repository }: ReadSession, context: ImportContext): Promise<SessionSource | null> {
  if (repository === undefined) return null;
  const { githubRepositories, tenantId, by, tally } = context;
  const { owner, name, ref, state } = repository;
  try {
    const { repositoryId } = await githubRepositories.register(repository, { tenantId, userId: by.userId, actor: by.origin });
    const branch = ownBranchOf({ id, source: null });
    return sourceAtRest({ repositoryId, kind: "github", name: `${owner}/${name}`, ref, branch, includeUncommitted: false, state });
  } catch (error) {
    if (!(error instanceof GatewayError) || error.code !== "CONFLICT") throw error;
    tally.warn({ entry: sessionEntries(originalId ?? id).session }, `The session cannot push or deliver its work. ${error.message}`);
    return null;
  }
}

/** Restores the repository of an imported session whose folder is in place. Its next turn sets the clone up. Reports a bad pack. */
export async function restoreRepository({ originalId, id, record, checkpoints }: ReadSession, run: TransferRun): Promise<void> {
  if (record === null) return;
  const { layout } = run.storage;
  const pack = waitingPack(layout, id);
  const entry = sessionEntries(originalId ?? id).checkpoints;
  try {
    // If the pack is missing, the thread has reported why.
    const leftOut =
      checkpoints !== undefined && existsSync(pack)
        ? await unpack(record, { ...checkpoints, isCopy: originalId !== id, entry }, pack, run)
        : 0;
    if (leftOut > 0) run.tally.error({ entry }, `Checkpoints that exceed ${maximumOf(run)} are left out: ${leftOut}.`);
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    run.tally.error({ entry }, `The session has its files, but not its repository. ${error.message}`);
  } finally {
    if (checkpoints !== undefined) await rm(pack, { force: true });
  }
  if (record.source?.state !== "ready") return;
  const isPending = record.source.message === NOT_CLONED || (await statWorkspaceEntry(layout.workspace(id), ".git/HEAD")) !== null;
  if (!isPending) return;
  await mkdir(layout.workspace(id), { recursive: true });
  await writeFile(layout.pendingSetup(id), "");
}

/** Returns the number of checkpoints that are left out because they are too large. */
async function unpack(
  record: SessionRecord,
  archived: ArchivedCheckpoints & { isCopy: boolean; entry: string },
  pack: string,
  run: TransferRun,
): Promise<number> {
  const { ids, current, base, isCopy, entry } = archived;
  const { git, storage, limits, tenantId, signal } = run;
  const store = await git.checkpoints.storeOf(tenantId, record);
  // A checkpoint without its ref cannot be restored.
  await store.receive(createReadStream(pack), [], signal);
  const revisions = ids.flatMap((id) => CHECKPOINT_TREES.map((parent) => id + parent));
  const sizes = await treeSizes(store.git, revisions, signal);
  const sizesOf = (at: number) => sizes.slice(at * CHECKPOINT_TREES.length, (at + 1) * CHECKPOINT_TREES.length);
  const fitting = ids.filter((_, at) =>
    sizesOf(at).every(({ entries, bytes }) => entries <= limits.archiveEntries && bytes <= LIMITS.cloneBytes),
  );
  await store.keep(fitting, signal);
  if (base !== undefined) await store.git.bytes(["update-ref", "refs/base", `${base}^{commit}`]);
  if (current !== undefined) {
    if (ids.includes(current) && !fitting.includes(current)) throw new GitError(`Its checkpoint exceeds ${maximumOf(run)}.`);
    const checkpoint = await store.read(current);
    if (checkpoint === null) throw new GitError("The archive lacks its current checkpoint.");
    if (!sizesOf(ids.indexOf(current)).every(({ bytes }) => hasDiskSpace(storage.layout.files, bytes))) {
      throw new GitError("The disk has no room for its checkpoint.");
    }
    await git.checkpoints.restore(tenantId, record, current, signal);
    if (tipsOf(archived).length > 0) {
      await limited("Restoring the branches", [signal], (stop) =>
        git.checkpoints.between(tenantId, record, (place) => restoreRefs(place, store, archived, stop)),
      ).catch((error: unknown) => {
        run.tally.error({ entry }, `The session lacks its other branches, tags and stash. ${returnGitError(error).message}`);
      });
    }
    if (isCopy) await adoptSessionBranch(git.sandboxes, tenantId, record, checkpoint.branch);
  }
  return ids.length - fitting.length;
}

function maximumOf({ limits }: TransferRun): string {
  return `the maximum of ${limits.archiveEntries} files or ${LIMITS.cloneBytes} bytes`;
}

/** Size of a tree when it is checked out. */
interface TreeSize {
  /** Number of files and folders. */
  readonly entries: number;
  readonly bytes: number;
}

/**
 * Returns the size of the tree of each revision; zero for one that does not exist. Reads each tree once, however often it is contained: a
 * small pack can describe any number of files.
 *
 * @throws GitError
 */
async function treeSizes(git: Git, revisions: readonly string[], signal: AbortSignal): Promise<TreeSize[]> {
  const named = revisions.map((revision) => `${revision}^{tree}`);
  const roots = await resolveRevisions(git, named, signal);
  const input = roots.flatMap((id) => (id === null ? [] : [`${id}\n`])).join("");
  const objects = (await git.text(["rev-list", "--objects", "--no-object-names", "--stdin"], { input, signal })).split("\n");
  const sizes = new Map<string, TreeSize>();
  const treeIds: string[] = [];
  for (const { id, type, size } of await objectHeaders(git, objects, signal)) {
    if (type === "tree") treeIds.push(id);
    else sizes.set(id, { entries: 0, bytes: size });
  }
  const trees = await readObjects(git, treeIds, signal);
  const sizeOf = (id: string, depth: number): TreeSize => {
    const known = sizes.get(id);
    if (known !== undefined) return known;
    if (depth === MAX_TREE_DEPTH) return { entries: Number.POSITIVE_INFINITY, bytes: 0 };
    const size = { entries: 0, bytes: 0 };
    for (const child of childrenOf(trees.get(id) ?? Buffer.alloc(0))) {
      const { entries, bytes } = sizeOf(child, depth + 1);
      size.entries += 1 + entries;
      size.bytes += bytes;
    }
    sizes.set(id, size);
    return size;
  };
  return roots.map((id) => sizeOf(id ?? "", 0));
}

/** Yields the IDs of the entries of a tree. Each follows the NUL that ends its name. */
function* childrenOf(tree: Buffer): Generator<string> {
  for (let end = tree.indexOf(0); end >= 0; end = tree.indexOf(0, end + 1 + OBJECT_ID_BYTES))
    yield tree.toString("hex", end + 1, end + 1 + OBJECT_ID_BYTES);
}
