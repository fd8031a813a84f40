import type { JSX, RefObject } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ChangedFile, FileDiff } from "#sdk";
import { Counts } from "../content/counts.tsx";
import { Lines } from "../content/diff.tsx";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { quote } from "../page/drafts.ts";
import { reviewText as text } from "../texts/review.ts";
import { Failure } from "../ui/failure.tsx";
import { Icon } from "../ui/icon.tsx";
import { memo } from "../ui/memo.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { diffOfHunks } from "./hunk-parts.ts";

/** Distance from the visible part of the page at which a diff is loaded. */
const LOOK_AHEAD = "600px";
/** Maximum number of lines of a placeholder. */
const PLACEHOLDER_LINES = 8;

interface ChangedFileProps {
  readonly sessionId: string;
  readonly file: ChangedFile;
  readonly from: string;
  readonly to: string;
}

/** A file that differs between two trees. Its diff is loaded, and loaded again for other trees, only while it is in sight. */
export const ChangedFileCard = memo(({ sessionId, file, from, to }: ChangedFileProps) => {
  const { path, oldPath, additions, deletions, binary } = file;
  const card = useRef<HTMLDetailsElement>(null);
  const isInSight = useIsInSight(card);
  const trees = useRef<{ from: string; to: string } | null>(null);
  if (isInSight && !binary) trees.current = { from, to };
  const range = trees.current;
  const [attempt, setAttempt] = useState(0);
  const { value, problem } = useLoaded(
    async () =>
      range && (await rest.sessionChanges.diff({ sessionId, ...range, path, ...(oldPath === undefined ? {} : { oldPath }) })).body,
    [range?.from, range?.to, attempt],
  );
  return (
    <details ref={card} class="card diff changed-file" open>
      <summary>
        <h3 class="path">{visibleText(path)}</h3>
        <Counts added={additions} removed={deletions} />
        <span class="soft push">{visibleText(remarksOn(file).join(" · "))}</span>
        <Icon name="open" />
      </summary>
      {file.hook && <p class="warning">{text.hookWarning}</p>}
      {binary ? (
        <p class="soft padded">{text.isBinary}</p>
      ) : problem !== null ? (
        <Failure message={problem.message} onRetry={() => setAttempt(attempt + 1)} />
      ) : value === null ? (
        <Skeleton lines={Math.min(PLACEHOLDER_LINES, additions + deletions + 1)} />
      ) : (
        <Hunks diff={value} onQuote={(line, content) => quote(sessionId, path, line, content)} />
      )}
    </details>
  );
});

function Hunks({ diff, onQuote }: { diff: FileDiff; onQuote: (line: number, content: string) => void }): JSX.Element {
  const { hunks, newContent = "", binary, tooLarge } = diff;
  const parts = useMemo(() => diffOfHunks(hunks, newContent), [diff]);
  if (hunks.length > 0) return <Lines diff={parts} onQuote={onQuote} />;
  const reason = tooLarge ? text.isTooLarge : binary ? text.isBinary : newContent === "" ? text.emptyFile : text.sameContent;
  return <p class="soft padded">{reason}</p>;
}

/** Returns what the lines of a file's diff do not show. Pure. */
export function remarksOn({ change, oldPath, mode, oldMode, uncommitted }: ChangedFile): string[] {
  return [
    oldPath !== undefined ? text.renamedFrom(oldPath) : change === "created" || change === "deleted" ? text.changes[change] : "",
    oldMode !== undefined ? `${text.modes[oldMode]} → ${text.modes[mode]}` : mode === "file" ? "" : text.modes[mode],
    uncommitted ? text.uncommitted : "",
  ].filter((remark) => remark !== "");
}

function useIsInSight(element: RefObject<HTMLElement | null>): boolean {
  const [isInSight, setInSight] = useState(false);
  useEffect(() => {
    if (element.current === null) return;
    const options = { root: element.current.closest(".scroller"), rootMargin: LOOK_AHEAD };
    const observer = new IntersectionObserver((entries) => setInSight(entries.at(-1)?.isIntersecting === true), options);
    observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return isInSight;
}
