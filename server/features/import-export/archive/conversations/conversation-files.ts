import { mkdir, writeFile } from "node:fs/promises";
import { dirname, extname, join } from "node:path";
import type { Media } from "../../../../../generated/gateway/types.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { inOneLine } from "../../../../core/util/in-one-line.ts";
import { HEAD_BYTES, mediaTypeOf } from "../../../../files/uploads/media-type.ts";
import { writeKeptFile } from "../../../../files/workspace/kept-files.ts";
import { BAD_NAMES } from "../listed-entries.ts";
import type { ImportContext } from "../session-source.ts";
import { type Conversation, type FilePart, filesOf, OMITTED } from "./conversation.ts";
import type { ExportAssets } from "./export-assets.ts";

/** Maximum length of the name of an attached file. */
const MAX_FILE_NAME_LENGTH = 255;

/** Stores the files and documents of a conversation for its session. Returns a function that describes each file for an event. */
export async function storeFiles(
  { messages }: Conversation,
  sessionId: string,
  context: ImportContext,
  assets?: ExportAssets,
): Promise<(file: FilePart) => Media> {
  const { staging, tally, checkAborted } = context;
  const stored = new Map<FilePart | string, Media>();
  for (const file of filesOf(messages)) {
    if (stored.has(file.id || file)) continue;
    checkAborted();
    const asset = assets?.find(file.id);
    const bytes = asset === undefined ? file.bytes : await assets?.read(asset);
    if (bytes !== undefined) {
      const mimeType = mediaTypeOf(bytes.subarray(0, HEAD_BYTES), file.mimeType);
      const extension = extname(file.name) === "" ? extname(asset?.name ?? "").replace(".dat", "") : "";
      const url = await writeKeptFile(staging, sessionId, bytes);
      stored.set(file.id || file, { name: shownName(file.name + extension), mimeType, size: bytes.length, url });
    } else if (asset === undefined) tally.omit(OMITTED.files);
  }
  const versions = messages.flatMap(({ documents = [] }) => documents);
  for (const [, text] of versions) {
    checkAborted();
    await writeKeptFile(staging, sessionId, Buffer.from(text));
  }
  for (const [path, text] of new Map(versions)) await writeDocument(join(staging.workspace(sessionId), path), text, context);
  return (file) => stored.get(file.id || file) ?? { name: shownName(file.name), mimeType: "application/octet-stream" };
}

async function writeDocument(path: string, text: string, { tally, checkAborted }: ImportContext): Promise<void> {
  checkAborted();
  try {
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text, { flag: "wx" });
  } catch (error) {
    if (!BAD_NAMES.has((error as NodeJS.ErrnoException).code ?? "")) throw error;
    tally.omit("documents whose path is taken");
  }
}

function shownName(name: string): string {
  return inOneLine(truncate(name, MAX_FILE_NAME_LENGTH)) || "file";
}
