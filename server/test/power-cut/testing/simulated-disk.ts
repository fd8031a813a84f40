import { execFileSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { readBootId } from "../../../../packages/event-log/boot-id.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";

const RECORDER = fileURLToPath(new URL("record-syncs.c", import.meta.url));
const PAGE_BYTES = 4096;

/** Decides whether an unsynced change has reached the disk. It is called for each entry of a folder, and each size and page of a file. */
export type Survival = (path: string, change: "entry" | "content") => boolean;

export const NOTHING: Survival = () => false;

/** A data folder whose syncs are recorded. Needs Linux and a C compiler. */
export class SimulatedDisk {
  readonly dataDir: string;
  /** Variables for the process that uses the folder. */
  readonly env: { LD_PRELOAD: string; SYNCED_DIR: string };
  readonly #folder: string;

  /** @param folder an empty temporary folder */
  constructor(folder: string) {
    this.#folder = folder;
    this.dataDir = join(folder, "disk", "data");
    this.env = { LD_PRELOAD: join(folder, "record-syncs.so"), SYNCED_DIR: join(folder, "synced") };
    for (const path of [this.dataDir, this.env.SYNCED_DIR]) mkdirSync(path, { recursive: true });
    execFileSync("cc", ["-shared", "-fPIC", "-o", this.env.LD_PRELOAD, RECORDER]);
  }

  /** Lists the files whose paths match and that have unsynced content. */
  unsynced(paths: RegExp): string[] {
    return readdirSync(this.dataDir, { recursive: true, encoding: "utf8" }).filter((name) => {
      const path = join(this.dataDir, name);
      return paths.test(name) && !this.#synced(idOf(path)).equals(readFileSync(path));
    });
  }

  async whenSynced(paths: RegExp): Promise<void> {
    await eventually(() => expect(this.unsynced(paths)).toEqual([]));
  }

  /** Returns a new data folder with what the next boot would find after a power cut now. Nothing may write meanwhile. */
  cut(survives: Survival): string {
    const image = mkdtempSync(join(this.#folder, "image-"));
    const disk = join(this.dataDir, "..");
    this.#copy(disk, idOf(disk), image, survives);
    const openLogs = join(image, "data", "open-logs");
    if (existsSync(openLogs)) writeFileSync(openLogs, readFileSync(openLogs, "utf8").replaceAll(readBootId(), "earlier-boot"));
    mkdirSync(join(image, "data"), { recursive: true });
    return join(image, "data");
  }

  #copy(path: string, id: string, target: string, survives: Survival): void {
    const synced = this.#synced(id);
    const exists = idOf(path) === id;
    if (id.startsWith("f")) {
      const isWritten = () => survives(relative(this.dataDir, path), "content");
      writeFileSync(target, exists ? mix(synced, readFileSync(path), isWritten) : synced, { mode: 0o600 });
      return;
    }
    mkdirSync(target, { recursive: true });
    const entries = new Map(Array.from(String(synced).matchAll(/^(.+)\/(.+)$/gm), ([, name = "", entry = ""]) => [name, entry]));
    for (const name of [...new Set([...entries.keys(), ...(exists ? readdirSync(path) : [])])].sort()) {
      const child = join(path, name);
      const entry = survives(relative(this.dataDir, child), "entry") ? idOf(child) : entries.get(name);
      if (entry) this.#copy(child, entry, join(target, name), survives);
    }
  }

  #synced(id: string): Buffer {
    const path = join(this.env.SYNCED_DIR, id);
    return existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  }
}

/** Returns the name that the recorder gives to a file or folder; empty if there is none. */
function idOf(path: string): string {
  const stats = lstatSync(path, { bigint: true, throwIfNoEntry: false });
  return stats?.isFile() || stats?.isDirectory() ? `${stats.isFile() ? "f" : "d"}${stats.ino}-${stats.birthtimeNs}` : "";
}

function mix(synced: Buffer, written: Buffer, isWritten: () => boolean): Buffer {
  const content = Buffer.alloc((isWritten() ? written : synced).length);
  synced.copy(content);
  for (let at = 0; at < Math.min(content.length, written.length); at += PAGE_BYTES) {
    if (isWritten()) written.copy(content, at, at, at + PAGE_BYTES);
  }
  return content;
}
