import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { DAY_MS } from "../../../core/util/durations.ts";
import { COLUMNS, type Document, type StoredDocument, tagsOf, termsOfDocument } from "../index/document.ts";
import type { DocumentWriter } from "../index/engine.ts";
import { restoreVectors } from "./kept-vectors.ts";
import { storedValuesOf } from "./stored-document.ts";
import { mergeFullTable, prepareWordTable, wordTableOf } from "./word-tables.ts";

const INSERT = `
  INSERT INTO stored_documents (source, ${COLUMNS.join(", ")})
  VALUES ((SELECT number FROM sources WHERE path = ?)${", ?".repeat(COLUMNS.length)})`;
const DROP_SOURCE = "DELETE FROM sources WHERE number = ? AND NOT EXISTS (SELECT 1 FROM stored_documents WHERE source = number)";
const EXTEND_DAY = "INSERT INTO days VALUES (?, ?, ?) ON CONFLICT DO UPDATE SET last = excluded.last";
/** Takes all words as one JSON object, because a call for each costs more than its change. */
const COUNT_USES = `
  INSERT INTO vocabulary (term, uses) SELECT key, value FROM json_each(?) WHERE value <> 0
  ON CONFLICT (term) DO UPDATE SET uses = uses + excluded.uses`;
const UNUSED = "FROM vocabulary WHERE term IN (SELECT value FROM json_each(?)) AND uses = 0";
/** Length of the texts that are held back at most. */
const BUFFER_LENGTH = 200_000;

/**
 * Adds documents to an index and removes them, within one transaction. Holds back the changes of the full-text tables, because FTS5 writes a
 * new segment whenever another table is changed in between.
 */
export class SqliteWriter implements DocumentWriter {
  readonly #index: OpenDatabase;
  #added: StoredDocument[] = [];
  #length = 0;
  /** ID of the last document that was added; 0 if there is none. */
  #newest = 0;
  /** Changes of the numbers of documents that contain a word. */
  readonly #uses = new Map<string, { change: number }>();

  constructor(index: OpenDatabase) {
    this.#index = index;
  }

  add(source: string, documents: readonly Document[]): void {
    if (documents.length > 0) this.#index.statement("INSERT OR IGNORE INTO sources (path) VALUES (?)").run(source);
    for (const stored of documents) {
      const { lastInsertRowid } = this.#index.statement(INSERT).run(source, ...storedValuesOf(source, stored));
      this.#newest = Number(lastInsertRowid);
      prepareWordTable(this.#index, this.#newest);
      this.#added.push({ ...stored, id: this.#newest });
      this.#length += stored.text.length;
      if (this.#length > BUFFER_LENGTH) this.#writeAdded();
    }
  }

  finish(): void {
    this.#writeAdded();
    const index = this.#index;
    mergeFullTable(index, this.#newest);
    if (this.#uses.size === 0) return;
    const changes: string[] = [];
    const reduced: string[] = [];
    for (const [term, { change }] of this.#uses) {
      changes.push(`${JSON.stringify(term)}:${change}`);
      if (change < 0) reduced.push(term);
    }
    this.#uses.clear();
    const lastId = index.statement("SELECT coalesce(max(id), 0) FROM vocabulary").pluck().get();
    index.statement(COUNT_USES).run(`{${changes.join()}}`);
    index.statement(`INSERT INTO grams (grams, rowid, term) SELECT 'delete', id, term ${UNUSED} ORDER BY id`).run(JSON.stringify(reduced));
    index.statement(`DELETE ${UNUSED}`).run(JSON.stringify(reduced));
    index.statement("INSERT INTO grams (rowid, term) SELECT id, term FROM vocabulary WHERE id > ? ORDER BY id").run(lastId);
  }

  remove(documents: readonly StoredDocument[]): void {
    if (documents.length === 0) return;
    this.#writeAdded();
    for (const document of documents.toSorted((one, other) => one.id - other.id)) this.#writeTerms(document, -1);
    const removal = this.#index.statement("DELETE FROM stored_documents WHERE id = ? RETURNING source").pluck();
    for (const source of new Set(documents.map(({ id }) => removal.get(id)))) this.#index.statement(DROP_SOURCE).run(source ?? null);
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
    restoreVectors(this.#index, this.#added);
    this.#added = [];
    this.#length = 0;
  }

  #writeTerms(document: StoredDocument, change: 1 | -1): void {
    const { id } = document;
    const tags = tagsOf(document).join(" ");
    const write = (table: string, terms: readonly string[]) => {
      const sql = `INSERT INTO ${table} (${table}, rowid, terms) VALUES (?, ?, ?)`;
      this.#index.statement(sql).run(change === 1 ? null : "delete", BigInt(id), `${terms.join(" ")} ${tags}`);
    };
    const { all, names, vocabulary } = termsOfDocument(document);
    write(wordTableOf(id), all);
    if (names !== null) write("names", names);
    for (const term of vocabulary) {
      const uses = this.#uses.get(term);
      if (uses === undefined) this.#uses.set(term, { change });
      else uses.change += change;
    }
  }
}
