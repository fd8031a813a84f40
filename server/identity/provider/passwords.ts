import { createHmac, randomBytes } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { Accounts } from "./store/account-store.ts";

/** Minimum length of a password that is the only factor, as NIST SP 800-63B requires it. */
export const MIN_PASSWORD_LENGTH = 15;
/** Maximum length of a password. Bounds the time that its checks take. */
export const MAX_PASSWORD_LENGTH = 128;
/** Minimum number of different characters. Rejects `aaaaaaaaaaaaaaa` and `121212121212121`. */
const MIN_DIFFERENT_CHARACTERS = 6;
/** Prefixes of the passwords that are tried first; lists of leaked ones contain few others of this length. */
const COMMON = ["password", "qwertyuiop", "1234567890", "0123456789", "abcdefghij", "iloveyou", "letmein", "welcome", "diminuendo"];

const MAX_WRONG_PASSWORDS = 10_000;

/** Passwords that were found in breaches, in lower case. Loaded when somebody sets a password for the first time. */
let breached: Promise<ReadonlySet<string>> | undefined;

export function hasAllowedLength({ length }: string): boolean {
  return length >= MIN_PASSWORD_LENGTH && length <= MAX_PASSWORD_LENGTH;
}

/** Returns why a password would be guessed early; null if it is good, or has a length that the library rejects. */
export async function weaknessOf(password: string, email: string): Promise<string | null> {
  if (!hasAllowedLength(password)) return null;
  const text = password.toLowerCase();
  const [name = ""] = email.toLowerCase().split("@");
  if (new Set(text).size < MIN_DIFFERENT_CHARACTERS) return "The password repeats a few characters. Use several words.";
  if (COMMON.some((start) => text.startsWith(start))) return "The password starts like a common password. Use several words.";
  if (name.length > 3 && text.startsWith(name)) return "The password begins with your email address. Use several words.";
  if (await isBreached(password)) return "The password consists of some that are known from breaches. Use several random words.";
  return null;
}

/**
 * Whether a password consists of one or two passwords of the list, also if they are repeated. Few of the list are as long as a password
 * has to be, so people put several together. The list is part of the program, so nobody learns of the password.
 */
async function isBreached(password: string): Promise<boolean> {
  breached ??= loadBreached();
  const list = await breached;
  const text = password.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "");
  // `dragondragondragon` is `dragon`.
  const once = /^(.+?)\1*$/u.exec(text)?.[1] ?? text;
  if (list.has(once)) return true;
  return Array.from(once, (_, index) => index).some((index) => list.has(once.slice(0, index)) && list.has(once.slice(index)));
}

async function loadBreached(): Promise<ReadonlySet<string>> {
  const { dictionary } = await import("@zxcvbn-ts/language-common");
  return new Set(dictionary["passwords-common"]);
}

/**
 * Remembers wrong passwords, so that a repeated one does not count towards the lock of its account: it is not a new guess, and a program
 * with an old password would keep its owner locked out. They are in memory only, as hashes with a key of this process.
 */
export class WrongPasswords {
  readonly #accounts: Accounts;
  readonly #key = randomBytes(32);
  readonly #wrong = new LRUCache<string, true>({ max: MAX_WRONG_PASSWORDS });
  /** Fingerprints of the attempts that are being checked. */
  readonly #checked = new WeakMap<Request, string>();

  constructor(accounts: Accounts) {
    this.#accounts = accounts;
  }

  /** Whether a password was wrong before, and the account still has the same one. Call it before the check. */
  async isRepeated(request: Request | undefined, email: string, password: unknown): Promise<boolean> {
    if (request === undefined || typeof password !== "string") return false;
    const sql = 'SELECT password FROM account WHERE password IS NOT NULL AND "userId" IN (SELECT id FROM "user" WHERE email = ?)';
    const attempt = JSON.stringify([email, password, await this.#accounts.query(sql, email)]);
    const fingerprint = createHmac("sha256", this.#key).update(attempt).digest("base64");
    this.#checked.set(request, fingerprint);
    return this.#wrong.get(fingerprint) === true;
  }

  /** Notes that the password of a request was wrong. */
  add(request: Request | undefined): void {
    const fingerprint = request && this.#checked.get(request);
    if (fingerprint !== undefined) this.#wrong.set(fingerprint, true);
  }
}
