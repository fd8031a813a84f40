import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { textPrefix } from "../text/words.ts";
import { columnValues, type Document, type StoredDocument } from "./document.ts";
import type { DocumentWriter, RunSql } from "./engine.ts";

/** Number of documents that are removed at a time, and the length of their texts. Overwriting words takes much longer than adding them. */
const REMOVED = { documents: 20, length: 20_000 };

/** The documents of a source. Without the cast, SQLite compiles the statement again for each value, which takes twenty times as long. */
export const OF_SOURCE = "FROM documents WHERE source = CAST(? AS TEXT)";

/** Changes the documents that an index has of each source. */
export class SourceDocuments {
  readonly #index: RunSql;
  readonly #writer: DocumentWriter;

  constructor(index: RunSql, writer: DocumentWriter) {
    this.#index = index;
    this.#writer = writer;
  }

  async add(source: string, documents: readonly Document[]): Promise<void> {
    await this.#writer.add(source, documents.map(storable));
  }

  /** Removes some documents of a source whose `seq` is in a range. Returns whether more are left. */
  async removeSome(source: string, firstSeq: number, lastSeq = Number.MAX_SAFE_INTEGER): Promise<boolean> {
    const sql = `SELECT * ${OF_SOURCE} AND seq BETWEEN ? AND ? ORDER BY seq LIMIT ${REMOVED.documents + 1}`;
    const found = await this.#index<StoredDocument>(sql, source, firstSeq, lastSeq);
    const removed: StoredDocument[] = [];
    let length = 0;
    for (const document of found.slice(0, REMOVED.documents)) {
      if (length > REMOVED.length) break;
      removed.push(document);
      length += document.text.length;
    }
    await this.#writer.remove(removed);
    return removed.length < found.length;
  }

  /** Replaces the documents of a source that have no `seq`. Unchanged ones stay, with their vectors. */
  async replace(source: string, documents: readonly Document[]): Promise<void> {
    const keyOf = (document: Document) => JSON.stringify(columnValues(document));
    const missing = new Map(documents.map(storable).map((document) => [keyOf(document), document]));
    const stored = await this.#index<StoredDocument>(`SELECT * ${OF_SOURCE} AND seq = 0`, source);
    await this.#writer.remove(stored.filter((document) => !missing.delete(keyOf(document))));
    await this.#writer.add(source, [...missing.values()]);
  }

  /** Returns the audience of a document; null if the index lacks it. */
  async audienceOf(source: string, seq: number): Promise<string | null> {
    const [row] = await this.#index<{ audience: string }>("SELECT audience FROM documents WHERE source = ? AND seq = ?", source, seq);
    return row?.audience ?? null;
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
    text: textPrefix(text, LIMITS.searchTextLength).toWellFormed(),
  };
}
