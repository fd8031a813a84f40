import {
  type BatchResult,
  ConcordanceError,
  type DeleteOptions,
  type DeleteResult,
  type Entry,
  type EntryAddress,
  type EntryList,
  type EntryPage,
  type ListOptions,
  type Operation,
  type SetOptions,
  type WriteOptions,
} from "#concordance-client";
import { LIMITS } from "../../../generated/concordance/limits.ts";
import type { KvBatchReceived, KvDeleteReceived, KvListReceived, KvSetReceived } from "../../../generated/concordance/method-handlers.ts";
import {
  KvBatchParams,
  KvDeleteParams,
  KvListParams,
  KvMgetParams,
  KvSetParams,
} from "../../../generated/concordance/method-validators.js";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { currentActor } from "../../core/request/call.ts";
import { cursorAfter, keyBefore, received, sortKey } from "./store-calls.ts";
import type { StoreLink } from "./store-link.ts";

/** Maximum size of the history. */
export interface HistoryBounds {
  readonly changes: number;
  /** Total size of the values. */
  readonly bytes: number;
}

interface Written {
  readonly revision: number;
  /** Unix milliseconds. */
  readonly time: number;
  readonly versions: readonly number[];
  readonly deleted: readonly boolean[];
}

/** A row whose value is still JSON text, which PostgreSQL never parses. */
type Row = Omit<Entry, "value"> & { readonly value: string };

const ENTRY = `json_build_object('namespace', namespace, 'key', key, 'value', value, 'version', version, 'revision', revision,
  'updatedBy', updated_by, 'updatedAt', updated_at, 'expiresAt', expires_at)`;
const IS_VISIBLE = "value IS NOT NULL AND (expires_at IS NULL OR expires_at > (SELECT config_now()))";
/** `items` is null if the values exceed `$3` bytes. */
const MGET = `
  WITH found AS (
    SELECT place, entry.* FROM unnest($1::text[], $2::bytea[]) WITH ORDINALITY AS wanted (namespace, sort_key, place)
    LEFT JOIN config_entries AS entry ON (entry.namespace, entry.sort_key) = (wanted.namespace, wanted.sort_key) AND ${IS_VISIBLE}
  )
  SELECT json_build_object('revision', revision, 'items', CASE WHEN (SELECT coalesce(sum(octet_length(value)), 0) FROM found) <= $3 THEN
    (SELECT coalesce(json_agg(CASE WHEN value IS NOT NULL THEN ${ENTRY} END ORDER BY place), '[]') FROM found) END) AS result
  FROM config_state`;
/** Reads the keys from `$2` up to `$4` that follow `$3`: at most `$5`, with values of `$6` bytes. */
const LIST = `
  WITH candidates AS (
    SELECT *, row_number() OVER page AS place, sum(octet_length(value)) OVER page AS bytes FROM (
      SELECT * FROM config_entries WHERE namespace = $1 AND sort_key >= $2 AND sort_key > $3 AND sort_key < $4 AND ${IS_VISIBLE}
      ORDER BY sort_key LIMIT $5 + 1
    ) AS first WINDOW page AS (ORDER BY sort_key)
  )
  SELECT json_build_object('revision', revision, 'candidates', (SELECT count(*) FROM candidates), 'items',
    (SELECT coalesce(json_agg(${ENTRY} ORDER BY place), '[]') FROM candidates WHERE place <= $5 AND (bytes <= $6 OR place = 1))) AS result
  FROM config_state`;
const NAMESPACES = `
  SELECT coalesce(json_agg(DISTINCT namespace ORDER BY namespace), '[]') AS result FROM config_entries
  WHERE (namespace = $1 OR (namespace >= $1 || '/' AND namespace < $1 || '0')) AND ${IS_VISIBLE}`;
const WRITE = "SELECT config_write($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) AS result";
/** Sorts behind the rest of every key. */
const AFTER_ALL = Buffer.alloc(LIMITS.keyBytes * 2, 0xff);

/** Reads and writes entries in the database, with the results and errors of `ConcordanceClient`. All reads are linearizable. */
export class DatabaseEntries {
  readonly #link: StoreLink;
  readonly #bounds: HistoryBounds;
  readonly #onWritten: () => void;

  constructor(link: StoreLink, bounds: HistoryBounds, onWritten: () => void) {
    this.#link = link;
    this.#bounds = bounds;
    this.#onWritten = onWritten;
  }

  readonly mget = async (keys: readonly EntryAddress[]): Promise<EntryList> => {
    received(KvMgetParams, { keys });
    const params = [keys.map(({ namespace }) => namespace), keys.map(({ key }) => sortKey(key)), LIMITS.pageBytes];
    const { items, revision } = await this.#link.read<{ items: (Row | null)[] | null; revision: number }>(MGET, params);
    if (items === null) throw new ConcordanceError("TOO_LARGE", `The values of these entries exceed ${LIMITS.pageBytes} bytes.`);
    return { items: items.map((row) => (row === null ? null : toEntry(row))), revision };
  };

  readonly list = async (namespace: string, options: ListOptions = {}): Promise<EntryPage> => {
    const { prefix, limit, cursor } = received<KvListReceived>(KvListParams, { namespace, ...options });
    const first = sortKey(prefix);
    const after = sortKey(cursor === undefined ? "" : keyBefore(cursor));
    const params = [namespace, first, after, Buffer.concat([first, AFTER_ALL]), limit, LIMITS.pageBytes];
    const { items, candidates, revision } = await this.#link.read<{ items: Row[]; candidates: number; revision: number }>(LIST, params);
    const last = items.length < candidates ? items.at(-1) : undefined;
    return { items: items.map(toEntry), nextCursor: last === undefined ? null : cursorAfter(last.key), revision };
  };

  /** See `StoreConnection.namespaces`. */
  readonly namespaces = (root: string): Promise<string[]> => this.#link.read(NAMESPACES, [root]);

  readonly set = async (namespace: string, key: string, given: unknown, options: SetOptions = {}): Promise<Entry> => {
    const params = { namespace, key, value: given, actor: options.actor, cas: options.cas, expiresAt: options.expiresAt };
    const { actor, ...operation } = received<KvSetReceived>(KvSetParams, params);
    const { value, expiresAt = null } = operation;
    const { revision, time, versions } = await this.#write([{ op: "set", ...operation }], actor, false);
    return { namespace, key, value, version: versions[0] ?? 0, revision, updatedBy: actor, updatedAt: time, expiresAt };
  };

  readonly delete = async (namespace: string, key: string, options: DeleteOptions = {}): Promise<DeleteResult> => {
    const { actor, ...operation } = received<KvDeleteReceived>(KvDeleteParams, { namespace, key, actor: options.actor, cas: options.cas });
    const { revision, versions, deleted } = await this.#write([{ op: "delete", ...operation }], actor, false);
    return { deleted: deleted[0] === true, version: versions[0] ?? 0, revision };
  };

  readonly batch = async (given: readonly Operation[], options: WriteOptions = {}): Promise<BatchResult> => {
    const { operations, actor } = received<KvBatchReceived>(KvBatchParams, { operations: given, actor: options.actor });
    const { revision, versions, deleted } = await this.#write(operations, actor, true);
    const results = operations.map(({ op }, at) => ({
      op,
      version: versions[at] ?? 0,
      ...(op === "delete" ? { deleted: deleted[at] === true } : {}),
    }));
    return { revision, results };
  };

  /** Removes the entries whose time is over. Every write does so, too. */
  async expire(): Promise<void> {
    await this.#write([], "", true);
  }

  async #write(operations: readonly Operation[], actor: string, isBatch: boolean): Promise<Written> {
    const caller = currentActor.getStore();
    const outcome = await this.#link.write<Written | { conflict: { operation: number; currentVersion: number } }>(WRITE, [
      operations.map(({ op }) => op),
      operations.map(({ namespace }) => namespace),
      operations.map(({ key }) => key),
      operations.map(({ key }) => sortKey(key)),
      operations.map((operation) => (operation.op === "set" ? JSON.stringify(operation.value) : null)),
      operations.map(({ cas }) => cas ?? null),
      operations.map((operation) => (operation.op === "set" ? (operation.expiresAt ?? null) : null)),
      actor,
      caller === undefined ? null : JSON.stringify(caller),
      this.#bounds.changes,
      this.#bounds.bytes,
    ]);
    if (!("conflict" in outcome)) {
      this.#onWritten();
      return outcome;
    }
    const { conflict } = outcome;
    const data = isBatch ? conflict : { currentVersion: conflict.currentVersion };
    throw new ConcordanceError("CAS_CONFLICT", "The version of the entry does not match the condition.", data);
  }
}

function toEntry(row: Row): Entry {
  return { ...row, value: parseExact(row.value) };
}
