import { chmodSync, closeSync, constants, lstatSync, lutimesSync, mkdirSync, openSync, symlinkSync, writeSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { locate, toBytePath } from "../../../core/util/byte-path.ts";
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import { foldersAbove } from "../../../files/workspace/workspace-path.ts";
import { Git } from "../../../sessions/git/git.ts";
import { streamObjects } from "../../../sessions/git/read-objects.ts";
import { type Stamps, stampOf } from "./folder-scan.ts";
import type { Entry, Manifest, Segment } from "./manifest.ts";
import { DamagedFilesError, type SegmentReader } from "./segment-reader.ts";

export interface Unpacking {
  readonly reader: SegmentReader;
  readonly manifest: Manifest;
  /** A new or empty folder that no program of a session can reach. */
  readonly folder: string;
  /** Path of the mirror from which the checkpoints borrow. */
  readonly mirror: string | null;
}

type Entries = readonly (readonly [path: string, entry: Entry])[];

/** Returns the entries at, above and below some paths, and the checkpoints if they have content of these. Pure. */
export function entriesAt(manifest: Manifest, paths: readonly string[]): Entries {
  const wanted = new Set(paths.map(toBytePath));
  const above = foldersAbove(wanted);
  const tops = [...wanted].filter((path) => isFolder(manifest.entries.get(path))).map((path) => `${path}/`);
  const entries = [...manifest.entries].filter(([path]) => wanted.has(path) || above.has(path) || tops.some((top) => path.startsWith(top)));
  const lacksObjects = !wanted.has("checkpoints") && entries.some(([, { object }]) => object !== undefined);
  return lacksObjects ? entriesAt(manifest, [...paths, "checkpoints"]) : entries;
}

/** Writes entries of a manifest, and returns their stamps. Links come last, so that nothing is written through one. */
export async function unpackFolder(unpacking: Unpacking, entries: Entries = [...unpacking.manifest.entries]): Promise<Stamps> {
  const { folder } = unpacking;
  const folders = entries.filter(([, entry]) => isFolder(entry)).sort(([one], [other]) => one.length - other.length);
  await mkdir(folder, { recursive: true });
  for (const [path] of folders) {
    mkdirSync(locate(folder, path), 0o700);
    await yieldIfBusy();
  }
  await writeChunks(unpacking, entries);
  await writeObjects(unpacking, entries);
  const stamps: Stamps = new Map();
  for (const [path, { permissions, time, target }] of [...entries.filter(([, entry]) => !isFolder(entry)), ...folders.reverse()]) {
    const location = locate(folder, path);
    if (target === undefined) chmodSync(location, permissions);
    else symlinkSync(Buffer.from(target, "latin1"), location);
    // The middle of the millisecond, because the call rounds down.
    if (time !== undefined) lutimesSync(location, new Date(), String((time + 0.5) / 1000));
    stamps.set(path, stampOf(lstatSync(location)));
    await yieldIfBusy();
  }
  return stamps;
}

/** Fetches each frame once, and writes its chunks to all files that have them. */
async function writeChunks({ reader, manifest, folder }: Unpacking, entries: Entries): Promise<void> {
  const uses = manifest.frames.map((frame) => ({
    frame,
    segment: manifest.segments[frame.segment] as Segment,
    parts: [] as { path: string; position: number; at: number; bytes: number }[],
  }));
  const frameOfChunk = new Uint32Array(manifest.numbers.size);
  for (const [index, { first, end }] of manifest.frames.entries()) frameOfChunk.fill(index, first, end);
  for (const [path, { runs }] of entries) {
    if (runs?.length === 0) writeAt(locate(folder, path), Buffer.alloc(0), 0);
    let position = 0;
    for (const [first, count] of runs ?? []) {
      for (let chunk = first; chunk < first + count;) {
        const { frame, parts } = uses[frameOfChunk[chunk] as number] as (typeof uses)[number];
        const end = Math.min(frame.end, first + count);
        const bytes = manifest.bytesBetween(chunk, end);
        parts.push({ path, position, at: manifest.bytesBetween(frame.first, chunk), bytes });
        [chunk, position] = [end, position + bytes];
      }
    }
    await yieldIfBusy();
  }
  for await (const [{ parts }, content] of reader.frames(uses.filter((use) => use.parts.length > 0))) {
    for (const { path, position, at, bytes } of parts) {
      writeAt(locate(folder, path), content.subarray(at, at + bytes), position);
      await yieldIfBusy();
    }
  }
}

async function writeObjects({ folder, mirror }: Unpacking, entries: Entries): Promise<void> {
  const files = entries.flatMap(([path, { object }]) => (object === undefined ? [] : [{ path, object }]));
  const ids = files.map(({ object }) => object);
  const missing = new Set(ids);
  const borrowing = mirror === null ? {} : { GIT_ALTERNATE_OBJECT_DIRECTORIES: JSON.stringify(join(mirror, "objects")) };
  await streamObjects(Git.outside(folder, { GIT_DIR: join(folder, "checkpoints"), ...borrowing }), ids, async (index, pieces) => {
    const { path, object } = files[index] as (typeof files)[number];
    let position = 0;
    for await (const piece of pieces) {
      writeAt(locate(folder, path), piece, position);
      position += piece.length;
    }
    missing.delete(object);
  });
  for (const object of missing) throw new DamagedFilesError(`${object} of their repository`);
}

function writeAt(location: string | Buffer, bytes: Buffer, position: number): void {
  const file = openSync(location, constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW, 0o600);
  try {
    for (let at = 0; at < bytes.length;) at += writeSync(file, bytes, at, bytes.length - at, position + at);
  } finally {
    closeSync(file);
  }
}

function isFolder(entry: Entry | undefined): boolean {
  return entry !== undefined && (entry.target ?? entry.runs ?? entry.object) === undefined;
}
