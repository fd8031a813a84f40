import { javascript } from "@codemirror/lang-javascript";
import { syntaxHighlighting } from "@codemirror/language";
import type { Extension, Range } from "@codemirror/state";
import { Decoration, type DecorationSet, type EditorView, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";
import { type CodeNode, highlight } from "../content/highlight.ts";

/** Length from which a text without a parser stays without colours, as they would delay typing. */
const MAX_HIGHLIGHTED_LENGTH = 100_000;
/** Pause in typing after which such a text is coloured again, in ms. */
const HIGHLIGHT_DELAY_MS = 200;

/** The classes of `highlight`, so that viewer and editor have the same colours. */
const HIGHLIGHT_CLASSES = tagHighlighter([
  { tag: tags.comment, class: "hljs-comment" },
  { tag: [tags.keyword, tags.bool, tags.null, tags.tagName], class: "hljs-keyword" },
  { tag: [tags.string, tags.regexp], class: "hljs-string" },
  { tag: [tags.number, tags.attributeName], class: "hljs-number" },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName), tags.className, tags.typeName], class: "hljs-title" },
]);

/** Returns the colours of a language for the editor. JavaScript and TypeScript have a parser, which also indents. */
export function highlightExtension(language: string): Extension {
  if (!/^[cm]?[jt]sx?$/.test(language)) {
    return ViewPlugin.define((view) => new Highlighted(view, language), { decorations: ({ marks }) => marks });
  }
  const typescript = language.includes("t");
  return [javascript({ typescript, jsx: !typescript || language.endsWith("x") }), syntaxHighlighting(HIGHLIGHT_CLASSES)];
}

/** Colours the whole text with `highlight`. */
class Highlighted {
  marks: DecorationSet;
  readonly #language: string;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(view: EditorView, language: string) {
    this.#language = language;
    this.marks = this.#marksOf(view);
  }

  update({ docChanged, changes, view }: ViewUpdate): void {
    if (!docChanged) return;
    this.marks = this.marks.map(changes);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      // New elements would interrupt an input method.
      if (view.composing) return;
      this.marks = this.#marksOf(view);
      view.dispatch();
    }, HIGHLIGHT_DELAY_MS);
  }

  destroy(): void {
    clearTimeout(this.#timer);
  }

  #marksOf({ state: { doc } }: EditorView): DecorationSet {
    const marks: Range<Decoration>[] = [];
    let at = 0;
    const add = (node: CodeNode, className: string) => {
      if (typeof node !== "string") for (const child of node.children) add(child, node.className);
      else {
        if (className !== "" && node !== "") marks.push(Decoration.mark({ class: className }).range(at, at + node.length));
        at += node.length;
      }
    };
    if (doc.length <= MAX_HIGHLIGHTED_LENGTH) for (const node of highlight(doc.toString(), this.#language) ?? []) add(node, "");
    return Decoration.set(marks);
  }
}
