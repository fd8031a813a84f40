import { basename } from "node:path";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { BytePath } from "../../../core/util/byte-path.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { type Omissions, selectOmissions, splitSessionPath } from "../../../sessions/reduction/omissions.ts";
import { fileItem, type Item } from "./archive-writer.ts";

const RECORDS = /^sessions\/[^/]+\/(reduced|setup-files)\.json$/;

/** Leaves out the folders of workspaces and homes that can be rebuilt, and writes the records by which a gateway notices what is missing. */
export class WorkspaceCopies {
  readonly #layout: Layout;
  /** By session, until its records are written. */
  readonly #omissions = new Map<string, Omissions>();
  /** Content of `Layout.reduction` from before the workspace was read, by session. */
  readonly #reductions = new Map<string, string | null>();

  constructor(layout: Layout) {
    this.#layout = layout;
  }

  /** Call it for each folder, before its content is read. */
  async enter(path: BytePath): Promise<void> {
    const { sessionId = "", inner } = splitSessionPath(path) ?? {};
    if (inner !== "home" && inner !== "workspace") return;
    if (!this.#omissions.has(sessionId)) this.#omissions.set(sessionId, await selectOmissions(this.#layout, sessionId));
    if (inner === "workspace") this.#reductions.set(sessionId, await readIfExists(this.#layout.reduction(sessionId)));
  }

  omits(path: BytePath): boolean {
    const { sessionId = "", inner = "" } = splitSessionPath(path) ?? {};
    return this.#omissions.get(sessionId)?.paths.has(inner) || RECORDS.test(path);
  }

  /** Yields the records of a session. Call it after its workspace, which may have been reduced or restored meanwhile. */
  async *records(sessionId: string): AsyncGenerator<Item> {
    const earlier = {
      [this.#layout.setupFiles(sessionId)]: this.#omissions.get(sessionId)?.record,
      [this.#layout.reduction(sessionId)]: this.#reductions.get(sessionId),
    };
    this.#omissions.delete(sessionId);
    this.#reductions.delete(sessionId);
    for (const [file, record] of Object.entries(earlier)) {
      const content = record ?? (await readIfExists(file));
      if (content !== null) yield fileItem(`sessions/${sessionId}/${basename(file)}`, content);
    }
  }
}
