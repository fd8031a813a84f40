import { hash } from "node:crypto";
import { existsSync, type FSWatcher, watch } from "node:fs";
import { rmdir } from "node:fs/promises";
import { basename, dirname, join, relative } from "node:path";
import type { Logger } from "../../../core/observability/logger.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { ON_DISK } from "../../../core/util/small-files.ts";
import { COPIED, findEntries, isSignIn, unitOf } from "./key-paths.ts";
import type { KeyRow, KeyRows } from "./key-rows.ts";

export interface LocalCopiesOptions {
  readonly layout: Layout;
  readonly rows: KeyRows;
  /** Without agents, the files of sign-ins are empty: their names are enough to list them. */
  readonly runsAgents: boolean;
  /** Stores a row if the stored one has a version. Resolves after the `update` that follows. */
  readonly replace: (row: KeyRow, version: string) => Promise<unknown>;
  readonly logger: Logger;
}

/** The row from which a copy was made. */
interface Origin {
  readonly version: string;
  /** Hash of the text. */
  readonly digest: string;
}

const digestOf = (text: string) => hash("sha256", text, "base64url");

/**
 * Copies of key files on this gateway's disk. Agent hosts write refreshed tokens to those of sign-ins. Such a change is stored only if the
 * row is still the copy's origin, so older tokens never replace newer ones. Origins survive a restart, and with them an unstored refresh.
 */
export class LocalCopies {
  readonly #options: LocalCopiesOptions;
  readonly #queue = new SerialQueue();
  readonly #watchers = new Map<string, FSWatcher>();
  #origins = new Map<string, Origin>();
  /** Version that is being stored. Its copy may be newer already. */
  #storing: string | undefined;
  #isIncomplete = false;
  #isClosed = false;

  constructor(options: LocalCopiesOptions) {
    this.#options = options;
  }

  /** Reads the origins that the former process has recorded. */
  async load(): Promise<void> {
    const recorded = parsedRecord((await ON_DISK.read(this.#options.layout.keyOrigins)) ?? "") ?? {};
    this.#origins = new Map(Object.entries(recorded as Record<string, Origin>));
  }

  /** Brings the copies of a file or folder up to date; by default all. Rejects only if an outdated one may be left. */
  update(path?: string): Promise<void> {
    const { rows, layout } = this.#options;
    return this.#queue.run("disk", async () => {
      const units = Map.groupBy(await (path === undefined ? rows.copied() : rows.at(path)), (row) => unitOf(row.path));
      const local = path === undefined ? [...(await findEntries(layout.files, COPIED)), ...this.#origins.keys()] : [path];
      const kept = new Set([...units.keys()].flatMap((unit) => [unit, dirname(unit)]));
      for (const unit of new Set(local.map(unitOf))) if (!kept.has(unit)) await this.#remove(unit);
      for (const [unit, files] of units) {
        await this.#write(unit, files).catch((error: unknown) => {
          this.#failed(error);
          return this.#remove(unit);
        });
      }
      await ON_DISK.write(layout.keyOrigins, JSON.stringify(Object.fromEntries(this.#origins))).catch((error) => this.#failed(error));
    });
  }

  /** Stores the copy of a sign-in's file, if it has changed. */
  #store(path: string): Promise<void> {
    const { rows, replace } = this.#options;
    return this.#queue.run("store", async () => {
      const [origin, text] = await this.#queue.run("disk", async () => [this.#origins.get(path), await this.#read(path)] as const);
      if (origin === undefined || !text || digestOf(text) === origin.digest) return;
      const row = await rows.seal(path, text);
      this.#storing = row.version;
      await replace(row, origin.version).finally(() => {
        this.#storing = undefined;
      });
    });
  }

  /** Repeats what has failed, and stores the changes that no watcher has reported. */
  async catchUp(): Promise<void> {
    if (this.#isIncomplete) {
      this.#isIncomplete = false;
      await this.update();
    }
    for (const path of [...this.#origins.keys()].filter(isSignIn)) await this.#storeOrWarn(path);
  }

  close(): void {
    this.#isClosed = true;
    for (const watcher of this.#watchers.values()) watcher.close();
  }

  async #write(unit: string, files: readonly KeyRow[]): Promise<void> {
    const { rows, runsAgents } = this.#options;
    const copies: (KeyRow & { text: string })[] = [];
    for (const row of files) {
      const text = await rows.open(row);
      if (text === null) return this.#remove(unit);
      copies.push({ ...row, text: runsAgents || !isSignIn(unit) ? text : "" });
    }
    // A new sign-in appears as a whole.
    if (isSignIn(unit) && !existsSync(this.#locate(unit))) {
      await ON_DISK.addFolder(this.#locate(unit), new Map(copies.map(({ path, text }) => [relative(unit, path), text])));
    }
    for (const { path, version, text } of copies) {
      const [present, isRefreshable] = [await this.#read(path), isSignIn(path) && text !== ""];
      const isOrigin = version === this.#storing || version === this.#origins.get(path)?.version;
      if (present !== text && !(isRefreshable && isOrigin && present)) await ON_DISK.write(this.#locate(path), text);
      this.#origins.set(path, { version, digest: digestOf(text) });
      if (isRefreshable) this.#watch(path);
    }
  }

  async #remove(unit: string): Promise<void> {
    for (const path of this.#origins.keys()) {
      if (path !== unit && !path.startsWith(`${unit}/`)) continue;
      this.#origins.delete(path);
      this.#watchers.get(path)?.close();
      this.#watchers.delete(path);
    }
    await ON_DISK.remove(this.#locate(unit));
    // The folder of a member, unless it has other sign-ins.
    if (isSignIn(unit)) await rmdir(dirname(this.#locate(unit))).catch(() => undefined);
  }

  /** Watches the folder, because the file is replaced by a rename. */
  #watch(path: string): void {
    if (this.#watchers.has(path) || this.#isClosed) return;
    const warn = (error: unknown) => this.#options.logger.warn({ error }, "watching a sign-in failed");
    const changed = (_event: string, name: string | null) => name === basename(path) && void this.#storeOrWarn(path);
    try {
      this.#watchers.set(path, watch(dirname(this.#locate(path)), { persistent: false }, changed).on("error", warn));
    } catch (error) {
      warn(error);
    }
  }

  #storeOrWarn(path: string): Promise<void> {
    return this.#store(path).catch((error: unknown) => {
      if (!this.#isClosed) this.#options.logger.warn({ error }, "storing a refreshed sign-in failed");
    });
  }

  #failed(error: unknown): void {
    this.#isIncomplete = true;
    this.#options.logger.error({ error }, "copying a key file failed");
  }

  #read(path: string): Promise<string | null> {
    return ON_DISK.read(this.#locate(path));
  }

  #locate(path: string): string {
    return join(this.#options.layout.files, path);
  }
}
