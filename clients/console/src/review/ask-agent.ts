import { draftOf, focusComposer, joined } from "../page/drafts.ts";

/** Puts a prompt into the text field of a session. The person reads it before it is sent, as it may quote others. */
export function askAgent(sessionId: string, prompt: string): void {
  const draft = draftOf(sessionId);
  draft.value = joined(draft.value, prompt);
  // A dialog that closes returns the focus first.
  setTimeout(focusComposer);
}
