import { isBreached } from "./breached-passwords.ts";

/** Minimum length of a password that is the only factor, as NIST SP 800-63B requires it. */
export const SHORTEST_PASSWORD = 15;
/** Maximum length of a password. Bounds the time that its checks take. */
export const MAX_PASSWORD_LENGTH = 128;
/** Minimum number of different characters. Rejects `aaaaaaaaaaaaaaa` and `121212121212121`. */
const DIFFERENT = 6;
/** Beginnings of the passwords that are tried first; lists of leaked ones contain few others of this length. */
const COMMON = ["password", "qwertyuiop", "1234567890", "0123456789", "abcdefghij", "iloveyou", "letmein", "welcome", "diminuendo"];

export function hasAllowedLength({ length }: string): boolean {
  return length >= SHORTEST_PASSWORD && length <= MAX_PASSWORD_LENGTH;
}

/** Returns why a password would be guessed early; null if it is good, or has a length that the library rejects. */
export async function weaknessOf(password: string, email: string): Promise<string | null> {
  if (!hasAllowedLength(password)) return null;
  const text = password.toLowerCase();
  const [name = ""] = email.toLowerCase().split("@");
  if (new Set(text).size < DIFFERENT) return "The password repeats a few characters. Use several words.";
  if (COMMON.some((start) => text.startsWith(start))) return "The password starts like a common password. Use several words.";
  if (name.length > 3 && text.startsWith(name)) return "The password begins with your email address. Use several words.";
  if (await isBreached(password)) return "The password consists of some that are known from breaches. Use several random words.";
  return null;
}
