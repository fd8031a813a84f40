import type { Attachment } from "#sdk";
import { attach, attachmentsOf, detach, filesOf, release, retryFailed } from "../gateway/attachments.ts";
import { joined, messageOf } from "../page/drafts.ts";
import { MAX_PROMPT_LENGTH, overflowPrompt, textFile, trimDraft } from "./message-text.ts";

/**
 * Sends the text and the files of a draft. If that fails, they are the draft again, and the reason is in its `problem`.
 *
 * @param hasContent whether `send` adds something, so that the text may be empty
 */
export async function sendDraft(
  id: string,
  hasContent: boolean,
  send: (text: string, attachments: readonly Attachment[]) => Promise<unknown>,
): Promise<void> {
  const { draft, sending, problem } = messageOf(id);
  const files = filesOf(id);
  const text = trimDraft(draft.value);
  if ((text === "" && files.value.length === 0 && !hasContent) || sending.value !== null) return;
  const sent = retryFailed(files.value);
  files.value = sent;
  // Text also arrives without a paste: by a drop, or from the clipboard of a phone's keyboard.
  const overflow = text.length > MAX_PROMPT_LENGTH ? attach([textFile(text, "message", sent)]) : [];
  const written = overflow[0] === undefined ? text : overflowPrompt(text, overflow[0].name);
  const prompt = written === "" && !hasContent ? promptForFiles(sent.map(({ name }) => name)) : written;
  sending.value = text;
  problem.value = null;
  draft.value = "";
  try {
    await send(prompt, await attachmentsOf([...sent, ...overflow]));
    // The person may have added others in the meantime.
    files.value = files.value.filter((file) => !sent.includes(file));
    sent.forEach(release);
  } catch (error) {
    detach(overflow);
    problem.value = (error as Error).message;
    draft.value = joined(text, draft.value);
  } finally {
    sending.value = null;
  }
}

/** Returns the prompt of a message that has only files. */
function promptForFiles(names: readonly string[]): string {
  return `See the attached ${names.length === 1 ? "file" : "files"}: ${names.join(", ")}`;
}
