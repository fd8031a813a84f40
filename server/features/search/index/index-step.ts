import { ATTACHMENTS, addAttachment } from "./attachments.ts";
import type { StepRequest, StepResult } from "./calls.ts";
import { SESSIONS } from "./document.ts";
import type { DocumentWriter, RunSql } from "./engine.ts";
import { JournalIndexer } from "./journal-indexer.ts";
import { SessionIndexer, type SessionIndexerOptions } from "./session-indexer.ts";
import { SourceDocuments } from "./source-documents.ts";

export interface StepOptions extends Omit<SessionIndexerOptions, "documents"> {
  readonly writer: DocumentWriter;
  /** Sources of the sessions that are left to other gateways. */
  readonly skipped?: ReadonlySet<string>;
  /** Time after which a step takes on no further work, in ms. */
  readonly durationMs?: number;
}

/** The result of a step for a tenant that was removed. */
export const NO_TENANT: StepResult = { sequence: 0, hasMore: false, isSettled: true, isBlocked: false, wanted: [], behind: [] };

const DURATION_MS = 250;
/** Number of pending sources that a step looks at, and asks for. */
const MAX_SESSIONS = 1000;
const MAX_WANTED = 32;
/** Kinds of the sources that the main thread loads. */
const LOADED = ["automations", "files", "settings", "skills", ATTACHMENTS];

const PENDING_SESSIONS = `SELECT source FROM pending WHERE source LIKE '${SESSIONS}%' ORDER BY position, source LIMIT ?`;
const PENDING_BETWEEN = `SELECT source FROM pending WHERE source >= ? AND source < ? ORDER BY source LIMIT ${MAX_WANTED}`;
/** Lets new changes pass a session that takes several steps. */
const DEFER = "UPDATE pending SET position = 1 WHERE source = ? AND position = 0";
const FINISH = "DELETE FROM pending WHERE source = ?";

/**
 * Does a part of the work that brings the index of a tenant up to date. Run it in one transaction: documents and progress are then committed
 * together, and a process can be killed at any time.
 */
export async function step(request: StepRequest, options: StepOptions): Promise<StepResult> {
  const { index, registry, writer, hasRoom, skipped = new Set(), durationMs = DURATION_MS } = options;
  const deadline = performance.now() + durationMs;
  const hasTime = () => performance.now() < deadline;
  /** Repeats some work at least once. Returns whether more is left. */
  const repeat = async (work: () => Promise<boolean>) => {
    while (await work()) if (!hasTime()) return true;
    return false;
  };
  const documents = new SourceDocuments(index, writer);

  // Before the journal is read, whose new entries may outdate these documents again.
  for (const [source, loaded] of request.loaded) {
    if (source.startsWith(ATTACHMENTS)) await addAttachment(index, documents, source, loaded[0]?.text ?? "");
    else await documents.replace(source, loaded);
    await index(FINISH, source);
  }
  const journal = new JournalIndexer(index, registry, documents);
  await journal.open();
  let hasMore = await repeat(() => journal.readNext(request.upTo));
  hasMore = (await repeat(() => journal.removeExpired())) || hasMore;

  const sessions = new SessionIndexer({ ...options, documents });
  const behind: string[] = [];
  const listed = await index<{ source: string }>(PENDING_SESSIONS, MAX_SESSIONS + skipped.size);
  const pending = listed.filter(({ source }) => !skipped.has(source));
  let hasAdvanced = false;
  for (const { source } of pending) {
    if ((hasAdvanced && !hasTime()) || behind.length === MAX_WANTED) {
      hasMore = true;
      break;
    }
    const sessionId = source.slice(SESSIONS.length);
    // The events of a new entry may have been committed after the others were applied.
    const isApplied = request.applied.includes(sessionId) && !journal.changed.has(source);
    let progress = await sessions.advance(source, isApplied);
    while (progress === "more" && hasTime()) progress = await sessions.advance(source, isApplied);
    hasAdvanced ||= progress !== "waiting";
    if (progress === "more") {
      hasMore = true;
      await index(DEFER, source);
    } else if (progress === "behind" && !isApplied) behind.push(sessionId);
    else if (progress !== "waiting") await index(FINISH, source);
  }
  await writer.finish();

  const hasPending = (await index("SELECT 1 FROM pending LIMIT 1")).length > 0;
  const available = LOADED.filter((kind) => !request.unavailable.includes(kind));
  const wanted = hasPending && hasRoom ? await pendingOf(index, available) : [];
  hasMore ||= wanted.length > 0 || behind.length > 0 || (hasAdvanced && pending.length >= MAX_SESSIONS);
  const isSettled = !hasMore && !hasPending;
  const isBlocked = !isSettled && (!hasRoom || pending.length < listed.length || (await pendingOf(index, request.unavailable)).length > 0);
  return { sequence: journal.sequence, hasMore, isSettled, isBlocked, wanted, behind };
}

/** Returns the first pending sources of some kinds. */
async function pendingOf(index: RunSql, kinds: readonly string[]): Promise<string[]> {
  const rows: { source: string }[] = [];
  for (const kind of kinds) rows.push(...(await index<{ source: string }>(PENDING_BETWEEN, kind, `${kind}0`)));
  return rows.slice(0, MAX_WANTED).map(({ source }) => source);
}
