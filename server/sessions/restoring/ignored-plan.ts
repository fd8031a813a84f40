import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { isVersioned } from "../../files/workspace/file-mode.ts";
import { hasDependencies } from "../../files/workspace/ignored-folders.ts";
import { type IgnoredFile, readIgnoredFolders } from "../../files/workspace/versions/ignored-copies.ts";
import { presentFile } from "../../files/workspace/versions/present-files.ts";
import { findObstacles, type RestoreTarget } from "../../files/workspace/versions/staged-restore.ts";
import { measureFile } from "../../files/workspace/versions/version-blobs.ts";
import { listFolder, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { foldersAbove, nullIfOutside } from "../../files/workspace/workspace-path.ts";
import { versionBlobs } from "../git/checkpoint-files.ts";
import { nullIfUnreadable } from "../reduction/rebuildable.ts";
import { SetupFiles } from "../reduction/setup-files.ts";
import type { CheckpointScope } from "./checkpoint-scope.ts";
import { CLOCK_LAG_MS, type RewindPlan } from "./rewind-plan.ts";
import type { TurnSpan } from "./rewind-queries.ts";

/* The part of a rewind that concerns the files which git ignores, before the rewound turns or now. */

export interface IgnoredPlanOptions {
  readonly layout: Layout;
  readonly sessionId: string;
  readonly workspace: string;
  readonly scope: CheckpointScope | null;
  /** The rewound turns, oldest first. */
  readonly turns: readonly TurnSpan[];
}

/** Files that belong to one state of a database or process. Beside a later state, they would damage or block it. */
const TRANSIENT = /(-wal|-shm|-journal|\.lock|\.pid)$/;

/**
 * Adds the files that were deleted from the ignored folders of the first rewound turn. A file that was changed stays and is reported,
 * because a running program may own it, unless its whole folder was replaced.
 */
export async function withIgnoredFolders(plan: RewindPlan, options: IgnoredPlanOptions): Promise<RewindPlan> {
  const { layout, sessionId, workspace, scope, turns } = options;
  const { startedAt = 0, endSeq = 0 } = turns[0] ?? {};
  const targets = new Map(plan.targets.map((target) => [target.path, target]));
  const left = new Set(plan.left);
  const deletions = new Set(plan.targets.flatMap(({ path, hash }) => (hash === null ? [path] : [])));
  const folders = await readIgnoredFolders(layout, sessionId, endSeq);
  const stored = await versionBlobs(layout, sessionId).stored(
    folders.flatMap(({ files }) => files.flatMap((file) => file.version?.hash ?? [])),
  );
  const pending = await new SetupFiles(layout, sessionId).pendingFolders();
  const restore = async ({ path, version }: IgnoredFile) => {
    const obstacles = version && stored.has(version.hash) ? await findObstacles(workspace, path, deletions) : null;
    // A symlink in the way may be the user's, and has no version.
    if (version && obstacles?.every((one) => deletions.has(one))) targets.set(path, { path, ...version, obstacles });
    else left.add(path);
  };
  for (const { path: folder, isWhole, files } of folders) {
    const facts = await statOf(workspace, folder);
    const isGone = facts === null || !facts.isDirectory();
    if (isGone && pending.includes(folder)) continue;
    // A package manager has its own record of what is installed.
    const isInstalled = !isGone && hasDependencies(folder);
    const isReplaced = isGone || (presentFile(facts).createdAt ?? 0) >= startedAt - CLOCK_LAG_MS;
    if (!isWhole && isGone) left.add(`${folder}/`);
    for (const file of !isWhole && isGone ? [] : files) {
      const { path } = file;
      if (await scope?.covers(path)) continue;
      // The events of a file lack the changes that it had while it was ignored, so the record is the better source.
      const isReported = (file.version !== undefined || deletions.has(path)) && (targets.delete(path) || left.delete(path));
      if (targets.has(path) || (isInstalled && !isReported)) continue;
      const change = await changeOf(workspace, file);
      if (change === null || (!isReplaced && !isReported && TRANSIENT.test(path))) continue;
      if (change === "deleted" || isReplaced || isReported) await restore(file);
      else left.add(path);
    }
    // The record names only some files of such a folder.
    if (!isWhole && files.some(({ path }) => left.has(path) && !plan.left.has(path))) left.add(`${folder}/`);
  }
  return { targets: [...targets.values()], left };
}

/**
 * Protects the files that restoring the checkpoint would destroy without a copy, because git ignores them now. Those that were written
 * outside of the rewound turns stay. Returns the targets that give the others a version first, as far as `ignoredFiles` allows.
 */
export async function protectIgnoredFiles(plan: RewindPlan, options: IgnoredPlanOptions): Promise<RestoreTarget[]> {
  const { layout, sessionId, workspace, scope, turns } = options;
  if (scope === null) return [];
  const versioned = new Set(plan.targets.map(({ path }) => path));
  const isUnsaved = (path: string) => !versioned.has(path) && !scope.isSaved(path);
  const isInTurn = (time: number) => turns.some(({ startedAt, endedAt }) => time >= startedAt - CLOCK_LAG_MS && time <= endedAt + 1);
  const ofTurns: { path: string; size: number; rank: number }[] = [];
  const written = (await scope.written()).filter((path) => !scope.isSaved(path));
  const displaced = await filesInTheWay(workspace, written);
  for (const path of [...new Set([...(await scope.deleted()), ...displaced])].filter(isUnsaved)) {
    const facts = await statOf(workspace, path);
    if (facts === null) continue;
    const { createdAt, changedAt, size } = presentFile(facts);
    const names = path.split("/");
    const isUsers = !isInTurn(changedAt) || !isInTurn(createdAt ?? changedAt);
    // If a turn has reported the file, an earlier rewind may have written it.
    const isReported = plan.left.has(path) && size <= LIMITS.iterationBytes;
    if (isUsers && !isReported && !displaced.has(path)) scope.kept.add(path);
    else ofTurns.push({ path, size, rank: isUsers ? 0 : names.length + (names.some(hasDependencies) ? LIMITS.ignoredFiles : 0) });
  }
  const targets: RestoreTarget[] = [];
  let bytes = 0;
  for (const { path, size } of ofTurns.sort((one, other) => one.rank - other.rank).slice(0, LIMITS.ignoredFiles)) {
    bytes += size;
    if (bytes <= LIMITS.turnVersionBytes) targets.push({ path, size: 0, hash: null });
  }
  for (const path of written.filter(isUnsaved)) {
    const earlier = (await statOf(workspace, path))?.isFile() ? await scope.contentOf(path) : null;
    if (earlier !== null) targets.push({ path, ...(await versionBlobs(layout, sessionId).keepBytes(earlier.bytes)), mode: earlier.mode });
  }
  return targets;
}

/** Returns the files that git removes in order to write some others: those in a folder at their path, or in the place of their folders. */
async function filesInTheWay(workspace: string, written: readonly string[]): Promise<Set<string>> {
  const files = new Set<string>();
  for (const path of foldersAbove(written)) if (isVersioned(await statOf(workspace, path))) files.add(path);
  for (const path of written) {
    const inner = (await statOf(workspace, path))?.isDirectory()
      ? await listFolder(workspace, path, Number.POSITIVE_INFINITY, LIMITS.workspaceFiles)
      : [];
    for (const entry of inner) if (entry.type !== "directory") files.add(entry.path);
  }
  return files;
}

async function changeOf(workspace: string, { path, stamp, version }: IgnoredFile): Promise<"deleted" | "changed" | null> {
  const facts = await statOf(workspace, path);
  if (facts === null || facts.isDirectory()) return "deleted";
  if (version === undefined) return stamp && stamp !== presentFile(facts).stamp ? "changed" : null;
  return facts.size === version.size && (await measureFile(workspace, path))?.hash === version.hash ? null : "changed";
}

function statOf(workspace: string, path: string): ReturnType<typeof statWorkspaceEntry> {
  return statWorkspaceEntry(workspace, path).catch(nullIfOutside).catch(nullIfUnreadable);
}
