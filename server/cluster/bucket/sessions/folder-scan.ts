import { read, readSync, type Stats } from "node:fs";
import { realpath } from "node:fs/promises";
import { promisify } from "node:util";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { nullIfAbsent } from "../../../core/util/files.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { TreeEntry, unlessUnreadable } from "../../../files/workspace/tree-entry.ts";

/* The disk is local, so small calls are synchronous, in slices: that takes a fifth of the CPU time. */

/** Metadata by path. An entry with the same stamp is unchanged; an empty stamp proves nothing. */
export type Stamps = Map<string, string>;

/** An entry that may have changed. */
export interface Found {
  readonly path: string;
  readonly stats: Stats;
  readonly target?: string;
}

/** The stamps of all folders, files and symlinks, and the entries whose stamp is not the known one. */
export interface Listing {
  readonly stamps: Stamps;
  readonly changed: readonly Found[];
}

type Omits = (path: string, stats: Stats) => boolean;

export const WORKING_FILE = /^workspace\/(?!\.git(\/|$))/;
/** Time within which a file can change again without getting another stamp, in ms. */
const TICK_MS = 20;
/** Leaves room for the path of the session's folder. */
const MAX_PATH_BYTES = 3500;
const PIECE_BYTES = 256 * 1024;

const readPiece = promisify(read);

export function stampOf(stats: Stats): string {
  return stats.isDirectory() ? String(stats.mode) : `${stats.ino},${stats.size},${stats.ctimeMs}`;
}

/** Reads the folder of a session while its programs may change it. */
export class FolderScan {
  /** Paths that were left out because they are unreadable, too long, or gone since they were listed. */
  readonly unreadable: Set<string> = new Set();
  readonly #root: string;
  /** It may be in `Layout.workspaces`. */
  readonly #workspace: string;

  private constructor(root: string, workspace: string) {
    this.#root = root;
    this.#workspace = workspace;
  }

  /** Returns null if the session has no folder. */
  static async of(layout: Layout, sessionId: string): Promise<FolderScan | null> {
    const root = await realpath(layout.session(sessionId)).catch(nullIfAbsent);
    return root === null ? null : new FolderScan(root, layout.workspace(sessionId));
  }

  /** Like `list`, but assumes that no working file has changed. Returns null if more than the agent's home has, which suggests otherwise. */
  async glance(known: Stamps, omits: Omits): Promise<Listing | null> {
    const { stamps, changed } = await this.list(known, omits, false);
    const paths = changed.map(({ path }) => path);
    for (const [path, stamp] of known) {
      if (WORKING_FILE.test(path)) stamps.set(path, stamp);
      else if (!stamps.has(path)) paths.push(path);
    }
    return paths.every((path) => path.startsWith("home/")) ? { stamps, changed } : null;
  }

  async list(known: Stamps, omits: Omits, hasWorkingFiles = true): Promise<Listing> {
    const [stamps, changed]: [Stamps, Found[]] = [new Map(), []];
    const walk = async (entries: Iterable<TreeEntry>): Promise<void> => {
      for (const entry of entries) {
        const pause = yieldIfBusy();
        if (pause !== undefined) await pause;
        const { path } = entry;
        const stats = path.length > MAX_PATH_BYTES ? null : unlessUnreadable(() => entry.stats);
        // A session need not have a workspace.
        if (stats === null && path !== "workspace") this.unreadable.add(path);
        if (stats === null || !(stats.isFile() || stats.isDirectory() || stats.isSymbolicLink()) || omits(path, stats)) continue;
        const stamp = stampOf(stats);
        if (stamp !== known.get(path)) {
          const target = stats.isSymbolicLink() ? unlessUnreadable(() => entry.readLink()) : undefined;
          if (target === null) continue;
          changed.push({ path, stats, ...(target !== undefined && { target }) });
        }
        stamps.set(path, !stats.isDirectory() && isRecent(stats) ? "" : stamp);
        if (!stats.isDirectory()) continue;
        const onUnreadable = () => this.unreadable.add(path);
        await walk(entry.children({ onUnreadable, ...(path === "workspace" && !hasWorkingFiles && { only: ".git" }) }));
      }
    };
    // The workspace comes first, so that the records of the turn's end are no longer recent.
    await walk([TreeEntry.root(this.#workspace, "workspace")]);
    const others = TreeEntry.root(this.#root).children();
    await walk(others.filter(({ path }) => path !== "workspace"));
    return { stamps, changed };
  }

  /** Passes the content of a file to a function. Returns null if it is no longer a readable file. */
  async read<Result>({ path, stats }: Found, use: (pieces: AsyncIterable<Buffer>) => Promise<Result>): Promise<Result | null> {
    await yieldIfBusy();
    const isInWorkspace = path.startsWith("workspace/");
    const root = TreeEntry.root(isInWorkspace ? this.#workspace : this.#root);
    using file = unlessUnreadable(() => root.open(path.split("/").slice(isInWorkspace ? 1 : 0)));
    if (file === null) this.unreadable.add(path);
    // It may have grown since it was listed, also by terabytes of holes.
    return file && (await use(piecesOf(file.descriptor, Math.min(file.stats.size, 2 * stats.size + PIECE_BYTES))));
  }
}

/** Some file systems store whole seconds. */
function isRecent({ ctimeMs }: Stats): boolean {
  return Math.abs(Date.now() - ctimeMs) < TICK_MS + (ctimeMs % 1000 === 0 ? 1000 : 0);
}

async function* piecesOf(file: number, size: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < size;) {
    const piece = Buffer.allocUnsafe(Math.min(PIECE_BYTES, size - at));
    const length = size <= PIECE_BYTES ? readSync(file, piece) : (await readPiece(file, piece, 0, piece.length, null)).bytesRead;
    if (length === 0) return;
    at += length;
    yield piece.subarray(0, length);
  }
}
