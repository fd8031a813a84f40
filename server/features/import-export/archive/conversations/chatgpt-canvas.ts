import { fieldsOf } from "../../../../core/util/objects.ts";
import { resolveMarks } from "./chatgpt-marks.ts";
import { type Diff, type DocumentVersion, type Json, listIn, type OmitParts, textIn } from "./conversation.ts";
import { type Documents, documentName } from "./documents.ts";
import type { PythonPatterns } from "./python-patterns.ts";

/** Patterns with which an update replaces the whole document. */
const EVERYTHING = /^(\(\?s\))?\^?(\.|\[\\s\\S\])[*+]\$?$/;

/** Repeats what ChatGPT and the user did to the canvas documents of a conversation. */
export class Canvas {
  readonly #documents: Documents;
  readonly #patterns: PythonPatterns;
  /** Temporary IDs of the documents that the user created, by their final ID. */
  readonly #temporaryIds = new Map<string, string>();
  /** Key of the document that was used last. */
  #current = "";

  constructor(documents: Documents, patterns: PythonPatterns) {
    this.#documents = documents;
    this.#patterns = patterns;
  }

  /** Reads the field `canvas` of a message that is not a tool's. Returns the documents that the user created with it. */
  note(canvas: Json): Diff[] {
    const temporaryId = textIn(canvas["user_created_temp_textdoc_id"]);
    if (temporaryId !== "") this.#temporaryIds.set(textIn(canvas["textdoc_id"]), temporaryId);
    const created = listIn(canvas["user_created_textdocs"]).map(fieldsOf);
    return created.flatMap((document) => this.#create(textIn(document["user_created_temp_textdoc_id"]), document));
  }

  /** Applies a successful tool call. @param canvas that field of the tool's reply */
  apply(tool: string, input: Json, canvas: Json): Diff[] {
    const id = textIn(canvas["textdoc_id"]);
    if (tool === "canmore.create_textdoc") return this.#create(id, input);
    if (tool !== "canmore.update_textdoc") return [];
    this.#current = (this.#temporaryIds.get(id) ?? id) || this.#current;
    const name = documentName(textIn(canvas["title"]), textIn(canvas["textdoc_type"]));
    const [first, ...later] = listIn(input["updates"]).flatMap((update) => this.#update(fieldsOf(update), name));
    return first === undefined ? [] : [{ ...first, newText: (later.at(-1) ?? first).newText }];
  }

  /** Returns the documents that have changed since the last call, without ChatGPT's marks. */
  takeChanged(omit: OmitParts): DocumentVersion[] {
    return this.#documents.takeChanged().map(([path, text]) => [path, path.endsWith(".md") ? resolveMarks(text, {}, omit) : text]);
  }

  #create(id: string, { name, title, type, content }: Json): Diff[] {
    if (typeof content !== "string") return [];
    this.#current = id || `unnamed ${this.#documents.texts.size}`;
    return this.#documents.write(this.#current, documentName(textIn(name ?? title), textIn(type)), content);
  }

  #update(update: Json, name: string): Diff[] {
    const edit = { pattern: textIn(update["pattern"]), replacement: textIn(update["replacement"]), multiple: update["multiple"] === true };
    if (EVERYTHING.test(edit.pattern)) return this.#documents.write(this.#current, name, edit.replacement);
    return this.#documents.edit(this.#current, (text) => this.#patterns.replace(text, edit));
  }
}
