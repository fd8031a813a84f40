import type { ModelMessage } from "ai";
import type { Transcript } from "./transcript.ts";

const NO_IMAGE = { type: "text", text: "(An earlier image was omitted.)" } as const;

/** Replaces the oldest images by notes until the others fit into a number of bytes. Pure. */
export function limitImages({ messages, turns }: Transcript, maxBytes: number): Transcript {
  let room = maxBytes;
  const limited = new Map<ModelMessage, ModelMessage>();
  for (const message of messages.toReversed()) {
    if (message.role !== "user" || typeof message.content === "string") continue;
    const content = message.content.map((part) => {
      if (part.type !== "file" || typeof part.data !== "string") return part;
      room -= Buffer.byteLength(part.data, "base64");
      return room < 0 ? NO_IMAGE : part;
    });
    if (room < 0) limited.set(message, { ...message, content });
  }
  return {
    messages: messages.map((message) => limited.get(message) ?? message),
    turns: new Map([...turns].map(([message, seq]) => [limited.get(message) ?? message, seq])),
  };
}
