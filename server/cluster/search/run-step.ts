import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { StepRequest, StepResult } from "../../features/search/index/calls.ts";
import { SESSIONS } from "../../features/search/index/document.ts";
import { FORMAT } from "../../features/search/index/engine.ts";
import { NO_TENANT, type StepOptions, step } from "../../features/search/index/index-step.ts";
import { type Database, DELETE_MS, type Query } from "../database/database.ts";
import { type LastIds, PostgresWriter } from "./document-writer.ts";
import { emptyIndex, INDEX_LOCK, indexSql, inTenant, registrySql } from "./index-tables.ts";
import { removeUnusedVectors } from "./vectors.ts";

export interface RunStepOptions extends Pick<StepOptions, "layout" | "onFault"> {
  readonly database: Database;
  /** ID of this gateway. */
  readonly gateway: string;
}

interface Progress extends LastIds {
  readonly format: number;
  readonly writer: string | null;
  /** Whether the writer is expected to make a further step. */
  readonly isReserved: boolean;
}

/** Time for which the next step is reserved for the last writer, in ms. It saves repeated work; safety depends on the lock. */
const RESERVED_MS = 10_000;

const CREATE = "INSERT INTO search_progress (format) SELECT $2 FROM registries WHERE tenant_id = $1 AND NOT is_purged RETURNING *";
const PROGRESS = `
  SELECT *, written_at > now() - interval '${RESERVED_MS} ms' AND EXISTS (SELECT FROM beats WHERE gateway = writer) AS "isReserved"
  FROM tenant_search_progress`;
const END_STEP = "UPDATE tenant_search_progress SET writer = $1, written_at = clock_timestamp(), is_settled = $2";
/** Indexing such a session would copy its log to this gateway. */
const OWNED_ELSEWHERE = `
  SELECT '${SESSIONS}' || split_part(key, '/', 2) AS source FROM claims WHERE tenant_id = $1 AND owner <> $2 AND starts_with(key, 'session/')`;
/** Sources that a rebuild or a long session has left. Their texts may be missing only for now. */
const BEGUN = "SELECT FROM tenant_search_pending WHERE position > 0 LIMIT 1";
const RESET =
  "UPDATE tenant_search_progress SET format = $1, sequence = 0, entry_id = NULL, is_settled = false, writer = NULL, last_word = 0";

/**
 * Runs a step on the tables of a tenant. Returns null while another gateway writes them.
 *
 * @throws StorageError `corrupt` if the index has to be rebuilt
 */
export function runStep(request: StepRequest, { database, gateway, ...options }: RunStepOptions): Promise<StepResult | null> {
  const { tenantId } = request;
  return inTenant(database, tenantId, async (query, isRepeated) => {
    const [lock] = await query<{ isHeld: boolean }>(`SELECT pg_try_advisory_xact_lock(${INDEX_LOCK}) AS "isHeld"`);
    if (!lock?.isHeld) return null;
    const progress = (await query<Progress>(PROGRESS))[0] ?? (await query<Progress>(CREATE, [tenantId, FORMAT]))[0];
    if (progress === undefined) return NO_TENANT;
    if (progress.isReserved && progress.writer !== gateway) return null;
    // A newer format stays, or two versions would rebuild the index in turn during a rollout.
    if (progress.format < FORMAT) throw new StorageError("corrupt", `The search index has the outdated format ${progress.format}.`);
    // A step in between may have read entries that outdate the input.
    const input = progress.writer === gateway && !isRepeated ? request : { ...request, loaded: [], applied: [] };
    const skipped = request.isAwaited ? [] : await query<{ source: string }>(OWNED_ELSEWHERE, [tenantId, gateway]);
    const result = await step(input, {
      ...options,
      index: indexSql(query, tenantId),
      registry: registrySql(query, tenantId),
      writer: new PostgresWriter(query, progress),
      skipped: new Set(skipped.map(({ source }) => source)),
      hasRoom: true,
    });
    if (result.isSettled || (!result.hasMore && (await query(BEGUN)).length === 0)) await removeUnusedVectors(query);
    await query(END_STEP, [result.hasMore ? gateway : null, result.isSettled]);
    return result;
  });
}

/** Empties the index of a tenant. Texts that the next steps add again keep their vectors. */
export function discardIndex(database: Database, tenantId: string): Promise<null> {
  const discard = async (query: Query) => {
    await emptyIndex(query);
    await query("UPDATE tenant_search_vectors SET may_be_unused = true");
    await query(RESET, [FORMAT]);
    return null;
  };
  return inTenant(database, tenantId, discard, { answerMs: DELETE_MS });
}
