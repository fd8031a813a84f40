import type { Session } from "#sdk";
import { identity, may } from "../gateway/client.ts";
import { draftOf, focusComposer, joined } from "../page/drafts.ts";

/** Whether the person may change a session and deliver its work. */
export function mayChange({ archived, isPersonal, createdBy }: Session): boolean {
  return may("session:write") && !archived && (isPersonal !== true || createdBy === identity.value?.userId);
}

/** Puts a prompt into the text field of a session. The person reads it before it is sent, as it may quote others. */
export function askAgent(sessionId: string, prompt: string): void {
  const draft = draftOf(sessionId);
  draft.value = joined(draft.value, prompt);
  // A dialog that closes returns the focus first.
  setTimeout(focusComposer);
}
