import type { AccountChange } from "../protocol.ts";

/**
 * Tables beside those of the library. `postgres-tables.ts` has the same ones.
 *
 * - `used_code`: one-time codes that were accepted, so that each works once
 * - `failure`: failed sign-ins by address
 * - `ended_session`: sessions that were deleted, in whatever way; the gateway rejects their tokens
 * - `refresh_token`: hashes of the tokens of clients without cookies
 * - `sign_in_event`: events that the gateway has not recorded yet
 * - `application`: sessions that belong to OAuth clients, with their tenant, scopes and authorization code
 * - `signed_in`: sessions whose start was noted, so that it happens once
 * - `company`: providers at which somebody may have signed in, with the issuer to which the links of their accounts belong
 * - `device_provider`: codes of devices that a person has approved, with the provider of that person's session
 * - `device_approver`: the same codes with that session
 * - `sign_in_method`: how the sessions of `sign_in_event` began
 * - `former_link`: links of accounts to users of providers that were deleted, or have another issuer by now
 * - `unaccepted_address`: accounts with a password whose address a provider has changed, until the person signs in with both
 */
export const TABLES = `
  CREATE TABLE IF NOT EXISTS used_code (user_id TEXT NOT NULL, code TEXT NOT NULL, used_at INTEGER NOT NULL, PRIMARY KEY (user_id, code)) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS failure (email TEXT NOT NULL, failed_at INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS failure_by_email ON failure (email, failed_at);
  CREATE TABLE IF NOT EXISTS ended_session (position INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL, ended_at INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS refresh_token (
    hash TEXT PRIMARY KEY,
    session_id TEXT NOT NULL REFERENCES session (id) ON DELETE CASCADE,
    replaced_at INTEGER
  ) WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS refresh_token_by_session ON refresh_token (session_id);
  CREATE TABLE IF NOT EXISTS sign_in_event (
    position INTEGER PRIMARY KEY AUTOINCREMENT,
    kind TEXT NOT NULL,
    user_id TEXT NOT NULL,
    session_id TEXT,
    address TEXT,
    second_factor INTEGER NOT NULL,
    time INTEGER NOT NULL
  );
  CREATE TABLE IF NOT EXISTS application (
    session_id TEXT PRIMARY KEY REFERENCES session (id) ON DELETE CASCADE, tenant_id TEXT NOT NULL, client_id TEXT NOT NULL,
    name TEXT NOT NULL, redirect_uri TEXT NOT NULL, scope TEXT NOT NULL, challenge TEXT NOT NULL, code_hash TEXT NOT NULL UNIQUE,
    is_redeemed INTEGER NOT NULL
  );
  CREATE TABLE IF NOT EXISTS signed_in (session_id TEXT PRIMARY KEY) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS company (provider TEXT PRIMARY KEY, issuer TEXT NOT NULL) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS device_provider (device_code TEXT PRIMARY KEY, provider TEXT) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS device_approver (device_code TEXT PRIMARY KEY, session_id TEXT NOT NULL) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS sign_in_method (session_id TEXT PRIMARY KEY, method TEXT, provider TEXT) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS former_link (
    user_id TEXT NOT NULL REFERENCES user (id) ON DELETE CASCADE,
    issuer TEXT NOT NULL,
    sub TEXT NOT NULL,
    tenant_id TEXT NOT NULL,
    PRIMARY KEY (user_id, issuer, sub, tenant_id)
  ) WITHOUT ROWID;
  CREATE INDEX IF NOT EXISTS former_link_by_sub ON former_link (sub);
  CREATE TABLE IF NOT EXISTS unaccepted_address (user_id TEXT PRIMARY KEY REFERENCES user (id) ON DELETE CASCADE) WITHOUT ROWID;
`;

/** SQL for the time in Unix milliseconds. Triggers also run in the `sqlite3` of an operator, whose version may be old. */
const NOW = "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)";
const INSERT = "INSERT INTO sign_in_event (kind, user_id, session_id, address, second_factor, time)";
const TWO_FACTOR = "UPDATE OF twoFactorEnabled ON user";

/** Returns a trigger that notes a change of an account. `user` is the column with the ID of the person. */
const changeTrigger = (kind: AccountChange, event: string, user: string) => `
  DROP TRIGGER IF EXISTS ${kind};
  CREATE TRIGGER ${kind} AFTER ${event} BEGIN ${INSERT} VALUES ('${kind}', ${user}, NULL, NULL, 0, ${NOW}); END;
`;

/**
 * Sessions end, and accounts change, in many ways, so the database notes it. When a session ends, a device that the person has allowed,
 * but that has not signed in yet, must not do so any more. A new password ends the account's reset links, and the sign-ins with the old one
 * that wait for a second factor.
 */
export const TRIGGERS = `
  DROP TRIGGER IF EXISTS session_ended;
  CREATE TRIGGER session_ended AFTER DELETE ON session BEGIN
    INSERT INTO ended_session (id, ended_at) VALUES (old.id, ${NOW});
    DELETE FROM deviceCode WHERE userId = old.userId AND status = 'approved';
  END;
  DROP TRIGGER IF EXISTS signed_out;
  CREATE TRIGGER signed_out AFTER DELETE ON session WHEN old.id IN (SELECT session_id FROM signed_in) BEGIN
    DELETE FROM signed_in WHERE session_id = old.id;
    ${INSERT} VALUES (CASE WHEN julianday(old.expiresAt) < julianday('now') THEN 'expired' ELSE 'signed_out' END, old.userId, old.id, NULL, 0, ${NOW});
  END;
  DROP TRIGGER IF EXISTS password_replaced;
  CREATE TRIGGER password_replaced AFTER UPDATE OF password ON account WHEN new.password IS NOT old.password BEGIN
    DELETE FROM verification WHERE value = new.userId;
  END;
  ${changeTrigger("password_changed", "UPDATE OF password ON account WHEN new.password IS NOT old.password", "new.userId")}
  ${changeTrigger("passkey_added", "INSERT ON passkey", "new.userId")}
  ${changeTrigger("passkey_removed", "DELETE ON passkey", "old.userId")}
  ${changeTrigger("two_factor_enabled", `${TWO_FACTOR} WHEN new.twoFactorEnabled = 1 AND old.twoFactorEnabled IS NOT 1`, "new.id")}
  ${changeTrigger("two_factor_disabled", `${TWO_FACTOR} WHEN old.twoFactorEnabled = 1 AND new.twoFactorEnabled IS NOT 1`, "new.id")}
`;
