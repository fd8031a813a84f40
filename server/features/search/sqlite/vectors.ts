import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import type { EmbeddedText, IndexCalls, Meaning } from "../index/calls.ts";
import type { StoredDocument } from "../index/document.ts";
import { BATCH, CANDIDATES, embeddedTextOf, MAX_VECTORS, nearestFirst, quantize, TYPES_WITHOUT_VECTOR } from "../index/vectors.ts";
import { dropKeptVectors } from "./kept-vectors.ts";

/** Condition on documents. */
const GETS_VECTOR = `type NOT IN ('${TYPES_WITHOUT_VECTOR.join("', '")}')`;
const LAST_TOO_OLD = `SELECT id FROM stored_documents WHERE ${GETS_VECTOR} ORDER BY id DESC LIMIT 1 OFFSET ?`;
const WITHOUT_VECTOR = `
  SELECT id, type, title, text FROM stored_documents
  WHERE id > max((SELECT embedded FROM progress), ?) AND ${GETS_VECTOR}
    AND id NOT IN (SELECT id FROM signs) ORDER BY id LIMIT ${BATCH}`;
const NEAREST = `
  WITH candidates AS MATERIALIZED (
    SELECT id FROM signs WHERE length(bits) = length(@bits) ORDER BY vec_distance_hamming(vec_bit(bits), vec_bit(@bits)), id LIMIT ${CANDIDATES})
  SELECT id, bytes FROM candidates JOIN vectors USING (id)`;

/** Stores vectors, and returns the next texts that have none. Vectors of another model are removed. */
export function storeVectors(
  index: OpenDatabase,
  { model, vectors }: IndexCalls["embed"]["request"],
  maxVectors = MAX_VECTORS,
): EmbeddedText[] {
  // Without a model, it would only take space.
  index.execute(`CREATE INDEX IF NOT EXISTS documents_with_vector ON stored_documents (id) WHERE ${GETS_VECTOR}`);
  const isNewModel = index.statement("UPDATE progress SET model = ?, embedded = 0 WHERE model <> ?").run(model, model).changes > 0;
  const isRebuilt = index.statement("UPDATE progress SET embedded = 0 WHERE embedded < 0").run().changes > 0;
  if (isNewModel) dropKeptVectors(index);
  const tooOld = index.statement(LAST_TOO_OLD).pluck().get(maxVectors) ?? 0;
  for (const table of ["signs", "vectors"])
    index.statement(`DELETE FROM ${table} WHERE id <= ?`).run(isNewModel ? Number.MAX_SAFE_INTEGER : tooOld);
  // In an index that was rebuilt meanwhile, the IDs mean other documents.
  for (const [id, vector] of isNewModel || isRebuilt ? [] : vectors) {
    index.statement("UPDATE progress SET embedded = ?").run(id);
    if (vector === null) continue;
    const { bits, bytes } = quantize(vector);
    index.statement("INSERT OR REPLACE INTO signs SELECT id, ? FROM documents WHERE id = ?").run(bits, id);
    index.statement("INSERT OR REPLACE INTO vectors SELECT id, ? FROM documents WHERE id = ?").run(bytes, id);
  }
  const next = index.statement(WITHOUT_VECTOR).all(tooOld) as Pick<StoredDocument, "id" | "type" | "title" | "text">[];
  if (next.length === 0) index.statement("UPDATE progress SET embedded = (SELECT coalesce(max(id), 0) FROM stored_documents)").run();
  return next.map((document) => ({ id: document.id, text: embeddedTextOf(document) ?? "" }));
}

/** Returns the IDs of the documents with a similar meaning, the nearest first. Requires the functions of `sqlite-vec`. */
export function findNearest(index: OpenDatabase, { model, vector, minSimilarity }: Meaning): number[] {
  if (index.statement("SELECT model FROM progress").pluck().get() !== model) return [];
  const { bits, bytes } = quantize(vector);
  return nearestFirst(bytes, minSimilarity, index.statement(NEAREST).all({ bits }) as { id: number; bytes: Buffer }[]);
}
