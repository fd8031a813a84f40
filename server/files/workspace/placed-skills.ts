import { existsSync, readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { directOrPooled } from "./direct-call.ts";
import { nullIfMissing } from "./workspace-path.ts";

/** A skill that the gateway has placed in a workspace. Its folder is not versioned, because users and agents did not write it. */
export interface PlacedSkill {
  readonly name: string;
  readonly description: string;
  /** Path relative to the workspace, without symlinks. */
  readonly folder: string;
  /** Hash of the skill. */
  readonly hash: string;
  /** SHA-256 hashes of its files by their path in the folder. */
  readonly files: Readonly<Record<string, string>>;
}

export async function readPlacedSkills(layout: Layout, sessionId: string): Promise<readonly PlacedSkill[]> {
  const path = layout.placedSkills(sessionId);
  // Most sessions have none, and the check costs far less than a read that fails.
  const direct = () => (existsSync(path) ? readFileSync(path, "utf8") : null);
  const text = await directOrPooled(layout.hasLocalFiles, direct, () => readFile(path, "utf8")).catch(nullIfMissing);
  return text === null ? [] : (JSON.parse(text) as PlacedSkill[]);
}

export function writePlacedSkills(layout: Layout, sessionId: string, skills: readonly PlacedSkill[]): Promise<void> {
  return replaceFile(layout.placedSkills(sessionId), JSON.stringify(skills));
}
