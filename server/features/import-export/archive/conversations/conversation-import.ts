import { createHash } from "node:crypto";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../../../generated/gateway/scalars.ts";
import { truncate } from "../../../../core/security/error-message.ts";
import { inOneLine } from "../../../../core/util/in-one-line.ts";
import { isRecord } from "../../../../core/util/is-record.ts";
import { parsedJson } from "../../../../core/util/parsed-json.ts";
import { DEFAULT_NAME } from "../../../../sessions/default-name.ts";
import { newRecord } from "../../../../sessions/session-record.ts";
import { titleOf } from "../../../../sessions/session-title.ts";
import type { Location } from "../../tally.ts";
import { TransferError } from "../../transfer-error.ts";
import { hasMoreValues } from "../json-values.ts";
import { buildLog } from "../session-builder.ts";
import type { ImportContext, ReadSession, SessionSource } from "../session-source.ts";
import { chatGptConversation } from "./chatgpt-export.ts";
import { claudeConversation } from "./claude-export.ts";
import { type Conversation, isBlank, listIn, textOf } from "./conversation.ts";
import { conversationEvents } from "./conversation-events.ts";
import { storeFiles } from "./conversation-files.ts";
import { ExportAssets } from "./export-assets.ts";
import { type JsonElement, jsonElements } from "./json-elements.ts";
import type { ExportFile } from "./nested-archives.ts";
import { PythonPatterns } from "./python-patterns.ts";

/** Maximum length of an ID of another product that is kept in the metadata. */
const ID_LENGTH = 200;

/** Builds sessions from the conversations that ChatGPT and Claude export. */
export class ConversationImport {
  /** Product of the first conversation; null until one was read. */
  format: Conversation["product"] | null = null;
  readonly #files: readonly ExportFile[];
  readonly #context: ImportContext;
  readonly #assets: ExportAssets;
  readonly #patterns = new PythonPatterns();
  #count = 0;
  #firstDefect = "";

  /** @param others the other files of the archive */
  constructor(files: readonly ExportFile[], context: ImportContext, others: readonly ExportFile[]) {
    this.#assets = new ExportAssets(others, context.tally);
    this.#files = files;
    this.#context = context;
  }

  /** @throws TransferError if the files contain no conversation */
  async *sessions(): SessionSource {
    const { limits, tally, checkAborted } = this.#context;
    const total = this.#files.reduce((sum, { size }) => sum + size, 1);
    let bytes = 0;
    async function* counted(file: ExportFile) {
      for await (const piece of file.read()) {
        checkAborted();
        bytes += piece.length;
        yield piece;
      }
    }
    await this.#assets.readLibrary();
    for (const file of this.#files) {
      let position = 0;
      try {
        for await (const element of jsonElements(counted(file), limits.archiveJsonBytes)) {
          for (const value of valuesOf(element)) {
            if (++this.#count > limits.archiveItems) {
              throw new TransferError(`The import exceeds the maximum of ${limits.archiveItems} conversations. The others are left out.`);
            }
            yield { session: await this.#import(value, { entry: file.name, position: ++position }), fraction: bytes / total };
          }
        }
      } catch (error) {
        if (!(error instanceof TransferError)) throw error;
        this.#firstDefect ||= error.message;
        tally.error({ entry: file.name }, error.message);
      }
    }
    if (this.format !== null) return this.#assets.omitUnused();
    throw new TransferError(
      `The file is not a Diminuendo archive, and has no ChatGPT or Claude conversations. ${this.#firstDefect}`.trim(),
    );
  }

  async #import(value: Parsed, at: Location): Promise<ReadSession | null> {
    const { tally, ids, staging, tenantId, userId, agentType, visibility, now } = this.#context;
    const conversation = "json" in value ? this.#read(value.json) : null;
    if (conversation === null) {
      const defect = "defect" in value ? value.defect : 'The element has neither the field "mapping" nor "chat_messages".';
      this.#firstDefect ||= defect;
      tally.fail("sessions", at, defect);
      return null;
    }
    const { product, messages, isArchived: archived } = conversation;
    this.format ??= product;
    if (messages.every(({ parts }) => parts.every(isBlank))) {
      tally.omit("empty conversations");
      return null;
    }
    const key = conversation.id ?? hashOf(conversation);
    const { id, exists } = await ids.choose(`${product}/${key}`, null);
    if (exists) return { originalId: null, id, record: null };
    const start = conversation.createdAt ?? messages.find(({ time }) => time !== null)?.time ?? conversation.updatedAt ?? now;
    const metadata = { importedFrom: { product, id: conversation.id?.slice(0, ID_LENGTH).toWellFormed() ?? null } };
    const session = { agentType, name: nameOf(conversation), projectId: null, metadata, cwd: null, createdBy: userId, visibility };
    const record = { ...newRecord(id, session, start), archived, updatedAt: Math.max(start, conversation.updatedAt ?? 0) };
    const built = await buildLog({ staging, tenantId, record, originalId: id }, async (append) => {
      const mediaOf = await storeFiles(conversation, id, this.#context, this.#assets);
      const omit = tally.omit.bind(tally);
      for (const event of conversationEvents(messages, { sessionId: id, userId, start, mediaOf, omit })) append(...event);
    });
    ids.take(id);
    return { originalId: null, id, record: built };
  }

  /** Returns null if the value is no conversation. */
  #read(json: unknown): Conversation | null {
    const omit = (reason: string, count?: number) => this.#context.tally.omit(reason, count);
    if (!isRecord(json)) return null;
    if (isRecord(json["mapping"])) return this.#assets.claim(chatGptConversation(json, omit, this.#patterns));
    return Array.isArray(json["chat_messages"]) ? claudeConversation(json, omit) : null;
  }
}

type Parsed = { json: unknown } | { defect: string };

/** Parses an element. Some tools put the list of conversations into an object. */
function valuesOf(element: JsonElement): Parsed[] {
  if ("defect" in element) return [element];
  if (hasMoreValues([element.text], LIMITS.archiveJsonValues)) {
    return [{ defect: `The conversation has more than ${LIMITS.archiveJsonValues} JSON values.` }];
  }
  const json = parsedJson(element.text);
  if (json === undefined) return [{ defect: "The element is not valid JSON." }];
  if (isRecord(json) && Array.isArray(json["data_files"])) {
    return [{ defect: "It only lists the downloads of Claude's export. Download conversations-000.zip from its link, and import that." }];
  }
  const wrapped = isRecord(json) ? listIn(json["conversations"]) : [];
  return (wrapped.length > 0 ? wrapped : [json]).map((value) => ({ json: value }));
}

/** Identifies a conversation without an ID. Sessions of earlier imports depend on this form. */
function hashOf(conversation: Conversation): string {
  const messages = conversation.messages.map(({ side, parts, time }) => ({ side, text: textOf(parts), time }));
  return createHash("sha256")
    .update(JSON.stringify({ ...conversation, messages }))
    .digest("hex");
}

function nameOf({ title, messages }: Conversation): string {
  const given = truncate(inOneLine(title), SCALARS.SessionName.maxLength);
  return given || (titleOf(textOf(messages.find(({ side }) => side === "user")?.parts ?? [])) ?? DEFAULT_NAME);
}
