import { rm } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import type { UploadedFile } from "../../../generated/gateway/types.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { finishAll } from "../../core/util/queues.ts";
import { isLostContent } from "../../files/uploads/objects/objects.ts";
import { projectFolder } from "../../files/workspace/project-folder.ts";
import { readServerNames } from "../../sessions/mcp/mcp-server-store.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { completeSessions, hiddenSessionIds, readLandingSessions, readSessions } from "../../sessions/session-store.ts";
import { AgentStore } from "../tenant-agents/agent-store.ts";
import type { ArchiveExport } from "./archive/archive-export.ts";
import { sessionEntries } from "./archive/archive-format.ts";
import { needsHelper, type ThreadCall, withArchiveThread } from "./archive/archive-thread.ts";
import type { ExtractedVersions, PackedCheckpoints } from "./archive/session-export.ts";
import { checkpointForExport, extractVersions, packCheckpoints } from "./exported-checkpoints.ts";
import { FIRST_PARTS, PARTS } from "./parts/all-parts.ts";
import type { ExportContext } from "./parts/archive-part.ts";
import { credentialNames, memberList } from "./parts/people.ts";
import { requireExporting } from "./transfer-access.ts";
import { TransferError } from "./transfer-error.ts";
import type { ExportedState, TransferRun } from "./transfer-services.ts";
import { type ExportInput, endTransfer, expireArchive, exportIdsOf } from "./transfer-store.ts";

/** Number of sessions that the thread gets at once, unless each has to be fetched. */
const BATCH = 50;
/** Shares of the progress at which the sessions, and all other items, are written. */
const [SESSIONS_DONE, PARTS_DONE] = [0.8, 0.95];

/** Writes an archive, and stores it as a private file of the caller. A further attempt starts over. */
export async function runExport(input: ExportInput, run: TransferRun): Promise<Statement[]> {
  const { uploads, tenantId, job, membership, folder, tally, progress, signal, now } = run;
  const { what, by } = input;
  requireExporting(membership, what);
  // An earlier attempt has stored the file, and the result with it.
  if ((await uploads.rows(tenantId, ["id = ?", job.id], 1)).length > 0) return [];
  const path = join(folder, "archive.zip");
  const written = await withArchiveThread<ArchiveExport, { bytes: number; contentHash: string }>({ exportTo: path }, run, async (call) => {
    const context = { ...run, call, what, sessionIds: await exportSessions(input, { ...run, call }) };
    const parts = [...FIRST_PARTS, ...PARTS];
    for (const [index, part] of parts.entries()) {
      if (what !== "tenant" && part.name !== "settings") continue;
      progress(SESSIONS_DONE + ((PARTS_DONE - SESSIONS_DONE) * index) / parts.length, `Exporting ${part.name}`);
      const items = await part.export(context);
      tally.count(part.name, "done", items.length);
      await call("addList", part.name, items);
    }
    if (what === "tenant") {
      await call("addList", "members", await memberList(run));
      await call("addList", "credentials", await credentialNames(run));
      await warnOfAgents(context);
    }
    await warnOfMcpServers(context);
    await warnOfLandings(context);
    return call("finish");
  });
  signal.throwIfAborted();
  progress(PARTS_DONE, "Storing the archive");
  const expiresAt = now() + LIMITS.exportTime;
  const name = `diminuendo-${what}-${new Date(job.plannedAt).toISOString().slice(0, 10)}.zip`;
  const end = (file: UploadedFile) => {
    const result = { file, expiresAt: new Date(expiresAt).toISOString(), report: tally.report(written) };
    return endTransfer({ direction: "export", id: job.id, actor: by.origin }, result, tally.findings.problems);
  };
  const privacy = what === "tenant" ? "tenant" : "sessions";
  const file = { id: job.id, name, mimeType: "application/zip", createdBy: by.userId, expiresAt, privacy } as const;
  await removeOldArchives(input, run);
  await uploads.store(tenantId, by.origin, { path }, file, end);
  return [];
}

/** Names the tenant's agents, which the archive lacks, because their arguments, variables and URLs may be secret. */
async function warnOfAgents({ storage, tenantId, tally }: ExportContext): Promise<void> {
  const types = (await new AgentStore(storage).list(tenantId)).map(({ agentType }) => agentType).sort();
  if (types.length > 0) tally.warn({ entry: "agents/" }, `Agents are not exported. Add them again after an import: ${types.join(", ")}.`);
}

/** Names the MCP servers that the archive lacks, because their configuration is secret. */
async function warnOfMcpServers({ storage, tenantId, tally, what, sessionIds }: ExportContext): Promise<void> {
  const exported = new Set(sessionIds);
  for (const { owner, sessionId, names } of await readServerNames(storage, tenantId)) {
    if (sessionId === null ? what !== "tenant" : !exported.has(sessionId)) continue;
    tally.warn({ entry: `${owner}/` }, `MCP servers are not exported. Set them again after an import: ${names}.`);
  }
}

/** Names the open landings, which the archive lacks, because an import must not approve work. */
async function warnOfLandings({ storage, tenantId, tally, sessionIds }: ExportContext): Promise<void> {
  const exported = new Set(sessionIds);
  const message = "Its open landing is not exported, nor is the prompt of a task that has not started. Approve it again after an import.";
  for (const { id } of await readLandingSessions(storage, tenantId))
    if (exported.has(id)) tally.warn({ entry: sessionEntries(id).folder }, message);
}

/** Makes room for one more archive of the caller. Archives do not count against the quota, so their number is limited. */
async function removeOldArchives({ by }: ExportInput, { storage, uploads, tenantId, now }: TransferRun): Promise<void> {
  const own = JSON.stringify(await exportIdsOf(storage, tenantId, by.userId));
  const newestFirst = await uploads.rows(tenantId, ["id IN (SELECT value FROM json_each(?))", own], 2 * LIMITS.keptExports);
  for (const row of newestFirst.slice(LIMITS.keptExports - 1)) {
    await storage.transact({ kind: "registry", tenantId }, [expireArchive(row.id, now())]);
    await uploads.purge(tenantId, by.origin, row);
  }
}

/** Returns the IDs of the sessions in the archive. */
async function exportSessions({ sessionId }: ExportInput, context: Omit<ExportContext, "what" | "sessionIds">): Promise<string[]> {
  const { storage, directory, tenantId, membership, call, limits, progress, tally } = context;
  const all = await completeSessions(storage, tenantId, sessionId);
  const hidden = new Set(await hiddenSessionIds(storage, tenantId, membership.userId));
  const listed = all.filter(({ id }) => !hidden.has(id));
  if (listed.length < all.length && membership.may("session:manage")) {
    tally.warn({ entry: "sessions/" }, `Private sessions of others are not exported: ${all.length - listed.length}.`);
  }
  if (listed.length > limits.archiveItems) {
    throw new TransferError(`The tenant has ${listed.length} sessions. An archive can have ${limits.archiveItems}. Delete some first.`);
  }
  const exported: string[] = [];
  const size = Math.min(BATCH, storage.files.sessions.maxPerRead);
  const add = async (thread: ThreadCall<ArchiveExport>, from: number) => {
    const batch = listed.slice(from, from + size);
    const live = batch.filter(({ status }) => LIVE_SESSION_STATUS.has(status)).map(({ id }) => id);
    await directory.recovery.complete(tenantId, live);
    const ids = batch.map(({ id }) => id);
    return exportBatch(ids, thread, context).catch((error: unknown) => {
      if (!isLostContent(error)) throw error;
      if (sessionId !== undefined) throw new TransferError(error.message);
      for (const id of ids) tally.fail("sessions", { entry: sessionEntries(id).folder }, error.message);
      return [];
    });
  };
  /** A helper writes every second batch to its own file. The archive is the same as without it. */
  const addAll = async (helper: ThreadCall<ArchiveExport> | null) => {
    if (helper !== null) await finishAll([call("giveWay"), helper("giveWay")]);
    for (let from = 0; from < listed.length; from += helper === null ? size : 2 * size) {
      progress((SESSIONS_DONE * from) / listed.length, `Exporting session ${from + 1} of ${listed.length}`);
      exported.push(...(await finishAll([add(call, from), helper === null ? [] : add(helper, from + size)])).flat());
      if (helper !== null) await call("addPart", await helper("takePart"));
    }
  };
  await (needsHelper(listed.length) ? withArchiveThread({ exportTo: join(context.folder, "part") }, context, addAll) : addAll(null));
  if (sessionId !== undefined && exported.length === 0) throw new TransferError("The session was deleted, or its database is damaged.");
  return exported;
}

/** Adds sessions that can be read in the same layout. Returns the IDs of those in the archive. */
async function exportBatch(ids: readonly string[], thread: ThreadCall<ArchiveExport>, run: TransferRun): Promise<string[]> {
  const { storage, storeFiles, tenantId, membership, signal } = run;
  const [first] = ids;
  if (first === undefined) return [];
  const folder = join(run.folder, `versions-${first}`);
  const states = new Map<SessionRecord, ExportedState | null>();
  const packs = new Map<string, PackedCheckpoints>();
  const versions = new Map<string, ExtractedVersions>();
  const denied = new Set<string>();
  for (const record of await readSessions(storage, tenantId, ids)) {
    if (await isProjectDenied(record, run)) denied.add(record.id);
    states.set(record, denied.has(record.id) ? null : await checkpointForExport(record, run));
  }
  const store = () => storeFiles({ tenantId, sessionId: first }, signal);
  const storedSeq = await store();
  let wasSnapshot = false;
  const added = await storage.files.sessions.read(tenantId, first, async (layout) => {
    wasSnapshot = layout.files !== storage.layout.files;
    for (const [record, state] of states) {
      const packed = state && (await packCheckpoints(record, state, layout, run));
      if (packed !== null) packs.set(record.id, packed);
      const extracted = await extractVersions(record.id, folder, layout, run);
      if (extracted !== undefined) versions.set(record.id, extracted);
    }
    await Promise.all(ids.map((id) => storage.applyWal({ sessionId: id }).catch(unlessCorrupt)));
    // Access may have been withdrawn since the export began.
    const records = (await readSessions(storage, tenantId, ids)).filter((record) => maySee(membership.userId, record));
    const permitted = records.map((record) => (denied.has(record.id) ? { ...record, inPlaceFolder: null } : record));
    return thread("addSessions", permitted, packs, versions, layout.folders);
  });
  // Turns have continued until the logs were read.
  const addLater = async (layout: Layout) => {
    for (const id of added.filter((one) => versions.has(one))) {
      const later = await extractVersions(id, folder, layout, run, versions.get(id));
      if (later?.size || wasSnapshot) await thread("addVersions", id, later, layout.folders);
    }
  };
  if (!wasSnapshot || (await store()) !== storedSeq) await storage.files.sessions.read(tenantId, first, addLater);
  for (const { path } of packs.values()) await rm(path);
  await rm(folder, { recursive: true, force: true });
  return added;
}

/** Ignores that a database is damaged: the thread reports it when it reads the session. */
function unlessCorrupt(error: unknown): void {
  if (!(error instanceof StorageError) || error.failure !== "corrupt") throw error;
}

/** Whether a session works in a folder that may no longer be read, which is reported. */
async function isProjectDenied(
  record: SessionRecord,
  { directory, tenantId, tally }: Pick<ExportContext, "directory" | "tenantId" | "tally">,
) {
  if (record.inPlaceFolder === null) return false;
  try {
    projectFolder((await directory.find(tenantId, record.id)).record);
    return false;
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    tally.error({ entry: sessionEntries(record.id).workspace }, `The files are not exported. ${error.message}`);
    return true;
  }
}
