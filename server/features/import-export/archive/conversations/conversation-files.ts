import type { Media } from "../../../../../generated/gateway/types.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { inOneLine } from "../../../../core/util/in-one-line.ts";
import { mediaTypeOf } from "../../../../files/uploads/media-type.ts";
import { writeKeptFile } from "../../../../files/workspace/kept-files.ts";
import type { ImportContext } from "../session-source.ts";
import { type Conversation, type FilePart, OMITTED, type Part } from "./conversation.ts";

/** Maximum length of the name of an attached file. */
const NAME_LENGTH = 255;

/** Stores the files of a conversation for its session. Returns a function that describes each for an event. */
export async function storeFiles(
  { messages }: Conversation,
  sessionId: string,
  { staging, tally }: ImportContext,
): Promise<(file: FilePart) => Media> {
  const stored = new Map<FilePart, Partial<Media>>();
  for (const file of messages.flatMap(({ parts }) => parts.flatMap(filesOf))) {
    const { bytes } = file;
    if (bytes === undefined) tally.omit(OMITTED.files);
    else
      stored.set(file, {
        mimeType: mediaTypeOf(bytes, file.mimeType),
        size: bytes.length,
        url: await writeKeptFile(staging, sessionId, bytes),
      });
  }
  return (file) => ({
    name: inOneLine(truncate(file.name, NAME_LENGTH)) || "file",
    mimeType: "application/octet-stream",
    ...stored.get(file),
  });
}

function filesOf(part: Part): readonly FilePart[] {
  if (part.type === "tool") return part.result?.files ?? [];
  return part.type === "file" ? [part] : [];
}
