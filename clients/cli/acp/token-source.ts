import { readTextSync } from "../../../packages/text-files/decode-text.ts";

/** Source of the bridge's token. */
export interface TokenSettings {
  readonly token: string | null;
  readonly tokenFile: string | null;
}

/**
 * Returns the current token; null if there is none. Surrounding white space in the file is ignored.
 *
 * @throws Error if the file cannot be read
 */
export function currentToken({ token, tokenFile }: TokenSettings): string | null {
  if (tokenFile === null) return token;
  return readTextSync(tokenFile).trim() || null;
}
