import File from "lucide/dist/esm/icons/file.mjs";
import FileImage from "lucide/dist/esm/icons/file-image.mjs";
import FileSymlink from "lucide/dist/esm/icons/file-symlink.mjs";
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { changeOf } from "#sdk/view";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { visibleText } from "../content/visible-text.tsx";
import { imageTypeOf } from "../gateway/workspace-files.ts";
import { number } from "../page/format.ts";
import { open } from "../page/router.ts";
import { foldersOf, type Row, rowStartingWith, treeAction } from "../page/tree-rows.ts";
import { Drawing, Icon } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Skeleton } from "../ui/status.tsx";
import type { WorkspaceTree } from "./workspace-tree.ts";

const MARKS = {
  created: { sign: "A", name: "new" },
  modified: { sign: "M", name: "changed" },
  inside: { sign: "•", name: "has changed files" },
  unsaved: { sign: "●", name: "not saved" },
};

type Change = ReturnType<typeof changeOf>;

interface FileTreeProps {
  readonly sessionId: string;
  readonly tree: WorkspaceTree;
  readonly selected: string | undefined;
  /** Changes of the session, by path. */
  readonly changes: ReadonlyMap<string, Change>;
  /** Paths of the files with unsaved text. */
  readonly unsaved: readonly string[];
}

/** Time within which letters continue the name that is being typed, in ms. */
const TYPING_MS = 700;

/** The folders and files of a workspace. Arrow keys move through them, and letters jump to a name. */
export function FileTree({ sessionId, tree, selected, changes, unsaved }: FileTreeProps): JSX.Element {
  const rows = tree.rows.value;
  const list = useRef<HTMLDivElement>(null);
  const typed = useRef({ letters: "", at: 0 });
  const [focused, setFocused] = useState<string>();
  const changedFolders = useMemo(() => new Set([...changes].flatMap(([path, change]) => (change ? foldersOf(path) : []))), [changes]);
  const find = (path: string | undefined) => rows.find((row) => row.path === path);
  const [selectedRow, stop] = [find(selected), find(focused) ?? find(selected) ?? rows[0]];
  const elementOf = (row: Row | undefined) => row && (list.current?.children[rows.indexOf(row)] as HTMLElement | undefined);
  const rowOf = ({ target }: Event) => find((target as Element).closest<HTMLElement>("[data-path]")?.dataset["path"]);
  useEffect(() => void elementOf(selectedRow)?.scrollIntoView({ block: "nearest" }), [selectedRow?.path]);
  useEffect(() => {
    // On a narrow screen, the focus was in the file that has covered the tree.
    if (selected === undefined && focused !== undefined && document.activeElement === document.body) elementOf(stop)?.focus();
  }, [selected]);
  const activate = (row: Row | undefined) => {
    if (row?.type === "directory") tree.toggle(row.path);
    else if (row !== undefined) open({ page: "file", sessionId, path: row.path, query: "" });
  };
  const press = (event: KeyboardEvent) => {
    const { key, timeStamp } = event;
    const index = rows.indexOf(rowOf(event) as Row);
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const action = treeAction(rows, index, key);
    if (action === null && !/^[\p{L}\p{N}._-]$/u.test(key)) return;
    event.preventDefault();
    const letters = action === null ? (timeStamp - typed.current.at < TYPING_MS ? typed.current.letters : "") + key : "";
    typed.current = { letters, at: timeStamp };
    if (action?.kind === "activate") activate(action.row);
    else elementOf(action?.row ?? rowStartingWith(rows, index, letters))?.focus();
  };
  const cut = [...tree.cut.value].filter((folder) => folder === "" || find(folder)?.isOpen);
  return (
    <>
      {tree.problem.value !== null && <p class="tree-note bad">{tree.problem.value}</p>}
      {!tree.isLoaded.value && tree.problem.value === null && <Skeleton lines={5} />}
      {tree.isLoaded.value && rows.length === 0 && <p class="tree-note">The workspace has no files yet.</p>}
      {rows.length > 0 && (
        <div
          ref={list}
          class="file-tree"
          role="tree"
          aria-label="Files of the workspace"
          onClick={(event) => activate(rowOf(event))}
          onKeyDown={press}
          onFocusIn={(event) => setFocused(rowOf(event)?.path)}
        >
          {rows.map((row) => (
            <TreeRow
              key={row.path}
              row={row}
              isSelected={row === selectedRow}
              isTabStop={row === stop}
              mark={unsaved.includes(row.path) ? "unsaved" : changedFolders.has(row.path) ? "inside" : (changes.get(row.path) ?? null)}
            />
          ))}
        </div>
      )}
      {cut.map((folder) => (
        <p key={folder} class="tree-note">
          Only the first {number(LIMITS.listedFiles)} entries of {folder || "the workspace"} are listed.
        </p>
      ))}
    </>
  );
}

interface TreeRowProps {
  readonly row: Row;
  readonly isSelected: boolean;
  readonly isTabStop: boolean;
  /** `inside` for a folder with changed files. */
  readonly mark: Change | "unsaved" | "inside";
}

const TreeRow = memo(({ row: { path, name, level, position, siblings, type, isOpen }, isSelected, isTabStop, mark }: TreeRowProps) => {
  const shown = mark === null || mark === "deleted" ? null : MARKS[mark];
  return (
    <div
      role="treeitem"
      data-path={path}
      title={shown === null ? path : `${path}: ${shown.name}`}
      tabIndex={isTabStop ? 0 : -1}
      aria-level={level}
      aria-posinset={position}
      aria-setsize={siblings}
      aria-selected={isSelected}
      aria-expanded={type === "directory" ? isOpen : undefined}
      style={{ "--level": level }}
    >
      {type === "directory" ? (
        <Icon name="open" size={14} />
      ) : (
        <Drawing node={type === "link" ? FileSymlink : imageTypeOf(name) === null ? File : FileImage} size={14} />
      )}
      <span class="cut">{visibleText(name)}</span>
      {shown !== null && (
        <span class={`tree-mark ${mark}`} aria-hidden="true">
          {shown.sign}
        </span>
      )}
    </div>
  );
});
