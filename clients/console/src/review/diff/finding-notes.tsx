import type { ChangedFile, FileDiff, Finding } from "#sdk";
import { tracedLines } from "../../../../shared/line-diff.ts";
import { rest } from "../../gateway/rest.ts";
import { useLoaded } from "../../ui/use-loaded.ts";
import { FindingCard, shownReview } from "../findings/finding-card.tsx";
import type { LineNote } from "./diff-view.tsx";

/** Returns the findings that the tab Changes lists for a session. */
export function shownFindings(sessionId: string): readonly Finding[] {
  return shownReview.value?.sessionId === sessionId ? shownReview.value.findings : [];
}

/**
 * Returns the findings on a file, for its diff. Their numbers refer to the reviewed version, so each line is traced from that to the
 * shown one. A finding whose line has changed is only in the list.
 */
export function useFindingNotes(
  sessionId: string,
  { path }: ChangedFile,
  diff: (FileDiff & { range: { from: string } }) | null,
  mayDismiss: boolean,
): LineNote[] {
  const review = shownReview.value;
  const findings = shownFindings(sessionId).filter((finding) => finding.path === path && finding.line !== undefined);
  const to = findings.length > 0 ? review?.checkpoint : undefined;
  const shown = diff?.newContent;
  const { value: traced } = useLoaded(async () => {
    if (to === undefined || diff === null || shown === undefined) return null;
    const reviewed = await rest.sessionChanges.diff({ sessionId, from: diff.range.from, to, path }).then(
      ({ body }) => body.newContent,
      // The reviewed version is the one that the diff begins with.
      (error) => (error.code === "FILE_NOT_FOUND" ? diff.oldContent : undefined),
    );
    return { to, shown, lines: tracedLines(reviewed ?? "", shown) };
  }, [to, shown]);
  if (review === null || traced === null || traced.to !== to || traced.shown !== shown) return [];
  return findings.flatMap((finding) => {
    const id = `finding ${finding.number}`;
    const line = traced.lines.get(finding.line ?? 0);
    const content = (
      <div class="line-comment" data-note={id}>
        <FindingCard review={review} finding={finding} mayDismiss={mayDismiss} />
      </div>
    );
    return line === undefined ? [] : { id, side: "new", line, content };
  });
}
