import { createHash, randomUUID } from "node:crypto";
import { constants, createWriteStream, existsSync } from "node:fs";
import { appendFile, copyFile, link, mkdir, open, readFile, readlink, rename, rm, stat, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileMode } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { namesIn, syncUpTo } from "../../../core/util/files.ts";
import type { OpenFile } from "../open-file.ts";
import { type EntryOptions, nullIfMissing, nullIfOutside, openInFolder, openInside, withEntry } from "../workspace-path.ts";

/** Maximum size of a file that is read into memory, in bytes. Larger ones are streamed. */
export const WHOLE_BYTES = 256 * 1024;
/** An entry of the file `objects`: the hash of a version, and the git object that has its content. */
const OBJECT_ENTRY = /^([0-9a-f]{64}) ([0-9a-f]{40})$/gm;

/** Size and SHA-256 hash of the content of a file. */
export interface Content {
  size: number;
  hash: string;
}

/** A content with its mode, unless that was not recorded. */
export interface Version extends Content {
  mode?: FileMode;
}

/** The git objects of the checkpoints of a session. */
export interface StoredObjects {
  /** Passes the content of objects to a function, which has to read all of it. Skips missing objects. */
  read(objects: readonly string[], use: (index: number, pieces: AsyncIterable<Buffer>, size: number) => Promise<void>): Promise<void>;
  /** Returns the file in which the checkpoints have the content of a Git LFS pointer, if they have it. */
  lfsFile(hash: string): string;
}

/** Parameters of `VersionBlobs.keepFile`. */
export interface KeepOptions {
  /** Hash of the version that the file had before. */
  readonly last: string | undefined;
  /** ID of the object that the newest checkpoint has for the file. */
  readonly object: string | undefined;
}

/** An open file, or the target of a symlink. */
export type OpenVersion = Pick<OpenFile, "size" | "mode" | "read" | "pieces" | "close">;

/** Opens a file or symlink of a workspace in order to store a version of it. Follows no symlink. Otherwise like `openContent`. */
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

/** Opens the files of one folder, by path. Leaves symlinks and all failures to `openVersion`. */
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
  return (await measure(file, false)).version.hash;
}

/** Returns the version of a file or symlink without storing it; null if it cannot be opened. */
export async function measureFile(workspace: string, path: string): Promise<Required<Version> | null> {
  const file = await openVersion(workspace, path);
  return file && (await measure(file, false)).version;
}

/**
 * Stores the file versions of a session by the hash of their content, each in one of three forms: as a file, as a reference to an object of
 * the checkpoints, or as a list of pieces, which the versions of a large file share.
 */
export class VersionBlobs {
  readonly #layout: Layout;
  readonly #sessionId: string;
  readonly #objects: StoredObjects;

  constructor(layout: Layout, sessionId: string, objects: StoredObjects) {
    this.#layout = layout;
    this.#sessionId = sessionId;
    this.#objects = objects;
  }

  /** Stores a file or symlink of a workspace in the form that takes the least space. Returns null if it cannot be opened. */
  async keepFile(workspace: string, path: string, { last, object }: KeepOptions): Promise<Required<Version> | null> {
    let file = await openVersion(workspace, path);
    if (file === null) return null;
    const isLarge = file.size > WHOLE_BYTES;
    if (object !== undefined || (isLarge && last !== undefined)) {
      const measured = await measure(file, object !== undefined);
      const { version } = measured;
      if (version.hash === last || version.size > LIMITS.iterationBytes) return version;
      if (object !== undefined && measured.object === object) return this.refer([[version.hash, object]]).then(() => version);
      if (object !== undefined && (await this.shareLfsContent(version.hash))) return version;
      file = await openVersion(workspace, path);
      if (file === null) return null;
    }
    return isLarge && file.size <= LIMITS.iterationBytes ? this.#keepPieces(file) : this.keep(file, last);
  }

  /** Records that objects of the checkpoints have the content of versions. */
  async refer(entries: readonly (readonly [hash: string, object: string])[]): Promise<void> {
    const file = this.#pathIn("objects");
    // An entry starts with the line feed, because a power cut can leave the one before it incomplete.
    if (entries.length > 0) await withFolder(file, () => appendFile(file, entries.map((entry) => `\n${entry.join(" ")}`).join("")));
  }

  /** Makes content of Git LFS that the checkpoints have a version, by a hard link. Returns false if that is impossible. */
  async shareLfsContent(hash: string): Promise<boolean> {
    const [source, blob] = [this.#objects.lfsFile(hash), this.fileOf(hash)];
    if (existsSync(source)) await withFolder(blob, () => link(source, blob)).catch(() => undefined);
    return existsSync(blob);
  }

  /** Returns the path of a version that is stored as a file. */
  fileOf(hash: string): string {
    return this.#layout.blob(this.#sessionId, hash);
  }

  /** Returns the IDs of the objects that versions refer to, by hash. */
  async references(): Promise<Map<string, string>> {
    const text = (await readFile(this.#pathIn("objects"), "latin1").catch(nullIfMissing)) ?? "";
    return new Map([...text.matchAll(OBJECT_ENTRY)].map(([, hash = "", object = ""]) => [hash, object]));
  }

  /** Lists the versions that need no object of the checkpoints, by hash, each with the files that make up its content. */
  async storedFiles(): Promise<Map<string, string[]>> {
    const versions = new Map<string, string[]>();
    if (!existsSync(this.#pathIn())) return versions;
    const hashesIn = async (folder: string) => (await namesIn(this.#pathIn(folder))).filter((name) => isHash(name));
    for (const hash of await hashesIn("lists")) {
      const pieces = await this.#piecesOf(hash);
      if (pieces?.every((piece) => existsSync(piece))) versions.set(hash, pieces);
    }
    for (const folder of (await namesIn(this.#pathIn())).filter((name) => name.length === 2)) {
      for (const hash of await hashesIn(folder)) versions.set(hash, [this.#pathIn(folder, hash)]);
    }
    return versions;
  }

  /** Returns those of some hashes whose content is stored. */
  async stored(hashes: Iterable<string>): Promise<Set<string>> {
    const references = await this.references();
    const stored = new Set<string>();
    for (const hash of new Set(hashes)) {
      if (references.has(hash) || (await exists(this.fileOf(hash))) || (await exists(this.#listOf(hash)))) stored.add(hash);
    }
    return stored;
  }

  /**
   * Returns the path of a file with the content of each stored version, by hash.
   *
   * @param folder receives the versions that are not stored as files; created if necessary
   */
  async extract(hashes: Iterable<string>, folder: string): Promise<Map<string, string>> {
    const paths = new Map<string, string>();
    const write = async (hash: string, pieces: AsyncIterable<Buffer>) => {
      await mkdir(folder, { recursive: true });
      await pipeline(pieces, createWriteStream(join(folder, hash)));
      paths.set(hash, join(folder, hash));
    };
    const others: string[] = [];
    for (const hash of new Set(hashes)) {
      const list = await this.#piecesOf(hash);
      if (await exists(this.fileOf(hash))) paths.set(hash, this.fileOf(hash));
      else if (list === null) others.push(hash);
      else await write(hash, readFiles(list)).catch(nullIfMissing);
    }
    const references = others.length === 0 ? undefined : await this.references();
    const referred = others.filter((hash) => references?.has(hash));
    const objects = referred.map((hash) => references?.get(hash) ?? "");
    await this.#objects.read(objects, (index, pieces) => write(referred[index] ?? "", pieces));
    return paths;
  }

  /** Like `extract`, with files that exist while a function runs. */
  async withFiles<Result>(hashes: Iterable<string>, use: (paths: ReadonlyMap<string, string>) => Promise<Result>): Promise<Result> {
    // Unlike `withTemporaryPath`, this creates no folder for versions that are files, so they can be read from a full disk.
    const folder = join(this.#layout.incoming, randomUUID());
    try {
      return await use(await this.extract(hashes, folder));
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  }

  /** Opens the content of a version; null if it is not stored. */
  open(hash: string): Promise<AsyncIterable<Uint8Array> | null> {
    return this.withFiles([hash], async (paths) => {
      const path = paths.get(hash);
      return (path === undefined ? null : await open(path).catch(nullIfMissing))?.createReadStream() ?? null;
    });
  }

  /**
   * Copies versions to another session, sharing their blocks if the file system supports it. Skips those that are not stored.
   *
   * @param hasObjects whether the other session has the objects of the checkpoints
   */
  async copyTo(other: VersionBlobs, hashes: ReadonlySet<string>, hasObjects: boolean): Promise<void> {
    const copy = (from: string, to: string) => withFolder(to, () => copyFile(from, to, constants.COPYFILE_FICLONE)).catch(nullIfMissing);
    const pieces = new Set<string>();
    for (const hash of hashes) {
      if (await exists(this.fileOf(hash))) await copy(this.fileOf(hash), other.fileOf(hash));
      const list = await this.#piecesOf(hash);
      for (const piece of list ?? []) pieces.add(piece);
      if (list !== null) await copy(this.#listOf(hash), other.#listOf(hash));
    }
    for (const piece of pieces) await copy(piece, other.#pathIn("pieces", basename(piece)));
    const references = [...(await this.references())].filter(([hash]) => hashes.has(hash));
    if (hasObjects) return other.refer(references);
    const objects = references.map(([, object]) => object);
    await this.#objects.read(
      objects,
      async (_index, content, size) => void (await other.#copy({ size, pieces: () => content }, undefined)),
    );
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
    if (hash !== knownHash) await this.#write(this.fileOf(hash), bytes);
    return { size: bytes.length, hash };
  }

  /** Waits until a version is on the disk, if it is stored. */
  async sync(hash: string): Promise<void> {
    const pieces = (await this.#piecesOf(hash)) ?? [];
    const paths = [this.fileOf(hash), ...pieces, this.#listOf(hash), this.#pathIn("objects")];
    for (const path of paths) if (await exists(path)) await syncUpTo(path, this.#layout.files);
  }

  /** Stores those pieces of a file that no other version has, and closes it. */
  async #keepPieces(file: OpenVersion): Promise<Required<Version>> {
    const whole = createHash("sha256");
    const list: string[] = [];
    let size = 0;
    for await (const bytes of file.pieces()) {
      const piece = createHash("sha256").update(bytes).digest("hex");
      await this.#write(this.#pathIn("pieces", piece), bytes);
      list.push(piece);
      whole.update(bytes);
      size += bytes.length;
    }
    const hash = whole.digest("hex");
    await this.#write(this.#listOf(hash), Buffer.from(list.join("\n")));
    return { size, hash, mode: file.mode };
  }

  /** Returns the paths of the pieces of a version; null if it has no list. */
  async #piecesOf(hash: string): Promise<string[] | null> {
    const list = await readFile(this.#listOf(hash), "latin1").catch(nullIfMissing);
    return list?.match(/[0-9a-f]{64}/g)?.map((piece) => this.#pathIn("pieces", piece)) ?? null;
  }

  #listOf(hash: string): string {
    return this.#pathIn("lists", hash);
  }

  #pathIn(...names: string[]): string {
    return join(this.#layout.session(this.#sessionId), "blobs", ...names);
  }

  /** Creates a file unless it exists. */
  async #write(path: string, bytes: Buffer): Promise<void> {
    if (await hasSize(path, bytes.length)) return;
    await this.#throughTemporary(async (temporary) => {
      await writeFile(temporary, bytes, { flag: "wx" });
      return path;
    });
  }

  async #copy(file: { size: number; pieces(): AsyncIterable<Buffer> }, knownHash: string | undefined): Promise<Content> {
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
      return isTooLarge || digest === knownHash || (await hasSize(this.fileOf(digest), size)) ? null : this.fileOf(digest);
    });
    return { size, hash: digest };
  }

  /**
   * Calls `write` with the path of a temporary file, and then moves the file to the returned path. Removes it if `write`
   * returns null.
   */
  async #throughTemporary(write: (path: string) => Promise<string | null>): Promise<void> {
    const temporary = this.#pathIn(`${randomUUID()}.tmp`);
    let isPlaced = false;
    try {
      const blob = await withFolder(temporary, () => write(temporary));
      if (blob === null) return;
      await withFolder(blob, () => rename(temporary, blob));
      isPlaced = true;
    } finally {
      if (!isPlaced) await rm(temporary, { force: true });
    }
  }
}

/** Computes the version of an open file, and if wanted the ID that it has as a git object. Closes the file. */
async function measure(file: OpenVersion, needsObject: boolean): Promise<{ version: Required<Version>; object: string | undefined }> {
  const hash = createHash("sha256");
  const object = needsObject ? createHash("sha1").update(`blob ${file.size}\0`) : undefined;
  let size = 0;
  for await (const piece of file.pieces()) {
    hash.update(piece);
    object?.update(piece);
    size += piece.length;
  }
  return { version: { size, hash: hash.digest("hex"), mode: file.mode }, object: object?.digest("hex") };
}

async function* readFiles(paths: readonly string[]): AsyncGenerator<Buffer> {
  for (const path of paths) yield await readFile(path);
}

async function exists(path: string): Promise<boolean> {
  return (await stat(path).catch(nullIfMissing)) !== null;
}

/** Whether a file exists completely. A power cut can leave one truncated. */
async function hasSize(path: string, size: number): Promise<boolean> {
  return (await stat(path).catch(nullIfMissing))?.size === size;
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
