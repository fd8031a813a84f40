import { createHash, hash, randomBytes } from "node:crypto";
import { appendFile } from "node:fs/promises";
import { isDeepStrictEqual, promisify } from "node:util";
import { zstdCompress } from "node:zlib";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { cutChunks } from "./chunks.ts";
import type { Entry, Frame, IndexLine, Manifest, Run, Segment } from "./manifest.ts";

/** Size of a frame before compression, in bytes. */
const FRAME_BYTES = 1024 * 1024;
/** Position in a file, and number of chunks of a session, from which chunks are coarse. Each takes about 100 bytes of memory. */
const FINE = { bytes: 16 * 1024 * 1024, chunks: 250_000 };
const KEY_BYTES = 18;

const compress = promisify(zstdCompress);

/** Writes the next segment of a manifest to a file, and applies it to the manifest. */
export class SegmentWriter {
  readonly #manifest: Manifest;
  readonly #file: string;
  readonly #hash = createHash("sha256");
  readonly #lines: IndexLine[] = [];
  #pending: Buffer[] = [];
  #pendingBytes = 0;
  #bytes = 0;

  constructor(manifest: Manifest, file: string) {
    this.#manifest = manifest;
    this.#file = file;
  }

  /** Adds the chunks of a file that no segment has. */
  async addContent(pieces: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<Run[]> {
    const runs: Run[] = [];
    let [rest, position]: [Buffer, number] = [Buffer.alloc(0), 0];
    for await (const piece of pieces) {
      const cut = cutChunks(Buffer.concat([rest, piece]), position >= FINE.bytes || this.#manifest.numbers.size >= FINE.chunks);
      for (const chunk of cut.chunks) await this.#addChunk(chunk, runs);
      [rest, position] = [cut.rest, position + piece.length];
    }
    if (rest.length > 0) await this.#addChunk(rest, runs);
    return runs;
  }

  /** Returns whether that has changed the manifest. */
  setEntry(path: string, entry: Entry | null): boolean {
    if (isDeepStrictEqual(this.#manifest.entries.get(path) ?? null, entry)) return false;
    this.#add(["entry", path, entry]);
    return true;
  }

  /** Returns null if nothing has changed. */
  async finish(): Promise<Segment | null> {
    if (this.#lines.length === 0) return null;
    if (this.#pendingBytes > 0) this.#add(["frame", await this.#flush()]);
    const index: Frame[] = [];
    for (const line of this.#lines) {
      await yieldIfBusy();
      if (this.#fill(Buffer.from(`${JSON.stringify(line)}\n`)) || line === this.#lines.at(-1)) index.push(await this.#flush());
    }
    // No two segments are the same object, so that removing one never affects another.
    await this.#append(randomBytes(16));
    const segment = { hash: this.#hash.digest("hex"), bytes: this.#bytes, index };
    this.#manifest.segments.push(segment);
    return segment;
  }

  async #addChunk(chunk: Buffer, runs: Run[]): Promise<void> {
    const { numbers } = this.#manifest;
    const key = hash("sha256", chunk, "buffer").toString("base64", 0, KEY_BYTES);
    const [number, last] = [numbers.get(key) ?? numbers.size, runs.at(-1)];
    if (last !== undefined && last[0] + last[1] === number) last[1]++;
    else runs.push([number, 1]);
    if (number === numbers.size) {
      this.#add(["chunk", key, chunk.length]);
      if (this.#fill(Buffer.from(chunk))) this.#add(["frame", await this.#flush()]);
    }
    await yieldIfBusy();
  }

  #add(line: IndexLine): void {
    this.#lines.push(line);
    this.#manifest.apply(line);
  }

  /** Returns whether the frame is full. */
  #fill(bytes: Buffer): boolean {
    this.#pending.push(bytes);
    this.#pendingBytes += bytes.length;
    return this.#pendingBytes >= FRAME_BYTES;
  }

  async #flush(): Promise<Frame> {
    const [at, bytes] = [this.#bytes, await compress(Buffer.concat(this.#pending))];
    [this.#pending, this.#pendingBytes] = [[], 0];
    await this.#append(bytes);
    return { at, bytes: bytes.length, hash: hash("sha256", bytes, "base64") };
  }

  #append(bytes: Buffer): Promise<void> {
    this.#hash.update(bytes);
    this.#bytes += bytes.length;
    return appendFile(this.#file, bytes, { mode: 0o600 });
  }
}
