import type { ReadonlySignal } from "@preact/signals";
import type { JSX } from "preact";
import { useId, useLayoutEffect, useMemo, useState } from "preact/hooks";
import { Counts } from "../../content/counts.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { counted, number } from "../../page/format.ts";
import { treeAction } from "../../page/tree-rows.ts";
import { Icon } from "../../ui/icon.tsx";
import { memo } from "../../ui/memo.ts";
import { shownComments } from "../comments/line-comments.ts";
import { isViewed, toggleViewed } from "./folding.ts";
import { type ChangedRow, changedRows, type ListedFile } from "./listed-file.ts";

/** Numbers of rows that are drawn before and after the first one in sight. */
const ROWS_BEFORE = 10;
const ROWS_AFTER = 60;
/** Number of characters at the end of a name that are not cut. Similar names often differ there. */
const KEPT_END = 8;
const SIGNS = { created: "A", modified: "M", deleted: "D", renamed: "R" };

interface ChangedTreeProps {
  readonly sessionId: string;
  readonly files: readonly ListedFile[];
  /** The path of each note of other people. */
  readonly noted: readonly string[];
  /** Path of the file that the person is at. */
  readonly current: ReadonlySignal<string | undefined>;
  readonly onChoose: (path: string) => void;
}

/** The changed files in their folders. Arrow keys move through them, Enter goes to a file, and Space marks a row as viewed. */
export function ChangedTree({ sessionId, files, noted, current, onChoose }: ChangedTreeProps): JSX.Element {
  const id = useId();
  const [closed, setClosed] = useState<ReadonlySet<string>>(new Set());
  const rows = useMemo(() => changedRows(files, closed), [files, closed]);
  const [first, setFirst] = useState(0);
  const selected = current.value ?? files[0]?.path;
  const [moved, setMoved] = useState<{ from: string | undefined; path: string }>();
  const activePath = moved !== undefined && moved.from === selected ? moved.path : selected;
  const active = Math.max(
    0,
    rows.findLastIndex(({ path }) => path === activePath || (path.endsWith("/") && activePath?.startsWith(path))),
  );
  useLayoutEffect(() => void document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: "nearest" }), [activePath]);
  const commented = [...noted, ...shownComments(sessionId).map(({ path }) => path)];
  const commentsIn = ({ path, type, isOpen }: ChangedRow) =>
    isOpen ? 0 : commented.filter((other) => (type === "directory" ? other.startsWith(path) : other === path)).length;
  const activate = ({ path, type }: ChangedRow) => {
    setMoved({ from: selected, path });
    if (type === "directory") setClosed(closed.symmetricDifference(new Set([path])));
    else onChoose(path);
  };
  const press = (event: KeyboardEvent) => {
    const action = event.altKey ? null : treeAction(rows, active, event.key);
    if (action === null) return;
    event.preventDefault();
    if (event.key === " ") toggleViewed(sessionId, action.row.files);
    else if (action.kind === "activate") activate(action.row);
    else setMoved({ from: selected, path: action.row.path });
  };
  const click = ({ target }: MouseEvent) => {
    const row = rows[Number((target as Element).closest<HTMLElement>("[data-index]")?.dataset["index"])];
    if (row === undefined) return;
    if ((target as Element).closest(".tick") === null) activate(row);
    else toggleViewed(sessionId, row.files);
  };
  return (
    <div class="changed-tree">
      <p class="soft">
        {number(files.filter((file) => isViewed(sessionId, file)).length)} of {number(files.length)} viewed
      </p>
      <div
        role="tree"
        aria-label="Changed files"
        aria-activedescendant={`${id}-${active}`}
        tabIndex={0}
        style={{ "--rows": rows.length }}
        onScroll={({ currentTarget: { scrollTop, scrollHeight } }) => setFirst(Math.floor((scrollTop / scrollHeight) * rows.length))}
        onKeyDown={press}
        onClick={click}
      >
        {rows.flatMap((row, index) =>
          index === active || (index > Math.min(first, rows.length - ROWS_AFTER) - ROWS_BEFORE && index < first + ROWS_AFTER) ? (
            // biome-ignore lint/a11y/useFocusableInteractive: the tree has the focus, because rows out of sight are not drawn
            <div
              key={row.path}
              id={`${id}-${index}`}
              role="treeitem"
              class={index === active ? "active" : undefined}
              data-index={index}
              title={row.path}
              aria-level={row.level}
              aria-posinset={row.position}
              aria-setsize={row.siblings}
              aria-selected={row.path === selected}
              aria-expanded={row.type === "directory" ? row.isOpen : undefined}
              style={{ "--level": row.level, "--index": index }}
            >
              <RowFacts sessionId={sessionId} row={row} comments={commentsIn(row)} />
            </div>
          ) : (
            []
          ),
        )}
      </div>
    </div>
  );
}

/** The name and the numbers of a row. An open folder leaves the numbers to its files. */
const RowFacts = memo(({ sessionId, row, comments }: { sessionId: string; row: ChangedRow; comments: number }) => {
  const { name, type, isOpen, files } = row;
  const file = type === "directory" ? undefined : files[0];
  const sum = (key: "additions" | "deletions") => files.reduce((total, each) => total + (each[key] ?? 0), 0);
  const isDone = files.every((each) => isViewed(sessionId, each));
  const facts = [name, file?.change, file?.generated && "generated", comments > 0 && counted(comments, "comment"), isDone && "viewed"];
  return (
    <>
      {file === undefined ? (
        <Icon name="open" size={14} />
      ) : (
        <span class={`change-sign ${file.change}`} aria-hidden="true">
          {SIGNS[file.change]}
        </span>
      )}
      <span class={`changed-name ${isDone || file?.generated ? "soft" : ""}`} aria-hidden="true">
        <span class="cut">{visibleText([...name].slice(0, -KEPT_END).join(""))}</span>
        {visibleText([...name].slice(-KEPT_END).join(""))}
      </span>
      <span class="unseen">{facts.filter(Boolean).join(", ")}</span>
      {comments > 0 && (
        <span class="comment-count" aria-hidden="true">
          <Icon name="message" size={12} />
          {comments}
        </span>
      )}
      {!isOpen && <Counts added={sum("additions")} removed={sum("deletions")} />}
      <span class={`tick ${isDone ? "done" : ""}`} title={isDone ? "Mark as not viewed" : "Mark as viewed"} aria-hidden="true">
        {isDone && <Icon name="check" size={14} />}
      </span>
    </>
  );
});
