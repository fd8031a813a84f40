import type { JSX } from "preact";
import type { ChangedFilePage, CommitSummary } from "#sdk";
import { visibleText } from "../../content/visible-text.tsx";
import { counted } from "../../page/format.ts";
import { Button } from "../../ui/button.tsx";
import { shortHash } from "../session-origin.ts";

interface AlsoPublishedProps {
  readonly changes: ChangedFilePage;
  /** Shows the changes with those of the unpushed commits. */
  readonly onShow?: (() => void) | undefined;
}

/** The person's own files and commits that a push publishes with the work of a session. */
export function AlsoPublished({ changes: { committedPersonal, unpushed }, onShow }: AlsoPublishedProps): JSX.Element {
  return (
    <>
      {committedPersonal !== undefined && (
        <p class="warning published">
          The agent has committed your own uncommitted files, so a push publishes them:{" "}
          <code>{visibleText(committedPersonal.join(", "))}</code>
        </p>
      )}
      {unpushed !== undefined && (
        <div class="warning published">
          A push also publishes {counted(unpushed.count, "commit")} of your folder that you have not pushed:
          <CommitList commits={unpushed.commits} class="paths" />
          {unpushed.paths.length > 0 && (
            <p>
              Changed there: <code>{visibleText(unpushed.paths.join(", "))}</code>
            </p>
          )}
          {onShow !== undefined && (
            <Button size="small" onClick={onShow}>
              Show with these changes
            </Button>
          )}
        </div>
      )}
    </>
  );
}

/** Commits, each with its short hash and its subject. */
export function CommitList({ commits, class: name }: { commits: readonly CommitSummary[]; class: string }): JSX.Element {
  return (
    <ul class={name}>
      {commits.map(({ commit, subject }) => (
        <li key={commit}>
          <code class="soft">{shortHash(commit)}</code> {visibleText(subject)}
        </li>
      ))}
    </ul>
  );
}
