import { readFile, stat } from "node:fs/promises";
import type { UserModelMessage } from "ai";
import type { Media } from "../../../../generated/gateway/types.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";
import {
  AgentError,
  type Conversation,
  type ConversationEvent,
  type LocalAttachment,
  type TurnInput,
  type TurnOutput,
} from "../../runtime/agent-runtime.ts";
import { storeAttachment } from "../../runtime/store-attachment.ts";
import { filePart, isShown, type UserPart, userMessage } from "../model-messages.ts";
import type { FileReader } from "./transcript.ts";

/** Maximum size of all files of the earlier conversation, in bytes. Older ones are only named. */
export const FILE_BYTES = 16 * 1024 * 1024;

/** Loads the files that events link to, newest first. */
export async function fileReader(events: readonly ConversationEvent[], conversation: Conversation): Promise<FileReader> {
  const contents = new Map<Media, Buffer>();
  let room = FILE_BYTES;
  for (const media of events.flatMap(mediaOf).reverse()) {
    if (room < (media.size ?? 0)) break;
    const bytes = await contentOf(media, conversation);
    if (bytes === null) continue;
    room -= bytes.length;
    contents.set(media, bytes);
  }
  return (media) => filePart(media, contents.get(media) ?? null, null);
}

/**
 * Creates the message of a prompt. Every attachment becomes a file of the workspace.
 *
 * @param root absolute path of the workspace
 * @throws AgentError FILE_NOT_FOUND if the content of an attachment is missing
 */
export async function promptMessage({ text, attachments }: TurnInput, root: string, output: TurnOutput): Promise<UserModelMessage> {
  const files: UserPart[] = [];
  for (const attachment of attachments) {
    const bytes = "data" in attachment ? Buffer.from(attachment.data, "base64") : await readIfSmall(attachment).catch(nullIfMissing);
    if (bytes === null) throw new AgentError({ code: "FILE_NOT_FOUND", message: `The attachment "${attachment.name}" no longer exists.` });
    const part = filePart(attachment, bytes ?? null, null);
    const { path } = await storeAttachment(attachment, root, output);
    if (isShown(part)) files.push(part);
    files.push(filePart(attachment, null, path));
  }
  return userMessage(text, files);
}

/** Returns the content of an attachment; undefined if it is too large for any model. Fails if the file is missing. */
async function readIfSmall({ path }: LocalAttachment): Promise<Buffer | undefined> {
  return (await stat(path)).size > FILE_BYTES ? undefined : readFile(path);
}

function mediaOf(event: ConversationEvent): Media[] {
  if (event.type === "turn_started") return event.attachments ?? [];
  if (event.type !== "tool_result") return [];
  return (event.content ?? []).flatMap((item) => (item.type === "text" && item.media !== undefined ? [item.media] : []));
}

async function contentOf({ data, url }: Media, conversation: Conversation): Promise<Buffer | null> {
  if (data !== undefined) return Buffer.from(data, "base64");
  return url === undefined ? null : conversation.file(url);
}
