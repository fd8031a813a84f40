import { createHash, randomUUID } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readlink, rename, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { syncUpTo } from "../../../core/util/files.ts";
import type { OpenFile } from "../open-file.ts";
import { type EntryOptions, nullIfMissing, nullIfOutside, openInFolder, openInside, withEntry } from "../workspace-path.ts";

/** Maximum size of a file that is read into memory, in bytes. Larger ones are streamed. */
const WHOLE_BYTES = 256 * 1024;

/** Size and SHA-256 hash of the content of a file. */
export interface Content {
  size: number;
  hash: string;
}

/** A content with its mode, unless that was not recorded. */
export interface Version extends Content {
  mode?: FileMode;
}

/** An open file, or the target of a link. */
export type OpenVersion = Pick<OpenFile, "size" | "mode" | "read" | "pieces" | "close">;

/** Opens a file or link of a workspace in order to store a version of it. Follows no link. Otherwise like `openContent`. */
export async function openVersion(workspace: string, path: string): Promise<OpenVersion | null> {
  const file = await openContent(workspace, path, { follows: "none" });
  if (file !== null) return file;
  const target = await withEntry(workspace, path, { follows: "none" }, async ({ folder, location, facts }) => {
    // It may have been replaced meanwhile.
    const read = facts?.isSymbolicLink() ? await readlink(location, "buffer").catch(() => null) : null;
    if (read !== null) folder.assertInPlace();
    return read;
  }).catch((error: NodeJS.ErrnoException) => (error instanceof GatewayError ? nullIfOutside(error) : nullIfMissing(error)));
  if (target === null) return null;
  return {
    size: target.length,
    mode: "link",
    read: async () => target,
    pieces: async function* () {
      yield target;
    },
    close: async () => undefined,
  };
}

/** Like `openVersion` for each of some paths that a listing has just found, but opens their folders only once. */
export function openVersions(workspace: string, paths: readonly string[]): Promise<OpenVersion | null>[] {
  const folders = new Map([...Map.groupBy(paths, (path) => dirname(path))].map(([at, group]) => [at, openSiblings(workspace, group)]));
  return paths.map(async (path) => (await folders.get(dirname(path)))?.get(path) ?? openVersion(workspace, path));
}

/** Opens the files of one folder, by path. Leaves links and all failures to `openVersion`. */
async function openSiblings(workspace: string, paths: readonly string[]): Promise<Map<string, OpenFile>> {
  const files = new Map<string, OpenFile>();
  await withEntry(workspace, paths[0] ?? "", { follows: "none" }, ({ folder }) =>
    Promise.allSettled(
      paths.map(async (path) => {
        const file = await openInFolder(folder, basename(path));
        if (file?.isTooSparse) await file.close();
        else if (file !== null) files.set(path, file);
      }),
    ),
  ).catch(() => undefined);
  return files;
}

/** Opens a workspace file in order to read all of it. Returns null if it is missing, outside, unreadable, or too sparse for that. */
export async function openContent(workspace: string, path: string, options?: Pick<EntryOptions, "follows">): Promise<OpenFile | null> {
  const file = await openInside(workspace, path, options).catch(nullIfOutside);
  if (!file?.isTooSparse) return file;
  await file.close();
  return null;
}

/** Returns the hash of the content of an open file, and closes it. */
export async function hashContent(file: OpenVersion): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of file.pieces()) hash.update(chunk);
  return hash.digest("hex");
}

/** Stores the file versions of a session by the hash of their content. */
export class VersionBlobs {
  readonly #layout: Layout;
  readonly #sessionId: string;

  constructor(layout: Layout, sessionId: string) {
    this.#layout = layout;
    this.#sessionId = sessionId;
  }

  /**
   * Stores the content of an open file, and closes it. If the file exceeds `iterationBytes` or has the known hash, only its size and hash are
   * computed.
   */
  async keep(file: OpenVersion, knownHash?: string): Promise<Required<Version>> {
    try {
      const kept = file.size <= WHOLE_BYTES ? this.keepBytes(await file.read(WHOLE_BYTES), knownHash) : this.#copy(file, knownHash);
      return { ...(await kept), mode: file.mode };
    } finally {
      await file.close();
    }
  }

  /** Stores a content, unless it has the known hash. */
  async keepBytes(bytes: Buffer, knownHash?: string): Promise<Content> {
    const hash = createHash("sha256").update(bytes).digest("hex");
    if (hash !== knownHash && !(await this.#has(hash, bytes.length))) {
      await this.#throughTemporary(async (temporary) => {
        await writeFile(temporary, bytes, { flag: "wx" });
        return hash;
      });
    }
    return { size: bytes.length, hash };
  }

  /** Waits until a version is on the disk, if it is stored. */
  sync(hash: string): Promise<void> {
    return syncUpTo(this.#layout.blob(this.#sessionId, hash), this.#layout.files);
  }

  async #copy(file: OpenVersion, knownHash: string | undefined): Promise<Content> {
    const hash = createHash("sha256");
    let size = 0;
    const isTooLarge = file.size > LIMITS.iterationBytes;
    async function* measured(): AsyncGenerator<Buffer> {
      for await (const chunk of file.pieces()) {
        hash.update(chunk);
        size += chunk.length;
        if (!isTooLarge) yield chunk;
      }
    }
    let digest = "";
    await this.#throughTemporary(async (temporary) => {
      // Create the folder first: a retry could not read the source again.
      await mkdir(dirname(temporary), { recursive: true });
      await pipeline(measured(), createWriteStream(temporary, { flags: "wx" }));
      digest = hash.digest("hex");
      return isTooLarge || digest === knownHash || (await this.#has(digest, size)) ? null : digest;
    });
    return { size, hash: digest };
  }

  /**
   * Calls `write` with the path of a temporary file, and then moves the file to the path of the returned hash. Removes it if `write`
   * returns null.
   */
  async #throughTemporary(write: (path: string) => Promise<string | null>): Promise<void> {
    const temporary = join(this.#layout.session(this.#sessionId), "blobs", `${randomUUID()}.tmp`);
    let isPlaced = false;
    try {
      const hash = await withFolder(temporary, () => write(temporary));
      if (hash === null) return;
      const blob = this.#layout.blob(this.#sessionId, hash);
      await withFolder(blob, () => rename(temporary, blob));
      isPlaced = true;
    } finally {
      if (!isPlaced) await rm(temporary, { force: true });
    }
  }

  /** Compares the size, because a power cut can leave a version truncated. */
  async #has(hash: string, size: number): Promise<boolean> {
    return (await stat(this.#layout.blob(this.#sessionId, hash)).catch(nullIfMissing))?.size === size;
  }
}

/** Runs a function. If the folder of the path is missing, creates it and runs the function again. */
async function withFolder<T>(path: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    await mkdir(dirname(path), { recursive: true });
    return work();
  }
}
