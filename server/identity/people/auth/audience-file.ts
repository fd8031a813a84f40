import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { readIfExists } from "../../../core/util/files.ts";

/** Stored audiences by issuer. */
export type RememberedAudiences = Readonly<Record<string, readonly string[]>>;

/** Returns the path of the file in a data folder. */
export function audienceFile(dataDir: string): string {
  return join(dataDir, "audiences.json");
}

/**
 * Reads the file. Returns no audiences if it does not exist.
 *
 * @throws Error if it cannot be read or is damaged
 */
export async function readAudiences(path: string): Promise<RememberedAudiences> {
  const text = (await readIfExists(path)) ?? "{}";
  const value: unknown = JSON.parse(text);
  if (!isRemembered(value)) throw new Error("The file does not contain audiences by issuer.");
  return value;
}

/** Replaces the file atomically. */
export async function writeAudiences(path: string, audiences: RememberedAudiences): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await replaceFile(path, `${JSON.stringify(audiences, null, 2)}\n`);
}

function isRemembered(value: unknown): value is RememberedAudiences {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.values(value).every((list) => Array.isArray(list) && list.every((one) => typeof one === "string"));
}
