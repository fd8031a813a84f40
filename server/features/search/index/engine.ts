import type { SqlValue } from "../../../core/storage/requests.ts";
import type { Expression } from "../text/query.ts";
import type { Meaning } from "./calls.ts";
import type { Document, StoredDocument } from "./document.ts";

/* The parts of an index that SQLite and PostgreSQL implement differently. The rest of this folder runs on both. */

/** Raise it with every change of the schema, of the terms or of the documents, so that indexes are rebuilt. */
const INDEX_VERSION = 9;
/** Format of an index. The terms of a text also depend on the version of Unicode that Node has. */
export const FORMAT = INDEX_VERSION * 10_000 + Math.round(Number.parseFloat(process.versions["unicode"] ?? "0") * 10);

/** Number of words that contain a word of the query and are searched for: the most frequent among the oldest that are examined. */
export const MAX_CONTAINING = 24;
export const EXAMINED_WORDS = 1000;
/** Number of words with a prefix that are stemmed: the most frequent among the first that are examined. */
export const MAX_PREFIX = 300;
export const EXAMINED_PREFIXES = 5000;
/** Sorts after every character of a term. */
export const LAST_CHARACTER = "\u{10ffff}";
/** Length of the path of a session, with which the subject of an entry about one of its keys also begins. */
export const SESSION_PATH_LENGTH = 45;

type Awaitable<T> = T | Promise<T>;

/** Runs a statement on the tables of one tenant, in the SQL that both engines share, and returns its rows. */
export type RunSql = <Row>(sql: string, ...params: SqlValue[]) => Awaitable<Row[]>;

/** Writer of documents and their terms, within one transaction. */
export interface DocumentWriter {
  /** Adds documents with rising IDs. */
  add(source: string, documents: readonly Document[]): Awaitable<void>;
  remove(documents: readonly StoredDocument[]): Awaitable<void>;
  /** Writes everything that was held back. Call it before the transaction ends. */
  finish(): Awaitable<void>;
}

/** Finder of the documents that pass the filter of one search. */
export interface Matcher {
  /** Whether `newest` has left out older documents for lack of time. */
  readonly isCutShort?: boolean;
  /**
   * Returns the IDs of the matches that were added last, in descending order. Ranking all matches would take time in proportion to the
   * size of the index.
   *
   * @param lowest lowest ID to look at
   */
  newest(place: "words" | "names", expression: Expression, limit: number, lowest?: number): Awaitable<number[]>;
  /** Returns words that contain a text after their first character, regardless of the filter. See `MAX_CONTAINING`. */
  containing(text: string): Awaitable<string[]>;
  /** Returns words that begin with a text, regardless of the filter. See `MAX_PREFIX`. */
  withPrefix(prefix: string, maxLength: number): Awaitable<string[]>;
  /** Returns those of some words that the index has, regardless of the filter. */
  known(terms: readonly string[]): Awaitable<string[]>;
  /** Returns the IDs of the documents with a similar meaning, the nearest first. */
  similar(meaning: Meaning, limit: number): Awaitable<number[]>;
  /** Reads columns of documents, in the order of their IDs in the list. */
  read<Column extends keyof StoredDocument>(ids: readonly number[], columns: readonly Column[]): Awaitable<Pick<StoredDocument, Column>[]>;
}
