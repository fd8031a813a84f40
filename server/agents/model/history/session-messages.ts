import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import type { UserModelMessage } from "ai";
import type { Media } from "../../../../generated/gateway/types.ts";
import { bufferSource, type DocumentSource } from "../../../files/documents/document-reader.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";
import {
  AgentError,
  type AgentEvent,
  type Conversation,
  type ConversationEvent,
  type LocalAttachment,
  type TurnInput,
  type TurnOutput,
} from "../../runtime/agent-runtime.ts";
import { IMAGE_TYPES } from "../../runtime/image-types.ts";
import { storeAttachment } from "../../runtime/store-attachment.ts";
import { filePart, type UserPart, userMessage } from "../model-messages.ts";
import { type AttachedFile, attachmentParts, type Recipient } from "./attachment-parts.ts";
import type { FileReader } from "./transcript.ts";

/** Maximum size of all files of the earlier conversation, in bytes. Older ones are only named. */
export const FILE_BYTES = 16 * 1024 * 1024;

/** An attachment with its path in the workspace. */
type StoredAttachment = AttachedFile & { readonly path: string };

/** Loads the files that events link to, newest first. */
export async function fileReader(
  events: readonly ConversationEvent[],
  conversation: Pick<Conversation, "file">,
  recipient: Recipient,
): Promise<FileReader> {
  const files: (AttachedFile & { media: Media })[] = [];
  let room = FILE_BYTES;
  for (const media of events.flatMap(eventMedia).reverse()) {
    const bytes = room < (media.size ?? 0) ? null : await readMedia(media, conversation);
    if (bytes === null) continue;
    room -= bytes.length;
    files.push({ ...media, media, source: bufferSource(bytes) });
  }
  const parts = new Map([...(await attachmentParts(files, recipient))].map(([{ media }, { part }]) => [media, part]));
  return (media) => parts.get(media) ?? filePart(media, null, null);
}

/**
 * Stores the attachments of a prompt as files of the workspace.
 *
 * @param root absolute path of the workspace
 * @throws AgentError FILE_NOT_FOUND if the content of an attachment is missing
 */
export async function storeAttachments({ attachments }: TurnInput, root: string, output: TurnOutput): Promise<StoredAttachment[]> {
  const stored: StoredAttachment[] = [];
  for (const attachment of attachments) {
    const { name, mimeType } = attachment;
    const source =
      "data" in attachment ? bufferSource(Buffer.from(attachment.data, "base64")) : await localSource(attachment).catch(nullIfMissing);
    if (source === null) throw new AgentError({ code: "FILE_NOT_FOUND", message: `The attachment "${name}" no longer exists.` });
    const { path } = await storeAttachment(attachment, root, output);
    stored.push({ name, mimeType, source, path });
  }
  return stored;
}

/** Creates the message of a prompt, and notices for users about the content that it lacks. */
export async function promptMessage(
  text: string,
  files: readonly StoredAttachment[],
  recipient: Recipient,
): Promise<{ message: UserModelMessage; notices: AgentEvent[] }> {
  const converted = await attachmentParts(files, recipient);
  const parts: UserPart[] = [];
  const notices: AgentEvent[] = [];
  for (const file of files) {
    const { part, problems = [] } = converted.get(file) ?? {};
    parts.push(...(part ? [part] : []), filePart(file, null, file.path));
    if (problems.length === 0) continue;
    const description = `${file.name}: ${problems.join(" ")}`;
    notices.push({
      type: "agent.notice",
      severity: "warning",
      title: "The model may not have received an attachment as it is.",
      description,
    });
  }
  return { message: userMessage(text, parts), notices };
}

async function localSource({ path }: LocalAttachment): Promise<DocumentSource> {
  const { size } = await stat(path);
  return { size, read: (length) => buffer(createReadStream(path, { end: Math.max(0, length - 1) })) };
}

function eventMedia(event: ConversationEvent): Media[] {
  if (event.type === "turn_started") return event.attachments ?? [];
  if (event.type !== "tool_result") return [];
  return (event.content ?? []).flatMap((item) =>
    item.type === "text" && item.media !== undefined && IMAGE_TYPES.has(item.media.mimeType) ? [item.media] : [],
  );
}

async function readMedia({ data, url }: Media, conversation: Pick<Conversation, "file">): Promise<Buffer | null> {
  if (data !== undefined) return Buffer.from(data, "base64");
  return url === undefined ? null : conversation.file(url);
}
