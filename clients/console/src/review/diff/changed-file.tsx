import type { JSX } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import type { ChangedFile } from "#sdk";
import { rest } from "../../gateway/rest.ts";
import { imageTypeOf, readWorkspaceImage } from "../../gateway/workspace-files.ts";
import { number } from "../../page/format.ts";
import { Button } from "../../ui/button.tsx";
import { Failure } from "../../ui/failure.tsx";
import { memo } from "../../ui/memo.ts";
import { Skeleton } from "../../ui/status.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { shownComments } from "../comments/line-comments.ts";
import { DiscardHunk, FileMenu } from "../discarding/discard.tsx";
import { remarksOn } from "../file-remarks.ts";
import { threadNotes } from "../pull-request/threads.tsx";
import { numberedLines } from "./diff-lines.ts";
import { FileSection } from "./file-section.tsx";
import { useFindingNotes } from "./finding-notes.tsx";
import { isFolded } from "./folding.ts";
import { diffOfHunks } from "./hunk-parts.ts";
import { expectedRows } from "./listed-file.ts";
import { useIsInSight } from "./use-in-sight.ts";

/** Maximum number of lines of a placeholder. */
const PLACEHOLDER_LINES = 8;
/** Maximum number of changed lines that are shown without asking. */
const MAX_LINES = 20_000;

interface ChangedFileProps {
  readonly sessionId: string;
  readonly file: ChangedFile;
  readonly from: string;
  readonly to: string;
  readonly mayChange: boolean;
  readonly mayDiscard?: boolean;
  readonly ignoreWhitespace?: boolean;
  /** If present, `from` and `to` are sides of this comparison instead of trees. */
  readonly comparisonId?: string;
}

/** A file that differs between two trees. Its diff is loaded, and loaded again for other trees, only while it is unfolded, and in sight or has comments. */
export const ChangedFileCard = memo(
  ({ sessionId, file, from, to, mayChange, mayDiscard = false, ignoreWhitespace = false, comparisonId }: ChangedFileProps) => {
    const { path, oldPath, additions, deletions, binary, change, mode } = file;
    const element = useRef<HTMLElement>(null);
    const isNeeded = useIsInSight(element) || shownComments(sessionId).some((comment) => comment.path === path);
    const trees = useRef<{ from: string; to: string; ignoreWhitespace: boolean } | null>(null);
    const [isAskedFor, setAskedFor] = useState(false);
    const isHeldBack = additions + deletions > MAX_LINES && !isAskedFor;
    if (isNeeded && !isHeldBack && !isFolded(sessionId, file)) trees.current = { from, to, ignoreWhitespace };
    const range = trees.current;
    // The gateway shows a binary file as text if a filter such as git-crypt decodes it.
    const hasNoDiff = binary && (comparisonId !== undefined || imageTypeOf(path) !== null);
    const {
      value: diff,
      problem,
      reload,
    } = useLoaded(async () => {
      if (range === null || hasNoDiff) return null;
      const query = { from: range.from, to: range.to, path, ...(oldPath === undefined ? {} : { oldPath }) };
      const request =
        comparisonId === undefined
          ? rest.sessionChanges.diff({ sessionId, ...range, ...query })
          : rest.comparisons.diff({ comparisonId, ...query });
      return { ...(await request).body, range };
    }, [range?.from, range?.to, range?.ignoreWhitespace, hasNoDiff]);
    // Changes of other files leave its rows and colours as they are.
    const lines = useMemo(
      () =>
        hasNoDiff || isHeldBack
          ? []
          : diff && numberedLines(diffOfHunks(diff.hunks, diff.hunks.length === 0 ? "" : (diff.newContent ?? ""))),
      [hasNoDiff, isHeldBack, diff === null, diff?.oldContent, diff?.newContent, diff?.range.ignoreWhitespace],
    );
    const findings = useFindingNotes(sessionId, file, comparisonId === undefined ? diff : null, mayChange);
    const reason =
      diff?.tooLarge && !binary
        ? "This file is too large to be shown."
        : hasNoDiff || diff?.binary
          ? "This file is not text."
          : diff?.newContent || diff?.oldContent
            ? diff.newContent === diff.oldContent
              ? "Its content is unchanged."
              : "Only whitespace has changed."
            : "Empty";
    const warnings = [
      file.hook && "This file is a git hook or configures hooks. It can run on the machine of whoever checks it out.",
      diff?.assumedEncoding && `Lines that are not UTF-8 are shown as ${diff.assumedEncoding}, which may be wrong.`,
    ];
    const isFile = comparisonId === undefined && change !== "deleted" && (mode === "file" || mode === "executable");
    const imageType = binary && isFile ? imageTypeOf(path) : null;
    const menu = comparisonId === undefined && (
      <FileMenu sessionId={sessionId} file={file} from={from} to={to} firstHunk={diff?.hunks[0]} mayDiscard={mayDiscard} />
    );
    const hunkAction = (index: number) => {
      const hunk = diff?.hunks[index];
      return diff && hunk && <DiscardHunk sessionId={sessionId} file={file} hunk={hunk} {...diff.range} />;
    };
    return (
      <FileSection
        sessionId={sessionId}
        file={file}
        element={element}
        mayChange={mayChange}
        isFile={isFile}
        isSideBySide={comparisonId !== undefined}
        added={additions}
        removed={deletions}
        remarks={remarksOn(file)}
        lines={lines}
        actions={menu}
        hunkAction={mayDiscard && !binary && change !== "created" && isFile ? hunkAction : undefined}
        notes={comparisonId === undefined ? [...findings, ...threadNotes(sessionId, path, mayChange)] : undefined}
        warning={warnings.filter(Boolean).join(" ") || undefined}
      >
        {isHeldBack ? (
          <p class="soft padded long-diff">
            This diff is long. Showing it may slow the page down.
            <Button size="small" onClick={() => setAskedFor(true)}>
              Show {number(additions + deletions)} changed lines
            </Button>
          </p>
        ) : imageType !== null && range !== null ? (
          <ChangedImage sessionId={sessionId} path={path} type={imageType} tree={range.to} />
        ) : lines !== null ? (
          <p class="soft padded">{reason}</p>
        ) : problem !== null ? (
          <Failure message={problem} onRetry={reload} />
        ) : (
          <div class="unloaded" style={{ "--rows": expectedRows(file) }}>
            <Skeleton lines={Math.min(PLACEHOLDER_LINES, additions + deletions)} />
          </div>
        )}
      </FileSection>
    );
  },
);

interface ChangedImageProps {
  readonly sessionId: string;
  readonly path: string;
  /** Its media type. */
  readonly type: string;
  /** Loads it again when it changes. */
  readonly tree: string;
}

/** A changed image as it is in the workspace now. */
function ChangedImage({ sessionId, path, type, tree }: ChangedImageProps): JSX.Element {
  const { value: source } = useLoaded(() => readWorkspaceImage(sessionId, path, type), [tree]);
  const [broken, setBroken] = useState<string | null>(null);
  if (source === null || source === broken) return <p class="soft padded">This file is not text.</p>;
  return (
    <figure class="changed-image">
      <img src={source} alt={path} onError={() => setBroken(source)} />
      <figcaption class="soft">As it is in the workspace now</figcaption>
    </figure>
  );
}
