import type { EmbeddedText, IndexCalls, Meaning } from "../../features/search/index/calls.ts";
import type { StoredDocument } from "../../features/search/index/document.ts";
import {
  BATCH,
  CANDIDATES,
  EMBEDDING_MS,
  embeddedTextOf,
  MAX_VECTORS,
  nearestFirst,
  quantize,
} from "../../features/search/index/vectors.ts";
import type { Query } from "../database/database.ts";
import { fromStoredText } from "../registries/dialect.ts";
import { INDEX_LOCK } from "./index-tables.ts";

/** Condition on the progress. The vectors of a former model stay for a while, because gateways with both run during a rollout. */
export const HAS_OUTDATED_VECTORS = "model_changed_at < now() - interval '1 hour'";

/** Share by which the vectors may exceed their maximum number, so that `LAST_TOO_OLD`, which reads many documents, runs rarely. */
const SURPLUS = 0.05;
const LAST_TOO_OLD = "SELECT id FROM tenant_search_documents WHERE hash IS NOT NULL ORDER BY id DESC LIMIT 1 OFFSET $1";
const REMOVE_OLD = `
  DELETE FROM tenant_search_vectors AS vectors
  WHERE document <= $1 AND NOT may_be_unused
    AND (SELECT 1 FROM tenant_search_documents WHERE hash = vectors.hash AND id > $1 LIMIT 1) IS NULL`;
/** Stores no vector for a document that was removed meanwhile. */
const STORE = `
  INSERT INTO search_vectors (hash, model, document, signs, bytes)
  SELECT hash, $1, id, ($3::varbit[])[array_position($2::bigint[], id)], ($4::bytea[])[array_position($2::bigint[], id)]
  FROM tenant_search_documents WHERE id = ANY ($2) ON CONFLICT DO NOTHING`;
/** Returns no row while another gateway waits for the model. That one continues until no text is left. */
const POSITION = `
  SELECT CASE WHEN model = $2 THEN embedded ELSE 0 END AS embedded, last_document AS last,
    model = $2 AND ${HAS_OUTDATED_VECTORS} AS "hasOutdated"
  FROM tenant_search_progress
  WHERE embedder = $1 OR embedded_at < now() - interval '${EMBEDDING_MS} ms' OR NOT EXISTS (SELECT FROM beats WHERE gateway = embedder)`;
const WITHOUT_VECTOR = `
  SELECT id, hash, type, title, text FROM tenant_search_documents AS documents
  WHERE id > $2 AND hash IS NOT NULL AND (SELECT 1 FROM tenant_search_vectors WHERE hash = documents.hash AND model = $1) IS NULL
  ORDER BY id LIMIT ${BATCH}`;
const ADVANCE = `
  UPDATE tenant_search_progress SET embedder = $1, embedded_at = now(), model = $2, embedded = coalesce($3::bigint - 1, last_document),
    model_changed_at = CASE WHEN model NOT IN ('', $2) THEN now() WHEN NOT ${HAS_OUTDATED_VECTORS} THEN model_changed_at END`;
const REMOVE_UNUSED = `
  DELETE FROM tenant_search_vectors AS vectors
  WHERE may_be_unused AND (SELECT 1 FROM tenant_search_documents WHERE hash = vectors.hash LIMIT 1) IS NULL`;
/** The function of pgvector 0.7 and newer, if the role may call it. */
const PGVECTOR = `
  SELECT extnamespace::regnamespace || '.hamming_distance' AS name FROM pg_extension JOIN pg_proc ON pronamespace = extnamespace
  WHERE extname = 'vector' AND proname = 'hamming_distance'
    AND has_schema_privilege(extnamespace, 'USAGE') AND has_function_privilege(pg_proc.oid, 'EXECUTE')`;
const DISTANCE = "bit_count(signs # $2::varbit)";
/** Scans all signs of the tenant. An approximate index would find other texts than a single gateway does. */
const NEAREST = `
  SELECT id, (SELECT bytes FROM tenant_search_vectors WHERE hash = near.hash AND model = $1) AS bytes
  FROM (
    SELECT hash, ${DISTANCE} AS distance FROM tenant_search_vectors WHERE model = $1 AND length(signs) = length($2::varbit)
    ORDER BY distance, document LIMIT ${CANDIDATES}
  ) AS near, LATERAL (
    SELECT id FROM tenant_search_documents WHERE hash = near.hash ORDER BY id LIMIT ${CANDIDATES}
  ) AS documents
  ORDER BY distance, id LIMIT ${CANDIDATES}`;

/** Stores vectors in a transaction of a tenant. Returns the next texts that have none, and reserves them for a gateway. */
export async function storeVectors(
  query: Query,
  gateway: string,
  { model, vectors }: IndexCalls["embed"]["request"],
  maxVectors = MAX_VECTORS,
): Promise<EmbeddedText[]> {
  await query(`SELECT pg_advisory_xact_lock(${INDEX_LOCK})`);
  if (vectors.length > 0) {
    const stored = vectors.map(([, vector]) => (vector === null ? { signs: null, bytes: null } : toColumns(vector)));
    await query(STORE, [model, vectors.map(([id]) => id), stored.map(({ signs }) => signs), stored.map(({ bytes }) => bytes)]);
  }
  const [position] = await query<{ embedded: number; last: number; hasOutdated: boolean | null }>(POSITION, [gateway, model]);
  if (position === undefined) return [];
  if (position.hasOutdated) await query("DELETE FROM tenant_search_vectors WHERE model <> $1", [model]);
  const { embedded, last } = position;
  const beginsBacklog = vectors.length === 0 && last - embedded > maxVectors;
  const tooOld = beginsBacklog ? await removeOldVectors(query, maxVectors) : 0;
  const next = await query<Pick<StoredDocument, "id" | "type" | "title" | "text"> & { hash: string }>(WITHOUT_VECTOR, [
    model,
    Math.max(embedded, tooOld),
  ]);
  await query(ADVANCE, [next.length > 0 ? gateway : null, model, next[0]?.id ?? null]);
  const reached = next[0] === undefined ? last : next[0].id - 1;
  const blockOf = (id: number) => Math.floor(id / (SURPLUS * maxVectors));
  if (!beginsBacklog && last > maxVectors && blockOf(reached) > blockOf(embedded)) await removeOldVectors(query, maxVectors);
  return next
    .filter((document) => next.find(({ hash }) => hash === document.hash) === document)
    .map(({ id, type, title, text }) => ({
      id,
      text: embeddedTextOf({ type, title: fromStoredText(title), text: fromStoredText(text) }) ?? "",
    }));
}

/** Keeps only the vectors of the newest texts. Returns the ID of the last document that is too old; 0 if there is none. */
async function removeOldVectors(query: Query, maxVectors: number): Promise<number> {
  const [tooOld] = await query<{ id: number }>(LAST_TOO_OLD, [maxVectors]);
  if (tooOld !== undefined) await query(REMOVE_OLD, [tooOld.id]);
  return tooOld?.id ?? 0;
}

/** Removes the vectors of removed texts. Call it after the last step, so that a text that is only indexed again keeps its vector. */
export async function removeUnusedVectors(query: Query): Promise<void> {
  await query(REMOVE_UNUSED);
  await query("UPDATE tenant_search_vectors SET may_be_unused = false WHERE may_be_unused");
}

/** Returns the IDs of the documents with a similar meaning, the nearest first. */
export async function findNearest(query: Query, { model, vector, minSimilarity }: Meaning): Promise<number[]> {
  const { signs, bytes } = toColumns(vector);
  const [pgvector] = await query<{ name: string }>(PGVECTOR);
  const sql = pgvector === undefined ? NEAREST : NEAREST.replace(DISTANCE, () => `${pgvector.name}(signs, $2::varbit)`);
  return nearestFirst(bytes, minSimilarity, await query(sql, [model, signs]));
}

function toColumns(vector: readonly number[]): { signs: string; bytes: Buffer } {
  const { bits, bytes } = quantize(vector);
  return { signs: `x${bits.toString("hex")}`, bytes };
}
