import { open, rename, stat, utimes, writeFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists, syncPath } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import { hasDependencies } from "../../files/workspace/ignored-folders.ts";
import { PERMISSIONS, removeTreeInside, statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { nullIfOutside, openInside, readInside, withEntry } from "../../files/workspace/workspace-path.ts";
import { isAsBuilt, isBuildCache, isVirtualEnvironment, listWorkspace, nullIfUnreadable } from "./rebuildable.ts";
import { readSetup } from "./setup-record.ts";

/** Content of `Layout.setupFiles`. */
interface Written {
  /** Path of the workspace at the last run. Absent in a fork before its first one. */
  readonly workspace?: string;
  /** Ignored folders that the command has created, each with the time at which it ended; 0 if others may have written there. */
  readonly folders: readonly (readonly [path: string, builtAt: number])[];
  /** Files outside of these that it has written. */
  readonly files: readonly string[];
  /** Time at which the last run ended. */
  readonly endedAt?: number;
  /** Files of the command that somebody had changed before the last run, also in the original of a fork. */
  readonly edited?: readonly string[];
  /** Set if it has to run again. */
  readonly isDue?: boolean;
  /** Folders that a repeated run has created, until one succeeds. The next run may complete them. */
  readonly unfinished?: readonly string[];
  /** The run that has begun and not ended. */
  readonly run?: Run | undefined;
}

interface Run {
  readonly startedAt: number;
  /** The further ignored folders. */
  readonly others: readonly string[];
  /** Each of these is in `KEPT`, named by its index. */
  readonly kept: readonly string[];
  /** Folders of the command that somebody had changed, and in which it runs again. */
  readonly patched?: readonly string[];
}

/** Folders in the workspace, because that may be on another file system than the rest of the session. */
const KEPT = ".git/diminuendo-kept";
const TRASH = ".git/diminuendo-trash";
/** Has the files that had to give way, under their paths. */
const REPLACED = ".git/diminuendo-replaced";
const MAX_SCRIPT_BYTES = 64 * 1024;
const NEW_ENTRY = { follows: "none", createsFolders: true } as const;
/** Orders saves against the keeping and the putting back of files, by workspace. */
const keeping = new SerialQueue();

/** Tracks what the set-up command of a session writes, removes what it can rebuild, and protects the rest from a repeated run. */
export class SetupFiles {
  readonly #layout: Layout;
  readonly #sessionId: string;
  readonly #workspace: string;

  constructor(layout: Layout, sessionId: string) {
    this.#layout = layout;
    this.#sessionId = sessionId;
    this.#workspace = layout.workspace(sessionId);
  }

  /** Whether the command has run, but its folders were removed or the workspace has moved. */
  async isDue(): Promise<boolean> {
    const written = await this.#read();
    if (written !== null) return written.isDue === true || (written.workspace ?? this.#workspace) !== this.#workspace;
    for (const folder of [".venv", "venv"]) {
      const script = await readInside(this.#workspace, `${folder}/bin/activate`, MAX_SCRIPT_BYTES).catch(nullIfOutside);
      if (script?.includes(this.#sessionId) && !script.includes(this.#workspace)) return true;
    }
    return false;
  }

  /**
   * Runs the command. After a repeated run, everything that it had written and that still existed is as before, such as an edited `.env`.
   *
   * @param isAlone whether nobody else can have written to the workspace meanwhile
   * @param reported files that the session has changed, such as those of a fork. Any other run leaves these as they are
   */
  async during<Result>(command: () => Promise<Result>, isAlone: () => boolean, reported: readonly string[] = []): Promise<Result> {
    const workspace = this.#workspace;
    const [isDue, stored] = [await this.isDue(), await this.#read()];
    const none = async () => (isDue ? { ...(await this.#guess(0)), workspace: "" } : { workspace, folders: [], files: [] });
    const written = stored === null ? await none() : await keeping.run(workspace, () => this.#finish(stored, false));
    const own = written.folders.map(([path]) => path).filter((path) => !written.unfinished?.includes(path));
    if (isDue) {
      await this.#write({ ...written, isDue });
      for (const [path, builtAt] of written.folders) {
        const isBroken = written.workspace !== workspace && (await isVirtualEnvironment(workspace, path));
        if (await isAsBuilt(workspace, path, builtAt)) await this.#remove(path);
        else if (isBroken) await this.#move(path, `${REPLACED}/${path}-${Date.now()}`).catch(nullIfUnreadable);
      }
    }
    const kept: string[] = [];
    for (const path of isDue ? [...written.files, ...own] : []) if ((await statWorkspaceEntry(workspace, path)) !== null) kept.push(path);
    const edited = await this.edited();
    for (const path of isDue ? [] : new Set([...reported, ...edited])) {
      if ((await statWorkspaceEntry(workspace, path).catch(nullIfOutside))?.isFile()) kept.push(path);
    }
    const others = (await listWorkspace(workspace)).folders.filter((path) => !own.includes(path));
    const patched: string[] = [];
    for (const [path, builtAt] of written.folders) {
      const stays = !kept.includes(path) && (await statWorkspaceEntry(workspace, path)) !== null;
      if (stays && !(await isAsBuilt(workspace, path, builtAt, 0))) patched.push(path);
    }
    const running = { ...written, workspace, isDue, edited, run: { startedAt: await this.#clock(), others, kept, patched } };
    try {
      await keeping.run(workspace, async () => {
        await this.#write(running);
        for (const [index, path] of kept.entries()) await this.#keep(path, `${KEPT}/${index}`);
      });
      return await command();
    } finally {
      await keeping.run(workspace, () => this.#finish(running, isAlone() && (isDue || own.length === 0)));
    }
  }

  /** Returns the files of the command that were changed afterwards. No event reports the edits in a terminal or an editor. */
  async edited(): Promise<string[]> {
    const { files = [], edited = [], endedAt, run } = (await this.#read()) ?? {};
    if (endedAt === undefined || run !== undefined) return [...edited];
    const all = new Set(edited);
    for (const path of files) {
      const facts = await statWorkspaceEntry(this.#workspace, path).catch(nullIfOutside).catch(nullIfUnreadable);
      if (facts?.isFile() && facts.mtimeMs > endedAt) all.add(path);
    }
    return [...all];
  }

  /** Returns the folders that the next run creates again if they are missing; none unless a run is due. */
  async pendingFolders(): Promise<string[]> {
    const written = await this.#read();
    return written?.isDue ? written.folders.map(([path]) => path) : [];
  }

  /** Protects the `edited` files of a fork's original from the first run in the fork. */
  async inherit(edited: readonly string[]): Promise<void> {
    if (edited.length > 0) await this.#write({ folders: [], files: [], edited });
  }

  /** Saves a user's file so that it outlasts a repeated run which has begun. */
  saving<Saved extends { readonly path: string }>(save: () => Promise<Saved>): Promise<Saved> {
    return keeping.run(this.#workspace, async () => {
      const saved = await save();
      for (const [index, path] of (await this.#read())?.run?.kept.entries() ?? []) {
        const isKept = `${saved.path}/`.startsWith(`${path}/`) && (await statWorkspaceEntry(this.#workspace, `${KEPT}/${index}`)) !== null;
        if (isKept) await this.#keep(saved.path, `${KEPT}/${index}${saved.path.slice(path.length)}`);
      }
      return saved;
    });
  }

  /** Records that the command need not run again. */
  async settle(): Promise<void> {
    const written = await this.#read();
    if (written?.isDue) await this.#write({ ...written, isDue: false, unfinished: [] });
  }

  /** Removes the folders that can be rebuilt. @param isTracked whether the newest checkpoint has files in a folder */
  async reduce(isTracked: (folder: string) => boolean, signal: AbortSignal): Promise<void> {
    if (!(await this.#hasSucceeded())) return;
    await removeTreeInside(this.#workspace, TRASH);
    const found = (await this.#read()) ?? (await this.#guess((await stat(this.#layout.setupRecord(this.#sessionId))).mtimeMs));
    const folders = found.folders.map(([path, builtAt]) => [path, isTracked(path) ? 0 : builtAt] as const);
    const { paths, after } = await this.#plan({ ...found, folders });
    if (paths.length === 0 || signal.aborted) return;
    await this.#write(after);
    for (const path of paths) if (!signal.aborted && !isTracked(path)) await this.#remove(path);
  }

  /**
   * Returns the folders that a copy of the workspace can omit, and the content of `Layout.setupFiles` for that copy.
   *
   * @param unchanged folders of an earlier result that are not read again
   */
  async omissions(unchanged: readonly string[] = []): Promise<{ readonly paths: readonly string[]; readonly record: string } | null> {
    const written = await this.#read();
    if (written === null || !(await this.#hasSucceeded())) return null;
    const { paths, after } = await this.#plan(written, unchanged);
    return { paths: [...paths, TRASH], record: JSON.stringify(after) };
  }

  async #plan(written: Written, unchanged: readonly string[] = []): Promise<{ paths: string[]; after: Written }> {
    const built = new Map(written.folders);
    const paths: string[] = [];
    for (const path of (await listWorkspace(this.#workspace)).folders) {
      const isKnown = unchanged.includes(path) && built.has(path);
      if (isKnown || (await isBuildCache(this.#workspace, path)) || (await isAsBuilt(this.#workspace, path, built.get(path) ?? 0)))
        paths.push(path);
    }
    return { paths, after: { ...written, isDue: written.isDue === true || paths.some((path) => built.has(path)) } };
  }

  async #hasSucceeded(): Promise<boolean> {
    return (await readSetup(this.#layout, this.#sessionId))?.report === "";
  }

  /** Returns the record for a command that an earlier release has run. It may have written anything. */
  async #guess(endedAt: number): Promise<Written> {
    const { folders, files } = await listWorkspace(this.#workspace, endedAt);
    return { workspace: this.#workspace, files, folders: folders.map((path) => [path, hasDependencies(path) ? endedAt : 0]) };
  }

  /** Records what a run has written, and puts back what was kept. Can be repeated. */
  async #finish(written: Written, isAlone: boolean): Promise<Written> {
    if (written.run === undefined) return written;
    const { startedAt, others, kept, patched = [] } = written.run;
    const endedAt = await this.#clock();
    const opened = others.filter((path) => !hasDependencies(path) && !written.unfinished?.includes(path));
    const found = await listWorkspace(this.#workspace, startedAt, opened);
    const folders = new Map(written.folders);
    const created = new Set(found.folders).difference(new Set([...kept, ...others]));
    const changed = new Set(found.files);
    for (const path of created) folders.set(path, (isAlone || hasDependencies(path)) && !patched.includes(path) ? endedAt : 0);
    const unfinished = written.isDue ? [...new Set([...(written.unfinished ?? []), ...created])] : [];
    for (const [index, path] of kept.entries()) {
      if ((await statWorkspaceEntry(this.#workspace, `${KEPT}/${index}`)) === null) continue;
      // Only the user knows whether the command or their editor has written it.
      if (changed.has(path)) await this.#setAside(path, path);
      await this.#remove(path);
      if (!(await this.#move(`${KEPT}/${index}`, path).catch(nullIfUnreadable))) await this.#setAside(`${KEPT}/${index}`, path);
    }
    const finished = {
      ...written,
      folders: [...folders],
      unfinished,
      endedAt,
      files: [...new Set([...written.files, ...found.files])],
      run: undefined,
    };
    if (kept.length > 0) await removeTreeInside(this.#workspace, KEPT);
    await this.#write(finished);
    return finished;
  }

  /** Copies a file, which the command may read. Moves a folder or symlink, which did not exist at its first run either. */
  async #keep(path: string, place: string): Promise<void> {
    const facts = await statWorkspaceEntry(this.#workspace, path);
    const file = await openInside(this.#workspace, path, { follows: "none" }).catch(nullIfUnreadable);
    if (facts === null || file === null) return void (await this.#move(path, place));
    await removeTreeInside(this.#workspace, TRASH);
    await withEntry(this.#workspace, TRASH, NEW_ENTRY, async ({ location }) => {
      await using copy = await open(location, "wx", 0o600);
      await writeFile(copy, file.pieces());
      await copy.chmod(facts.mode & PERMISSIONS);
      await copy.utimes(facts.atime, facts.mtime);
      await copy.sync();
    }).finally(() => file.close());
    await this.#move(TRASH, place);
  }

  async #setAside(from: string, path: string): Promise<void> {
    await this.#remove(`${REPLACED}/${path}`);
    await this.#move(from, `${REPLACED}/${path}`).catch(nullIfUnreadable);
  }

  /** Leaves no part of a folder in its place, also if the gateway is killed. */
  async #remove(path: string): Promise<void> {
    await removeTreeInside(this.#workspace, TRASH);
    await this.#move(path, TRASH).catch(nullIfUnreadable);
    await removeTreeInside(this.#workspace, TRASH);
  }

  /** Returns false if a symlink is in the way. */
  async #move(from: string, to: string): Promise<boolean> {
    await whenNotHeld();
    const moved = await withEntry(this.#workspace, from, { follows: "none" }, (source) =>
      withEntry(this.#workspace, to, NEW_ENTRY, (target) => rename(source.location, target.location)),
    );
    return moved !== null;
  }

  /** Returns the time of the file system, which may be that of another machine. */
  async #clock(): Promise<number> {
    await utimes(this.#workspace, new Date(), new Date());
    return (await stat(this.#workspace)).ctimeMs;
  }

  async #read(): Promise<Written | null> {
    return JSON.parse((await readIfExists(this.#layout.setupFiles(this.#sessionId))) ?? "null") as Written | null;
  }

  async #write(written: Written): Promise<void> {
    await replaceFile(this.#layout.setupFiles(this.#sessionId), JSON.stringify(written));
    if (written.isDue) await syncPath(this.#layout.session(this.#sessionId));
  }
}
