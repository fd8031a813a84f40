import { hash } from "node:crypto";
import { promisify } from "node:util";
import { zstdDecompress } from "node:zlib";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { type Frame, type IndexLine, Manifest, type Segment } from "./manifest.ts";

/** Number of requests that run at a time. */
const READ_AHEAD = 8;

const decompress = promisify(zstdDecompress);

/** The bucket responds, but lacks content of a session. */
export class DamagedFilesError extends GatewayError {
  constructor(object: string) {
    super(
      "OBJECTS_UNAVAILABLE",
      `The session's files need the object ${object}, which is missing or damaged. Ask the operator to restore it.`,
    );
  }
}

/** Reads the segments of a tenant. Methods throw GatewayError OBJECTS_UNAVAILABLE, which may be a `DamagedFilesError`. */
export class SegmentReader {
  readonly #objects: Pick<ObjectStore, "open">;
  readonly #tenantId: string;

  constructor(objects: Pick<ObjectStore, "open">, tenantId: string) {
    this.#objects = objects;
    this.#tenantId = tenantId;
  }

  async manifest(segments: readonly Segment[]): Promise<Manifest> {
    const manifest = new Manifest();
    const wanted = segments.flatMap((segment) => segment.index.map((frame) => ({ segment, frame })));
    for await (const [{ segment, frame }, content] of this.frames(wanted)) {
      for (const line of content.toString().split("\n").slice(0, -1)) {
        manifest.apply(JSON.parse(line) as IndexLine);
        await yieldIfBusy();
      }
      if (frame === segment.index.at(-1)) manifest.segments.push(segment);
    }
    return manifest;
  }

  /** Yields the verified content of frames, in order. */
  async *frames<Wanted extends { segment: Segment; frame: Frame }>(wanted: readonly Wanted[]): AsyncGenerator<[Wanted, Buffer]> {
    for (let at = 0; at < wanted.length; at += READ_AHEAD) {
      const read = async (one: Wanted): Promise<[Wanted, Buffer]> => [one, await this.#read(one.segment, one.frame)];
      yield* await Promise.all(wanted.slice(at, at + READ_AHEAD).map(read));
    }
  }

  async #read(segment: Segment, frame: Frame): Promise<Buffer> {
    const pieces = await this.#objects.open(this.#tenantId, segment.hash, { range: { first: frame.at, last: frame.at + frame.bytes - 1 } });
    const bytes = Buffer.concat(await Array.fromAsync(pieces ?? []));
    if (hash("sha256", bytes, "base64") !== frame.hash) throw new DamagedFilesError(segment.hash);
    return decompress(bytes, { chunkSize: 256 * 1024 });
  }
}
