import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import type { StoredEntry } from "../../../core/storage/journal-entry.ts";
import { PRIVATE_AMONG, sessionInSubject } from "../../../core/storage/session-visibility.ts";
import { BLANK, type Document, SESSIONS, sessionAudience } from "./document.ts";
import type { DocumentWriter } from "./document-writer.ts";

/** Source of the documents of entries. */
const JOURNAL = "journal";
/** Number of entries that are read at a time. */
const BATCH = 500;
/** Types of entries that would drown all others. */
const ROUTINE = /^(turn\.started|turn\.completed|credits\.spent|notification\.)/;
/** Types of entries after which other people can see a session. */
const CHANGES_ACCESS: ReadonlySet<string> = new Set(["session.access_changed", "session.opened"]);
// @reads file_uses: the index thread has its own connection to the registry.
const ATTACHED_FILES = "SELECT 'files/' || file_id FROM file_uses WHERE session_id = ?";
/** Sources that are loaded as a whole. */
const LISTS = ["skills", "settings"];
/** Tables of the registry whose rows are sources, with the order in which they are indexed. */
const TABLES = { sessions: "updated_at", files: "number", automations: "number" };
/** A source that is not pending yet comes first, so that new sessions are found while an index is being built. */
const MARK_CHANGED = "INSERT OR IGNORE INTO pending VALUES (?, 0)";

/** Follows the journal of a tenant: indexes its entries, and marks the sources that they concern as pending. */
export class JournalIndexer {
  readonly #index: OpenDatabase;
  readonly #registry: OpenDatabase;
  readonly #writer: DocumentWriter;
  readonly #oldest: number;
  /** The last entry that was read. */
  sequence: number;
  /** Sources that `readNext` has marked as pending. */
  readonly changed = new Set<string>();

  /** @throws StorageError `corrupt` if the index has to be rebuilt */
  constructor(index: OpenDatabase, registry: OpenDatabase, writer: DocumentWriter) {
    this.#index = index;
    this.#registry = registry;
    this.#writer = writer;
    this.#oldest = registry.statement("SELECT coalesce(min(sequence), 1) FROM journal").pluck().get() as number;
    const progress = index.statement("SELECT sequence, entry_id FROM progress").get() as { sequence: number; entry_id: string | null };
    this.sequence = progress.sequence;
    if (progress.entry_id === null) this.#begin();
    else if (!this.#continues(progress.entry_id)) throw new StorageError("corrupt", "The search index does not match the journal.");
  }

  /** Reads the next entries. Returns whether more may follow. */
  readNext(): boolean {
    const sql = `SELECT * FROM journal WHERE sequence > ? ORDER BY sequence LIMIT ${BATCH}`;
    const entries = this.#registry.statement(sql).all(this.sequence) as StoredEntry[];
    for (const source of new Set(entries.flatMap((entry) => [...sourcesOf(entry), ...this.#filesOf(entry)]))) {
      this.#index.statement(MARK_CHANGED).run(source);
      this.changed.add(source);
    }
    for (const subject of new Set(entries.filter(({ type }) => CHANGES_ACCESS.has(type)).map(({ subject }) => subject)))
      this.#renew(subject);
    for (const entry of entries)
      if (!ROUTINE.test(entry.type)) this.#writer.add(JOURNAL, documentOf(entry, this.#audienceOf(entry.subject)));
    const last = entries.at(-1);
    if (last !== undefined) this.#moveTo(last.sequence, last.id);
    return entries.length === BATCH;
  }

  /** Removes some documents of entries that the journal no longer has. Returns whether more may follow. */
  removeExpired(): boolean {
    return this.#writer.removeSome(JOURNAL, 0, this.#oldest - 1);
  }

  #audienceOf(subject: string): string {
    const sessionId = sessionInSubject(subject);
    if (sessionId === null) return "audit:read";
    const row = this.#registry.statement(PRIVATE_AMONG).get(JSON.stringify([sessionId])) as { readers: string } | undefined;
    return sessionAudience(row === undefined ? null : (JSON.parse(row.readers) as string[]));
  }

  /** Gives the indexed entries about a session, and about the keys of its configuration, its current audience. */
  #renew(subject: string): void {
    const audience = this.#audienceOf(subject);
    const sql = "SELECT * FROM journal WHERE subject >= ? AND subject < ? AND +sequence <= ?";
    const isOutdated = this.#index.statement("SELECT 1 FROM documents WHERE source = ? AND seq = ? AND audience <> ?");
    for (const entry of this.#registry.statement(sql).all(subject, `${subject}0`, this.sequence) as StoredEntry[]) {
      if (isOutdated.get(JOURNAL, entry.sequence, audience) === undefined) continue;
      this.#writer.removeSome(JOURNAL, entry.sequence, entry.sequence);
      this.#writer.add(JOURNAL, documentOf(entry, audience));
    }
  }

  /** Returns the uploaded files whose audience an entry about a session may have changed. */
  #filesOf({ type, subject }: StoredEntry): string[] {
    if (type !== "turn.started" && !CHANGES_ACCESS.has(type)) return [];
    const sessionId = subject.slice(SESSIONS.length);
    const files = this.#registry.statement(ATTACHED_FILES).pluck().all(sessionId) as string[];
    if (files.length === 0 || type !== "turn.started") return files;
    // A turn may have attached one of them. Nothing changes for those that the tenant sees, in a session that it sees.
    const isOpen = this.#index.statement("SELECT 1 FROM documents WHERE source = ? AND audience = 'file:read'");
    return this.#audienceOf(subject) === sessionAudience(null) ? files.filter((file) => isOpen.get(file) === undefined) : files;
  }

  /** Whether the journal continues where it was left. It does not after a restore from a backup, or if unread entries have expired. */
  #continues(entryId: string): boolean {
    if (this.sequence === this.#oldest - 1) return true;
    return this.#registry.statement("SELECT id FROM journal WHERE sequence = ?").pluck().get(this.sequence) === entryId;
  }

  /** Marks all sources as pending, the oldest first, because searches take a higher ID for a newer document. */
  #begin(): void {
    const mark = this.#index.statement("INSERT OR IGNORE INTO pending VALUES (?, ?)");
    for (const source of LISTS) mark.run(source, 0);
    // @reads sessions, files, automations: the index thread has its own connection to the registry.
    for (const [table, order] of Object.entries(TABLES)) {
      const rows = this.#registry.statement(`SELECT id, ${order} AS position FROM ${table}`).all() as { id: string; position: number }[];
      for (const { id, position } of rows) mark.run(`${table}/${id}`, position);
    }
    this.#moveTo(this.#oldest - 1, "");
  }

  #moveTo(sequence: number, entryId: string): void {
    this.sequence = sequence;
    this.#index.statement("UPDATE progress SET sequence = ?, entry_id = ?").run(sequence, entryId);
  }
}

/** Returns the sources whose documents an entry may have changed. */
function sourcesOf({ type, subject }: StoredEntry): string[] {
  if (type === "configuration.skipped") return LISTS;
  const [kind = "", id] = subject.split("/");
  if (LISTS.includes(kind)) return [kind];
  return Object.hasOwn(TABLES, kind) && id !== undefined ? [`${kind}/${id}`] : [];
}

function documentOf({ sequence, type, subject, time, actor, data }: StoredEntry, audience: string): Document {
  const values = Object.values(JSON.parse(data) as object).filter((value) => typeof value === "string");
  return {
    ...BLANK,
    type: "entry",
    subject,
    seq: sequence,
    time,
    audience,
    userId: actor.startsWith("user:") ? actor.slice("user:".length) : null,
    title: type,
    text: [subject, actor, ...values].join(" "),
  };
}
