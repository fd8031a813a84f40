import Undo from "lucide/dist/esm/icons/undo-2.mjs";
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { ChangedFile, DiffHunk, NewDiscard } from "#sdk";
import type { SessionView } from "#sdk/view";
import { EditorItems } from "../../content/editor-items.tsx";
import { rest } from "../../gateway/rest.ts";
import { isWriting } from "../../page/typing.ts";
import { Button } from "../../ui/button.tsx";
import { Drawing, Icon } from "../../ui/icon.tsx";
import { Menu, MenuItem } from "../../ui/menu.tsx";
import { DiscardLine, isUndone } from "./discard-line.tsx";
import { useDiscarding } from "./use-discarding.tsx";

/** A file of a review, and the trees of the diff that the person sees. */
interface ReviewedFile {
  readonly sessionId: string;
  readonly file: ChangedFile;
  readonly from: string;
  readonly to: string;
}

interface FileMenuProps extends ReviewedFile {
  /** An editor opens the file at its first change. */
  readonly firstHunk: DiffHunk | undefined;
  readonly mayDiscard: boolean;
}

/** Whether this page has asked for a discard whose line has not appeared yet. */
let isExpected = false;

/** The actions for a changed file. */
export function FileMenu({ firstHunk, mayDiscard, ...reviewed }: FileMenuProps): JSX.Element {
  const { sessionId, file } = reviewed;
  const { start, isBusy, dialog } = useDiscard(reviewed, {});
  const line = firstHunk && Math.max(1, firstHunk.newStart + firstHunk.lines.findIndex((text) => !text.startsWith(" ")));
  return (
    <>
      <Menu label={`Actions for ${file.path}`} icon="more">
        {file.change !== "deleted" && <EditorItems sessionId={sessionId} path={file.path} line={line} />}
        {mayDiscard && (
          <MenuItem isDangerous disabled={isBusy} onClick={start}>
            Discard changes
          </MenuItem>
        )}
      </Menu>
      {dialog}
    </>
  );
}

/** The button that discards one hunk. */
export function DiscardHunk({
  hunk,
  ignoreWhitespace,
  ...reviewed
}: ReviewedFile & { hunk: DiffHunk; ignoreWhitespace: boolean }): JSX.Element {
  const { lines: _lines, ...range } = hunk;
  const { start, isBusy, dialog } = useDiscard(reviewed, { hunk: range, ignoreWhitespace });
  const label = `Discard the hunk at line ${hunk.newStart} of ${reviewed.file.path}`;
  return (
    <>
      <Button variant="quiet" class="discard-hunk" aria-label={label} aria-busy={isBusy} onClick={start}>
        <Drawing node={Undo} size={12} />
        Discard
      </Button>
      {dialog}
    </>
  );
}

/** The newest discard since the last turn began. Once it is undone, the one before it takes its place. */
export function LastDiscard({ view }: { view: SessionView }): JSX.Element {
  const events = view.workspaceEvents;
  const [closedAt, setClosedAt] = useState(0);
  const since = Math.max(closedAt, view.turns.at(-1)?.start?.seq ?? 0);
  const last = events.filter((event) => event.type === "changes.discarded").findLast((one) => one.seq > since && !isUndone(one, events));
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // The button that had the focus disappears with its changes.
    if (isExpected && !isWriting()) element.current?.querySelector("button")?.focus({ preventScroll: true });
    isExpected = false;
  }, [last]);
  return (
    <div ref={element} class="last-discard" role="status">
      {last !== undefined && <DiscardLine discard={last} events={events} />}
      {last !== undefined && (
        <Button variant="icon" aria-label="Close" onClick={() => setClosedAt(last.seq)}>
          <Icon name="close" size={14} />
        </Button>
      )}
    </div>
  );
}

function useDiscard({ sessionId, file: { path, oldPath }, from, to }: ReviewedFile, part: Pick<NewDiscard, "hunk" | "ignoreWhitespace">) {
  return useDiscarding({
    sessionId,
    failure: "Nothing was discarded",
    prompt: part.hunk === undefined ? `Revert the changes of ${path}.` : `Revert the change near line ${part.hunk.newStart} of ${path}.`,
    send: () => {
      isExpected = true;
      return rest.sessionDiscards.create({ sessionId, body: { from, to, path, ...(oldPath === undefined ? {} : { oldPath }), ...part } });
    },
  });
}
