import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parsedJson } from "../../../core/util/json.ts";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { nullIfMissing } from "../workspace-path.ts";
import type { VersionPlaces } from "./newest-versions.ts";
import type { PresentFile, UnlistedReason } from "./present-files.ts";

/** The knowledge of a workspace with which the end of a turn is compared. It is stored for the process that continues the turn. */
export interface StoredTurnStart {
  readonly turnId: string;
  /** See `EarlierState`. */
  readonly startedAt: number;
  readonly present: readonly (readonly [path: string, file: PresentFile])[];
  readonly unlisted: readonly (readonly [path: string, reason: UnlistedReason])[];
  readonly isWhole: boolean;
  /** See `TrackedFiles`. */
  readonly tree: string | null | undefined;
  readonly absent: readonly string[] | undefined;
}

const NAME = "turn.json";

/** Does not wait for the disk, because no turn continues after a power cut. */
export async function writeTurnStart({ storage, sessionId }: VersionPlaces, start: StoredTurnStart): Promise<void> {
  const folder = storage.layout.baseline(sessionId);
  await whenNotHeld();
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, NAME), JSON.stringify(start));
}

/** Returns the newest stored start; undefined if there is none, or if it is incomplete. */
export async function readTurnStart({ storage, sessionId }: VersionPlaces): Promise<StoredTurnStart | undefined> {
  const text = await readFile(join(storage.layout.baseline(sessionId), NAME), "utf8").catch(nullIfMissing);
  return text === null ? undefined : (parsedJson(text) as StoredTurnStart | undefined);
}
