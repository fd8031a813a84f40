import { existsSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { logHead, serializeDurable } from "../../../../generated/gateway/serializers.ts";
import type {
  ArchivedBaselineFile,
  ArchivedCheckpoints,
  ArchivedLink,
  ArchivedSession,
  DurableEvent,
  SessionSource,
} from "../../../../generated/gateway/types.ts";
import { wellFormedJson } from "../../../../packages/event-log/well-formed-json.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { StoredTotals } from "../../../core/storage/projections/session-totals.ts";
import { toBytePath } from "../../../core/util/byte-path.ts";
import { linePieces, readFilePieces } from "../../../core/util/file-pieces.ts";
import { omitNull, omitUndefined } from "../../../core/util/objects.ts";
import { readPlacedSkills } from "../../../files/workspace/placed-skills.ts";
import { BaselinePack } from "../../../files/workspace/versions/baseline-pack.ts";
import { PrivatePaths } from "../../../files/workspace/versions/private-paths.ts";
import { statWorkspaceEntry } from "../../../files/workspace/workspace.ts";
import { versionBlobs } from "../../../sessions/git/checkpoint-files.ts";
import { ALTERNATES, STORED_LFS_CONTENT } from "../../../sessions/git/checkpoint-store.ts";
import { USED_FILTERS } from "../../../sessions/git/drivers.ts";
import { storedLfsHashes } from "../../../sessions/git/lfs-content.ts";
import { LARGE_FILES_MARK } from "../../../sessions/git/work-tree.ts";
import { selectOmissions } from "../../../sessions/reduction/omissions.ts";
import { accessFields, type SessionRecord, workspaceOf } from "../../../sessions/session-record.ts";
import { type ReadTurn, trackTurn } from "../../../sessions/state/open-turn.ts";
import type { Tally } from "../tally.ts";
import { type ArchiveLimits, sessionEntries } from "./archive-format.ts";
import { logEnding } from "./log-ending.ts";
import { visitWorkspace } from "./workspace-export.ts";
import type { EntryDetails } from "./zip-writer.ts";

/** A file with the checkpoints of a session. */
export interface PackedCheckpoints {
  readonly path: string;
  readonly described: ArchivedCheckpoints;
  /** Report of the branches, tags and stash that the file lacks; null if it has all. */
  readonly missingRefs: string | null;
}

/** Paths of files with the versions whose content the checkpoints have, by hash. */
export type ExtractedVersions = ReadonlyMap<string, string>;

export interface SessionExportOptions {
  readonly packed: PackedCheckpoints | undefined;
  readonly extracted: ExtractedVersions | undefined;
  /** See `SessionFiles.read`. */
  readonly layout: Layout;
  /** Layout with the session's database. */
  readonly logs: Layout;
  readonly limits: ArchiveLimits;
  readonly tally: Tally;
  /** Adds an entry to the archive. */
  readonly add: (name: string, pieces: Iterable<Buffer>, details?: EntryDetails) => void;
}

const NOT_CLONED = "The session was exported before its repository was cloned.";
/** The files by which a clone ignores attachments and copied files and uses filters, and their folders. */
const CLONE_SETTINGS: ReadonlySet<string> = new Set([".git/info", ".git/info/exclude", ".git/lfs", LARGE_FILES_MARK, USED_FILTERS]);
/** Git records the URL of a fetch, in which earlier versions had the session's key for the proxy. */
const FETCHED = /(^|\/)\.git\/(.+\/)?FETCH_HEAD$/;
/** Number of events that are read at once. Each may have `eventBytes`. */
const PAGE_EVENTS = 256;
/** Events as lines. SQLite joins them, because decoding and encoding each one takes a third of the time of an export. */
// @reads events: the export thread has its own connection, and copies the log as it is.
const LINES = "SELECT CAST(group_concat(json, char(10)) || char(10) AS BLOB) FROM events WHERE seq > ? AND seq <= ?";
const TIME = "SELECT json ->> 'ts' FROM events WHERE seq = ?";
/** Events from the last start or end of a turn on. */
const LAST_TURN = `
  SELECT json FROM events WHERE seq >= (
    SELECT seq FROM events WHERE type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq DESC LIMIT 1)
  ORDER BY seq`;

/** Adds the entries of a session to an archive. The log comes first, so that the archive has every version that it mentions. */
export async function exportSession(record: SessionRecord, options: SessionExportOptions): Promise<void> {
  const { layout, limits, tally, add, packed, extracted } = options;
  const { id } = record;
  const names = sessionEntries(id);
  add(names.events, logPieces(options.logs, id));
  const versions = await versionFiles(layout, id, extracted);
  for (const hash of [...versions.keys()].sort()) add(names.versions + hash, joinedPieces(versions.get(hash) ?? []));
  const baseline = await baselineOf(layout, id);
  const content = join(layout.baseline(id), "content");
  if (baseline.length > 0 && existsSync(content)) add(names.baseline, readFilePieces(content));
  // The gateway places them again when the agent starts.
  const skills = existsSync(layout.placedSkills(id)) ? await readPlacedSkills(layout, id) : [];
  if (packed !== undefined) add(names.checkpoints, readFilePieces(packed.path));
  for (const hash of packed === undefined ? [] : await storedLfsHashes(layout.checkpoints(id))) {
    add(names.lfs + hash, readFilePieces(join(layout.checkpoints(id), STORED_LFS_CONTENT, hash)));
  }
  const placed = new Set(skills.map(({ folder }) => folder));
  const isRestored = packed?.described.current !== undefined;
  const links: ArchivedLink[] = [];
  const privateOnes = await PrivatePaths.read(layout, id);
  const workspace = workspaceOf(layout, record);
  // A checkpoint replaces a repository that is useless without the mirror, or belongs to the user.
  const isReplaced = isRestored && (record.inPlaceFolder !== null || (await statWorkspaceEntry(workspace, ALTERNATES)) !== null);
  if (isReplaced && packed.missingRefs !== null) tally.error({ entry: names.checkpoints }, packed.missingRefs);
  const omissions = await selectOmissions(layout, id);
  const isSkipped = (path: string) =>
    omissions.paths.has(toBytePath(`workspace/${path}`)) ||
    placed.has(path) ||
    FETCHED.test(path) ||
    (isReplaced && path.startsWith(".git/") && !CLONE_SETTINGS.has(path));
  const empty = visitWorkspace(
    workspace,
    { isSkipped, prefix: names.workspace, maxFileBytes: limits.archiveEntryBytes },
    {
      file: (path, pieces, isExecutable) => add(names.workspace + path, pieces, isExecutable ? { executable: true } : {}),
      link: (path, target) => void links.push({ path, target }),
      permissions: (path, bits) => privateOnes.update(path.startsWith(".git/") ? [] : [[path, bits]]),
      leftOut: (path, reason) => tally.warn({ entry: names.workspace + path }, reason),
    },
  );
  if (existsSync(layout.reduction(id))) tally.error({ entry: names.workspace }, "The workspace was reduced meanwhile. Export it again.");
  const emptyFolders = empty.filter((path) => !isRestored || !/^\.git(\/|$)/.test(path));
  if (record.queuedTurns > 0) tally.warn({ entry: names.session }, "The session has queued turns, which are not exported.");
  const privatePaths = [...Map.groupBy(privateOnes.all, ([, bits]) => bits)].map(([permissions, group]) => ({
    permissions,
    paths: group.map(([path]) => path),
  }));
  const optional = omitUndefined({ checkpoints: packed?.described, links: links.length > 0 ? links : undefined });
  const text = JSON.stringify({ ...described(record), ...optional, emptyFolders, baseline }, null, 2);
  add(names.session, [Buffer.from(`${text}\n`)], privatePaths.length > 0 ? { privatePaths } : {});
}

function described(record: SessionRecord): Omit<ArchivedSession, "emptyFolders" | "baseline"> {
  const { id, name, agentType, projectId, metadata, archived, cwd, createdBy, createdAt, updatedAt } = record;
  return {
    ...{ id, name, agentType, metadata, archived },
    ...omitUndefined({ projectId: projectId ?? undefined, cwd: cwd ?? undefined }),
    ...accessFields(record),
    ...omitNull({ instructions: record.instructions, restrictions: record.restrictions }),
    ...(record.source && { source: sourceAtRest(record.source) }),
    ...{ createdBy, createdAt: new Date(createdAt).toISOString(), updatedAt: new Date(updatedAt).toISOString() },
  };
}

/** Returns the repository of a copied session. If it is not cloned completely, the next turn clones it. */
export function sourceAtRest(given: SessionSource): SessionSource {
  // `head` is left out, because an archive must not choose a branch to push to.
  const { repositoryId, kind, name, ref, remote, pullRequest, branch, includeUncommitted, state, forkCommit, isBaseInferred } = given;
  const start = { ref, ...(remote !== undefined && { remote }), ...(pullRequest !== undefined && { pullRequest }) };
  const origin = { ...(forkCommit !== undefined && { forkCommit }), ...(isBaseInferred && { isBaseInferred }) };
  const source = { repositoryId: repositoryId.toLowerCase(), kind, name, ...start, ...origin, branch, includeUncommitted };
  return state === "ready" ? { ...source, state } : { ...source, state: "failed", message: NOT_CLONED };
}

/** Reads a log as of one moment, and ends what is open in it. */
function* logPieces(layout: Layout, sessionId: string): Generator<Buffer> {
  const path = layout.sessionDatabase(sessionId);
  if (!existsSync(path)) return;
  // A connection that is read-only would leave the files of the write-ahead log behind.
  const database = new Database(path, { fileMustExist: true });
  try {
    database.exec("PRAGMA query_only = ON; BEGIN");
    const totals = database.prepare("SELECT * FROM session").get() as StoredTotals | undefined;
    if (totals === undefined) return;
    const lines = database.prepare<[number, number], Buffer | null>(LINES).pluck();
    for (let after = 0; after < totals.last_seq; after += PAGE_EVENTS) yield lines.get(after, after + PAGE_EVENTS) ?? Buffer.alloc(0);
    let openTurn: ReadTurn | null = null;
    for (const json of database.prepare<[], string>(LAST_TURN).pluck().iterate()) {
      openTurn = trackTurn(openTurn, JSON.parse(json) as DurableEvent);
    }
    const lastTs = database.prepare<[number], number>(TIME).pluck().get(totals.last_seq) ?? 0;
    const headOf = (index: number) => logHead(sessionId, totals.last_seq + 1 + index, lastTs);
    yield* linePieces(logEnding(totals.status, openTurn).map((event, index) => wellFormedJson(serializeDurable(event, headOf(index)))));
  } finally {
    database.close();
  }
}

/** Returns the files with the pieces of each version, by hash. */
export async function versionFiles(layout: Layout, sessionId: string, extracted?: ExtractedVersions): Promise<Map<string, string[]>> {
  const versions = await versionBlobs(layout, sessionId).storedFiles();
  for (const [hash, path] of extracted ?? []) versions.set(hash, [path]);
  return versions;
}

export function* joinedPieces(files: readonly string[]): Generator<Buffer> {
  for (const file of files) yield* readFilePieces(file);
}

async function baselineOf(layout: Layout, sessionId: string): Promise<ArchivedBaselineFile[]> {
  if (!existsSync(layout.baseline(sessionId))) return [];
  const index = await new BaselinePack(layout, sessionId).readIndex();
  // The order of the fields is fixed, because it is part of the archive's hash.
  return [...index].map(([path, { iteration, size, hash, mode, deleted, offset }]) => ({
    ...{ path, iteration, size, hash, deleted, offset },
    ...omitUndefined({ mode }),
  }));
}
