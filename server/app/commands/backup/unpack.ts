import { chmodSync, closeSync, ftruncateSync, lutimesSync, mkdirSync, openSync, symlinkSync, writeSync } from "node:fs";
import { readArchive } from "./archive-reader.ts";
import { type Entry, pathBytes, toBytePath } from "./entry.ts";
import type { Manifest } from "./manifest.ts";

const ZEROS = Buffer.alloc(1024 * 1024);

/** Unpacks a backup into an empty folder, with modes, times and links. */
export async function unpack(file: string, folder: string, signal: AbortSignal): Promise<Manifest> {
  const prefix = toBytePath(`${folder}/`);
  const folders: Entry[] = [];
  const finish = ({ path, type, mode, mtime }: Entry) => {
    if (type !== "symlink") chmodSync(pathBytes(prefix + path), mode);
    lutimesSync(pathBytes(prefix + path), mtime, mtime);
  };
  const manifest = await readArchive(file, signal, async (entry, content) => {
    const location = pathBytes(prefix + entry.path);
    if (entry.type === "file") await writeSparseFile(location, content);
    else for await (const _piece of content);
    if (entry.type === "symlink") symlinkSync(pathBytes(entry.target), location);
    if (entry.type === "directory") {
      mkdirSync(location, 0o700);
      folders.push(entry);
    } else finish(entry);
  });
  // A read-only folder takes no content.
  for (const entry of folders.reverse()) finish(entry);
  return manifest;
}

/** Creates a file. Leaves holes for zeros, so that a sparse file does not fill the disk. */
async function writeSparseFile(location: Buffer, content: AsyncIterable<Buffer>): Promise<void> {
  const file = openSync(location, "wx", 0o600);
  try {
    let size = 0;
    for await (const piece of content) {
      const isHole = piece.equals(ZEROS.subarray(0, piece.length));
      for (let written = 0; !isHole && written < piece.length; ) written += writeSync(file, piece, written, undefined, size + written);
      size += piece.length;
    }
    ftruncateSync(file, size);
  } finally {
    closeSync(file);
  }
}
