import type { TurnView } from "#sdk/view";
import { draftOf, focusComposer } from "../page/drafts.ts";
import { text } from "../texts/en.ts";
import { attachAgain, attachmentsOf, detach, filesOf } from "./attachments.ts";
import { client } from "./client.ts";
import type { OpenSession } from "./open-session.ts";

/** Rewinds a turn and all later ones, if the person confirms it. The prompt returns to the text field, with its files. @throws GatewayError */
export async function rewindTurn({ id: sessionId, view }: OpenSession, { id: turnId, start }: TurnView): Promise<void> {
  const turns = view.peek()?.turns ?? [];
  if (!confirm(text.confirmRewind(turns.length - 1 - turns.findIndex(({ id }) => id === turnId)))) return;
  const attached = attachAgain(start?.attachments);
  try {
    // The session's copies of the files go with the turn.
    await attachmentsOf(attached);
    await client.rewindSession({ sessionId, turnId });
  } catch (error) {
    detach(attached);
    throw error;
  }
  const draft = draftOf(sessionId);
  if (draft.value === "") {
    draft.value = start?.text ?? "";
    filesOf(sessionId).value = [...filesOf(sessionId).value, ...attached];
  } else {
    detach(attached);
  }
  focusComposer();
}
