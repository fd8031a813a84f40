import { createHmac, randomBytes } from "node:crypto";
import { BoundedMap } from "../../core/util/bounded-map.ts";
import type { Accounts } from "./store/account-store.ts";

const MAX_WRONG_PASSWORDS = 10_000;

/**
 * Remembers wrong passwords, so that a repeated one does not count towards the lock of its account: it is no further guess, and a program
 * with an old password would keep its owner locked out. They are in memory only, as hashes with a key of this process.
 */
export class WrongPasswords {
  readonly #accounts: Accounts;
  readonly #key = randomBytes(32);
  readonly #wrong = new BoundedMap<string, true>(MAX_WRONG_PASSWORDS);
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
    return this.#wrong.use(fingerprint) === true;
  }

  /** Notes that the password of a request was wrong. */
  add(request: Request | undefined): void {
    const fingerprint = request && this.#checked.get(request);
    if (fingerprint !== undefined) this.#wrong.set(fingerprint, true);
  }
}
