import type { ModelMessage } from "ai";
import { pdfAsText, withPdfsAsText } from "../attachments/pdf-part.ts";
import type { Transcript } from "./transcript.ts";

const OMITTED_IMAGE = { type: "text", text: "(An earlier image was omitted.)" } as const;

/**
 * Replaces the oldest images by notes, and PDFs by their text, until the others fit into a number of bytes. Pure.
 *
 * @param keepsPdfs false replaces all PDFs
 */
export function limitFiles({ messages, turns }: Transcript, maxBytes: number, keepsPdfs: boolean): Transcript {
  let room = maxBytes;
  const limited = new Map<ModelMessage, ModelMessage>();
  for (const original of messages.toReversed()) {
    const message = keepsPdfs ? original : withPdfsAsText(original);
    if (message.role !== "user" || typeof message.content === "string") continue;
    const content = message.content.map((part) => {
      if (part.type !== "file" || typeof part.data !== "string") return part;
      room -= Buffer.byteLength(part.data, "base64");
      return room < 0 ? (pdfAsText(part) ?? OMITTED_IMAGE) : part;
    });
    limited.set(original, room < 0 ? { ...message, content } : message);
  }
  return {
    messages: messages.map((message) => limited.get(message) ?? message),
    turns: new Map([...turns].map(([message, seq]) => [limited.get(message) ?? message, seq])),
  };
}
