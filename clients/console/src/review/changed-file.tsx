import { useMemo, useRef, useState } from "preact/hooks";
import type { ChangedFile } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { reviewText as text } from "../texts/review.ts";
import { Failure } from "../ui/failure.tsx";
import { memo } from "../ui/memo.ts";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { linesOf } from "./diff-lines.ts";
import { remarksOn } from "./file-remarks.ts";
import { FileSection } from "./file-section.tsx";
import { diffOfHunks } from "./hunk-parts.ts";
import { shownComments } from "./line-comments.ts";
import { useIsInSight } from "./use-in-sight.ts";

/** Maximum number of lines of a placeholder. */
const PLACEHOLDER_LINES = 8;

interface ChangedFileProps {
  readonly sessionId: string;
  readonly file: ChangedFile;
  readonly from: string;
  readonly to: string;
  readonly mayChange: boolean;
}

/** A file that differs between two trees. Its diff is loaded, and loaded again for other trees, only while it is in sight or has comments. */
export const ChangedFileCard = memo(({ sessionId, file, from, to, mayChange }: ChangedFileProps) => {
  const { path, oldPath, additions, deletions, binary, change, mode } = file;
  const element = useRef<HTMLElement>(null);
  const isNeeded = useIsInSight(element) || shownComments(sessionId).some((comment) => comment.path === path);
  const trees = useRef<{ from: string; to: string } | null>(null);
  if (isNeeded && !binary) trees.current = { from, to };
  const range = trees.current;
  const [attempt, setAttempt] = useState(0);
  const { value: diff, problem } = useLoaded(
    async () =>
      range && (await rest.sessionChanges.diff({ sessionId, ...range, path, ...(oldPath === undefined ? {} : { oldPath }) })).body,
    [range?.from, range?.to, attempt],
  );
  // Changes of other files leave its rows and colours as they are.
  const lines = useMemo(
    () => (binary ? [] : diff && linesOf(diffOfHunks(diff.hunks, diff.hunks.length === 0 ? "" : (diff.newContent ?? "")))),
    [binary, diff === null, diff?.oldContent, diff?.newContent],
  );
  const reason = diff?.tooLarge
    ? text.isTooLarge
    : binary || diff?.binary
      ? text.isBinary
      : diff?.newContent
        ? text.sameContent
        : text.emptyFile;
  return (
    <FileSection
      sessionId={sessionId}
      path={path}
      element={element}
      mayChange={mayChange}
      isFile={change !== "deleted" && (mode === "file" || mode === "executable")}
      added={additions}
      removed={deletions}
      remarks={remarksOn(file)}
      lines={lines}
      version={binary || diff?.binary || diff?.tooLarge ? to : `${change} ${mode}`}
      warning={file.hook ? text.hookWarning : undefined}
    >
      {lines !== null ? (
        <p class="soft padded">{reason}</p>
      ) : problem !== null ? (
        <Failure message={problem.message} onRetry={() => setAttempt(attempt + 1)} />
      ) : (
        <Skeleton lines={Math.min(PLACEHOLDER_LINES, additions + deletions + 1)} />
      )}
    </FileSection>
  );
});
