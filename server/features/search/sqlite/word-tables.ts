import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";

/*
 * The words of documents are in several full-text tables, each for a range of IDs. FTS5 overwrites a deleted word by reading the list of its
 * documents from the start, and merges the lists of all words with a prefix before it returns the first match. In one table, both would take
 * longer the larger the tenant is.
 */

/** Number of IDs for each table. */
export const TABLE_SIZE = 32_768;
/** Number of pages of a full table that are merged at a time. */
const MERGED_PAGES = 500;

/** Returns the statements that create a table for the results of `termsOf`, which FTS5 only has to split at spaces. */
export function termTable(name: string): string[] {
  return [
    `CREATE VIRTUAL TABLE ${name} USING fts5(terms, content = '', columnsize = 0, prefix = '2 3', tokenize = "ascii tokenchars '_+#'")`,
    secureDelete(name),
  ];
}

/** Returns the statement by which a table overwrites the terms of deleted documents at once, instead of marking them. */
export function secureDelete(name: string): string {
  return `INSERT INTO ${name} (${name}, rank) VALUES ('secure-delete', 1)`;
}

/** Returns the table with the words of a document. */
export function wordTableOf(id: number): string {
  return `words${Math.floor(id / TABLE_SIZE)}`;
}

/** Returns the tables for a range of documents, the newest first. */
export function wordTablesOf(index: OpenDatabase, first: number, last: number): string[] {
  const newest = index.statement("SELECT coalesce(max(id), 0) FROM stored_documents WHERE id <= ?").pluck().get(last) as number;
  const tables: string[] = [];
  for (let id = newest; id > 0 && id >= first; id -= (id % TABLE_SIZE) + 1) tables.push(wordTableOf(id));
  return tables;
}

/** Creates the table for a new document if it is the first one there. */
export function prepareWordTable(index: OpenDatabase, id: number): void {
  if (id === 1 || id % TABLE_SIZE === 0) for (const sql of termTable(wordTableOf(id))) index.statement(sql).run();
}

/** Merges a part of the table before that of a new document, because every search for a rare word reads each segment of each table. */
export function mergeFullTable(index: OpenDatabase, id: number): void {
  if (id < TABLE_SIZE) return;
  const table = wordTableOf(id - TABLE_SIZE);
  index.statement(`INSERT INTO ${table} (${table}, rank) VALUES ('merge', -${MERGED_PAGES})`).run();
}
