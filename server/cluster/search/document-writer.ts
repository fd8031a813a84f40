import { hash } from "node:crypto";
import { COLUMNS, type Document, type StoredDocument, tagsOf, termsOfDocument } from "../../features/search/index/document.ts";
import type { DocumentWriter } from "../../features/search/index/engine.ts";
import { embeddedTextOf } from "../../features/search/index/vectors.ts";
import type { Query } from "../database/database.ts";
import { toStored } from "./index-tables.ts";
import { gramsOf, PostingBatch } from "./postings.ts";

/** The highest IDs that an index has given to a document, and to a word of its vocabulary. */
export interface LastIds {
  readonly last_document: number;
  readonly last_word: number;
}

const FIELDS = `id, source, hash, words, names, type, subject, seq, time, audience, "agentType", "projectId", "userId", "turnId", role, title, text`;
const INSERT = `INSERT INTO search_documents (${FIELDS}) SELECT ${FIELDS} FROM json_populate_recordset(NULL::search_documents, $1)`;
const MARK_VECTORS = `
  UPDATE tenant_search_vectors SET may_be_unused = true
  WHERE hash = ANY (ARRAY(SELECT hash FROM tenant_search_documents WHERE id = ANY ($1)))`;
const COUNT_USES = `
  UPDATE tenant_search_vocabulary SET uses = uses + ($1::jsonb ->> term)::bigint WHERE term = ANY ($2) RETURNING term, id, uses`;
const ADD_WORDS = `
  INSERT INTO search_vocabulary (term, id, uses) SELECT term, id, uses FROM json_populate_recordset(NULL::search_vocabulary, $1)`;

/** Changes the documents of a tenant in a transaction that holds `INDEX_LOCK`. Holds back the postings, so that each is written once. */
export class PostgresWriter implements DocumentWriter {
  readonly #query: Query;
  readonly #before: LastIds;
  readonly #added = new PostingBatch();
  readonly #removed = new PostingBatch();
  /** Changes of the numbers of documents that contain a word. */
  readonly #uses = new Map<string, number>();
  #lastDocument: number;
  #lastWord: number;

  constructor(query: Query, last: LastIds) {
    this.#query = query;
    this.#before = last;
    this.#lastDocument = last.last_document;
    this.#lastWord = last.last_word;
  }

  async add(source: string, documents: readonly Document[]): Promise<void> {
    if (documents.length === 0) return;
    const rows = documents.map((document) => {
      const id = ++this.#lastDocument;
      const { all, names } = this.#include({ ...document, id }, 1);
      const embedded = embeddedTextOf(document);
      return {
        ...Object.fromEntries(COLUMNS.map((column) => [column, toStored(document[column])])),
        id,
        source: toStored(source),
        hash: embedded === null ? null : hash("sha256", embedded, "base64url"),
        words: ` ${all.join(" ")} `,
        names: names === null ? null : ` ${names.join(" ")} `,
      };
    });
    await this.#query(INSERT, [JSON.stringify(rows)]);
  }

  async remove(documents: readonly StoredDocument[]): Promise<void> {
    if (documents.length === 0) return;
    for (const document of documents) this.#include(document, -1);
    const ids = documents.map(({ id }) => id);
    await this.#query(MARK_VECTORS, [ids]);
    await this.#query("DELETE FROM tenant_search_documents WHERE id = ANY ($1)", [ids]);
  }

  async finish(): Promise<void> {
    await this.#writeVocabulary();
    await this.#added.add(this.#query);
    await this.#removed.remove(this.#query);
    if (this.#lastDocument === this.#before.last_document) return;
    await this.#query("UPDATE tenant_search_progress SET last_document = $1, last_word = $2", [this.#lastDocument, this.#lastWord]);
  }

  /** Collects the terms of a document that is added or removed, and returns them. */
  #include(document: StoredDocument, change: 1 | -1): ReturnType<typeof termsOfDocument> {
    const [batch, terms, tags] = [change === 1 ? this.#added : this.#removed, termsOfDocument(document), tagsOf(document)];
    batch.include("words", document.id, terms.all.concat(tags));
    if (terms.names !== null) batch.include("names", document.id, terms.names.concat(tags));
    for (const term of terms.vocabulary) this.#uses.set(term, (this.#uses.get(term) ?? 0) + change);
    return terms;
  }

  async #writeVocabulary(): Promise<void> {
    const changes = new Map(this.#uses.entries().filter(([, change]) => change !== 0));
    if (changes.size === 0) return;
    const params = [JSON.stringify(Object.fromEntries(changes)), [...changes.keys()]];
    const known = await this.#query<{ term: string; id: number; uses: number }>(COUNT_USES, params);
    for (const { term } of known) changes.delete(term);
    const created = [...changes].flatMap(([term, uses]) => (uses > 0 ? { term, uses, id: ++this.#lastWord } : []));
    const unused = known.filter(({ uses }) => uses <= 0);
    for (const { id, term } of created) this.#added.include("grams", id, gramsOf(term));
    for (const { id, term } of unused) this.#removed.include("grams", id, gramsOf(term));
    if (created.length > 0) await this.#query(ADD_WORDS, [JSON.stringify(created)]);
    if (unused.length > 0)
      await this.#query("DELETE FROM tenant_search_vocabulary WHERE term = ANY ($1)", [unused.map(({ term }) => term)]);
  }
}
