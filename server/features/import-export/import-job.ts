import { stat } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import type { ImportReport } from "../../../generated/gateway/types.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { maySee } from "../../core/request/session-access.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { finishAll } from "../../core/util/queues.ts";
import { orElse } from "../../repositories/failures.ts";
import { hiddenSessionIds, readSession } from "../../sessions/session-store.ts";
import { listEntry, sessionEntries } from "./archive/archive-format.ts";
import type { ArchiveImport, ImportRequest, SessionBatch } from "./archive/archive-import.ts";
import { type ArchiveThreadOptions, needsHelper, type ThreadCall, withArchiveThread } from "./archive/archive-thread.ts";
import { ImportedItems } from "./imported-items.ts";
import { inPlaceLogs, LoggedSessions } from "./logged-sessions.ts";
import { FIRST_PARTS, PARTS } from "./parts/all-parts.ts";
import { type ArchivePart, type ImportContext, isInCatalogue, readList } from "./parts/archive-part.ts";
import { suggestions } from "./parts/people.ts";
import { fittingSessions, placeSessions, removeUnregistered } from "./session-placement.ts";
import { Tally } from "./tally.ts";
import { accessOf, importReader, requireImporting } from "./transfer-access.ts";
import { TransferError } from "./transfer-error.ts";
import type { TransferRun } from "./transfer-services.ts";
import { endTransfer, type ImportInput } from "./transfer-store.ts";

/** Share of the progress at which the sessions are imported. */
const SESSIONS_DONE = 0.8;
/** Number of sessions that the report lists. */
const LISTED_SESSIONS = 100;

/** Size of a file from which the second thread starts together with the first, although it may not be needed. */
export const EARLY_HELPER_BYTES = 4 * 1024 * 1024;

/** Imports a file. A dry run does the same work, and then discards it. A further attempt skips what is there already. */
export async function runImport(input: ImportInput, run: TransferRun): Promise<Statement[]> {
  const { uploads, tenantId, job, membership, staging, tally, progress, now } = run;
  const { by, fileId, agentType, copyExisting } = input;
  await removeUnregistered(run, tenantId);
  const file = await uploads.find(tenantId, fileId, importReader(membership));
  if (file === null) throw new TransferError("The file was deleted. Upload it again.");
  requireImporting(membership, file);
  const items = await ImportedItems.read(run);
  const keepsAuthors = membership.may("tenant:admin");
  const request = {
    ...{ tenantId, userId: by.userId, keepsAuthors, agentType, now: now(), name: file.name, folders: staging.folders },
    ...{ copyKey: copyExisting ? job.id : null, added: [...items.earlier("sessions")] },
    inPlaceLogs: await inPlaceLogs(run.storage, tenantId),
    hidden: await hiddenSessionIds(run.storage, tenantId, by.userId),
    keepsModes: keepsAuthors || (await mayChooseModes(run, by.userId)),
    visibility: input.visibility ?? (await run.defaultVisibility(tenantId)),
    chosenVisibility: input.visibility ?? null,
    next: new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT)),
  };
  progress(0, "Reading the file");
  const report = await uploads.withLocalFile(tenantId, file, (path) =>
    withImportThreads<ImportReport>({ ...request, path }, run, async (call, withHelper) => {
      const helper = needsHelper(await call("open")) ? withHelper : null;
      const authorOf = (userId: string) => (keepsAuthors ? userId : by.userId);
      const context: ImportContext = {
        ...run,
        ...input,
        call,
        authorOf,
        sessions: new Map(),
        repositoryIds: new Map(),
        projects: new Set(),
        knownEntries: [],
      };
      for (const part of FIRST_PARTS) await importPart(part, context, items, () => progress(0, `Importing ${part.name}`));
      const sessionIds = await importSessions(context, items, helper).catch(async (error: unknown) => {
        await removeUnregistered(run, tenantId);
        throw error;
      });
      for (const [index, part] of PARTS.entries()) {
        const report = (fraction: number) => {
          progress(SESSIONS_DONE + ((1 - SESSIONS_DONE) * (index + fraction)) / PARTS.length, `Importing ${part.name}`);
        };
        await importPart(part, context, items, report);
      }
      const suggested = await suggestions(context);
      const { format, ...read } = await call("finish", context.knownEntries);
      return { ...tally.report(read), format, sessionIds, ...suggested, omitted: tally.findings.omitted };
    }),
  );
  return [...endTransfer({ direction: "import", id: job.id, actor: by.origin }, { report }, tally.findings.problems), items.forget()];
}

/** Returns the IDs of the first sessions that were imported. @param withHelper null if one thread suffices */
async function importSessions(context: ImportContext, items: ImportedItems, withHelper: WithHelper | null): Promise<string[]> {
  const { call, tally, dryRun, by, staging, progress } = context;
  const imported: string[] = [];
  const agentTypes = new Set<string>();
  const logged = new LoggedSessions(context);
  let reached = 0;
  const fitting = await fittingSessions(context);
  const take = async ({ sessions: read, fraction }: SessionBatch) => {
    await checkStillAllowed(context);
    const sessions = await logged.complete(await fitting(read));
    const records = sessions.flatMap(({ record }) => record ?? []);
    if (!dryRun) await placeSessions(sessions, context, items, by.origin);
    else for (const { id } of records) for (const path of staging.foldersOf(id)) await removeTree(path);
    for (const { originalId, id, record, log } of sessions) {
      const isImported = record !== null || items.earlier("sessions").has(id);
      tally.count("sessions", isImported ? "done" : "existing");
      if (isImported) imported.push(id);
      // Nothing is added to a session that exists and is hidden from the caller.
      const existing = isImported ? null : await readSession(context.storage, context.tenantId, id);
      if (existing !== null && log !== undefined) logged.compare(log, existing);
      if (originalId !== null && (existing === null || maySee(by.userId, existing))) context.sessions.set(originalId, id);
      if (record === null || agentTypes.has(record.agentType)) continue;
      agentTypes.add(record.agentType);
      if (await isInCatalogue(context, record.agentType)) continue;
      const message = `This gateway has no agent "${record.agentType}". Its sessions can be read, and run turns once it is added.`;
      tally.warn({ entry: originalId === null ? context.fileName : sessionEntries(originalId).session }, message);
    }
    reached = Math.max(reached, fraction);
    progress(SESSIONS_DONE * reached, `${dryRun ? "Checked" : "Imported"} ${imported.length} sessions`);
  };
  const takeAll = async (thread: ThreadCall<ArchiveImport>) => {
    let batch = await thread("nextSessions");
    // The thread builds the next sessions meanwhile.
    while (!batch.isLast) [, batch] = await finishAll([take(batch), thread("nextSessions")]);
    await take(batch);
  };
  if (withHelper === null) await takeAll(call);
  else await call("giveWay").then(() => finishAll([takeAll(call), withHelper(takeAll)]));
  return dryRun ? [] : imported.slice(0, LISTED_SESSIONS);
}

async function importPart(part: ArchivePart, context: ImportContext, items: ImportedItems, report: (fraction: number) => void) {
  const { tally, dryRun } = context;
  const { name } = part;
  const lines = await readList(context, name);
  if (lines.length === 0) return;
  const plan = await part.importer(context);
  const seen = new Set<string>();
  for (const [index, { item, position }] of lines.entries()) {
    await checkStillAllowed(context);
    report(index / lines.length);
    const at = { entry: listEntry(name), position };
    const key = part.keyOf(item);
    const wasBegun = items.earlier(name).has(key);
    try {
      if (seen.has(key)) throw new TransferError("The list contains the item twice.");
      seen.add(key);
      const write = await plan(item, { warn: (message) => tally.warn(at, message), wasBegun });
      if (write !== null && !dryRun) {
        await items.begin(name, [key]);
        await write();
      }
      tally.count(name, write !== null || wasBegun ? "done" : "existing");
    } catch (error) {
      tally.fail(name, at, rejectionReason(error));
    }
  }
}

/** Ends an import that was aborted, or whose caller has lost access since it began. @throws GatewayError FORBIDDEN */
async function checkStillAllowed(context: ImportContext): Promise<void> {
  const { signal, tenantId, by } = context;
  requirePermission(await accessOf(context, tenantId, by), "session:create");
  signal.throwIfAborted();
}

/** Returns the reason for which an item was rejected. Throws errors again that another attempt may not meet. */
function rejectionReason(error: unknown): string {
  if (error instanceof TransferError) return error.message;
  if (!(error instanceof GatewayError) || (ERROR_CODES[error.code].status >= 500 && error.code !== "QUOTA_EXCEEDED")) throw error;
  const [detail] = error.data.details ?? [];
  return detail === undefined ? error.message : `The field ${detail.path} ${detail.message}.`;
}

/** Whether a user may choose the mode of their own sessions. */
async function mayChooseModes({ approvers, tenantId }: TransferRun, userId: string): Promise<boolean> {
  return approvers.admit({ tenantId, userId, creator: userId, action: "choose the mode" }).then(() => true, orElse(false));
}

type ImportThread = ThreadCall<ArchiveImport>;
type HelperWork = (thread: ImportThread) => Promise<void>;

/** Runs a function with the second thread of an import, which has opened the file. */
type WithHelper = (work: HelperWork) => Promise<void>;

/** Runs a function with the thread of an import, and with access to a second one. */
async function withImportThreads<Result>(
  request: ImportRequest,
  options: ArchiveThreadOptions,
  use: (call: ImportThread, withHelper: WithHelper) => Promise<Result>,
): Promise<Result> {
  const tally = new Tally();
  const help = async (helper: ImportThread, work: HelperWork) => {
    await helper("giveWay");
    await helper("open");
    // The first thread has reported the problems of the archive as a whole.
    tally.take();
    await work(helper);
    options.tally.add(tally.take());
  };
  const withSecond = <Value>(run: (helper: ImportThread) => Promise<Value>) =>
    withArchiveThread<ArchiveImport, Value>(request, { ...options, tally }, run);
  const startsEarly = availableParallelism() > 1 && (await stat(request.path)).size >= EARLY_HELPER_BYTES;
  return withArchiveThread<ArchiveImport, Result>(request, options, (call) => {
    if (startsEarly) return withSecond((helper) => use(call, (work) => help(helper, work)));
    return use(call, (work) => withSecond((helper) => help(helper, work)));
  });
}
