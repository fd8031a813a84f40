import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/layout.ts";
import { replaceFile } from "../../core/util/replace-file.ts";
import { nullIfMissing } from "./workspace-path.ts";

/** A skill that the gateway has placed in a workspace. Its folder is not versioned, because users and agents did not write it. */
export interface PlacedSkill {
  readonly name: string;
  readonly description: string;
  /** Path relative to the workspace, without links. */
  readonly folder: string;
  /** Hash of the skill. */
  readonly hash: string;
  /** SHA-256 hashes of its files by their path in the folder. */
  readonly files: Readonly<Record<string, string>>;
}

export async function readPlacedSkills(layout: Layout, sessionId: string): Promise<readonly PlacedSkill[]> {
  // Most sessions have none. On a local disk, this check costs far less than a read that fails.
  if (layout.hasLocalFiles && !existsSync(layout.placedSkills(sessionId))) return [];
  const text = await readFile(layout.placedSkills(sessionId), "utf8").catch(nullIfMissing);
  return text === null ? [] : (JSON.parse(text) as PlacedSkill[]);
}

export function writePlacedSkills(layout: Layout, sessionId: string, skills: readonly PlacedSkill[]): Promise<void> {
  return replaceFile(layout.placedSkills(sessionId), JSON.stringify(skills));
}
