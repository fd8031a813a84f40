import type { JSX } from "preact";
import type { AffectedFiles, RewindPreview, Session } from "#sdk";
import type { SessionView, TurnView } from "#sdk/view";
import { visibleText } from "../content/visible-text.tsx";
import { attachAgain, attachmentsOf, detach, filesOf } from "../gateway/attachments.ts";
import { client } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { addToDraft, focusComposer } from "../page/drafts.ts";
import { counted } from "../page/format.ts";
import { ConfirmDialog } from "../ui/confirm-dialog.tsx";
import { Problem } from "../ui/form.tsx";
import { Skeleton } from "../ui/status.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { shortHash } from "./session-origin.ts";

interface RewindDialogProps {
  readonly session: Session;
  readonly view: SessionView;
  /** First turn to rewind. */
  readonly turn: TurnView;
  readonly onClose: () => void;
}

/** Shows what a rewind would delete and restore, and then runs it. */
export function RewindDialog({ session, view, turn, onClose }: RewindDialogProps): JSX.Element {
  const { id: sessionId } = session;
  const { value: preview, problem: unknown } = useLoaded(
    async () => (await rest.sessionRewinds.preview({ sessionId, turnId: turn.id })).body,
    [],
  );
  const later = view.turns.length - 1 - view.turns.findIndex(({ id }) => id === turn.id);
  const changesFiles = preview !== null && preview.deleted.count + preview.restored.count + preview.commits.length > 0;
  return (
    <ConfirmDialog
      title={`Rewind this turn${later === 0 ? "" : ` and ${counted(later, "later one")}`}?`}
      class="review-dialog"
      action="Rewind"
      isDangerous={changesFiles}
      isDisabled={preview === null}
      onConfirm={() => rewindTurn(sessionId, turn)}
      onClose={onClose}
    >
      <p>
        The conversation and the files return to the time before it. The prompt returns to the text field. Terminals close, and the commands
        in them end.
      </p>
      {preview === null && unknown === null && <Skeleton lines={2} />}
      {session.inPlace && changesFiles && (
        <p class="warning">This changes the files in your own folder {session.cwd}, including your edits since then.</p>
      )}
      {preview !== null && <Effects preview={preview} isInPlace={session.inPlace === true} />}
      <Problem message={unknown} />
    </ConfirmDialog>
  );
}

/** @param isInPlace whether the restored files may have edits of the person, who then has to see them */
function Effects({ preview, isInPlace }: { preview: RewindPreview; isInPlace: boolean }): JSX.Element {
  const { deleted, restored, left, commits, deliveredCommits, branch, earlierTerminalTurns: earlier } = preview;
  return (
    <>
      {earlier && <p class="warning">This also rewinds {counted(earlier, "earlier turn")} from the same terminal.</p>}
      <Files title={`${counted(deleted.count, "file")} will be deleted`} files={deleted} isOpen />
      {commits.length > 0 && (
        <details open>
          <summary>{counted(commits.length, "commit")} will be dropped</summary>
          <ul class="paths">
            {commits.map(({ commit, subject }) => (
              <li key={commit}>
                <code>{shortHash(commit)}</code> {visibleText(subject)}{" "}
                {deliveredCommits.includes(commit) && <span class="soft">delivered</span>}
              </li>
            ))}
          </ul>
        </details>
      )}
      <Files title={`${counted(restored.count, "file")} will be restored`} files={restored} isOpen={isInPlace} />
      <Files title={`${counted(left.count, "file")} cannot be restored`} files={left} isOpen />
      {branch !== undefined && <p>{visibleText(`The branch ${branch} will be checked out.`)}</p>}
      {deliveredCommits.length > 0 && <p class="warning">Commits that were pushed or brought to your folder stay there.</p>}
    </>
  );
}

function Files({ title, files: { count, paths }, isOpen }: { title: string; files: AffectedFiles; isOpen: boolean }): JSX.Element | null {
  if (count === 0) return null;
  return (
    <details open={isOpen}>
      <summary>{title}</summary>
      <ul class="paths">
        {paths.map((path) => (
          <li key={path}>
            <code>{visibleText(path)}</code>
          </li>
        ))}
        {count > paths.length && <li class="soft">and {count - paths.length} more</li>}
      </ul>
    </details>
  );
}

/** Rewinds a turn and all later ones, once the person has seen the preview. The prompt returns to the text field, with its files. @throws GatewayError */
async function rewindTurn(sessionId: string, { id: turnId, start }: TurnView): Promise<void> {
  const attached = attachAgain(start?.attachments);
  try {
    // The session's copies of the files go with the turn.
    await attachmentsOf(attached);
    await client.rewindSession({ sessionId, turnId, confirm: true });
  } catch (error) {
    detach(attached);
    throw error;
  }
  addToDraft(sessionId, start?.text ?? "");
  filesOf(sessionId).value = [...filesOf(sessionId).value, ...attached];
  // The dialog that closes returns the focus first.
  setTimeout(focusComposer);
}
