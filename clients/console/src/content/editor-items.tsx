import "../styles/editor-items.css";
import type { JSX } from "preact";
import { useContext, useEffect, useState } from "preact/hooks";
import { remembered } from "../gateway/remembered.ts";
import { rest } from "../gateway/rest.ts";
import { announce } from "../page/announce.ts";
import { showProblem } from "../page/problems.ts";
import { SIGN_IN } from "../page/root.ts";
import { Icon } from "../ui/icon.tsx";
import { IsMenuOpen, MenuItem } from "../ui/menu.tsx";
import { writeToClipboard } from "./code-block.tsx";
import { EDITORS, type Editor, editorLink } from "./editor-links.ts";

/** Kept in the browser, because each machine has its own editors. */
const chosen = remembered("editor", (value): value is Editor => typeof value === "string" && Object.hasOwn(EDITORS, value));
/** Whether the browser may be on the machine of a gateway in development mode. */
export const IS_LOCAL = SIGN_IN === null && /(^|\.)localhost$|^127\.|^\[::1]$/.test(location.hostname);

interface EditorItemsProps {
  readonly sessionId: string;
  /** A file of the workspace; by default the workspace itself. */
  readonly path?: string;
  readonly line?: number | undefined;
}

/** Items of a menu that open a file or the workspace in the person's editor, and copy its path. Elsewhere, only the relative path. */
export function EditorItems({ sessionId, path, line = 1 }: EditorItemsProps): JSX.Element {
  const folder = useFolder(sessionId);
  const whole = !folder || path === undefined ? folder : `${folder}/${path}`;
  const editor = chosen.all.value.get("") ?? "vscode";
  return (
    <>
      {whole !== null && (
        <div class="editor-item">
          <a {...(whole && { href: editorLink(editor, whole, path === undefined ? undefined : line) })}>Open in {EDITORS[editor]}</a>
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
      {whole !== null && (
        <MenuItem disabled={!whole} onClick={() => whole && void copy(whole)}>
          Copy path
        </MenuItem>
      )}
      {path !== undefined && <MenuItem onClick={() => void copy(path)}>Copy relative path</MenuItem>}
    </>
  );
}

/** Returns undefined while it loads. Asking restores a reduced workspace, so that waits until the menu opens. */
function useFolder(sessionId: string): string | null | undefined {
  const isOpen = useContext(IsMenuOpen);
  const [folder, setFolder] = useState<string | null>();
  useEffect(() => {
    if (!IS_LOCAL || !isOpen) return;
    let isCurrent = true;
    const reading = rest.sessionFolders.read({ sessionId }).catch(() => null);
    void reading.then((answer) => isCurrent && setFolder(answer?.body.path ?? null));
    return () => {
      isCurrent = false;
      setFolder(undefined);
    };
  }, [sessionId, isOpen]);
  return IS_LOCAL ? folder : null;
}

async function copy(path: string): Promise<void> {
  if (await writeToClipboard(path)) announce("Copied the path.");
  else showProblem(`The browser did not copy the path: ${path}`);
}
