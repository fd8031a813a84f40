import { randomBytes, randomUUID } from "node:crypto";
import { type Accounts, statement } from "./store/account-store.ts";

/** Beginning of the tokens by which operators let people back into their accounts. The library's own tokens contain no dot. */
const PREFIX = "recovery.";
/** Time for which such a token works, in ms. */
const LIFETIME_MS = 86_400_000;

export interface Recovery {
  readonly userId: string;
  readonly token: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
}

/** A row of the library's table `user`. */
interface Owner {
  readonly id: string;
  readonly email: string;
  readonly emailVerified: 0 | 1;
}

/** Name under which the library stores the token of a password reset. */
const identifierOf = (token: string) => `reset-password:${token}`;

/**
 * Creates the token by which a person sets a new password, in place of the one before. Runs in a command on the gateway's host, beside the
 * identity process.
 *
 * @returns null if there is no account with this address
 */
export async function createRecovery(accounts: Accounts, email: string, now: number): Promise<Recovery | null> {
  const token = PREFIX + randomBytes(32).toString("base64url");
  const expiresAt = now + LIFETIME_MS;
  const [time, end] = [new Date(now).toISOString(), new Date(expiresAt).toISOString()];
  const [user] = await accounts.query<{ id: string }>('SELECT id FROM "user" WHERE email = ?', email.toLowerCase());
  if (user === undefined) return null;
  const insert = 'INSERT INTO verification (id, identifier, value, "expiresAt", "createdAt", "updatedAt") VALUES (?, ?, ?, ?, ?, ?)';
  const replace = [
    statement("DELETE FROM verification WHERE value = ? AND identifier LIKE ?", user.id, `${identifierOf(PREFIX)}%`),
    statement(insert, randomUUID(), identifierOf(token), user.id, end, time, time),
  ];
  await accounts.transact(replace, user.id);
  return { userId: user.id, token, expiresAt };
}

/**
 * Removes the passkeys and codes of a person who sets a new password, if an operator has created the token, or if the address was never
 * confirmed: then somebody else may have created the account in their name. A token from a mail confirms the address. Call it before the
 * token is used up, so that the person can try again if the process is killed in between.
 */
export async function removeLostFactors(accounts: Accounts, token: string, now: number): Promise<void> {
  const isByOperator = token.startsWith(PREFIX);
  const owner =
    'SELECT id, email, "emailVerified" FROM "user" WHERE id IN (SELECT value FROM verification WHERE identifier = ? AND "expiresAt" > ?)';
  const [found] = await accounts.query<Owner>(owner, identifierOf(token), new Date(now).toISOString());
  if (found === undefined || (!isByOperator && found.emailVerified === 1)) return;
  const { id, email } = found;
  await accounts.transact([
    statement('DELETE FROM passkey WHERE "userId" = ?', id),
    statement('DELETE FROM "twoFactor" WHERE "userId" = ?', id),
    statement("DELETE FROM failure WHERE email = ?", email),
    statement(`UPDATE "user" SET "twoFactorEnabled" = FALSE${isByOperator ? "" : ', "emailVerified" = TRUE'} WHERE id = ?`, id),
  ]);
}
