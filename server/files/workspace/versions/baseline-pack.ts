import { createHash } from "node:crypto";
import { constants } from "node:fs";
import { copyFile, type FileHandle, mkdir, open, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { sha256 } from "../../../core/util/files.ts";
import { nullIfMissing } from "../workspace-path.ts";
import { type OpenVersion, type Version, WHOLE_BYTES } from "./version-blobs.ts";

/** Number of files that are read concurrently. */
const CONCURRENCY = 16;

/** A file version in a pack. */
export interface PackedVersion extends Version {
  /** Position of the content in the pack; null if the pack lacks it. `VersionBlobs` may have it then. */
  readonly offset: number | null;
}

/** An entry in the index of a pack. */
export interface PackEntry extends PackedVersion {
  readonly iteration: number;
  readonly deleted: boolean;
  readonly stamp: string | null;
}

/** Size of the files after which `add` stops. A command can create terabytes of holes or hard links at no cost. */
export const MAX_READ_BYTES = 8 * LIMITS.turnVersionBytes;

/** Parameters of `BaselinePack.add`. */
export interface AddOptions {
  /** Opens files for reading; null for each one for which that is impossible. */
  openFiles: (paths: readonly string[]) => Promise<OpenVersion | null>[];
  /** Whether a file still has the content that is known of it. */
  isKnown: (path: string, version: Omit<Version, "size">) => boolean;
  /** Once aborted, the remaining files are skipped. */
  stop: AbortSignal;
}

/**
 * Stores the versions of files that no event has reported, all in one file. When a turn changes such a file, `NewestVersions` copies the
 * version to the reported ones.
 */
export class BaselinePack {
  readonly #content: string;
  readonly #index: string;

  constructor(layout: Layout, sessionId: string) {
    this.#content = join(layout.baseline(sessionId), "content");
    this.#index = join(layout.baseline(sessionId), "index.json");
  }

  /** Reads the index, by path. */
  async readIndex(): Promise<Map<string, PackEntry>> {
    const text = await readFile(this.#index, "utf8").catch(nullIfMissing);
    return new Map(text === null ? [] : (JSON.parse(text) as [string, PackEntry][]));
  }

  /** Replaces the index. Content that it no longer names stays in the pack. */
  async writeIndex(entries: readonly (readonly [path: string, entry: PackEntry])[]): Promise<void> {
    await mkdir(dirname(this.#index), { recursive: true });
    await replaceFile(this.#index, JSON.stringify(entries));
  }

  /** Copies the content to the pack of another session, with an index that was read before. */
  async copyTo(other: BaselinePack, index: ReadonlyMap<string, PackEntry>): Promise<void> {
    await other.writeIndex([...index]);
    await copyFile(this.#content, other.#content, constants.COPYFILE_FICLONE).catch(nullIfMissing);
  }

  /**
   * Adds the content of files, and returns their versions by path. Skips files that cannot be opened. Of a file above `iterationBytes`,
   * and of all files after the first `turnVersionBytes`, only size and hash are computed. Skips the files after `MAX_READ_BYTES`.
   */
  async add(paths: readonly string[], { openFiles, isKnown, stop }: AddOptions): Promise<Map<string, PackedVersion>> {
    const added = new Map<string, PackedVersion>();
    if (paths.length === 0) return added;
    await mkdir(dirname(this.#content), { recursive: true });
    const pack = await open(this.#content, "a");
    try {
      const start = (await pack.stat()).size;
      let end = start;
      let readBytes = 0;
      for (let at = 0; at < paths.length && !stop.aborted && readBytes <= MAX_READ_BYTES; at += CONCURRENCY) {
        const batch = paths.slice(at, at + CONCURRENCY);
        const contents = await Promise.allSettled(openFiles(batch).map(async (file) => readSmall(await file)));
        const unwritten: Buffer[] = [];
        const flush = () => pack.appendFile(Buffer.concat(unwritten.splice(0)));
        try {
          for (const [index, path] of batch.entries()) {
            const result = contents[index];
            if (result?.status === "rejected") throw result.reason;
            if (!result?.value) continue;
            const { content, mode } = result.value;
            const hasSpace = end - start < LIMITS.turnVersionBytes;
            let version: PackedVersion;
            if (Buffer.isBuffer(content)) {
              version = { size: content.length, hash: sha256(content), offset: hasSpace ? end : null };
              if (isKnown(path, { hash: version.hash, mode })) continue;
              if (hasSpace) unwritten.push(content);
            } else {
              await flush();
              version = await append(pack, end, content, hasSpace);
            }
            readBytes += Buffer.isBuffer(content) ? content.length : content.size;
            added.set(path, { ...version, mode });
            if (version.offset !== null) end += version.size;
          }
          await flush();
        } finally {
          for (const result of contents) if (result.status === "fulfilled") await result.value?.close();
        }
      }
    } finally {
      await pack.close();
    }
    return added;
  }

  /** Reads a version; null if its content is not stored. */
  async read({ offset, size }: PackedVersion): Promise<Buffer | null> {
    const pack = offset === null ? null : await open(this.#content).catch(nullIfMissing);
    if (pack === null) return null;
    try {
      const { buffer, bytesRead } = await pack.read({ buffer: Buffer.alloc(size), position: offset });
      return bytesRead === size ? buffer : null;
    } finally {
      await pack.close();
    }
  }
}

/** Reads a small file and closes it. Returns a large one as it is. */
async function readSmall(file: OpenVersion | null) {
  if (file === null) return null;
  return { content: file.size > WHOLE_BYTES ? file : await file.read(WHOLE_BYTES), mode: file.mode, close: () => file.close() };
}

/** Writes a large file to the end of a pack, and closes it. */
async function append(pack: FileHandle, end: number, content: OpenVersion, hasSpace: boolean): Promise<PackedVersion> {
  const isStored = hasSpace && content.size <= LIMITS.iterationBytes;
  const hash = createHash("sha256");
  let size = 0;
  for await (const chunk of content.pieces()) {
    hash.update(chunk);
    size += chunk.length;
    if (isStored) await pack.appendFile(chunk);
  }
  return { size, hash: hash.digest("hex"), offset: isStored ? end : null };
}
