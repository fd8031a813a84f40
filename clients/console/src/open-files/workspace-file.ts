import { computed, signal } from "@preact/signals";
import { GatewayError } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { type Content, loadContent } from "./load-content.ts";
import { merge } from "./merge.ts";
import { decodeText, encodeText, type TextFile } from "./text-file.ts";

/** The content of a file that an edit began with. */
interface Base {
  readonly file: TextFile;
  readonly etag: string;
}

/** The text in an editor. */
interface Edit {
  readonly base: Base;
  readonly text: string;
}

const STORAGE_KEY = "file edits";

/** Files that are open in the editor. They outlast the view, so that no text is lost when the person goes elsewhere. */
const edited = signal<readonly WorkspaceFile[]>([]);

/** A file of a workspace: its content, and the person's edit of it. */
export class WorkspaceFile {
  readonly sessionId: string;
  readonly path: string;
  /** Null until it is loaded. */
  readonly content = signal<Content | null>(null);
  /** Reason why it could not be loaded; null if it was. */
  readonly problem = signal<string | null>(null);
  readonly edit = signal<Edit | null>(null);
  /** The content as the base of an edit; null if it cannot be edited. */
  readonly editable = computed((): Base | null => {
    const content = this.content.value;
    if (content?.kind !== "file" || content.isPart || content.text === null || content.text.encoding === "unknown") return null;
    return { file: content.text, etag: content.etag };
  });
  readonly isUnsaved = computed(() => this.edit.value !== null && this.edit.value.text !== this.edit.value.base.file.text);
  /** Whether somebody else has changed or deleted the file since the edit began. */
  readonly hasConflict = computed(() => {
    const [content, edit] = [this.content.value, this.edit.value];
    return content !== null && edit !== null && (content.kind !== "file" || content.etag !== edit.base.etag);
  });
  /** Loads and saves run in turn, so that no earlier content arrives after a save. */
  #queue: Promise<unknown> = Promise.resolve();

  constructor(sessionId: string, path: string) {
    this.sessionId = sessionId;
    this.path = path;
  }

  /** Loads the current content. Never rejects. */
  reload(): Promise<void> {
    return this.#inTurn(() => this.#load());
  }

  /** Opens the editor, unless it is open or the content cannot be edited. */
  beginEdit(): void {
    const base = this.editable.value;
    if (base !== null && this.edit.value === null) this.setEdit({ base, text: base.file.text });
  }

  /** Null closes the editor, and discards its text. */
  setEdit(edit: Edit | null): void {
    this.edit.value = edit;
    if (edited.value.includes(this) === (edit !== null)) return;
    edited.value = edit === null ? edited.value.filter((other) => other !== this) : [...edited.value, this];
  }

  write(text: string): void {
    if (this.edit.value !== null) this.setEdit({ ...this.edit.value, text });
  }

  /** Adds the changes of the workspace to the edit. Returns the number of places that both have changed. */
  merge(): number {
    const [edit, base] = [this.edit.value, this.editable.value];
    if (edit === null || base === null) return 0;
    const { text, conflicts } = merge(edit.base.file.text, edit.text, base.file.text);
    this.setEdit({ base, text });
    return conflicts;
  }

  /**
   * Saves the edit. Text that is typed meanwhile stays unsaved. Returns false after a conflict.
   *
   * @param replaced the content that it replaces, if that is not the one that the edit began with
   * @throws RestError
   */
  save(replaced: Content | null = null): Promise<boolean> {
    return this.#inTurn(async () => {
      const { sessionId, path } = this;
      const edit = this.edit.value;
      if (edit === null) return false;
      const bytes = encodeText(edit.base.file, edit.text);
      const condition = replaced === null ? { ifMatch: edit.base.etag } : replaced.kind === "file" ? { ifMatch: replaced.etag } : {};
      try {
        const etag = (await rest.sessionFiles.save({ sessionId, path, ...condition, body: new Blob([bytes]) })).etag ?? "";
        const file = { ...(decodeText(bytes) ?? edit.base.file), text: edit.text };
        this.content.value = { kind: "file", etag, size: bytes.length, text: file, image: null, isPart: false };
        if (this.edit.value !== null) this.setEdit({ ...this.edit.value, base: { file, etag } });
        // An SVG needs its new image.
        if (/\.svg$/i.test(path)) await this.#load(null);
        return true;
      } catch (error) {
        if (!(error instanceof GatewayError && ["VERSION_CONFLICT", "PRECONDITION_FAILED"].includes(error.code))) throw error;
        await this.#load();
        if (this.isUnsaved.value && !this.hasConflict.value) throw error;
        return !this.hasConflict.value;
      }
    });
  }

  async #load(known = this.content.value): Promise<void> {
    try {
      this.content.value = await loadContent(this.sessionId, this.path, known);
      this.problem.value = null;
    } catch (error) {
      this.problem.value = (error as Error).message;
    }
    const [edit, base] = [this.edit.value, this.editable.value];
    // An editor follows the file as long as that loses nothing.
    if (this.hasConflict.value && (!this.isUnsaved.value || edit?.text === base?.file.text)) {
      this.setEdit(base && { base, text: base.file.text });
    }
  }

  #inTurn<Result>(run: () => Promise<Result>): Promise<Result> {
    const result = this.#queue.then(run);
    this.#queue = result.catch(() => undefined);
    return result;
  }
}

/** Returns a file, with its edit if it has one. */
export function workspaceFile(sessionId: string, path: string): WorkspaceFile {
  return edited.peek().find((file) => file.sessionId === sessionId && file.path === path) ?? new WorkspaceFile(sessionId, path);
}

/** Returns the paths of a session's files that have unsaved text. */
export function unsavedPaths(sessionId: string): string[] {
  return edited.value.filter((file) => file.sessionId === sessionId && file.isUnsaved.value).map(({ path }) => path);
}

type StoredEdit = Pick<WorkspaceFile, "sessionId" | "path"> & { readonly edit: Edit | null };

/** Keeps unsaved text for a reload of the page. Returns whether there is any. */
function storeEdits(): boolean {
  const unsaved = edited.value.filter(({ isUnsaved }) => isUnsaved.value);
  const stored = unsaved.map(({ sessionId, path, edit }): StoredEdit => ({ sessionId, path, edit: edit.value }));
  try {
    sessionStorage.removeItem(STORAGE_KEY);
    if (stored.length > 0) sessionStorage.setItem(STORAGE_KEY, JSON.stringify(stored));
  } catch {
    // The browser still asks before it leaves the page.
  }
  return stored.length > 0;
}

for (const { sessionId, path, edit } of JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]") as StoredEdit[]) {
  new WorkspaceFile(sessionId, path).setEdit(edit);
}
// Phones discard hidden pages without another event.
document.addEventListener("visibilitychange", storeEdits);
addEventListener("beforeunload", (event) => {
  if (storeEdits()) event.preventDefault();
});
