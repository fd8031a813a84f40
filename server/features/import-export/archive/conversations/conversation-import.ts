import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { hasMoreValues, parsedJson } from "../../../../core/util/json.ts";
import { isRecord } from "../../../../core/util/objects.ts";
import type { Location } from "../../tally.ts";
import { TransferError } from "../../transfer-error.ts";
import type { ImportContext, ReadSession, SessionSource } from "../session-source.ts";
import { chatGptConversation } from "./chatgpt-export.ts";
import { claudeConversation } from "./claude-export.ts";
import { type Conversation, listIn } from "./conversation.ts";
import { conversationSession } from "./conversation-session.ts";
import { ExportAssets } from "./export-assets.ts";
import { type JsonElement, jsonElements } from "./json-elements.ts";
import type { ExportFile } from "./nested-archives.ts";
import { PythonPatterns } from "./python-patterns.ts";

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
          for (const value of parseElement(element)) {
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
    const formats = "a Diminuendo archive or a JSON Lines log of Claude Code or Codex, and has no ChatGPT or Claude conversations";
    throw new TransferError(`The file is not ${formats}. ${this.#firstDefect}`.trim());
  }

  async #import(value: Parsed, at: Location): Promise<ReadSession | null> {
    const { tally } = this.#context;
    const conversation = "json" in value ? this.#read(value.json) : null;
    if (conversation === null) {
      const defect = "defect" in value ? value.defect : 'The element has neither the field "mapping" nor "chat_messages".';
      this.#firstDefect ||= defect;
      tally.fail("sessions", at, defect);
      return null;
    }
    this.format ??= conversation.product;
    return conversationSession(conversation, this.#context, conversation.product, this.#assets);
  }

  /** Returns null if the value is not a conversation. */
  #read(json: unknown): Conversation | null {
    const omit = (reason: string, count?: number) => this.#context.tally.omit(reason, count);
    if (!isRecord(json)) return null;
    if (isRecord(json["mapping"])) return this.#assets.claim(chatGptConversation(json, omit, this.#patterns));
    return Array.isArray(json["chat_messages"]) ? claudeConversation(json, omit) : null;
  }
}

type Parsed = { json: unknown } | { defect: string };

/** Parses an element. Some tools put the list of conversations into an object. */
function parseElement(element: JsonElement): Parsed[] {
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
