import { hash } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, extname, join } from "node:path";
import { SCALARS } from "../../../../../generated/gateway/scalars.ts";
import type { Media } from "../../../../../generated/gateway/types.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { inOneLine } from "../../../../core/util/text.ts";
import { detectMediaType, HEAD_BYTES } from "../../../../files/uploads/media-type.ts";
import { writeKeptFile } from "../../../../files/workspace/kept-files.ts";
import { DEFAULT_NAME, promptTitle } from "../../../../sessions/session-naming.ts";
import { newRecord } from "../../../../sessions/session-record.ts";
import { BAD_NAMES } from "../listed-entries.ts";
import { buildLog } from "../session-builder.ts";
import type { ImportContext, ReadSession } from "../session-source.ts";
import { type Conversation, type FilePart, filesOf, isBlank, joinedText, OMITTED } from "./conversation.ts";
import { conversationEvents } from "./conversation-events.ts";
import { ExportAssets } from "./export-assets.ts";

/** Maximum length of an ID of another product that is kept in the metadata. */
const MAX_FOREIGN_ID_LENGTH = 200;

/** Maximum length of the name of an attached file. */
const MAX_FILE_NAME_LENGTH = 255;

/**
 * Builds the session of a conversation, unless the tenant has it. Returns null if the conversation is empty.
 *
 * @param scope name within which the conversation's ID identifies its session
 */
export async function conversationSession(
  conversation: Conversation,
  context: ImportContext,
  scope: string,
  assets = new ExportAssets([], context.tally),
): Promise<ReadSession | null> {
  const { tally, ids, staging, tenantId, userId, agentType, now } = context;
  const visibility = context.chosenVisibility ?? "private";
  const { product, messages, isArchived: archived } = conversation;
  if (messages.every(({ parts }) => parts.every(isBlank))) {
    tally.omit("empty conversations");
    return null;
  }
  const key = conversation.id ?? conversationHash(conversation);
  const { id, exists } = await ids.choose(`${scope}/${key}`, null);
  if (exists && !ids.takeUnreported(id)) return { originalId: null, id, record: null };
  const start = conversation.createdAt ?? messages.find(({ time }) => time !== null)?.time ?? conversation.updatedAt ?? now;
  const metadata = { importedFrom: { product, id: conversation.id?.slice(0, MAX_FOREIGN_ID_LENGTH).toWellFormed() ?? null } };
  const session = { agentType, name: sessionName(conversation), projectId: null, metadata, cwd: null, createdBy: userId, visibility };
  const record = { ...newRecord(id, session, start), archived, updatedAt: Math.max(start, conversation.updatedAt ?? 0) };
  const built = await buildLog({ staging, tenantId, record, originalId: id }, async (append) => {
    const mediaOf = await storeFiles(conversation, id, context, assets);
    const omit = tally.omit.bind(tally);
    for (const event of conversationEvents(messages, { sessionId: id, userId, start, mediaOf, omit })) append(...event);
  });
  if (exists) {
    // It was built only to count what it omits.
    for (const path of staging.foldersOf(id)) await rm(path, { recursive: true, force: true });
    return { originalId: null, id, record: null, isRecounted: true };
  }
  ids.take(id);
  return { originalId: null, id, record: built };
}

/** Identifies a conversation without an ID. Sessions of earlier imports depend on this form. */
function conversationHash(conversation: Conversation): string {
  const messages = conversation.messages.map(({ side, parts, time }) => ({ side, text: joinedText(parts), time }));
  return hash("sha256", JSON.stringify({ ...conversation, messages }));
}

function sessionName({ title, messages }: Conversation): string {
  const given = truncate(inOneLine(title), SCALARS.SessionName.maxLength);
  return given || (promptTitle(joinedText(messages.find(({ side }) => side === "user")?.parts ?? [])) ?? DEFAULT_NAME);
}

/** Stores the files and documents of a conversation for its session. Returns a function that describes each file for an event. */
async function storeFiles(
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
      const mimeType = detectMediaType(bytes.subarray(0, HEAD_BYTES), file.mimeType);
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
