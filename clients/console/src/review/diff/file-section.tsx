import Download from "lucide/dist/esm/icons/download.mjs";
import type { ComponentChildren, JSX, RefObject } from "preact";
import { Counts } from "../../content/counts.tsx";
import { visibleText } from "../../content/visible-text.tsx";
import { downloadWorkspaceFile } from "../../gateway/workspace-files.ts";
import { counted } from "../../page/format.ts";
import { isPhone } from "../../page/layout.ts";
import { attempt } from "../../page/problems.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/form.tsx";
import { Drawing, Icon } from "../../ui/icon.tsx";
import { Link } from "../../ui/link.tsx";
import { DetachedComments } from "../comments/comment-card.tsx";
import { editedComment, shownComments } from "../comments/line-comments.ts";
import { isSplit } from "./changes-frame.tsx";
import type { DiffLine } from "./diff-lines.ts";
import { type DiffSlots, DiffView } from "./diff-view.tsx";
import { isFolded, isViewed, setFolded, toggleViewed } from "./folding.ts";
import type { ListedFile } from "./listed-file.ts";

interface FileSectionProps extends DiffSlots {
  readonly sessionId: string;
  readonly file: ListedFile;
  readonly element: RefObject<HTMLElement | null>;
  readonly mayChange: boolean;
  /** Whether the workspace has it as a regular file, which can be downloaded. */
  readonly isFile: boolean;
  /** Whether both versions are side by side where there is room, whatever the person prefers. */
  readonly isSideBySide?: boolean;
  readonly added: number;
  readonly removed: number;
  readonly remarks: readonly string[];
  /** Null while they are loaded; empty if there are none to show, as for a binary file. */
  readonly lines: readonly DiffLine[] | null;
  /** Shown also while the file is folded. */
  readonly warning?: string | undefined;
  /** Further buttons of the header. */
  readonly actions?: ComponentChildren;
  /** Shown if there are no lines. */
  readonly children: ComponentChildren;
}

/** A changed file: a header that stays in sight, and its diff. "Viewed" folds it until its changes are other ones. */
export function FileSection({ sessionId, file, element, lines, mayChange, isFile, ...shown }: FileSectionProps): JSX.Element {
  const { path } = file;
  const isChecked = isViewed(sessionId, file);
  const isOpen = !isFolded(sessionId, file);
  const comments = shownComments(sessionId).filter((comment) => comment.path === path);
  const isEdited = comments.some(({ id }) => id === editedComment.value);
  const fold = () => {
    if (isEdited) editedComment.value = null;
    // If its header is stuck at the top, the following files would jump out of sight.
    const top = element.current?.closest(".pane-scroller")?.getBoundingClientRect().top ?? 0;
    if ((element.current?.getBoundingClientRect().top ?? top) < top) element.current?.scrollIntoView({ block: "start" });
  };
  const toggle = () => {
    if (isOpen) fold();
    setFolded(file, isOpen);
  };
  const check = () => {
    if (!isChecked) fold();
    toggleViewed(sessionId, [file]);
  };
  const hasLines = lines !== null && lines.length > 0;
  // Beside a new or a deleted file, half of the width would be empty.
  const hasBothSides = lines?.at(-1)?.old !== 0 && lines?.at(-1)?.new !== 0;
  const hidden = isOpen ? 0 : comments.length + (shown.notes?.length ?? 0);
  const remarks = [...shown.remarks, ...(hidden === 0 ? [] : [counted(hidden, "comment")])];
  return (
    <section ref={element} class="changed-file" data-path={path}>
      <header>
        <h3>
          <Button variant="plain" aria-expanded={isOpen} onClick={toggle}>
            <Icon name="open" size={14} />
            <span class="file-facts">
              <code>{visibleText(path)}</code> <Counts added={shown.added} removed={shown.removed} />{" "}
              <span class="soft">{visibleText(remarks.join(" · "))}</span>
            </span>
          </Button>
        </h3>
        {isFile && mayChange && hasLines && (
          <Link to={{ page: "file", sessionId, path, query: "?edit" }} class="icon-button" aria-label={`Edit ${path}`} title="Edit">
            <Icon name="edit" size={14} />
          </Link>
        )}
        {isFile && (
          <IconButton label={`Download ${path}`} onClick={() => attempt(downloadWorkspaceFile(sessionId, path))}>
            <Drawing node={Download} size={14} />
          </IconButton>
        )}
        {shown.actions}
        <Checkbox aria-label={`Viewed ${path}`} checked={isChecked} onChange={check}>
          Viewed
        </Checkbox>
      </header>
      {shown.warning !== undefined && <p class="warning">{shown.warning}</p>}
      {isOpen && hasLines && (
        <DiffView
          sessionId={sessionId}
          path={path}
          lines={lines}
          isSplit={(shown.isSideBySide ? !isPhone.value : isSplit.value) && hasBothSides}
          mayComment={mayChange}
          comments={comments}
          notes={shown.notes}
          hunkAction={shown.hunkAction}
        />
      )}
      {isOpen && !hasLines && (
        <>
          <DetachedComments sessionId={sessionId} comments={comments} />
          {shown.children}
        </>
      )}
    </section>
  );
}
