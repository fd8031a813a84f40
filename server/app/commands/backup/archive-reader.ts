import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { text as textOf } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { extract, type Header } from "tar-stream";
import type { BytePath } from "../../../core/util/byte-path.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { CommandFailure } from "../command-failure.ts";
import { checkedText, displayPath, type Entry, fromHeader } from "./entry.ts";
import { checkSchemas, ENTRIES, FORMAT, type Manifest } from "./manifest.ts";

/** Receives an entry of the data folder. It has to read all of the content. */
export type Receiver = (entry: Entry, content: AsyncIterable<Buffer>) => Promise<void>;

const PIECE_BYTES = 256 * 1024;
/** Largest size of an entry beside the data. */
const DOCUMENT_BYTES = 16 * 1024 * 1024;
const USE_NEWER = "A newer version of Diminuendo has written the backup. Restore it with that version.";

/**
 * Reads a whole backup, and verifies it. An entry is passed on only if it is in a folder that was passed on before, so none leads
 * through a link.
 *
 * @throws CommandFailure if it is not a backup, or is damaged, cut off or newer than this program
 */
export async function readArchive(file: string, signal: AbortSignal, receive: Receiver = skip): Promise<Manifest> {
  const tar = extract();
  const reading = new Reading(file, receive);
  const gunzip = createGunzip({ chunkSize: PIECE_BYTES });
  const fed = pipeline(createReadStream(file, { highWaterMark: PIECE_BYTES }), gunzip, tar as unknown as NodeJS.WritableStream, { signal });
  const read = (async () => {
    for await (const source of tar) await reading.add(source.header, source as AsyncIterable<Buffer>);
  })();
  const results = await Promise.allSettled([read, fed]);
  signal.throwIfAborted();
  const errors = results.flatMap((result) => (result.status === "rejected" ? [result.reason as NodeJS.ErrnoException] : []));
  const own = errors.find((error) => error instanceof CommandFailure || error.syscall !== undefined);
  if (own !== undefined) throw own;
  if (errors.some(({ code }) => code === "Z_BUF_ERROR")) throw reading.failure("it is cut off");
  if (errors.length > 0) throw reading.failure("it cannot be unpacked");
  return reading.finish();
}

async function skip(_entry: Entry, content: AsyncIterable<Buffer>): Promise<void> {
  for await (const _piece of content);
}

/** Checks the entries of a backup in their order. */
class Reading {
  readonly #file: string;
  readonly #receive: Receiver;
  readonly #hash = createHash("sha256");
  readonly #folders = new Set<BytePath>([""]);
  #expected: "format" | "data" | "checksum" | "end" = "format";
  #manifest = "";

  constructor(file: string, receive: Receiver) {
    this.#file = file;
    this.#receive = receive;
  }

  async add(header: Header, content: AsyncIterable<Buffer>): Promise<void> {
    const entry = fromHeader(header);
    if (entry === null) throw this.failure(`it has an entry of the type ${header.type}`);
    const checksum = this.#expected === "checksum" ? this.#hash.copy().digest("hex") : "";
    this.#hash.update(checkedText(entry));
    if (this.#expected === "data" && entry.path.startsWith(ENTRIES.data)) return this.#addData(entry, this.#hashed(content));
    const name = { format: ENTRIES.format, data: ENTRIES.manifest, checksum: ENTRIES.checksum, end: null }[this.#expected];
    if (entry.path !== name || entry.size > DOCUMENT_BYTES) throw this.failure(`${displayPath(entry.path)} does not belong in it`);
    const text = await textOf(this.#hashed(content));
    if (name === ENTRIES.format) {
      const { format, version } = parsedRecord(text) ?? {};
      if (format !== FORMAT.format) throw this.failure("");
      if (version !== FORMAT.version) throw new CommandFailure(`${this.#file} has the format ${Number(version)}. ${USE_NEWER}`);
      this.#expected = "data";
    } else if (name === ENTRIES.manifest) {
      this.#manifest = text;
      this.#expected = "checksum";
    } else {
      if (text !== checksum) throw this.failure("its checksum is wrong");
      this.#expected = "end";
    }
  }

  finish(): Manifest {
    if (this.#expected !== "end") throw this.failure("it is cut off");
    const manifest = JSON.parse(this.#manifest) as Manifest;
    checkSchemas(manifest.schemas, USE_NEWER);
    return manifest;
  }

  failure(reason: string): CommandFailure {
    const isBackup = this.#expected !== "format";
    return new CommandFailure(`${this.#file} ${isBackup ? `is damaged: ${reason}` : "is no archive of diminuendo backup, or is damaged"}.`);
  }

  #addData(entry: Entry, content: AsyncIterable<Buffer>): Promise<void> {
    const path = entry.path.slice(ENTRIES.data.length);
    const names = path.split("/");
    const isNamed = names.every((name) => name !== "" && name !== "." && name !== ".." && !name.includes("\0"));
    if (!isNamed || !this.#folders.has(names.slice(0, -1).join("/"))) throw this.failure(`${displayPath(path)} is in none of its folders`);
    if (entry.type === "directory") this.#folders.add(path);
    return this.#receive({ ...entry, path }, content);
  }

  async *#hashed(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const piece of content) {
      this.#hash.update(piece);
      yield piece;
    }
  }
}
