import "../styles/editor-items.css";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { remembered } from "../gateway/remembered.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { showProblem } from "../page/problems.ts";
import { SIGN_IN } from "../page/root.ts";
import { Icon } from "../ui/icon.tsx";
import { MenuItem } from "../ui/menu.tsx";
import { writeToClipboard } from "./code-block.tsx";
import { EDITORS, type Editor, editorLink } from "./editor-links.ts";

/** Kept in the browser, because each machine has its own editors. */
const chosen = remembered("editor", (value): value is Editor => typeof value === "string" && Object.hasOwn(EDITORS, value));
/** The path of each session's workspace, which the menus of all its files share. */
const folders = new Map<string, { readonly path: Signal<string | null>; isLoading: boolean }>();
/** Whether the browser may be on the machine of a gateway in development mode. */
const IS_LOCAL = SIGN_IN === null && /(^|\.)localhost$|^127\.|^\[::1]$/.test(location.hostname);

interface EditorItemsProps {
  readonly sessionId: string;
  /** A file of the workspace; by default the workspace itself. */
  readonly path?: string;
  readonly line?: number | undefined;
  /** Changes when the workspace may have been created. */
  readonly revision?: unknown;
}

/** Items of a menu that open a file or the workspace in the person's editor, and copy its path. Elsewhere, only the relative path. */
export function EditorItems({ sessionId, path, line = 1, revision }: EditorItemsProps): JSX.Element {
  const folder = useFolder(sessionId, revision);
  const whole = folder === null || path === undefined ? folder : `${folder}/${path}`;
  const editor = chosen.all.value.get("") ?? "vscode";
  return (
    <>
      {whole !== null && (
        <div class="editor-item">
          <a href={editorLink(editor, whole, path === undefined ? undefined : line)}>Open in {EDITORS[editor]}</a>
          <label title="Choose the editor">
            <Icon name="open" size={14} />
            <select
              aria-label="Editor"
              value={editor}
              // The menu stays open.
              onClick={(event) => event.stopPropagation()}
              onChange={({ currentTarget }) => chosen.set("", currentTarget.value as Editor)}
            >
              {Object.entries(EDITORS).map(([scheme, name]) => (
                <option key={scheme} value={scheme} label={name} />
              ))}
            </select>
          </label>
        </div>
      )}
      {whole !== null && <MenuItem onClick={() => void copy(whole)}>Copy path</MenuItem>}
      {path !== undefined && <MenuItem onClick={() => void copy(path)}>Copy relative path</MenuItem>}
    </>
  );
}

function useFolder(sessionId: string, revision: unknown): string | null {
  const folder = folders.get(sessionId) ?? { path: signal(null), isLoading: false };
  folders.set(sessionId, folder);
  useEffect(() => {
    if (!IS_LOCAL || folder.isLoading || folder.path.peek() !== null) return;
    folder.isLoading = true;
    const show = (path: string | null) => {
      folder.isLoading = false;
      folder.path.value = path;
    };
    rest.sessionFolders.read({ sessionId }).then(
      ({ body }) => show(body.path),
      () => show(null),
    );
  }, [sessionId, revision]);
  return folder.path.value;
}

async function copy(path: string): Promise<void> {
  if (await writeToClipboard(path)) announce("Copied the path.");
  else showProblem(`The browser did not copy the path: ${path}`);
}
