import { list, type Variables } from "./variables.ts";

/** A key that encrypts secrets before they are stored. */
export interface EncryptionKeyConfig {
  /** Stored with each secret, to find its key again. */
  readonly id: string;
  /** 32 bytes in base64. */
  readonly value: string;
}

const ENCRYPTION_KEY_BYTES = 32;
const ENCRYPTION_KEY = /^([A-Za-z0-9][A-Za-z0-9._-]{0,63}):([A-Za-z0-9+/_-]+=?)$/;

/** Reads `ENCRYPTION_KEYS`. The problems never contain a key. */
export function readEncryptionKeys(env: Variables, problems: string[]): readonly EncryptionKeyConfig[] {
  const keys = list(env, "ENCRYPTION_KEYS").map((text): EncryptionKeyConfig => {
    const [, id = "", value = ""] = ENCRYPTION_KEY.exec(text) ?? [];
    return { id, value };
  });
  if (keys.some(({ value }) => Buffer.from(value, "base64").length !== ENCRYPTION_KEY_BYTES)) {
    problems.push(
      `ENCRYPTION_KEYS: must be a comma-separated list of keys like 2026-12:BASE64, with ${ENCRYPTION_KEY_BYTES} bytes each. \`openssl rand -base64 ${ENCRYPTION_KEY_BYTES}\` prints one.`,
    );
  } else if (new Set(keys.map(({ id }) => id)).size < keys.length) {
    problems.push("ENCRYPTION_KEYS: must not use the same name for two keys.");
  }
  return keys;
}
