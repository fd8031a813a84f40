import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { writeAt } from "../../core/util/files.ts";
import { detectMediaType, HEAD_BYTES } from "./media-type.ts";

/** Properties of a file that follow from its content. */
export interface ContentFacts {
  readonly mimeType: string;
  readonly size: number;
  readonly hash: string;
}

/** Determines size, hash and media type of content while it passes. */
export class ContentSummary {
  readonly #hash = createHash("sha256");
  #head = Buffer.alloc(0);
  /** Number of bytes so far. */
  size = 0;

  /** Reads a local file. */
  static async ofFile(path: string): Promise<ContentSummary> {
    const summary = new ContentSummary();
    for await (const piece of createReadStream(path, { highWaterMark: 1024 * 1024 })) summary.add(piece as Buffer);
    return summary;
  }

  add(piece: Uint8Array): void {
    this.size += piece.length;
    if (this.#head.length < HEAD_BYTES) this.#head = Buffer.concat([this.#head, piece.subarray(0, HEAD_BYTES - this.#head.length)]);
    this.#hash.update(piece);
  }

  /** Writes a piece to a file, and adds it. */
  async write(file: FileHandle, piece: Uint8Array): Promise<void> {
    await writeAt(file, piece, this.size);
    this.add(piece);
  }

  /** @param declared media type named by the client */
  facts(declared: string | undefined): ContentFacts {
    return { mimeType: detectMediaType(this.#head, declared), size: this.size, hash: this.#hash.copy().digest("hex") };
  }
}
