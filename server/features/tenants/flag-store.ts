import { isDeepStrictEqual } from "node:util";
import type { Flag } from "../../../generated/gateway/types.ts";
import type { PlatformDatabase } from "../../core/platform/platform-database.ts";
import { platformEntry } from "../../core/platform/platform-entry.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";

/** All flags, ordered by name. */
export interface StoredFlags {
  readonly flags: Flag[];
  readonly version: number;
}

/** The only row of the table `flags`. */
export interface FlagsRow {
  readonly document: string;
  readonly version: number;
}

export const SELECT_FLAGS = "SELECT document, version FROM flags";

/** The flags in `platform.db`. They are kept in memory from their first use. */
export class FlagStore {
  readonly #platform: PlatformDatabase;
  #known: Promise<StoredFlags> | null = null;

  constructor(platform: PlatformDatabase) {
    this.#platform = platform;
  }

  read(): Promise<StoredFlags> {
    this.#known ??= this.#load().catch((error: unknown) => {
      this.#known = null;
      throw error;
    });
    return this.#known;
  }

  /** Replaces the flags, unless they are the same. Calls must not overlap. @param now Unix milliseconds */
  async write(flags: Flag[], actor: Actor, now: number): Promise<StoredFlags> {
    const stored = await this.read();
    const [before, after] = [byName(stored.flags), byName(flags)];
    const names = [...new Set([...before.keys(), ...after.keys()])].filter((name) => !isDeepStrictEqual(before.get(name), after.get(name)));
    if (names.length === 0) return stored;
    const changed = (all: ReadonlyMap<string, Flag>) => ({ flags: names.flatMap((name) => all.get(name) ?? []) });
    const entry = { type: "flags.changed", subject: "flags", data: { names }, before: changed(before), after: changed(after) } as const;
    const written = { flags, version: stored.version + 1 };
    await this.#platform.transact([
      { sql: "UPDATE flags SET document = ?, version = ?", params: [JSON.stringify(flags), written.version], expectChanges: 1 },
      platformEntry(actor, entry, now),
    ]);
    this.remember(written);
    return written;
  }

  /** Keeps flags that were stored in memory. */
  remember(stored: StoredFlags): void {
    this.#known = Promise.resolve(stored);
  }

  async #load(): Promise<StoredFlags> {
    const [row] = await this.#platform.query<FlagsRow>(SELECT_FLAGS, []);
    return toStoredFlags(row);
  }
}

/** Converts the result of `SELECT_FLAGS`. */
export function toStoredFlags(row: FlagsRow | undefined): StoredFlags {
  return { flags: JSON.parse(row?.document ?? "[]") as Flag[], version: row?.version ?? 1 };
}

function byName(flags: readonly Flag[]): Map<string, Flag> {
  return new Map(flags.map((flag) => [flag.name, flag]));
}
