import { readFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { isSameMode, modeField } from "../../files/workspace/file-mode.ts";
import { IgnoredFolders, readRules } from "../../files/workspace/ignored-folders.ts";
import { presentFile } from "../../files/workspace/versions/present-files.ts";
import type { RestoreTarget } from "../../files/workspace/versions/staged-restore.ts";
import { findObstacles } from "../../files/workspace/versions/staged-restore.ts";
import { hashContent, openContent } from "../../files/workspace/versions/version-blobs.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { versionBlobs } from "../git/checkpoint-files.ts";
import type { Query } from "../history/history.ts";
import type { SessionRecord } from "../session-record.ts";
import { workspaceOf } from "../session-record.ts";
import { type ChangedFile, filesChangedAfter, hadSkippedFiles, type TurnStart } from "./rewind-queries.ts";

/** Changes that bring a workspace back to the start of a turn. */
export interface RewindPlan {
  readonly targets: RestoreTarget[];
  /** Files that do not return to their earlier state, because it is unknown or not stored. */
  readonly left: Set<string>;
}

/** A target, with the hash of the newest version of its file; null if the file is deleted. */
type Change = RestoreTarget & { readonly newest: string | null };

/** Time by which the timestamp of a file may lag behind the start of the turn that has created it. */
export const CLOCK_LAG_MS = 30;

/** Plans a rewind. It deletes a file only if the file is known not to have existed, and if no earlier content is lost with it. */
export async function planRewind(layout: Layout, record: SessionRecord, query: Query, start: TurnStart): Promise<RewindPlan> {
  const workspace = workspaceOf(layout, record);
  const blobOf = (hash: string) => layout.blob(record.id, hash);
  const files = await filesChangedAfter(query, start.seq - 1);
  const mayHaveExisted = await unrecordedCheck(workspace, files, blobOf, query, start);
  const left = new Set<string>();
  const changes: Change[] = [];
  for (const file of files) {
    const { path, newest, size, earlier } = file;
    const isUnknown = file.hash === null && (earlier === "unknown" || (earlier === null && (await mayHaveExisted(file))));
    const isSame = file.hash === newest && (newest === null || isSameMode(file.mode ?? undefined, file.newestMode ?? undefined));
    if (isUnknown) left.add(path);
    else if (!isSame) changes.push({ path, size: file.hash === null ? 0 : size, hash: file.hash, ...modeField(file.mode), newest });
    // A later turn has deleted or moved the file. Its first version is the closest to the earlier state.
    if (isUnknown && newest === null && earlier === "unknown")
      changes.push({ path, size: file.firstSize, hash: file.firstHash, ...modeField(file.firstMode), newest });
  }

  const stored = await versionBlobs(layout, record.id).stored(changes.flatMap(({ hash, newest }) => [hash ?? [], newest ?? []].flat()));
  const targets: RestoreTarget[] = [];
  const ordinary: Change[] = [];
  const unstored: Change[] = [];
  for (const change of changes) (change.hash === null || stored.has(change.hash) ? ordinary : unstored).push(change);
  // Content without a stored version returns only if a turn has moved it to a file that is deleted or replaced now.
  const sources = new Set<string>();
  for (const change of unstored) {
    const { path, size, hash, mode, newest } = change;
    // A file of which only the mode has changed is its own source.
    const candidates = newest === hash ? [change] : ordinary.filter((other) => other.newest === hash && !sources.has(other.path));
    const source = await findUnchanged(workspace, candidates);
    // The only copy of a content must not depend on other deletions, which may still be dropped.
    const obstacles = source && (await findObstacles(workspace, path, new Set(source.hash === null ? [source.path] : [])));
    if (source && obstacles) {
      targets.push({ path, size, hash, ...modeField(mode), source: source.path, obstacles });
      sources.add(source.path);
    } else left.add(path);
  }

  // A file without a stored version may be all that remains of the missing content, for example its archive.
  for (const { path, newest } of sources.size < unstored.length ? ordinary : []) {
    if (newest !== null && !sources.has(path) && !stored.has(newest)) left.add(path);
  }
  const remaining = ordinary.filter(({ path, newest }) => newest === null || !left.has(path));
  const deletions = new Set(remaining.flatMap(({ path, hash }) => (hash === null ? [path] : [])));
  for (const { path, size, hash, mode } of remaining) {
    const obstacles = hash === null ? [] : await findObstacles(workspace, path, deletions);
    if (obstacles === null) left.add(path);
    else targets.push({ path, size, hash, ...modeField(mode), obstacles });
  }
  return { targets: targets.sort((one, other) => (one.path < other.path ? -1 : 1)), left };
}

/**
 * Returns a check for created files whose event has no `earlier`, as in logs of older versions: whether anything indicates that the file
 * was there before the turn.
 */
async function unrecordedCheck(
  workspace: string,
  files: readonly ChangedFile[],
  blobOf: (hash: string) => string,
  query: Query,
  start: TurnStart,
): Promise<(file: ChangedFile) => Promise<boolean>> {
  if (files.every(({ hash, earlier }) => hash !== null || earlier !== null)) return async () => false;
  if (await hadSkippedFiles(query, start.seq - 1)) return async () => true;
  const byPath = new Map(files.map((file) => [file.path, file]));
  const versioned = new Set(files.map(({ hash }) => hash));
  const ignored = new IgnoredFolders(workspace, [], async (path) => {
    const rules = byPath.get(path);
    if (rules === undefined) return readRules(workspace, path);
    return rules.hash === null ? null : readFile(blobOf(rules.hash)).catch(nullIfMissing);
  });
  return async ({ path, newest }) => {
    if (await ignored.containsFile(path)) return true;
    // A versioned file that was moved is old, too.
    const facts = newest === null || versioned.has(newest) ? null : await statWorkspaceEntry(workspace, path);
    // A copy of the data folder keeps only the modification time.
    return facts !== null && Math.min(presentFile(facts).createdAt ?? facts.mtimeMs, facts.mtimeMs) < start.ts - CLOCK_LAG_MS;
  };
}

/** Returns the first file that still has its newest version; null if there is none. */
async function findUnchanged(workspace: string, candidates: readonly Change[]): Promise<Change | null> {
  for (const candidate of candidates) {
    const { path, newest } = candidate;
    const file = await openContent(workspace, path, { follows: "none" });
    if (file !== null && (await hashContent(file)) === newest) return candidate;
  }
  return null;
}
