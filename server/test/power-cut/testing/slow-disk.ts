import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const SOURCE = fileURLToPath(new URL("slow-syncs.c", import.meta.url));

/** A sync that has begun. The ID of a main thread is that of its process. */
export interface Sync {
  threadId: number;
  path: string;
}

/** Slows down and lists the syncs of a process. Needs Linux and a C compiler. */
export class SlowDisk {
  /** Variables for the process. */
  readonly env: Record<"LD_PRELOAD" | "SYNC_LOG" | "SYNC_HOLD" | "SYNC_MS", string>;

  /** @param folder a temporary folder */
  constructor(folder: string, delayMs: number) {
    const [LD_PRELOAD, SYNC_LOG, SYNC_HOLD] = [join(folder, "slow-syncs.so"), join(folder, "syncs"), join(folder, "hold")];
    this.env = { LD_PRELOAD, SYNC_LOG, SYNC_HOLD, SYNC_MS: String(delayMs) };
    execFileSync("cc", ["-shared", "-fPIC", "-o", LD_PRELOAD, SOURCE]);
    this.forget();
  }

  /** Lists the syncs since the last `forget`. */
  get syncs(): Sync[] {
    const lines = readFileSync(this.env.SYNC_LOG, "utf8").matchAll(/^(\d+) (.*)$/gm);
    return Array.from(lines, ([, threadId, path = ""]) => ({ threadId: Number(threadId), path }));
  }

  forget(): void {
    writeFileSync(this.env.SYNC_LOG, "");
  }

  /** Lets no sync end until `release`. */
  hold(): void {
    writeFileSync(this.env.SYNC_HOLD, "");
  }

  release(): void {
    rmSync(this.env.SYNC_HOLD, { force: true });
  }
}
