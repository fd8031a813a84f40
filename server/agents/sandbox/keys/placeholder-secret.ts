import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { readIfExists } from "../../../core/util/missing-files.ts";

const PLACEHOLDER_SECRET = /^[0-9a-f]{32}$/;

/**
 * Returns the random part of a session's placeholders. It is stored, because agents copy their key into their home folder.
 *
 * @param file outside of the sandbox; undefined for a secret that is not stored
 */
export async function placeholderSecret(file: string | undefined): Promise<string> {
  const stored = file === undefined ? null : await readIfExists(file);
  if (stored && PLACEHOLDER_SECRET.test(stored)) return stored;
  const secret = randomBytes(16).toString("hex");
  if (file !== undefined) await writeFile(file, secret, { mode: 0o600 });
  return secret;
}
