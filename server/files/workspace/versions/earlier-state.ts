import { statSync, utimesSync } from "node:fs";
import { stat, utimes } from "node:fs/promises";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { FileChanged } from "../../../../generated/gateway/types.ts";
import { directOrPooled } from "../direct-call.ts";
import type { KnownFile } from "./known-file.ts";
import { type PresentFile, type PresentFiles, unlistedReason } from "./present-files.ts";

/** Time by which the timestamps of new files usually lag behind the clock: one tick of the kernel. */
const TICK_MS = 4;

/** Knowledge of a workspace as it was when a turn started. Distinguishes files that the turn created from those it uncovered. */
export class EarlierState {
  readonly #listing: PresentFiles;
  readonly #startedAt: number;
  #pathsByInode: Map<number, string> | undefined;

  /**
   * @param listing the last listing before the turn
   * @param startedAt result of `fileSystemTime` at the start of the turn
   */
  constructor(listing: PresentFiles, startedAt: number) {
    this.#listing = listing;
    this.#startedAt = startedAt;
  }

  /** Whether a file has not changed since the turn started. */
  isUntouched(file: PresentFile): boolean {
    return file.changedAt < this.#startedAt;
  }

  /** Whether a file only came into view, for example because the turn has changed a `.gitignore`. */
  isUncovered(path: string, file: PresentFile): boolean {
    return this.isUntouched(file) && unlistedReason(this.#listing, path) === "excluded";
  }

  /** Whether a private file has become accessible to more users. */
  isExposed(path: string, { permissions = 0o666 }: PresentFile): boolean {
    const former = this.#listing.present.get(path)?.permissions;
    return former !== undefined && (permissions & ~former & 0o066) !== 0;
  }

  /**
   * Returns the `formerPermissions` for the event of a change, and records the present ones.
   *
   * @param file undefined if it was deleted
   */
  notePermissions(path: string, file: PresentFile | undefined): Pick<FileChanged, "formerPermissions"> {
    const listed = this.#listing.present.get(path);
    if (listed?.permissions === undefined) return {};
    this.#listing.present.set(path, { ...listed, permissions: file?.permissions });
    return { formerPermissions: listed.permissions };
  }

  /** Whether a file existed under any name when the turn started. */
  isOlder({ createdAt }: PresentFile): boolean {
    return createdAt !== null && createdAt < this.#startedAt;
  }

  /**
   * Returns the `earlier` of a file that has no version yet.
   *
   * @param isMoved see `TreeDifference`
   */
  earlierOf(path: string, file: PresentFile, known: ReadonlyMap<string, KnownFile>, isMoved = false): NonNullable<FileChanged["earlier"]> {
    if (this.#listing.present.has(path) || unlistedReason(this.#listing, path) !== undefined) return "unknown";
    if (isMoved || !this.isOlder(file)) return "absent";
    // The file is older than the turn, so it was moved here. It counts as new only if a rewind can put it back.
    this.#pathsByInode ??= new Map([...this.#listing.present].map(([from, { inode }]) => [inode, from]));
    const from = this.#pathsByInode.get(file.inode) ?? "";
    const [listed, version] = [this.#listing.present.get(from), known.get(from)];
    if (listed === undefined || version === undefined) return "unknown";
    const isUnchanged = listed.size === file.size && listed.modifiedAt === file.modifiedAt;
    return isUnchanged || (listed.size <= LIMITS.iterationBytes && version.offset !== null) ? "absent" : "unknown";
  }
}

/**
 * Returns a time that is not later than the timestamp of any file that is created from now on. Asks the file system by touching a folder,
 * because its clock may be that of another machine.
 *
 * @param isLocal whether the folder is on a local disk
 */
export async function fileSystemTime(folder: string, isLocal = false): Promise<number> {
  const now = new Date();
  const direct = () => {
    utimesSync(folder, now, now);
    return statSync(folder);
  };
  const touched = await directOrPooled(isLocal, direct, () => utimes(folder, now, now).then(() => stat(folder))).catch(() => null);
  return Math.min(now.getTime() - TICK_MS, touched?.ctimeMs ?? 0);
}
