import type { Attachment } from "#sdk";
import { type AttachedFile, attachmentsOf, filesOf, release } from "../gateway/attachments.ts";
import { joined, messageOf } from "../page/drafts.ts";

/** Sends the text and the files of a draft. If that fails, they are the draft again, and the reason is in its `problem`. */
export async function sendDraft(id: string, send: (text: string, attachments: readonly Attachment[]) => Promise<unknown>): Promise<void> {
  const { draft, sending, problem } = messageOf(id);
  const files = filesOf(id);
  const sent: readonly AttachedFile[] = files.value;
  const text = draft.value.trim();
  if ((text === "" && sent.length === 0) || sending.value !== null) return;
  sending.value = text;
  problem.value = null;
  draft.value = "";
  try {
    await send(text, await attachmentsOf(sent));
    // The person may have added others in the meantime.
    files.value = files.value.filter((file) => !sent.includes(file));
    sent.forEach(release);
  } catch (error) {
    problem.value = (error as Error).message;
    draft.value = joined(text, draft.value);
  } finally {
    sending.value = null;
  }
}
