import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { StoredEntry } from "../../../core/storage/journal-entry.ts";
import { PRIVATE_AMONG, sessionInSubject } from "../../../core/storage/session-visibility.ts";
import { BLANK, type Document, SESSIONS, sessionAudience } from "./document.ts";
import type { RunSql } from "./engine.ts";
import type { SourceDocuments } from "./source-documents.ts";

/** Source of the documents of entries. */
const JOURNAL = "journal";
/** Number of entries that are read at a time. */
const BATCH = 500;
/** Types of entries that would drown all others. */
const ROUTINE = /^(turn\.started|turn\.completed|credits\.spent|notification\.)/;
/** Types of entries after which other people can see a session. */
const CHANGES_ACCESS: ReadonlySet<string> = new Set(["session.access_changed", "session.opened"]);
// @reads file_uses: the index thread has its own connection to the registry.
const ATTACHED_FILES = "SELECT 'files/' || file_id AS source FROM file_uses WHERE session_id = ?";
/** Sources that are loaded as a whole. */
const LISTS = ["skills", "settings"];
/** Tables of the registry whose rows are sources, with the order in which they are indexed. */
const TABLES = { sessions: "updated_at", files: "number", automations: "number" };

/** Follows the journal of a tenant: indexes its entries, and marks the sources that they concern as pending. */
export class JournalIndexer {
  readonly #index: RunSql;
  readonly #registry: RunSql;
  readonly #documents: SourceDocuments;
  #oldest = 1;
  /** The last entry that was read. */
  sequence = 0;
  /** Sources that `readNext` has marked as pending. */
  readonly changed = new Set<string>();

  constructor(index: RunSql, registry: RunSql, documents: SourceDocuments) {
    this.#index = index;
    this.#registry = registry;
    this.#documents = documents;
  }

  /** Finds the position in the journal. Call it first. @throws StorageError `corrupt` if the index has to be rebuilt */
  async open(): Promise<void> {
    const [oldest] = await this.#registry<{ sequence: number }>("SELECT sequence FROM journal ORDER BY sequence LIMIT 1");
    const [progress] = await this.#index<{ sequence: number; entry_id: string | null }>("SELECT sequence, entry_id FROM progress");
    this.#oldest = oldest?.sequence ?? 1;
    this.sequence = progress?.sequence ?? 0;
    if (progress?.entry_id === null) return this.#begin();
    if (progress === undefined || !(await this.#continues(progress.entry_id))) {
      throw new StorageError("corrupt", "The search index does not match the journal.");
    }
  }

  /** Reads the next entries, up to a sequence number. Returns whether more may follow. */
  async readNext(upTo: number): Promise<boolean> {
    const sql = `SELECT * FROM journal WHERE sequence > ? AND sequence <= ? ORDER BY sequence LIMIT ${BATCH}`;
    const entries = this.sequence < upTo ? await this.#registry<StoredEntry>(sql, this.sequence, upTo) : [];
    const last = entries.at(-1);
    if (last === undefined) return false;
    const audienceOf = await this.#audiencesOf(entries);
    const subjectsOf = (isWanted: (type: string) => boolean) =>
      new Set(entries.flatMap(({ type, subject }) => (isWanted(type) ? subject : [])));
    const sources = new Set(entries.flatMap(sourcesOf));
    for (const subject of subjectsOf((type) => CHANGES_ACCESS.has(type))) {
      for (const file of await this.#filesOf(subject)) sources.add(file);
      await this.#renew(subject, audienceOf(subject));
    }
    for (const subject of subjectsOf((type) => type === "turn.started")) {
      // A turn may have attached a file. Nothing changes for those that the tenant sees, in a session that it sees.
      const isPrivate = audienceOf(subject) !== sessionAudience(null);
      for (const file of await this.#filesOf(subject)) {
        if (isPrivate || (await this.#documents.audienceOf(file, 0)) !== "file:read") sources.add(file);
      }
    }
    for (const source of sources) this.changed.add(source);
    // A source that is not pending yet comes first, so that new sessions are found while an index is being built.
    await this.#mark([...sources].map((source) => [source, 0]));
    const documents = entries.flatMap((entry) => (ROUTINE.test(entry.type) ? [] : documentOf(entry, audienceOf(entry.subject))));
    await this.#documents.add(JOURNAL, documents);
    await this.#moveTo(last.sequence, last.id);
    return entries.length === BATCH;
  }

  /** Removes some documents of entries that the journal no longer has. Returns whether more may follow. */
  async removeExpired(): Promise<boolean> {
    return this.#oldest > 1 && this.#documents.removeSome(JOURNAL, 0, this.#oldest - 1);
  }

  /** Returns a function that gives the current audience of the subjects of some entries. */
  async #audiencesOf(entries: readonly StoredEntry[]): Promise<(subject: string) => string> {
    const sessionIds = new Set(entries.flatMap(({ subject }) => sessionInSubject(subject) ?? []));
    const rows = await this.#registry<{ id: string; readers: string }>(PRIVATE_AMONG, JSON.stringify([...sessionIds]));
    const readers = new Map(rows.map((row) => [row.id, JSON.parse(row.readers) as string[]]));
    return (subject) => {
      const sessionId = sessionInSubject(subject);
      return sessionId === null ? "audit:read" : sessionAudience(readers.get(sessionId) ?? null);
    };
  }

  /** Gives the indexed entries about a session, and about the keys of its configuration, its current audience. */
  async #renew(subject: string, audience: string): Promise<void> {
    const sql = "SELECT * FROM journal WHERE subject >= ? AND subject < ? AND +sequence <= ?";
    for (const entry of await this.#registry<StoredEntry>(sql, subject, `${subject}0`, this.sequence)) {
      const indexed = ROUTINE.test(entry.type) ? null : await this.#documents.audienceOf(JOURNAL, entry.sequence);
      if (indexed === null || indexed === audience) continue;
      await this.#documents.removeSome(JOURNAL, entry.sequence, entry.sequence);
      await this.#documents.add(JOURNAL, [documentOf(entry, audience)]);
    }
  }

  /** Returns the sources of the uploaded files that were attached in a session. */
  async #filesOf(subject: string): Promise<string[]> {
    return (await this.#registry<{ source: string }>(ATTACHED_FILES, subject.slice(SESSIONS.length))).map(({ source }) => source);
  }

  /** Whether the journal continues where it was left. It does not after a restore from a backup, or if unread entries have expired. */
  async #continues(entryId: string): Promise<boolean> {
    if (this.sequence === this.#oldest - 1) return true;
    const [entry] = await this.#registry<{ id: string }>("SELECT id FROM journal WHERE sequence = ?", this.sequence);
    return entry?.id === entryId;
  }

  /** Marks all sources as pending, the oldest first, because searches take a higher ID for a newer document. */
  async #begin(): Promise<void> {
    await this.#mark(LISTS.map((source) => [source, 0]));
    // @reads sessions, files, automations: the index thread has its own connection to the registry.
    for (const [table, order] of Object.entries(TABLES)) {
      const rows = await this.#registry<{ id: string; position: number }>(`SELECT id, ${order} AS position FROM ${table}`);
      await this.#mark(rows.map(({ id, position }) => [`${table}/${id}`, position]));
    }
    await this.#moveTo(this.#oldest - 1, "");
  }

  async #mark(sources: readonly [source: string, position: number][]): Promise<void> {
    for (let at = 0; at < sources.length; at += BATCH) {
      const rows = sources.slice(at, at + BATCH);
      await this.#index(`INSERT OR IGNORE INTO pending (source, position) VALUES ${rows.map(() => "(?, ?)").join(", ")}`, ...rows.flat());
    }
  }

  async #moveTo(sequence: number, entryId: string): Promise<void> {
    this.sequence = sequence;
    await this.#index("UPDATE progress SET sequence = ?, entry_id = ?", sequence, entryId);
  }
}

/** Returns the sources whose documents an entry may have changed. */
function sourcesOf({ type, subject, data }: StoredEntry): string[] {
  if (type === "configuration.skipped") return LISTS;
  // An import makes its file private.
  if (type === "import.created") return [`files/${(JSON.parse(data) as { fileId: string }).fileId}`];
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
