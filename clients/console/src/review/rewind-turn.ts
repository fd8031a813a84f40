import type { TurnView } from "#sdk/view";
import { attachAgain, attachmentsOf, detach, filesOf } from "../gateway/attachments.ts";
import { client } from "../gateway/client.ts";
import { draftOf, focusComposer } from "../page/drafts.ts";

/** Rewinds a turn and all later ones, once the person has seen the preview. The prompt returns to the text field, with its files. @throws GatewayError */
export async function rewindTurn(sessionId: string, { id: turnId, start }: TurnView): Promise<void> {
  const attached = attachAgain(start?.attachments);
  try {
    // The session's copies of the files go with the turn.
    await attachmentsOf(attached);
    await client.rewindSession({ sessionId, turnId, confirm: true });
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
  // The dialog that closes returns the focus first.
  setTimeout(focusComposer);
}
