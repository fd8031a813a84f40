import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClockOffsets } from "./store-clock.ts";

const FILE = "clock.json";
/** Resolution of the elapsed time across restarts. Subtracted, so that no entry expires early. */
const RESOLUTION_MS = 10;
/** Changes with every start of the machine. Only Linux has this file; elsewhere nothing is stored. */
const BOOT_ID = "/proc/sys/kernel/random/boot_id";

/** Version of the format. A file of another version is not used. */
const FORMAT = 1;

/** Content of the file. The offsets are valid for the machine's start `boot`. */
interface StoredClock extends ClockOffsets {
  readonly format: typeof FORMAT;
  readonly boot: string;
}

/**
 * Stores how the time of the store relates to the time since the start of the machine. So a restarted node knows the time although the
 * machine's clock was set meanwhile. Nothing depends on the file: without it, or after a restart of the machine, the clocks count.
 */
export class ClockFile {
  readonly #path: string;
  readonly #boot = tryReadText(BOOT_ID)?.trim() ?? null;

  constructor(folder: string) {
    this.#path = join(folder, FILE);
  }

  /** Returns null if the time of the store is not known. */
  read(): ClockOffsets | null {
    const stored = parseStoredClock(tryReadText(this.#path));
    return stored === null || stored.boot !== this.#boot ? null : { ...stored, offset: stored.offset - RESOLUTION_MS };
  }

  /** @throws system errors */
  async write({ offset, trusted }: Required<ClockOffsets>): Promise<void> {
    if (this.#boot === null) return;
    const stored: StoredClock = { format: FORMAT, boot: this.#boot, offset: Math.round(offset), trusted };
    await writeFile(this.#path, JSON.stringify(stored));
  }
}

function tryReadText(path: string): string | null {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return null;
  }
}

/** Returns null for a file of another format, and for an incomplete one, which a crash can leave. */
function parseStoredClock(text: string | null): StoredClock | null {
  try {
    const stored = JSON.parse(text ?? "{}") as StoredClock;
    const { format, boot, offset, trusted } = stored;
    return format === FORMAT && typeof boot === "string" && Number.isSafeInteger(offset) && Number.isFinite(trusted ?? 0) ? stored : null;
  } catch {
    return null;
  }
}
