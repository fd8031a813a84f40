import { randomBytes } from "node:crypto";
import { mkdir, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { syncPath } from "../../../core/util/files.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { fieldsOf } from "../../../core/util/objects.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";

/** API keys of the embedded Concordance. */
export interface OwnKeys {
  readonly apiKey: string;
  readonly agentKey: string;
  readonly peerKey: string;
}

const KEY_BYTES = 24;

/**
 * Reads the keys from a file. If there is none, creates new keys and a file that only its owner may read.
 *
 * @throws Error if the file cannot be read or written, or is damaged
 */
export async function ownKeys(path: string): Promise<OwnKeys> {
  const text = await readFile(path, "utf8").catch(nullIfMissing);
  if (text !== null) return parsed(text);
  const keys = { apiKey: key(), agentKey: key(), peerKey: key() };
  await mkdir(dirname(path), { recursive: true });
  await replaceFile(path, JSON.stringify(keys));
  await syncPath(dirname(path));
  return keys;
}

function key(): string {
  return randomBytes(KEY_BYTES).toString("base64url");
}

function parsed(text: string): OwnKeys {
  const { apiKey, agentKey, peerKey } = fieldsOf(parsedJson(text));
  if (isKey(apiKey) && isKey(agentKey) && isKey(peerKey)) return { apiKey, agentKey, peerKey };
  throw new Error("The file with the keys of the embedded Concordance is damaged. Remove it to create new keys.");
}

function isKey(value: unknown): value is string {
  return typeof value === "string" && /^\S+$/.test(value);
}
