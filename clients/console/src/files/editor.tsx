import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { javascript } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { EditorState, type Extension, type Range, Transaction } from "@codemirror/state";
import {
  Decoration,
  type DecorationSet,
  EditorView,
  highlightActiveLineGutter,
  highlightSpecialChars,
  keymap,
  lineNumbers,
  ViewPlugin,
  type ViewUpdate,
} from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { type CodeNode, highlight } from "../content/highlight.ts";
import { languageOf } from "../content/language-of.ts";
import type { WorkspaceFile } from "../open-files/workspace-file.ts";
import { isWriting } from "../page/typing.ts";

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

/** Cursor and history of the editors that are not shown. */
const states = new WeakMap<WorkspaceFile, EditorState>();

const THEME = EditorView.theme({
  "&": { height: "100%" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { font: "inherit", overscrollBehavior: "contain" },
  ".cm-content": { padding: "8px 0", caretColor: "var(--ink)" },
  ".cm-line": { padding: "0 14px 0 0" },
  ".cm-gutters": { color: "var(--soft)", background: "var(--card)", border: "0" },
  ".cm-lineNumbers .cm-gutterElement": { minWidth: "52px", padding: "0 14px 0 8px" },
  ".cm-activeLineGutter": { color: "var(--ink)", background: "none" },
  ".cm-specialChar": { color: "var(--bad)" },
  "&.cm-focused .cm-matchingBracket": { background: "var(--line)" },
});

/** CodeMirror on the edit of a file. */
export function Editor({ file, line }: { file: WorkspaceFile; line: number | undefined }): JSX.Element {
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView | null>(null);
  useLayoutEffect(() => {
    const [kept, content] = [states.get(file), file.edit.peek()?.text ?? ""];
    const state = kept?.doc.toString() === content ? kept : createEditorState(file, content);
    const view = new EditorView({ state, parent: parent.current as HTMLElement });
    editor.current = view;
    view.dispatch({ effects: EditorView.scrollIntoView(state.selection.main, { y: "center" }) });
    // Moving through the tree by keys must not end in an editor.
    if (document.activeElement?.closest(".file-tree") == null && !isWriting()) view.focus();
    const stop = file.edit.subscribe((edit) => {
      if (edit !== null) follow(view, edit.text, file.isUnsaved.peek());
    });
    return () => {
      stop();
      states.set(file, view.state);
      view.destroy();
    };
  }, [file]);
  useLayoutEffect(() => {
    const view = editor.current;
    if (view === null || line === undefined) return;
    const { from } = view.state.doc.line(Math.max(1, Math.min(line, view.state.doc.lines)));
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: "center" }) });
  }, [line]);
  return <div ref={parent} class="file-editor" />;
}

function createEditorState(file: WorkspaceFile, content: string): EditorState {
  return EditorState.create({
    doc: content,
    extensions: [
      // Otherwise a single `\r` would become a line break.
      EditorState.lineSeparator.of("\n"),
      EditorView.clipboardInputFilter.of((pasted) => pasted.replace(/\r\n?/g, "\n")),
      indentUnit.of(/^(\t| {2}(?=[^ *])| {4}(?=[^ *]))/m.exec(content)?.[0] ?? "  "),
      lineNumbers(),
      highlightActiveLineGutter(),
      highlightSpecialChars(),
      history(),
      indentOnInput(),
      bracketMatching(),
      keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
      highlightExtension(languageOf(file.path)),
      THEME,
      EditorView.contentAttributes.of({
        "aria-label": `Text of ${file.path}`,
        "aria-description": "Tab indents. Press Escape and then Tab to leave the editor.",
        tabindex: "0",
      }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !transactions.some((one) => one.annotation(Transaction.remote))) file.write(state.doc.toString());
      }),
    ],
  });
}

/** Gives the editor a text from a merge or from the workspace. Replaces only the part that differs, so that the cursor stays. */
function follow(view: EditorView, next: string, isUndoable: boolean): void {
  const shown = view.state.doc.toString();
  if (shown === next) return;
  const shorter = Math.min(shown.length, next.length);
  let [from, tail] = [0, 0];
  while (from < shorter && shown[from] === next[from]) from++;
  while (from + tail < shorter && shown.at(-1 - tail) === next.at(-1 - tail)) tail++;
  view.dispatch({
    changes: { from, to: shown.length - tail, insert: next.slice(from, next.length - tail) },
    annotations: [Transaction.remote.of(true), Transaction.addToHistory.of(isUndoable)],
  });
}

/** Returns the colours of a language for the editor. JavaScript and TypeScript have a parser, which also indents. */
function highlightExtension(language: string): Extension {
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
