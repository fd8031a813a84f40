import { posix } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { hasMoreValues, parsedJson } from "../../../../core/util/json.ts";
import { fieldsOf } from "../../../../core/util/objects.ts";
import type { Tally } from "../../tally.ts";
import { TransferError } from "../../transfer-error.ts";
import { type Conversation, filesOf, type Json, listIn, type Message, mergedByTime, parseTime, textIn } from "./conversation.ts";
import type { ExportFile } from "./nested-archives.ts";

/** ID with which ChatGPT begins the name of an upload, an image or a recording. */
const ASSET_ID = /^file[-_][A-Za-z0-9]+/;
const LIBRARY = "library_files.json";
/** Average number of sessions that may get a copy of each file. */
const COPIES = 20;
/** Reasons for omitting files, by their names. */
const UNUSED: readonly (readonly [RegExp, string])[] = [
  [/(^|\/)file[-_][^/]*$/, "files that no imported message refers to"],
  [/(^|\/)(projects|memories)[-./]/, "files with projects and memories"],
];

/** The files that an export has beside its conversations. */
export class ExportAssets {
  readonly #byId = new Map<string | undefined, ExportFile>();
  readonly #unused: Set<ExportFile>;
  readonly #tally: Tally;
  /** Entries of ChatGPT's library for generated images, by conversation. */
  readonly #images = new Map<string | null, Json[]>();
  /** Bytes that may still be read. */
  #room: number;

  constructor(files: readonly ExportFile[], tally: Tally) {
    this.#unused = new Set(files);
    this.#tally = tally;
    this.#room = COPIES * files.reduce((sum, { size }) => sum + size, 0);
    for (const file of files) this.#byId.set(ASSET_ID.exec(posix.basename(file.name))?.[0], file);
    this.#byId.delete(undefined);
  }

  /** Reads the list of ChatGPT's library. Newer exports name generated images only there. */
  async readLibrary(): Promise<void> {
    const file = [...this.#unused].find(({ name }) => posix.basename(name) === LIBRARY);
    if (file === undefined) return;
    const text = (await this.read(file))?.toString() ?? "";
    const entries = hasMoreValues([text], LIMITS.archiveJsonValues) ? [] : listIn(parsedJson(text)).map(fieldsOf);
    const images = entries.filter((entry) => entry["image_gen_generation_id"]);
    for (const [id, own] of Map.groupBy(images, (image) => textIn(image["origination_thread_id"]))) this.#images.set(id, own);
    if (entries.length > 0) this.#unused.delete(file);
  }

  /** Marks the files of a conversation as used. Returns it with the generated images that its messages lack, each at its time. */
  claim(conversation: Conversation): Conversation {
    if (this.#byId.size === 0) return conversation;
    const known = new Set(filesOf(conversation.messages).map(({ id }) => id));
    const images = (this.#images.get(conversation.id) ?? []).filter((image) => !known.has(textIn(image["file_id"])));
    this.#images.delete(conversation.id);
    const messages = mergedByTime(conversation.messages, images.map(imageMessage));
    for (const file of filesOf(messages).flatMap(({ id }) => this.find(id) ?? [])) this.#unused.delete(file);
    return { ...conversation, messages };
  }

  find(id: string | undefined): ExportFile | undefined {
    return this.#byId.get(id);
  }

  /** Reads a file. Reports an error and returns undefined if it is bad or too large. */
  async read(file: ExportFile): Promise<Buffer | undefined> {
    try {
      if (file.size > LIMITS.iterationBytes)
        throw new TransferError(`The file exceeds the maximum size of ${LIMITS.iterationBytes} bytes.`);
      if (file.size > this.#room) throw new TransferError("Too many conversations refer to the same files. This copy is left out.");
      this.#room -= file.size;
      return await buffer(Readable.from(file.read()));
    } catch (error) {
      if (!(error instanceof TransferError)) throw error;
      return void this.#tally.error({ entry: file.name }, error.message);
    }
  }

  /** Counts the files that no conversation has claimed. */
  omitUnused(): void {
    for (const { name } of this.#unused) this.#tally.omit(UNUSED.find(([names]) => names.test(name))?.[1] ?? "other files of the archive");
  }
}

function imageMessage({ file_id, file_name, file_upload_time }: Json): Message {
  return { side: "agent", parts: [{ type: "file", id: textIn(file_id), name: textIn(file_name) }], time: parseTime(file_upload_time) };
}
