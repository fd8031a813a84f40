import { randomBytes } from "node:crypto";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { syncUpToBlocking } from "../../core/util/files.ts";
import { parsedJson } from "../../core/util/json.ts";

/** A secret of the identity process. The first one encrypts, all of them decrypt. */
export interface Secret {
  readonly version: number;
  readonly value: string;
}

/** Name of the file in the folder of the identity process. */
export const SECRETS_FILE = "secrets.json";
const BYTES = 32;

/**
 * Reads the secrets from a file. Creates the file if there is none.
 *
 * @param mayCreate whether a new secret can be used, because nothing is encrypted yet
 * @throws Error with the remedy if the file is missing or damaged
 */
export function readSecrets(path: string, mayCreate: boolean): Secret[] {
  try {
    return parseSecrets(path, readFileSync(path, "utf8"));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    return parseSecrets(path, mayCreate ? create(path) : null);
  }
}

/** Returns the secrets in the text of a file. @throws Error with the remedy if that is null or damaged */
export function parseSecrets(path: string, text: string | null): Secret[] {
  if (text === null) throw new Error(`${path} is missing, and the accounts beside it are encrypted with it. Restore it from a backup.`);
  const value = parsedJson(text);
  if (Array.isArray(value) && value.length > 0 && value.every(isSecret)) return value;
  throw new Error(`${path} is damaged. Restore it from a backup.`);
}

/** Returns the text of a new file. */
export function newSecrets(): string {
  return `${JSON.stringify([{ version: 1, value: randomBytes(BYTES).toString("base64url") }], null, 2)}\n`;
}

function create(path: string): string {
  const text = newSecrets();
  // Write and rename, so that a killed process leaves no partial file.
  writeFileSync(`${path}.new`, text, { mode: 0o600, flush: true });
  renameSync(`${path}.new`, path);
  syncUpToBlocking(dirname(path), dirname(dirname(path)));
  return text;
}

function isSecret(value: unknown): value is Secret {
  const { version, value: secret } = (value ?? {}) as Partial<Secret>;
  return Number.isInteger(version) && typeof secret === "string" && secret.length >= BYTES;
}
