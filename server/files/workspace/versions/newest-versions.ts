import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileChanged, FileMode } from "../../../../generated/gateway/types.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { modeField } from "../file-mode.ts";
import { BaselinePack, MAX_READ_BYTES, type PackedVersion } from "./baseline-pack.ts";
import type { TreeFile } from "./checkpoint-source.ts";
import { forget, isNewest, isUnreported, type KnownFile, nextUnreported, toPackEntry } from "./known-file.ts";
import type { PresentFile } from "./present-files.ts";
import { measureFile, openVersions, type VersionBlobs, WHOLE_BYTES } from "./version-blobs.ts";

/** The places of the files of a session and of their versions. */
export interface VersionPlaces {
  readonly storage: Storage;
  readonly sessionId: string;
  readonly workspace: string;
  readonly blobs: VersionBlobs;
}

export type ListedFile = readonly [path: string, file: PresentFile];

interface FileRow {
  path: string;
  iteration: number;
  size: number;
  hash: string;
  mode: FileMode | null;
  deleted: number;
}

/** The mode of a version is in the event that has reported it. */
// @reads events: no other table has the modes.
const NEWEST_VERSIONS = `
  SELECT path, iteration, files.size, files.hash, json ->> '$.mode' AS mode, deleted FROM files
  LEFT JOIN file_iterations USING (path, iteration) LEFT JOIN events USING (seq)`;

/** Lists the files whose changes the stored events of a session have reported. */
export async function reportedFiles(storage: Pick<Storage, "applyWal" | "query">, sessionId: string): Promise<string[]> {
  await storage.applyWal({ sessionId });
  return (await storage.query<FileRow>({ kind: "session", sessionId }, NEWEST_VERSIONS, [])).map(({ path }) => path);
}

/** The newest version of each file of a session: that of its last event, or a later one in the baseline. */
export class NewestVersions {
  readonly #places: VersionPlaces;
  readonly #pack: BaselinePack;
  #known: Map<string, KnownFile> | undefined;

  /** @param isNew whether the session has no log yet */
  constructor(places: VersionPlaces, isNew: boolean) {
    this.#places = places;
    this.#pack = new BaselinePack(places.storage.layout, places.sessionId);
    if (isNew) this.#known = new Map();
  }

  /** Returns the versions by path. Callers enter those that they report. */
  async all(): Promise<Map<string, KnownFile>> {
    if (this.#known !== undefined) return this.#known;
    const database = { kind: "session", sessionId: this.#places.sessionId } as const;
    const rows = await this.#places.storage.query<FileRow>(database, NEWEST_VERSIONS, []);
    const known = new Map<string, KnownFile>(
      rows.map(({ path, mode, deleted, ...version }) => [path, { ...version, ...modeField(mode), deleted: deleted === 1, stamp: null }]),
    );
    for (const [path, entry] of await this.#pack.readIndex()) if (isUnreported(entry, known.get(path))) known.set(path, entry);
    this.#known = known;
    return known;
  }

  /**
   * Records versions and removals without events. Returns the versions that it has added, by path.
   *
   * @param objects the files in the newest checkpoint
   */
  async addToBaseline(
    files: readonly ListedFile[],
    removed: readonly string[],
    stop: AbortSignal,
    objects: ReadonlyMap<string, TreeFile> = new Map(),
  ): Promise<ReadonlyMap<string, unknown>> {
    const known = await this.all();
    const unchanged = new Set<string>();
    const isKnown = (path: string, version: Omit<PackedVersion, "size" | "offset">) => {
      if (isNewest(known.get(path), version)) unchanged.add(path);
      return unchanged.has(path);
    };
    // The pack would have a whole copy of these.
    const isUnpacked = ([path, { size }]: ListedFile) => objects.has(path) || size > WHOLE_BYTES;
    const added = await this.#pack.add(
      files.flatMap((file) => (isUnpacked(file) ? [] : [file[0]])),
      { openFiles: (paths) => openVersions(this.#places.workspace, paths), isKnown, stop },
    );
    const packedBytes = [...added.values()].reduce((sum, { size }) => sum + size, 0);
    for await (const [path, version] of this.#keepUnpacked(files.filter(isUnpacked), objects, packedBytes, stop)) {
      if (!isKnown(path, version)) added.set(path, { ...version, offset: null });
    }
    for (const [path, { stamp, mode }] of files) {
      const [version, last] = [added.get(path), known.get(path)];
      // All files of a fork have new stamps. Without this, each scan would read them again.
      if (last !== undefined && unchanged.has(path)) Object.assign(last, { stamp, mode: last.mode ?? mode });
      if (version === undefined || isNewest(last, version)) continue;
      known.set(path, { ...version, iteration: nextUnreported(last), deleted: false, stamp });
    }
    for (const path of removed) forget(known, path);
    if (added.size > 0 || removed.length > 0) await this.writeIndex(new Set(removed));
    return added;
  }

  /** Stores files outside of the pack, and yields their versions. First copies share the limit `turnVersionBytes` with the pack. */
  async *#keepUnpacked(files: readonly ListedFile[], objects: ReadonlyMap<string, TreeFile>, packedBytes: number, stop: AbortSignal) {
    const known = await this.all();
    let [readBytes, copiedBytes] = [0, packedBytes];
    for (const [path, { size }] of files) {
      if (stop.aborted || readBytes > MAX_READ_BYTES) break;
      const [last, object] = [known.get(path), objects.get(path)?.object];
      const isFirstCopy = last === undefined && object === undefined && size <= LIMITS.iterationBytes;
      const hasSpace = !isFirstCopy || copiedBytes < LIMITS.turnVersionBytes;
      readBytes += size;
      if (isFirstCopy) copiedBytes += size;
      const version = await (hasSpace ? this.keep(path, last, object) : measureFile(this.#places.workspace, path));
      if (version !== null) yield [path, version] as const;
    }
  }

  /** Stores the entries that no event has reported. Keeps those that events have replaced: forks from before a change need them. */
  async writeIndex(removed: ReadonlySet<string> = new Set()): Promise<void> {
    const known = await this.all();
    const replaced = [...(await this.#pack.readIndex())].filter(([path]) => !removed.has(path) && known.get(path)?.offset === undefined);
    await this.#pack.writeIndex([...replaced, ...[...known].flatMap(toPackEntry)]);
  }

  /** Stores the content of a file. @param object the file in the newest checkpoint */
  keep(path: string, last: KnownFile | undefined, object: string | undefined): ReturnType<VersionBlobs["keepFile"]> {
    return this.#places.blobs.keepFile(this.#places.workspace, path, { last: last?.deleted ? undefined : last?.hash, object });
  }

  /** Stores the version of a file that no event has reported, and returns it for the event of the file's next change. */
  async reportBaseline(file: KnownFile | undefined): Promise<Pick<FileChanged, "baseline">> {
    if (file?.offset === undefined || file.deleted) return {};
    const { size, hash, mode, offset } = file;
    const content = await this.#pack.read({ size, hash, offset });
    if (content !== null) await this.#places.blobs.keepBytes(content);
    return { baseline: { size, hash, ...modeField(mode) } };
  }
}
