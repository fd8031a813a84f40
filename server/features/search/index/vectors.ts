import { textPrefix } from "../text/words.ts";
import { type Document, searchedText } from "./document.ts";

/** The embedding of a text or query. */
export type Vector = readonly number[];

/** Number of texts in a request to the model. */
export const BATCH = 32;
/** Maximum time that the model may take for them, in ms. */
export const EMBEDDING_MS = 120_000;
/** Length of the first part of a text that the model receives. */
const EMBEDDED_LENGTH = 2000;
export const TYPES_WITHOUT_VECTOR: readonly Document["type"][] = ["entry", "setting", "tool_call", "file_change"];
/** Number of the newest documents of the other types that have a vector, because a search scans all of them. */
export const MAX_VECTORS = 200_000;
/** Number of vectors that are selected by their signs, and then ordered exactly. */
export const CANDIDATES = 200;
/** Share of the required similarity that is waived in the smallest index, because few texts rarely match by chance. */
const SMALL_INDEX_DISCOUNT = 0.25;

/** Returns the text that the model receives for a document; null if it gets no vector. Pure. */
export function embeddedTextOf({ type, title, text }: Pick<Document, "type" | "title" | "text">): string | null {
  if (TYPES_WITHOUT_VECTOR.includes(type)) return null;
  return textPrefix(`${title} ${textPrefix(searchedText({ type, text }), EMBEDDED_LENGTH)}`.trim(), EMBEDDED_LENGTH);
}

/** Returns the IDs of the candidates that are related to a query, the nearest first. Takes the bytes of `quantize`. Pure. */
export function nearestFirst(query: Buffer, minSimilarity: number, candidates: readonly { id: number; bytes: Buffer }[]): number[] {
  const signed = ({ buffer, byteOffset, length }: Buffer) => new Int8Array(buffer, byteOffset, length);
  const required = minSimilarity * (1 - SMALL_INDEX_DISCOUNT * (1 - candidates.length / CANDIDATES));
  return candidates
    .filter(({ bytes }) => bytes.length === query.length)
    .map(({ id, bytes }) => ({ id, similarity: cosine(signed(query), signed(bytes)) }))
    .filter(({ similarity }) => similarity >= required)
    .sort((one, other) => other.similarity - one.similarity || other.id - one.id)
    .map(({ id }) => id);
}

function cosine(one: Int8Array, other: Int8Array): number {
  return product(one, other) / Math.sqrt(product(one, one) * product(other, other));
}

/** Returns the dot product of two vectors of the same length. Pure. */
export function product(one: ArrayLike<number>, other: ArrayLike<number>): number {
  let sum = 0;
  for (let at = 0; at < one.length; at++) sum += (one[at] as number) * (other[at] as number);
  return sum;
}

/** Reduces each dimension to its sign, and to a byte. The scale does not matter for the angle between vectors. */
export function quantize(vector: Vector): { bits: Buffer; bytes: Buffer } {
  const bits = Buffer.alloc(Math.ceil(vector.length / 64) * 8);
  const bytes = Buffer.alloc(vector.length);
  const largest = vector.reduce((max, value) => Math.max(max, Math.abs(value)), Number.MIN_VALUE);
  for (const [at, value] of vector.entries()) {
    if (value > 0) bits.writeUInt8(bits.readUInt8(at >> 3) | (1 << (at & 7)), at >> 3);
    bytes.writeInt8(Math.round((value / largest) * 127), at);
  }
  return { bits, bytes };
}
