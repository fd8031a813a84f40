import { posix } from "node:path";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { safeFileName } from "../../../../agents/runtime/store-attachment.ts";
import { type Diff, type DocumentVersion, OMITTED, type OmitParts } from "./conversation.ts";

/** File extensions of the languages and formats whose name is not their extension. */
const EXTENSIONS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    ...{ document: "md", markdown: "md", plain: "txt", text: "txt", other: "txt", code: "txt", latex: "tex", mermaid: "mmd" },
    ...{ python: "py", javascript: "js", typescript: "ts", react: "jsx", ruby: "rb", rust: "rs", kotlin: "kt", perl: "pl" },
    ...{ bash: "sh", shell: "sh", powershell: "ps1", csharp: "cs", "c#": "cs", "c++": "cpp", "svg+xml": "svg" },
  }),
);
/** Maximum length and number of parts of a path. Its end is kept. */
const [PATH_LENGTH, PATH_DEPTH] = [500, 10];

/** Documents that a conversation creates and edits, by the product's key for each. They become the files of the workspace. */
export class Documents {
  /** Latest texts by path. */
  readonly texts = new Map<string, string>();
  readonly #changed = new Map<string, string>();
  readonly #paths = new Map<string, string>();
  /** Number of documents that asked for a path, in lower case. */
  readonly #uses = new Map<string, number>();
  readonly #omit: OmitParts;
  /** Characters that edits may still read and write. Many short edits of a long text would otherwise exhaust the memory. */
  #room: number = 2 * LIMITS.archiveJsonBytes;

  constructor(omit: OmitParts) {
    this.#omit = omit;
  }

  pathOf(key: string): string | undefined {
    return this.#paths.get(key);
  }

  /** Creates a document at a safe, free path near the wanted one, or replaces its text. */
  write(key: string, wanted: string, newText: string): Diff[] {
    const path = this.#paths.get(key) ?? this.#freePath(wanted);
    const oldText = this.texts.get(path) ?? null;
    this.#paths.set(key, path);
    this.texts.set(path, newText);
    if (newText !== oldText) this.#changed.set(path, newText);
    return [{ path, oldText, newText }];
  }

  /** Edits a document, or counts the edit as omitted. @param change returns null if it does not fit the text */
  edit(key: string, change: (text: string) => string | null): Diff[] {
    const oldText = this.texts.get(this.#paths.get(key) ?? "");
    const newText = oldText === undefined || this.#room < 0 ? null : change(oldText);
    this.#room -= Math.max(oldText?.length ?? 0, newText?.length ?? 0);
    if (newText !== null) return this.write(key, "", newText);
    this.#omit(OMITTED.edits);
    return [];
  }

  /** Returns the documents that have changed since the last call. */
  takeChanged(): DocumentVersion[] {
    const changed = [...this.#changed];
    this.#changed.clear();
    return changed;
  }

  #freePath(wanted: string): string {
    const safe = wanted.slice(-PATH_LENGTH).split("/").filter(Boolean).slice(-PATH_DEPTH).map(safeFileName).join("/") || "document";
    const number = (this.#uses.get(safe.toLowerCase()) ?? 0) + 1;
    this.#uses.set(safe.toLowerCase(), number);
    const { dir, name, ext } = posix.parse(safe);
    // Safe names have no parentheses, so a numbered one is always free.
    return number === 1 ? safe : posix.join(dir, `${name} (${number})${ext}`);
  }
}

/** Returns the file name of a document. @param type a language, or a type such as `code/python` or `application/vnd.ant.react` */
export function documentName(title: string, type: string): string {
  const format = type.slice(Math.max(type.lastIndexOf("/"), type.lastIndexOf(".")) + 1).toLowerCase();
  const extension = EXTENSIONS.get(format) ?? (/^\w{1,10}$/.test(format) ? format : "txt");
  const name = title.replaceAll("/", "-").trim() || "document";
  return /^[\w-]+\.[a-z]{1,4}$/.test(name) || name.endsWith(`.${extension}`) ? name : `${name}.${extension}`;
}
