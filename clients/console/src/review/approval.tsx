/* The differences between what a person has seen of a session and what their approval covers. */
import type { JSX } from "preact";
import type { ChangedFilePage } from "#sdk";
import { visibleText } from "../content/visible-text.tsx";
import { remembered } from "../gateway/remembered.ts";
import { unsavedPaths } from "../open-files/workspace-file.ts";
import { draftOf } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { Link } from "../ui/link.tsx";
import { pendingComments } from "./comments/line-comments.ts";
import type { Looks } from "./last-look.ts";

const SKIP_REASONS = { size: "too large", repository: "nested repository", submodule: "uncommitted changes in a submodule" };

/** The looks of the person at each session. */
export const allLooks = remembered("looks", (value): value is Looks => typeof Object(value).latest?.checkpoint === "string");

/** Returns the tree that the tab Changes has shown last; undefined if the person has not opened it in this browser. */
export function seenTree(sessionId: string): string | undefined {
  return allLooks.all.value.get(sessionId)?.latest?.tree;
}

/** Warns that the files differ from the reviewed ones. */
export function ChangedSinceReview({ sessionId, onOpen }: { sessionId: string; onOpen: () => void }): JSX.Element {
  return (
    <p class="warning" role="alert">
      The files have changed since your review.{" "}
      <Link to={{ page: "changes", sessionId }} onOpen={onOpen}>
        Review them
      </Link>
    </p>
  );
}

/** Names the person's text that is only in this browser, and so is not delivered. */
export function LeftBehind({ sessionId }: { sessionId: string }): JSX.Element | null {
  const [paths, { length }] = [unsavedPaths(sessionId), pendingComments(sessionId)];
  const parts = [
    paths.length > 0 && `unsaved edits of ${paths.join(", ")}`,
    length > 0 && counted(length, "unsent comment"),
    draftOf(sessionId).value.trim() !== "" && "an unsent message",
  ].filter(Boolean);
  return parts.length === 0 ? null : <p class="warning left-behind">This leaves out: {visibleText(parts.join("; "))}.</p>;
}

/** The reasons why the changes may be outdated or incomplete. */
export function Remarks({ changes: { warning, skipped } }: { changes: ChangedFilePage }): JSX.Element {
  return (
    <>
      {warning !== undefined && <p class="warning">{visibleText(warning)}</p>}
      {skipped !== undefined && (
        <div class="warning">
          These paths are not part of the changes:
          <ul class="paths">
            {skipped.map(({ path, reason, unreadable }) => (
              <li key={path}>
                <code>{visibleText(path)}</code> ({unreadable ? "unreadable" : SKIP_REASONS[reason]})
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
