import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { constants, createGzip } from "node:zlib";
import { pack } from "tar-stream";
import { checkedText, type Entry, toHeader } from "./entry.ts";
import { ENTRIES, FORMAT, type Manifest } from "./manifest.ts";

/** An entry with its content, which is read before the next item is requested. */
export interface Item extends Entry {
  readonly content?: Iterable<Uint8Array> | AsyncIterable<Uint8Array>;
}

/** Size of the pieces that are compressed. Each one is a call to the thread pool. */
const PIECE_BYTES = 256 * 1024;

/** Returns a private file with a content. */
export function fileItem(path: string, content: Buffer | string): Item {
  const bytes = Buffer.from(content);
  return { path, type: "file", mode: 0o600, mtime: Math.floor(Date.now() / 1000), size: bytes.length, target: "", content: [bytes] };
}

/** Returns a private folder. */
export function folderItem(path: string): Item {
  return { ...fileItem(path, ""), type: "directory", mode: 0o700 };
}

/**
 * Writes a backup to a new file that only its owner can read, and syncs it.
 *
 * @param items content of the data folder
 * @param manifest called after the last item
 */
export async function writeArchive(file: string, items: AsyncIterable<Item>, manifest: () => Manifest, signal: AbortSignal): Promise<void> {
  const tar = pack();
  const hash = createHash("sha256");
  async function add(item: Item): Promise<void> {
    signal.throwIfAborted();
    hash.update(checkedText(item));
    const ended = Promise.withResolvers<Error | null | undefined>();
    const sink = tar.entry(toHeader(item), ended.resolve);
    sink.on("error", ended.resolve);
    if (item.type === "file") {
      for await (const piece of item.content ?? []) {
        hash.update(piece);
        if (!sink.write(piece)) await new Promise<void>((resolve) => onceEither(sink, resolve));
        if (sink.destroying) break;
      }
      sink.end(undefined);
    }
    const error = await ended.promise;
    if (error) throw error;
  }
  async function addAll(): Promise<void> {
    await add(fileItem(ENTRIES.format, JSON.stringify(FORMAT)));
    for await (const item of items) await add({ ...item, path: ENTRIES.data + item.path });
    await add(fileItem(ENTRIES.manifest, JSON.stringify(manifest(), null, 2)));
    await add(fileItem(ENTRIES.checksum, hash.copy().digest("hex")));
    tar.finalize();
  }
  const gzip = createGzip({ level: constants.Z_BEST_SPEED, chunkSize: PIECE_BYTES });
  const output = createWriteStream(file, { flags: "wx", mode: 0o600, flush: true });
  // The iterator reports only errors after its creation.
  const pieces = (tar as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
  const written = pipeline(Readable.from(joined({ [Symbol.asyncIterator]: () => pieces }), { objectMode: false }), gzip, output, {
    signal,
  });
  const added = addAll();
  try {
    await Promise.all([added, written]);
  } catch (error) {
    // The caller removes the files that both use.
    tar.destroy(error as Error);
    await Promise.allSettled([added, written]);
    throw error;
  }
}

/** Calls a function when a stream accepts more, or is closed. */
function onceEither(stream: ReturnType<ReturnType<typeof pack>["entry"]>, call: () => void): void {
  const listener = () => {
    stream.off("drain", listener).off("close", listener);
    call();
  };
  stream.on("drain", listener).on("close", listener);
}

async function* joined(pieces: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const waiting: Buffer[] = [];
  let length = 0;
  for await (const piece of pieces) {
    waiting.push(piece);
    length += piece.length;
    if (length < PIECE_BYTES) continue;
    yield Buffer.concat(waiting.splice(0));
    length = 0;
  }
  yield Buffer.concat(waiting);
}
