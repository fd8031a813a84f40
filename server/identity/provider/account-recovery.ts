import { randomBytes, randomUUID } from "node:crypto";
import { SOCIAL_LINK, UNLINKED } from "./account-links.ts";
import { placeholderAddress } from "./protocol.ts";
import { type Accounts, type Statement, statement } from "./store/account-store.ts";

/** Prefix of the tokens by which operators let people back into their accounts. The library's own tokens contain no dot. */
const PREFIX = "recovery.";
/** Time for which such a token works, in ms. */
const LIFETIME_MS = 86_400_000;

const UNLOCK = 'DELETE FROM failure WHERE email IN (SELECT email FROM "user" WHERE id = ?)';
/** Changes of an account whose password is reset by an operator's token. */
const BY_OPERATOR = [
  UNLOCK,
  'DELETE FROM passkey WHERE "userId" = ?',
  `DELETE FROM account WHERE "userId" = ? AND ${SOCIAL_LINK}`,
  'DELETE FROM "twoFactor" WHERE "userId" = ?',
  'UPDATE "user" SET "twoFactorEnabled" = FALSE WHERE id = ?',
];
/**
 * Changes of an account whose password is reset by email. That confirms the address, unless the account has passkeys or codes: they may
 * belong to somebody who has created it in another's name. For that reason, an unconfirmed account loses its links to services.
 */
const BY_EMAIL = [
  UNLOCK,
  `DELETE FROM account WHERE "userId" IN (SELECT id FROM "user" WHERE id = ? AND NOT "emailVerified") AND ${SOCIAL_LINK}`,
  `UPDATE "user" SET "emailVerified" = TRUE WHERE id = ? AND "twoFactorEnabled" IS NOT TRUE AND id NOT IN (SELECT "userId" FROM passkey)`,
];

export interface Recovery {
  readonly userId: string;
  readonly token: string;
  /** Unix milliseconds. */
  readonly expiresAt: number;
}

/** Name under which the library stores the token of a password reset. */
const identifierOf = (token: string) => `reset-password:${token}`;

/**
 * Creates the token by which a person sets a new password, in place of the one before. Runs in a command on the gateway's machine, beside
 * the identity process.
 *
 * @returns null if there is no account with this address
 */
export async function createRecovery(accounts: Accounts, email: string, now: number): Promise<Recovery | null> {
  const token = PREFIX + randomBytes(32).toString("base64url");
  const expiresAt = now + LIFETIME_MS;
  const [time, end] = [new Date(now).toISOString(), new Date(expiresAt).toISOString()];
  const userId = await ownerOfAddress(accounts, email);
  if (userId === null) return null;
  const insert = 'INSERT INTO verification (id, identifier, value, "expiresAt", "createdAt", "updatedAt") VALUES (?, ?, ?, ?, ?, ?)';
  const replace = [
    statement("DELETE FROM verification WHERE value = ? AND identifier LIKE ?", userId, `${identifierOf(PREFIX)}%`),
    statement(insert, randomUUID(), identifierOf(token), userId, end, time, time),
  ];
  await accounts.transact(replace, userId);
  return { userId, token, expiresAt };
}

/**
 * Removes the links of an account to users of providers, and ends the sessions that began there. The next user who signs in with the
 * address, verified by their provider, gets the account. Runs in a command on the gateway's machine.
 *
 * @returns null if there is no account with this address
 */
export async function unlinkAccount(accounts: Accounts, email: string): Promise<{ userId: string } | null> {
  const userId = await ownerOfAddress(accounts, email);
  if (userId === null) return null;
  const isLinked = `id IN (SELECT "userId" FROM account WHERE "providerId" <> 'credential' UNION SELECT user_id FROM former_link)`;
  const changes = [
    // The operator vouches for the address, which only a confirmed account can be linked by.
    `UPDATE "user" SET "emailVerified" = TRUE WHERE id = ? AND ${isLinked}`,
    `DELETE FROM session WHERE "userId" IN (SELECT "userId" FROM account WHERE "userId" = ? AND ${SOCIAL_LINK})`,
    `UPDATE account SET "providerId" = '${UNLINKED}', "accountId" = id WHERE "userId" = ? AND ${SOCIAL_LINK}`,
    `DELETE FROM account WHERE "userId" = ? AND "providerId" NOT IN ('credential', '${UNLINKED}')`,
    "DELETE FROM former_link WHERE user_id = ?",
    'DELETE FROM session WHERE "userId" = ? AND provider IS NOT NULL',
  ].map((sql) => statement(sql, userId));
  await accounts.transact(changes, userId);
  return { userId };
}

/**
 * Gives an account a placeholder for its address, so that somebody else can have an account with that address, and ends its sessions.
 *
 * @param holder ID of the account, if it was found before. A concurrent request may have given the address to a new one
 * @returns null if there is no account with this address
 */
export async function releaseAddress(
  accounts: Accounts,
  email: string,
  holder?: string,
): Promise<{ userId: string; placeholder: string } | null> {
  const userId = holder ?? (await ownerOfAddress(accounts, email));
  if (userId === null) return null;
  const placeholder = placeholderAddress(userId);
  const changes = [
    statement('UPDATE "user" SET email = ? WHERE id = ?', placeholder, userId),
    statement('DELETE FROM session WHERE "userId" = ?', userId),
    endEmailedResets(userId),
  ];
  await accounts.transact(changes, userId);
  return { userId, placeholder };
}

/** Returns the statement that invalidates the reset links that were sent to the address of an account. */
export function endEmailedResets(userId: string): Statement {
  const sql = "DELETE FROM verification WHERE value = ? AND identifier LIKE ? AND identifier NOT LIKE ?";
  return statement(sql, userId, identifierOf("%"), identifierOf(`${PREFIX}%`));
}

/**
 * Whether a link in an email may set the password of an account. Without a password, the company decides who signs in. And an address
 * that a provider has set must not give its administrator the password, which opens more than the company's tenant.
 */
export async function mayResetByEmail(accounts: Accounts, userId: string): Promise<boolean> {
  const sql = `SELECT 1 FROM account WHERE "userId" = ? AND password IS NOT NULL AND "userId" NOT IN (SELECT user_id FROM unaccepted_address)`;
  return (await accounts.query(sql, userId)).length > 0;
}

/**
 * Prepares an account for its new password, and invalidates its other links. Only the token of an operator removes passkeys and codes. Call
 * it before the token is used up, so that the person can try again if the process is killed in between.
 *
 * @param beforeByEmail runs before a link in an email changes the account
 * @returns false if the token is not valid
 */
export async function prepareReset(
  accounts: Accounts,
  token: string,
  now: number,
  beforeByEmail: (userId: string) => Promise<void>,
): Promise<boolean> {
  const owner = 'SELECT value AS id FROM verification WHERE identifier = ? AND "expiresAt" > ?';
  const [found] = await accounts.query<{ id: string }>(owner, identifierOf(token), new Date(now).toISOString());
  const isByOperator = token.startsWith(PREFIX);
  if (found === undefined || !(isByOperator || (await mayResetByEmail(accounts, found.id)))) return false;
  if (!isByOperator) await beforeByEmail(found.id);
  const changes = [
    // Of two links that are used at the same time, only the first works.
    { ...statement("UPDATE verification SET value = value WHERE identifier = ?", identifierOf(token)), isCondition: true },
    statement("DELETE FROM verification WHERE value = ? AND identifier <> ?", found.id, identifierOf(token)),
    ...(isByOperator ? BY_OPERATOR : BY_EMAIL).map((sql) => statement(sql, found.id)),
  ];
  return accounts.transact(changes, found.id);
}

async function ownerOfAddress(accounts: Accounts, email: string): Promise<string | null> {
  const [user] = await accounts.query<{ id: string }>('SELECT id FROM "user" WHERE email = ?', email.toLowerCase());
  return user?.id ?? null;
}
