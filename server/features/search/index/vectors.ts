import type { OpenDatabase } from "../../../core/storage/database-pool.ts";
import { beginningOf } from "../text/words.ts";
import type { EmbeddedText, FindRequest, IndexCalls } from "./calls.ts";

/** Number of texts in a request to the model. */
const BATCH = 32;
/** Length of the beginning of a text that the model receives. */
const EMBEDDED_LENGTH = 2000;
/** Number of the newest documents that have a vector, because a search scans all of them. */
const MAX_VECTORS = 200_000;
/** Number of vectors that are selected by their signs, and then ordered exactly. */
const CANDIDATES = 200;
/** Cosine distance beyond which texts count as unrelated. */
const FARTHEST = 0.65;

const FIRST_KEPT = `(SELECT coalesce(max(id), 0) - ${MAX_VECTORS} FROM documents)`;
const WITHOUT_VECTOR = `
  SELECT id, trim(title || ' ' || substr(text, 1, ${EMBEDDED_LENGTH})) AS text FROM documents
  WHERE id > max((SELECT embedded FROM progress), ${FIRST_KEPT}) AND type NOT IN ('entry', 'setting') ORDER BY id LIMIT ${BATCH}`;
const NEAREST = `
  WITH candidates AS MATERIALIZED (
    SELECT id FROM signs WHERE length(bits) = length(@bits) ORDER BY vec_distance_hamming(vec_bit(bits), vec_bit(@bits)) LIMIT ${CANDIDATES})
  SELECT id FROM (
    SELECT id, CASE WHEN length(bytes) = length(@bytes) THEN vec_distance_cosine(vec_int8(bytes), vec_int8(@bytes)) END AS distance
    FROM candidates JOIN vectors USING (id))
  WHERE distance <= ${FARTHEST} ORDER BY distance, id DESC`;

/** Stores vectors, and returns the next texts that have none. Vectors of another model are removed. */
export function storeVectors(index: OpenDatabase, { model, vectors }: IndexCalls["embed"]["request"]): EmbeddedText[] {
  const isNewModel = index.statement("UPDATE progress SET model = ?, embedded = 0 WHERE model <> ?").run(model, model).changes > 0;
  for (const table of ["signs", "vectors"])
    index.statement(`DELETE FROM ${table} WHERE ${isNewModel ? "TRUE" : `id <= ${FIRST_KEPT}`}`).run();
  // In an index that was rebuilt meanwhile, the IDs mean other documents.
  for (const [id, vector] of isNewModel ? [] : vectors) {
    index.statement("UPDATE progress SET embedded = ?").run(id);
    if (vector === null) continue;
    const { bits, bytes } = quantize(vector);
    index.statement("INSERT OR REPLACE INTO signs SELECT id, ? FROM documents WHERE id = ?").run(bits, id);
    index.statement("INSERT OR REPLACE INTO vectors SELECT id, ? FROM documents WHERE id = ?").run(bytes, id);
  }
  const next = index.statement(WITHOUT_VECTOR).all() as EmbeddedText[];
  return next.map(({ id, text }) => ({ id, text: beginningOf(text, EMBEDDED_LENGTH) }));
}

/** Returns the IDs of the documents with a similar meaning, the nearest first. Requires the functions of `sqlite-vec`. */
export function findNearest(index: OpenDatabase, { model, vector }: NonNullable<FindRequest["meaning"]>): number[] {
  if (index.statement("SELECT model FROM progress").pluck().get() !== model) return [];
  return index.statement(NEAREST).pluck().all(quantize(vector)) as number[];
}

/** Reduces each dimension to its sign, and to a byte. The scale does not matter for the angle between vectors. */
function quantize(vector: readonly number[]): { bits: Buffer; bytes: Buffer } {
  const bits = Buffer.alloc(Math.ceil(vector.length / 64) * 8);
  const bytes = Buffer.alloc(vector.length);
  const largest = vector.reduce((most, value) => Math.max(most, Math.abs(value)), Number.MIN_VALUE);
  for (const [at, value] of vector.entries()) {
    if (value > 0) bits.writeUInt8(bits.readUInt8(at >> 3) | (1 << (at & 7)), at >> 3);
    bytes.writeInt8(Math.round((value / largest) * 127), at);
  }
  return { bits, bytes };
}
