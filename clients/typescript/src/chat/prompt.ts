import type { FileUIPart } from "ai";
import { LIMITS } from "../generated/limits.ts";
import type { Attachment, Media, QueuedTurn } from "../generated/types.ts";
import { randomId } from "../shared/random-id.ts";
import type { ChatMessage, ChatPart } from "./chat-message.ts";

/** Text and files that a turn is run with. */
export interface Prompt {
  readonly text: string;
  readonly attachments: Attachment[];
}

/** The `clientTurnId` of a chat's turn contains the ID of its message, which therefore survives a reload. */
const CLIENT_TURN_ID = /^chat:(.+):[0-9a-f]{8}$/s;
/** Maximum length of an ID that fits into the 64 characters of a `clientTurnId`. */
const MAX_MESSAGE_ID = 50;
const DATA_URL = /^data:[^,]*;base64,/;
/** Size of the other fields of `run_turn`, at most. */
const ENVELOPE_BYTES = 512;
/** Number of bytes that a call may have as arguments. */
const SLICE_BYTES = 8192;

/** Returns a new `clientTurnId` for a message. @throws TypeError if its ID does not fit */
export function clientTurnIdFor(messageId: string): string {
  if (messageId === "" || messageId.length > MAX_MESSAGE_ID) {
    throw new TypeError(`The ID of a message must have 1 to ${MAX_MESSAGE_ID} characters.`);
  }
  return `chat:${messageId}:${randomId().slice(0, 8)}`;
}

/** Returns the ID of the message that has the prompt of a turn. */
export function promptIdOf({ turnId, clientTurnId = "" }: Pick<QueuedTurn, "turnId" | "clientTurnId">): string {
  return CLIENT_TURN_ID.exec(clientTurnId)?.[1] ?? `prompt:${turnId}`;
}

/**
 * Returns the prompt of a message.
 *
 * @param known files of the log, which the message may refer to
 * @throws TypeError if the message has something that a prompt cannot carry
 */
export function promptOf({ role, parts }: ChatMessage, known: readonly Media[]): Prompt {
  if (role !== "user") throw new TypeError(`Only messages of the user can be sent, not those with the role "${role}".`);
  const other = parts.find(({ type }) => type !== "text" && type !== "file");
  if (other !== undefined) throw new TypeError(`A prompt consists of text and files, and cannot have a part "${other.type}".`);
  const text = parts.flatMap((part) => (part.type === "text" ? part.text : [])).join("\n\n");
  if (text.trim() === "") throw new TypeError("A prompt needs text, also if it has files.");
  const prompt = { text, attachments: parts.flatMap((part) => (part.type === "file" ? attachmentOf(part, known) : [])) };
  if (new Blob([JSON.stringify(prompt)]).size + ENVELOPE_BYTES > LIMITS.frameBytes) {
    throw new TypeError(`A prompt with its files in base64 must not exceed ${LIMITS.frameBytes / 2 ** 20} MiB.`);
  }
  return prompt;
}

/** Returns files that a user has chosen as parts. */
export function readFiles(files: Iterable<File | FileUIPart>): Promise<ChatPart[]> {
  return Promise.all([...files].map((file) => ("url" in file ? file : readFile(file))));
}

async function readFile(file: File): Promise<FileUIPart> {
  const mediaType = file.type || "application/octet-stream";
  const bytes = new Uint8Array(await file.arrayBuffer());
  let binary = "";
  for (let start = 0; start < bytes.length; start += SLICE_BYTES)
    binary += String.fromCharCode(...bytes.subarray(start, start + SLICE_BYTES));
  return { type: "file", mediaType, filename: file.name, url: `data:${mediaType};base64,${btoa(binary)}` };
}

function attachmentOf({ url, mediaType, filename = "attachment" }: FileUIPart, known: readonly Media[]): Attachment {
  if (DATA_URL.test(url)) return { name: filename, mimeType: mediaType || "application/octet-stream", data: url.replace(DATA_URL, "") };
  const fileId = known.find((media) => media.url === url)?.fileId;
  if (fileId !== undefined) return { fileId };
  throw new TypeError(`The content of "${filename}" is not in the message. Attach the file itself, or a data URL in base64.`);
}
