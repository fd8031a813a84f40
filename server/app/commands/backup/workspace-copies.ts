import { basename } from "node:path";
import { WORKSPACE_CACHE } from "../../../agents/home/package-caches.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { homeCaches } from "../../../sessions/reduction/home-caches.ts";
import { SetupFiles } from "../../../sessions/reduction/setup-files.ts";
import { fileItem, type Item } from "./archive-writer.ts";
import { type BytePath, toBytePath } from "./entry.ts";

const WORKSPACE = /^(?:sessions\/([^/]+)\/workspace|workspaces\/([^/]+))$/;
const HOME = /^sessions\/([^/]+)\/home$/;
const RECORDS = /^sessions\/[^/]+\/(reduced|setup-files)\.json$/;

/** Leaves out the folders of workspaces and homes that can be rebuilt, and writes the records by which a gateway notices what is missing. */
export class WorkspaceCopies {
  readonly #layout: Layout;
  #omitted = new Set<BytePath>();
  /** Content of records from before their workspace was read, by file. */
  readonly #records = new Map<string, string | null>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Call it for each folder, before its content is read. */
  async enter(path: BytePath): Promise<void> {
    const [, owner] = HOME.exec(path) ?? [];
    if (owner !== undefined) this.#omit(path, await homeCaches(this.#layout.home(owner)).catch(() => []));
    const [, inside, sessionId = inside] = WORKSPACE.exec(path) ?? [];
    if (sessionId === undefined) return;
    // If that fails, the workspace is copied whole.
    const omissions = await new SetupFiles(this.#layout, sessionId).omissions().catch(() => null);
    this.#omit(path, [...(omissions?.paths ?? []), WORKSPACE_CACHE]);
    this.#records.set(this.#layout.setupFiles(sessionId), omissions?.record ?? null);
    this.#records.set(this.#layout.reduction(sessionId), await readIfExists(this.#layout.reduction(sessionId)));
  }

  #omit(parent: BytePath, folders: readonly string[]): void {
    this.#omitted = new Set(folders.map((folder) => `${parent}/${toBytePath(folder)}`));
  }

  omits(path: BytePath): boolean {
    return this.#omitted.has(path) || RECORDS.test(path);
  }

  /** Yields the records of a session. Call it after its workspace, which may have been reduced or restored meanwhile. */
  async *records(sessionId: string): AsyncGenerator<Item> {
    for (const file of [this.#layout.setupFiles(sessionId), this.#layout.reduction(sessionId)]) {
      const content = this.#records.get(file) ?? (await readIfExists(file));
      this.#records.delete(file);
      if (content !== null) yield fileItem(`sessions/${sessionId}/${basename(file)}`, content);
    }
  }
}
