import { defaultKeymap, history, historyKeymap, indentWithTab } from "@codemirror/commands";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { EditorState, Transaction } from "@codemirror/state";
import { EditorView, highlightActiveLineGutter, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { highlightExtension } from "./editor-colours.ts";
import { languageOf } from "./language-of.ts";
import type { WorkspaceFile } from "./workspace-file.ts";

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
    if (document.activeElement?.closest(".file-tree") == null) view.focus();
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
