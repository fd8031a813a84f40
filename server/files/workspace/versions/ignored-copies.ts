import { existsSync } from "node:fs";
import { lstat, mkdir, readdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { namesIn, readIfExists } from "../../../core/util/files.ts";
import type { OpenFolder } from "../../../core/util/open-folder.ts";
import { isVersioned } from "../file-mode.ts";
import { hasDependencies } from "../ignored-folders.ts";
import { readPlacedSkills } from "../placed-skills.ts";
import { withFolder } from "../workspace-path.ts";
import type { VersionPlaces } from "./newest-versions.ts";
import { type PresentFile, presentFile } from "./present-files.ts";
import type { Version } from "./version-blobs.ts";

/** An ignored folder at the start of a turn. */
export interface IgnoredFolder {
  readonly path: string;
  /** False if `files` lacks some, because the folder is too large or unreadable. */
  readonly isWhole: boolean;
  readonly files: readonly IgnoredFile[];
}

export interface IgnoredFile extends Partial<Pick<PresentFile, "stamp" | "permissions">> {
  readonly path: string;
  /** Absent if the content is not stored. */
  readonly version?: Version;
}

/** Number of entries after which further folders are only named, so that a turn does not wait long. */
const MAX_ENTRIES = 10 * LIMITS.ignoredFiles;
/** Maximum number of names that are recorded of a folder which is not stored. */
const MAX_NAMES = 100;
const CONCURRENCY = 16;

/** Records the ignored folders of a workspace before each turn, and stores the files of the small ones. No event reports them. */
export class IgnoredCopies {
  readonly #places: VersionPlaces;
  /** The newest record; undefined until it is read. */
  #last: readonly IgnoredFolder[] | undefined;

  constructor(places: VersionPlaces, isNew: boolean) {
    this.#places = places;
    if (isNew) this.#last = [];
  }

  /** Whether the newest record may name a folder. */
  get mayExist(): boolean {
    return this.#last === undefined ? existsSync(recordsOf(this.#places.storage.layout, this.#places.sessionId)) : this.#last.length > 0;
  }

  /**
   * Adds a record unless it equals the newest one, and returns its files.
   *
   * @param seq that of the session's last event
   */
  async record(paths: readonly string[], seq: number): Promise<IgnoredFile[]> {
    const { storage, sessionId } = this.#places;
    const { layout } = storage;
    const last = this.#last ?? (await readIgnoredFolders(layout, sessionId, Number.POSITIVE_INFINITY));
    const folders = await this.#read(await ownFolders(layout, sessionId, paths), last);
    const text = JSON.stringify(folders);
    if (text !== JSON.stringify(last)) {
      await mkdir(recordsOf(layout, sessionId), { recursive: true });
      await replaceFile(join(recordsOf(layout, sessionId), String(seq)), text);
    }
    this.#last = folders;
    return folders.flatMap(({ files }) => files);
  }

  async #read(paths: readonly string[], last: readonly IgnoredFolder[]): Promise<IgnoredFolder[]> {
    const { workspace } = this.#places;
    const earlier = new Map(last.flatMap(({ files }) => files.map((file) => [file.path, file])));
    const large = new Set(last.flatMap(({ path, isWhole }) => (!isWhole && hasDependencies(path) ? [path] : [])));
    const room: Record<"entries" | "files" | "bytes", number> = {
      entries: MAX_ENTRIES,
      files: LIMITS.ignoredFiles,
      bytes: LIMITS.ignoredBytes,
    };
    const folders: IgnoredFolder[] = [];
    for (const path of paths.slice(0, LIMITS.ignoredFiles)) {
      const found = room.entries > 0 && !large.has(path) ? await listIgnoredFolder(workspace, path) : null;
      room.entries -= found?.entries ?? 0;
      if (!found?.isWhole || found.files.length > room.files) {
        folders.push({ path, isWhole: false, files: found?.files.slice(0, MAX_NAMES).map((file) => ({ path: file })) ?? [] });
        continue;
      }
      room.files -= found.files.length;
      const [present, files] = [await examine(workspace, found.files), [] as IgnoredFile[]];
      while (present.length > 0) {
        const batch = present.splice(0, CONCURRENCY).map(([name, file]) => {
          const fits = file.size <= room.bytes;
          if (fits) room.bytes -= file.size;
          return this.#copy(name, file, fits, earlier.get(name));
        });
        files.push(...(await Promise.all(batch)));
      }
      folders.push({ path, isWhole: true, files });
    }
    return folders;
  }

  async #copy(path: string, { stamp, permissions }: PresentFile, fits: boolean, last: IgnoredFile | undefined): Promise<IgnoredFile> {
    const { blobs, workspace } = this.#places;
    const keep = () => blobs.keepFile(workspace, path, { last: last?.version?.hash, object: undefined });
    const version = (stamp !== null && stamp === last?.stamp && last.version) || (fits && (await keep()));
    return { path, stamp, permissions, ...(version && { version }) };
  }
}

/** Returns the newest record that was made before an event. */
export async function readIgnoredFolders(layout: Layout, sessionId: string, beforeSeq: number): Promise<IgnoredFolder[]> {
  const folder = recordsOf(layout, sessionId);
  const seq = (await namesIn(folder)).map(Number).reduce((newest, one) => (one < beforeSeq ? Math.max(newest, one) : newest), -1);
  return JSON.parse((await readIfExists(join(folder, String(seq)))) ?? "[]") as IgnoredFolder[];
}

/** Returns those of some ignored folders that neither git, Python nor the gateway maintains. Dependencies come last. */
export async function ownFolders(layout: Layout, sessionId: string, paths: readonly string[]): Promise<string[]> {
  const others = paths.filter((path) => !["", ".git", "__pycache__"].includes(posix.basename(path)));
  const placed = new Set(others.length === 0 ? [] : (await readPlacedSkills(layout, sessionId)).map(({ folder }) => folder));
  const own = others.filter((path) => !placed.has(path)).sort();
  return own.sort((one, other) => Number(hasDependencies(one)) - Number(hasDependencies(other)));
}

/** Lists the files and symlinks of a folder, until it has met `ignoredFiles` entries. Follows no symlink. */
export async function listIgnoredFolder(workspace: string, path: string): Promise<{ isWhole: boolean; files: string[]; entries: number }> {
  const files: string[] = [];
  let room: number = LIMITS.ignoredFiles;
  const walk = async (folder: OpenFolder, parent: string): Promise<boolean> => {
    const entries = await readdir(folder.location, { withFileTypes: true });
    for (const entry of entries.slice(0, room)) if (entry.isFile() || entry.isSymbolicLink()) files.push(`${parent}/${entry.name}`);
    room -= entries.length;
    if (room < 0) return false;
    for (const { name } of entries.filter((entry) => entry.isDirectory() && entry.name !== ".git" && entry.name !== "__pycache__")) {
      if (!(await (await folder.child(name)).use((child) => walk(child, `${parent}/${name}`)))) return false;
    }
    return true;
  };
  const isWhole = await withFolder(workspace, path, {}, (folder) => walk(folder, path)).catch(() => false);
  return { isWhole: isWhole === true, files, entries: LIMITS.ignoredFiles - Math.max(room, 0) };
}

/** Returns the metadata of files that were just listed, the smallest first. */
async function examine(workspace: string, paths: readonly string[]): Promise<(readonly [path: string, file: PresentFile])[]> {
  const facts = await Promise.all(paths.map((path) => lstat(join(workspace, path)).catch(() => null)));
  const files = paths.flatMap((path, index) => (isVersioned(facts[index]) ? [[path, presentFile(facts[index])] as const] : []));
  return files.sort(([, one], [, other]) => one.size - other.size);
}

function recordsOf(layout: Layout, sessionId: string): string {
  return join(layout.baseline(sessionId), "ignored");
}
