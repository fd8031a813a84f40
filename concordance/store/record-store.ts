import type { Change } from "./change.ts";
import type { RecordCursor } from "./packed-records.ts";

/** Number of a stored record. Reused after the record was removed. */
export type RecordId = number;

/** Chunks grow from the smallest to the largest size, so that a small store takes little memory. */
const SMALLEST_CHUNK = 1024;
const LARGEST_CHUNK = 2 ** 20;
/** Size from which a record gets its own chunk, so that little space stays unused at the end of chunks. */
const LARGE_RECORD = LARGEST_CHUNK / 8;
/** Records begin at multiples of this. Their places are numbers that consist of a chunk and an offset in these units. */
const ALIGNMENT = 8;
const CHUNK_UNITS = LARGEST_CHUNK / ALIGNMENT;
/** Number of unused chunks that are kept for new records. Otherwise they would be garbage until the next full collection. */
const SPARE_CHUNKS = 4;
/** Unused bytes that are tolerated, in addition to a part of the used ones, before records are moved together. */
const TOLERATED_WASTE = 2 * LARGEST_CHUNK;
const TOLERATED_SHARE = 1 / 4;

const OPS = ["set", "delete", "expire"] as const;
const SET = 0;

/*
 * Layout of a record: the fields at these offsets, then key, actor and value as UTF-8, with a byte between them. `VALUE_LENGTH` is the length in UTF-16 code
 * units, `REPLACED` is 1 if the key has a later change. `EXPIRES_AT` is -1 if the entry does not expire, `ID` is `REMOVED` if the
 * record was removed.
 */
const SIZE = 0;
const ID = 4;
const REVISION = 8;
const VERSION = 16;
const UPDATED_AT = 24;
const EXPIRES_AT = 32;
const POSITION = 40;
const NAMESPACE = 44;
const KEY_BYTES = 48;
const ACTOR_BYTES = 52;
const VALUE_BYTES = 56;
const VALUE_LENGTH = 60;
const OP = 64;
const REPLACED = 65;
const TEXTS = 66;
const REMOVED = 2 ** 32 - 1;

type TextLengths = Pick<RecordCursor, "keyBytes" | "actorBytes" | "valueBytes" | "valueLength">;

class Chunk {
  readonly bytes: Buffer;
  readonly fields: DataView;
  /** Offset after the last record. */
  end = 0;
  /** Total size of the records that were not removed. */
  used = 0;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
    this.fields = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }
}

/**
 * Keeps records in a few large buffers. As objects they would take twice the memory, and the garbage collector would visit each of
 * them again and again.
 */
export class RecordStore {
  readonly #chunks: (Chunk | null)[] = [];
  readonly #unusedChunks: number[] = [];
  readonly #spares: Buffer[] = [];
  /** Chunk and offset of each record. 32 bits would suffice for 32,768 chunks only. */
  #places = new Float64Array(64);
  #ids = 0;
  readonly #unusedIds: RecordId[] = [];
  readonly #namespaces: string[] = [];
  readonly #namespaceNumbers = new Map<string, number>();
  /** Number of the chunk that new records are written to. */
  #filling = -1;
  #heldBytes = 0;
  #usedBytes = 0;

  /** Size of the buffers that hold records. */
  get bytes(): number {
    return this.#heldBytes;
  }

  add(change: Change): RecordId {
    const { key, updatedBy } = change;
    const value = change.value ?? "";
    const [keyBytes, actorBytes, valueBytes] = [Buffer.byteLength(key), Buffer.byteLength(updatedBy), Buffer.byteLength(value)];
    const lengths = { keyBytes, actorBytes, valueBytes, valueLength: value.length };
    const id = this.#addFields(change, change.expiresAt ?? -1, lengths);
    const { bytes } = this.#chunkOf(id);
    const at = this.#offsetOf(id) + TEXTS;
    bytes.write(key, at);
    bytes.write(updatedBy, at + keyBytes + 1);
    bytes.write(value, at + keyBytes + actorBytes + 2);
    return id;
  }

  /** Adds the current record of a cursor. */
  addPacked(record: RecordCursor): RecordId {
    const id = this.#addFields(record, record.expiresAt, record);
    record.texts.copy(this.#chunkOf(id).bytes, this.#offsetOf(id) + TEXTS, record.keyAt, record.valueAt + record.valueBytes);
    return id;
  }

  read(id: RecordId): Change {
    const { bytes, fields } = this.#chunkOf(id);
    const at = this.#offsetOf(id);
    const actorAt = at + TEXTS + fields.getUint32(at + KEY_BYTES) + 1;
    const valueAt = actorAt + fields.getUint32(at + ACTOR_BYTES) + 1;
    const op = OPS[fields.getUint8(at + OP)] as Change["op"];
    return {
      op,
      namespace: this.namespaceOf(id),
      key: bytes.toString("utf8", at + TEXTS, actorAt - 1),
      value: op === "set" ? bytes.toString("utf8", valueAt, valueAt + fields.getUint32(at + VALUE_BYTES)) : null,
      version: fields.getFloat64(at + VERSION),
      revision: fields.getFloat64(at + REVISION),
      position: fields.getUint32(at + POSITION),
      updatedBy: bytes.toString("utf8", actorAt, valueAt - 1),
      updatedAt: fields.getFloat64(at + UPDATED_AT),
      expiresAt: this.expiresAtOf(id),
    };
  }

  /** Whether the record is an entry, not the removal of one. */
  isEntry(id: RecordId): boolean {
    return this.#chunkOf(id).fields.getUint8(this.#offsetOf(id) + OP) === SET;
  }

  /** Whether the key has a later change. */
  isReplaced(id: RecordId): boolean {
    return this.#chunkOf(id).fields.getUint8(this.#offsetOf(id) + REPLACED) === 1;
  }

  markReplaced(id: RecordId): void {
    this.#chunkOf(id).fields.setUint8(this.#offsetOf(id) + REPLACED, 1);
  }

  versionOf(id: RecordId): number {
    return this.#chunkOf(id).fields.getFloat64(this.#offsetOf(id) + VERSION);
  }

  revisionOf(id: RecordId): number {
    return this.#chunkOf(id).fields.getFloat64(this.#offsetOf(id) + REVISION);
  }

  positionOf(id: RecordId): number {
    return this.#chunkOf(id).fields.getUint32(this.#offsetOf(id) + POSITION);
  }

  /** Expiry time in Unix milliseconds, or null. */
  expiresAtOf(id: RecordId): number | null {
    const expiresAt = this.#chunkOf(id).fields.getFloat64(this.#offsetOf(id) + EXPIRES_AT);
    return expiresAt === -1 ? null : expiresAt;
  }

  /** Returns the same object for equal namespaces. */
  namespaceOf(id: RecordId): string {
    return this.#namespaces[this.#chunkOf(id).fields.getUint32(this.#offsetOf(id) + NAMESPACE)] as string;
  }

  /** Length of the value in UTF-16 code units; 0 without a value. */
  valueLengthOf(id: RecordId): number {
    return this.#chunkOf(id).fields.getUint32(this.#offsetOf(id) + VALUE_LENGTH);
  }

  remove(id: RecordId): void {
    const number = this.#chunkNumberOf(id);
    const chunk = this.#chunkOf(id);
    const at = this.#offsetOf(id);
    const size = chunk.fields.getUint32(at + SIZE);
    chunk.fields.setUint32(at + ID, REMOVED);
    chunk.used -= size;
    this.#usedBytes -= size;
    this.#unusedIds.push(id);
    if (chunk.used === 0) this.#clear(number);
    else if (this.#heldBytes - this.#usedBytes > TOLERATED_WASTE + this.#usedBytes * TOLERATED_SHARE) this.#moveTogether();
  }

  /** Adds a record without its texts. @param expiresAt -1 if the entry does not expire */
  #addFields(record: Omit<Change, "key" | "value" | "updatedBy" | "expiresAt">, expiresAt: number, lengths: TextLengths): RecordId {
    const { keyBytes, actorBytes, valueBytes, valueLength } = lengths;
    const id = this.#unusedIds.pop() ?? this.#newId();
    const { fields } = this.#reserve(id, TEXTS + keyBytes + actorBytes + valueBytes + 2);
    const at = this.#offsetOf(id);
    fields.setFloat64(at + REVISION, record.revision);
    fields.setFloat64(at + VERSION, record.version);
    fields.setFloat64(at + UPDATED_AT, record.updatedAt);
    fields.setFloat64(at + EXPIRES_AT, expiresAt);
    fields.setUint32(at + POSITION, record.position);
    fields.setUint32(at + NAMESPACE, this.#numberOf(record.namespace));
    fields.setUint32(at + KEY_BYTES, keyBytes);
    fields.setUint32(at + ACTOR_BYTES, actorBytes);
    fields.setUint32(at + VALUE_BYTES, valueBytes);
    fields.setUint32(at + VALUE_LENGTH, valueLength);
    fields.setUint8(at + OP, OPS.indexOf(record.op));
    fields.setUint8(at + REPLACED, 0);
    return id;
  }

  #chunkNumberOf(id: RecordId): number {
    return Math.floor((this.#places[id] as number) / CHUNK_UNITS);
  }

  #chunkOf(id: RecordId): Chunk {
    return this.#chunks[this.#chunkNumberOf(id)] as Chunk;
  }

  #offsetOf(id: RecordId): number {
    return ((this.#places[id] as number) % CHUNK_UNITS) * ALIGNMENT;
  }

  #newId(): RecordId {
    const id = this.#ids;
    this.#ids += 1;
    if (id === this.#places.length) {
      const places = new Float64Array(Math.ceil(id * 1.5));
      places.set(this.#places);
      this.#places = places;
    }
    return id;
  }

  #numberOf(namespace: string): number {
    let number = this.#namespaceNumbers.get(namespace);
    if (number === undefined) {
      number = this.#namespaces.push(namespace) - 1;
      this.#namespaceNumbers.set(namespace, number);
    }
    return number;
  }

  /** Reserves space for a record, and writes its size and ID. */
  #reserve(id: RecordId, length: number): Chunk {
    const size = Math.ceil(length / ALIGNMENT) * ALIGNMENT;
    const number = size >= LARGE_RECORD ? this.#addChunk(size) : this.#numberWithSpace(size);
    const chunk = this.#chunks[number] as Chunk;
    const at = chunk.end;
    chunk.end += size;
    chunk.used += size;
    this.#usedBytes += size;
    this.#places[id] = number * CHUNK_UNITS + at / ALIGNMENT;
    chunk.fields.setUint32(at + SIZE, size);
    chunk.fields.setUint32(at + ID, id);
    return chunk;
  }

  #numberWithSpace(size: number): number {
    const full = this.#filling;
    const chunk = this.#chunks[full];
    if (chunk == null || chunk.bytes.length - chunk.end < size) {
      this.#filling = this.#addChunk(Math.max(size, Math.min(LARGEST_CHUNK, Math.max(SMALLEST_CHUNK, this.#heldBytes))));
      if (chunk?.used === 0) this.#clear(full);
    }
    return this.#filling;
  }

  #addChunk(length: number): number {
    const number = this.#unusedChunks.pop() ?? this.#chunks.length;
    const spare = length === LARGEST_CHUNK ? this.#spares.pop() : undefined;
    this.#chunks[number] = new Chunk(spare ?? Buffer.allocUnsafeSlow(length));
    this.#heldBytes += length;
    return number;
  }

  /** Makes the space of a chunk without records available again. */
  #clear(number: number): void {
    const chunk = this.#chunks[number] as Chunk;
    if (number === this.#filling) {
      chunk.end = 0;
      return;
    }
    this.#chunks[number] = null;
    this.#unusedChunks.push(number);
    this.#heldBytes -= chunk.bytes.length;
    if (chunk.bytes.length === LARGEST_CHUNK && this.#spares.length < SPARE_CHUNKS) this.#spares.push(chunk.bytes);
  }

  /** Moves the records of the emptiest chunk to the one that is being filled. */
  #moveTogether(): void {
    let emptiest = -1;
    let least = 1;
    for (const [number, chunk] of this.#chunks.entries()) {
      if (chunk === null || number === this.#filling || chunk.used / chunk.bytes.length >= least) continue;
      least = chunk.used / chunk.bytes.length;
      emptiest = number;
    }
    const chunk = this.#chunks[emptiest];
    if (chunk == null) return;
    for (let at = 0; at < chunk.end; at += chunk.fields.getUint32(at + SIZE)) {
      const id = chunk.fields.getUint32(at + ID);
      if (id === REMOVED) continue;
      const size = chunk.fields.getUint32(at + SIZE);
      const { bytes } = this.#reserve(id, size);
      chunk.bytes.copy(bytes, this.#offsetOf(id), at, at + size);
      this.#usedBytes -= size;
    }
    this.#clear(emptiest);
  }
}
