import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import { termsOf } from "../text/terms.ts";
import { beginningOf } from "../text/words.ts";
import { type Document, tagsOf } from "./document.ts";
import { mergeFullTable, prepareWordTable, wordTableOf } from "./word-tables.ts";

/** A row of the table `documents`. */
export interface StoredDocument extends Document {
  readonly id: number;
}

export const DAY_MS = 24 * 60 * 60 * 1000;

const COLUMNS = [
  "type",
  "subject",
  "seq",
  "time",
  "audience",
  "agentType",
  "projectId",
  "userId",
  "turnId",
  "role",
  "title",
  "text",
] as const;
const INSERT = `INSERT INTO documents (source, ${COLUMNS.join(", ")}) VALUES (?${", ?".repeat(COLUMNS.length)})`;
const EXTEND_DAY = "INSERT INTO days VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET last = excluded.last";
/** An upsert with `RETURNING` would create a temporary table for each word. */
const COUNT_USES = "UPDATE vocabulary SET uses = uses + ? WHERE term = ?";
/** Length of the texts that are held back at most. */
const BUFFER_LENGTH = 200_000;
/** Number of documents that are removed at a time, and the length of their texts. Overwriting words takes much longer than adding them. */
const REMOVED = { documents: 20, length: 20_000 };

/**
 * Adds documents to an index and removes them, within one transaction. Holds back the changes of the full-text tables, because FTS5 writes a
 * new segment whenever another table is changed in between.
 */
export class DocumentWriter {
  readonly #index: OpenDatabase;
  #added: StoredDocument[] = [];
  #length = 0;
  /** ID of the last document that was added; 0 if there is none. */
  #newest = 0;
  /** Changes of the numbers of documents that contain a word. */
  readonly #uses = new Map<string, number>();

  constructor(index: OpenDatabase) {
    this.#index = index;
  }

  add(source: string, document: Document): void {
    const stored = storable(document);
    const { lastInsertRowid } = this.#index.statement(INSERT).run(source, ...valuesOf(stored));
    this.#newest = Number(lastInsertRowid);
    prepareWordTable(this.#index, this.#newest);
    this.#added.push({ ...stored, id: this.#newest });
    this.#length += stored.text.length;
    if (this.#length > BUFFER_LENGTH) this.#writeAdded();
  }

  /** Removes some documents of a source whose `seq` is in a range. Returns whether more are left. */
  removeSome(source: string, firstSeq: number, lastSeq = Number.MAX_SAFE_INTEGER): boolean {
    const sql = `SELECT * FROM documents WHERE source = ? AND seq BETWEEN ? AND ? LIMIT ${REMOVED.documents + 1}`;
    const found = this.#index.statement(sql).all(source, firstSeq, lastSeq) as StoredDocument[];
    const removed: StoredDocument[] = [];
    let length = 0;
    for (const document of found.slice(0, REMOVED.documents)) {
      if (length > REMOVED.length) break;
      removed.push(document);
      length += document.text.length;
    }
    this.#remove(removed);
    return removed.length < found.length;
  }

  /** Replaces the documents of a source that have no `seq`. Unchanged ones stay, with their vectors. */
  replace(source: string, documents: readonly Document[]): void {
    const keyOf = (document: Document) => JSON.stringify(valuesOf(document));
    const missing = new Map(documents.map((document) => [keyOf(storable(document)), document]));
    const stored = this.#index.statement("SELECT * FROM documents WHERE source = ? AND seq = 0").all(source) as StoredDocument[];
    this.#remove(stored.filter((document) => !missing.delete(keyOf(document))));
    for (const document of missing.values()) this.add(source, document);
  }

  /** Writes everything that was held back. Call it before the transaction ends. */
  finish(): void {
    this.#writeAdded();
    const index = this.#index;
    mergeFullTable(index, this.#newest);
    const created: [id: bigint, term: string][] = [];
    const unused: [id: bigint, term: string][] = [];
    for (const [term, change] of this.#uses) {
      if (change === 0) continue;
      if (index.statement(COUNT_USES).run(change, term).changes === 0) {
        const { lastInsertRowid } = index.statement("INSERT INTO vocabulary (term, uses) VALUES (?, ?)").run(term, change);
        created.push([BigInt(lastInsertRowid), term]);
      } else if (change < 0) {
        const id = index.statement("SELECT id FROM vocabulary WHERE term = ? AND uses = 0").pluck().get(term) as number | undefined;
        if (id !== undefined) unused.push([BigInt(id), term]);
      }
    }
    this.#uses.clear();
    for (const [id] of unused) index.statement("DELETE FROM vocabulary WHERE id = ?").run(id);
    unused.sort(([one], [other]) => Number(one - other));
    for (const row of unused) index.statement("INSERT INTO grams (grams, rowid, term) VALUES ('delete', ?, ?)").run(...row);
    for (const row of created) index.statement("INSERT INTO grams (rowid, term) VALUES (?, ?)").run(...row);
  }

  #remove(documents: readonly StoredDocument[]): void {
    if (documents.length === 0) return;
    this.#writeAdded();
    for (const document of documents.toSorted((one, other) => one.id - other.id)) this.#writeTerms(document, -1);
    for (const { id } of documents) this.#index.statement("DELETE FROM documents WHERE id = ?").run(id);
    // Otherwise the work would be done by the commit, after the caller has checked its time.
    for (const table of new Set(documents.map(({ id }) => wordTableOf(id)))) {
      this.#index.statement(`INSERT INTO ${table} (${table}) VALUES ('flush')`).run();
    }
  }

  #writeAdded(): void {
    for (const document of this.#added) this.#writeTerms(document, 1);
    for (const [day, documents] of Map.groupBy(this.#added, ({ time }) => Math.floor(time / DAY_MS))) {
      this.#index.statement(EXTEND_DAY).run(day, documents[0]?.id, documents.at(-1)?.id);
    }
    this.#added = [];
    this.#length = 0;
  }

  #writeTerms(document: StoredDocument, change: 1 | -1): void {
    const { id, type, title, text } = document;
    const tags = tagsOf(document).join(" ");
    const write = (table: string, terms: readonly string[]) => {
      const sql = `INSERT INTO ${table} (${table}, rowid, terms) VALUES (?, ?, ?)`;
      this.#index.statement(sql).run(change === 1 ? null : "delete", BigInt(id), `${terms.join(" ")} ${tags}`);
    };
    const { all, vocabulary } = termsOf(`${title} ${text}`);
    write(wordTableOf(id), all);
    if (title !== "" && type !== "entry") write("names", termsOf(title).all);
    for (const term of vocabulary) this.#uses.set(term, (this.#uses.get(term) ?? 0) + change);
  }
}

/** Returns a document as it is read back from the database, so that it has the same terms when it is removed. */
function storable(document: Document): Document {
  const { title, text, userId, audience } = document;
  return {
    ...document,
    audience: audience.toWellFormed(),
    userId: userId?.toWellFormed() ?? null,
    title: title.toWellFormed(),
    text: beginningOf(text, LIMITS.searchTextLength).toWellFormed(),
  };
}

function valuesOf(document: Document): (string | number | null)[] {
  return COLUMNS.map((column) => document[column]);
}
