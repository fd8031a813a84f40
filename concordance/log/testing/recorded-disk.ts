import fs, { constants, readFileSync } from "node:fs";
import promises, { type FileHandle } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { basename, dirname, join } from "node:path";
import { onTestFinished } from "vitest";
import type { Random } from "../../simulation/random.ts";

/** A file with its durable content, and writes that a power cut may undo. */
interface RecordedFile {
  bytes: Buffer;
  unsynced: { readonly at: number; readonly bytes: Buffer }[];
}

/** Disks write a sector completely or not at all. */
const SECTOR_BYTES = 512;

type Names = ReadonlyMap<string, RecordedFile>;

/**
 * Records what the files of a folder contain after a power cut. Create it before the code that uses them is imported, because it replaces
 * the functions of `node:fs` that the log uses while it is open. They are restored when the test ends, because other test files share
 * the process.
 */
export class RecordedDisk {
  readonly #folder: string;
  readonly #open = new Map<number, { readonly file: RecordedFile; readonly syncs: boolean }>();
  /** Names of the files, and each state since the folder was synced. */
  #names: Names = new Map();
  #unsyncedNames: Names[] = [];

  constructor(folder: string) {
    this.#folder = folder;
    const { openSync, write, writeSync, fdatasyncSync } = fs;
    const { open, rename, rm } = promises;
    onTestFinished(() => {
      Object.assign(fs, { openSync, write, writeSync, fdatasyncSync });
      Object.assign(promises, { open, rename, rm });
      syncBuiltinESMExports();
    });
    this.#replaceSync();
    this.#replaceAsync();
    syncBuiltinESMExports();
  }

  /** Takes the current files as durable. */
  begin(): void {
    const names = fs.readdirSync(this.#folder);
    this.#names = new Map(names.map((name) => [name, { bytes: readFileSync(join(this.#folder, name)), unsynced: [] }]));
    this.#unsyncedNames = [];
  }

  /** Returns the files after a power cut at this moment. Of what is not synced, any part may be missing, also of a single write. */
  cut(random: Random): Map<string, Buffer> {
    const names = random.pick([this.#names, ...this.#unsyncedNames]);
    return new Map([...names].map(([name, file]) => [name, afterCut(file, random)]));
  }

  get #current(): Names {
    return this.#unsyncedNames.at(-1) ?? this.#names;
  }

  #rename(change: (names: Map<string, RecordedFile>) => void): void {
    const names = new Map(this.#current);
    change(names);
    this.#unsyncedNames.push(names);
  }

  #opened(fd: number, path: string, flags: string | number | undefined): void {
    // Numbers of closed files are used again.
    this.#open.delete(fd);
    if (dirname(path) !== this.#folder || flags === "r") return;
    const name = basename(path);
    let file = this.#current.get(name);
    if (file === undefined || flags === "w") {
      file = { bytes: Buffer.alloc(0), unsynced: [] };
      const created = file;
      this.#rename((names) => names.set(name, created));
    }
    this.#open.set(fd, { file, syncs: typeof flags === "number" && (flags & constants.O_DSYNC) !== 0 });
  }

  /** @returns a function that reports the end of the write */
  #written(fd: number, bytes: Buffer, at: number | null): () => void {
    const open = this.#open.get(fd);
    if (open === undefined) return () => undefined;
    const { file, syncs } = open;
    const end = Math.max(file.bytes.length, ...file.unsynced.map((write) => write.at + write.bytes.length));
    file.unsynced.push({ at: at ?? end, bytes: Buffer.from(bytes) });
    return () => {
      if (syncs) sync(file);
    };
  }

  #synced(fd: number, path?: string): void {
    const open = this.#open.get(fd);
    if (open !== undefined) sync(open.file);
    if (path !== this.#folder) return;
    this.#names = this.#current;
    this.#unsyncedNames = [];
  }

  #replaceSync(): void {
    const { openSync, write, writeSync, fdatasyncSync } = fs;
    fs.openSync = (path, flags, mode) => {
      const fd = openSync(path, flags, mode);
      this.#opened(fd, String(path), flags);
      return fd;
    };
    fs.write = Object.assign(
      (fd: number, bytes: Buffer, offset: number, length: number, at: number, done: (...results: unknown[]) => void) => {
        const end = this.#written(fd, bytes.subarray(offset, offset + length), at);
        write(fd, bytes, offset, length, at, (...results) => {
          end();
          done(...results);
        });
      },
      write,
    ) as unknown as typeof write;
    fs.writeSync = ((fd: number, bytes: Buffer, offset: number, length: number, at: number) => {
      const end = this.#written(fd, bytes.subarray(offset, offset + length), at);
      const written = writeSync(fd, bytes, offset, length, at);
      end();
      return written;
    }) as typeof writeSync;
    fs.fdatasyncSync = (fd) => {
      fdatasyncSync(fd);
      this.#synced(fd);
    };
  }

  #replaceAsync(): void {
    const { open, rename, rm } = promises;
    promises.open = async (path, flags, mode) => {
      const handle = await open(path, flags, mode);
      this.#opened(handle.fd, String(path), flags);
      // A gateway that test files share may open its files meanwhile.
      return [String(path), dirname(String(path))].includes(this.#folder) ? this.#recorded(handle, String(path)) : handle;
    };
    promises.rename = async (from, to) => {
      await rename(from, to);
      this.#rename((names) => {
        const file = names.get(basename(String(from)));
        names.delete(basename(String(from)));
        if (file !== undefined) names.set(basename(String(to)), file);
      });
    };
    promises.rm = async (path, options) => {
      await rm(path, options);
      if (dirname(String(path)) === this.#folder) this.#rename((names) => names.delete(basename(String(path))));
    };
  }

  #recorded(handle: FileHandle, path: string): FileHandle {
    const { write, sync } = handle;
    return Object.assign(handle, {
      write: async (bytes: Buffer) => {
        this.#written(handle.fd, bytes, null);
        return (write as (bytes: Buffer) => unknown).call(handle, bytes);
      },
      sync: async () => {
        await sync.call(handle);
        this.#synced(handle.fd, path);
      },
    });
  }
}

function sync(file: RecordedFile): void {
  for (const write of file.unsynced) file.bytes = applied(file.bytes, write.at, write.bytes);
  file.unsynced = [];
}

function afterCut({ bytes, unsynced }: RecordedFile, random: Random): Buffer {
  let result = bytes;
  for (const write of unsynced) {
    if (random.chance(0.5)) continue;
    const isInSector = Math.floor(write.at / SECTOR_BYTES) === Math.floor((write.at + write.bytes.length - 1) / SECTOR_BYTES);
    const left = isInSector ? write.bytes.length : random.below(write.bytes.length + 1);
    result = applied(result, write.at, write.bytes.subarray(0, left));
  }
  return result;
}

/** Returns a copy with other bytes from an offset on. */
function applied(bytes: Buffer, at: number, change: Buffer): Buffer {
  const result = Buffer.alloc(Math.max(bytes.length, at + change.length));
  bytes.copy(result);
  change.copy(result, at);
  return result;
}
