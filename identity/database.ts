import { createHash } from "node:crypto";
import { existsSync, renameSync, rmSync } from "node:fs";
import Database from "better-sqlite3";
import { ENDED_MS } from "./protocol.ts";

/**
 * Tables beside those of the library.
 *
 * - `used_code`: one-time codes that were accepted, so that each works once
 * - `failure`: failed sign-ins by address
 * - `ended_session`: sessions that were deleted, in whatever way; the gateway rejects their tokens
 */
const TABLES = `
  CREATE TABLE IF NOT EXISTS used_code (user_id TEXT NOT NULL, code TEXT NOT NULL, used_at INTEGER NOT NULL, PRIMARY KEY (user_id, code)) WITHOUT ROWID;
  CREATE TABLE IF NOT EXISTS failure (email TEXT NOT NULL, failed_at INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS failure_by_email ON failure (email, failed_at);
  CREATE TABLE IF NOT EXISTS ended_session (position INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT NOT NULL, ended_at INTEGER NOT NULL);
`;
/** SQL for the time in Unix milliseconds. Triggers also run in the `sqlite3` of an operator, whose version may be old. */
export const NOW = "CAST((julianday('now') - 2440587.5) * 86400000 AS INTEGER)";
/** Notes ended sessions. A device that the person has allowed, but that has not signed in yet, must not do so any more. */
const TRIGGER = `
  DROP TRIGGER IF EXISTS session_ended;
  CREATE TRIGGER session_ended AFTER DELETE ON session BEGIN
    INSERT INTO ended_session (id, ended_at) VALUES (old.id, ${NOW});
    DELETE FROM deviceCode WHERE userId = old.userId AND status = 'approved';
  END;
`;

/** Time for which one-time codes and failures are kept, in ms. */
const HOUR_MS = 3_600_000;
/** Failed sign-ins of an account within an hour, after which its password is not accepted for a while. */
const FAILURES = 20;

/** The database of the identity process. The library has its tables in it, too. */
export class IdentityDatabase {
  readonly sqlite: Database.Database;
  /** Whether the database has been created by this object. */
  readonly isNew: boolean;
  #reported = 0;

  /** @throws Error if the file cannot be used */
  constructor(path: string) {
    this.sqlite = new Database(path);
    try {
      this.sqlite.pragma("journal_mode = WAL");
      this.sqlite.pragma("synchronous = FULL");
      this.sqlite.pragma("foreign_keys = ON");
      this.isNew = this.sqlite.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'user'").get() === undefined;
      this.sqlite.exec(TABLES);
    } catch (error) {
      this.sqlite.close();
      throw error;
    }
  }

  /**
   * Copies the database beside itself before its tables change, or another version of the library uses them.
   *
   * @param migration SQL statements that change the tables; `;` if there are none
   */
  keepBefore(version: string, migration: string): void {
    this.sqlite.exec("CREATE TABLE IF NOT EXISTS library (version TEXT NOT NULL)");
    const last = this.sqlite.prepare("SELECT version FROM library").pluck().get() as string | undefined;
    if (last === version && migration === ";") return;
    // A start that fails is repeated, but needs no second copy.
    const copy = `${this.sqlite.name}.before-${version}-${createHash("sha256").update(migration).digest("hex").slice(0, 8)}`;
    if (last !== undefined && !existsSync(copy)) {
      // An interrupted copy must not pass for a complete one.
      rmSync(`${copy}.new`, { force: true });
      this.sqlite.prepare("VACUUM INTO ?").run(`${copy}.new`);
      renameSync(`${copy}.new`, copy);
    }
    this.sqlite.transaction(() => {
      this.sqlite.exec("DELETE FROM library");
      this.sqlite.prepare("INSERT INTO library VALUES (?)").run(version);
    })();
  }

  /** Completes the tables, once the library has created its own. */
  finish(): void {
    this.sqlite.exec(TRIGGER);
  }

  /** Removes what is not needed any more. */
  sweep(now: number): void {
    this.sqlite.prepare("DELETE FROM used_code WHERE used_at < ?").run(now - HOUR_MS);
    this.sqlite.prepare("DELETE FROM failure WHERE failed_at < ?").run(now - HOUR_MS);
    this.sqlite.prepare("DELETE FROM ended_session WHERE ended_at < ?").run(now - ENDED_MS);
    // The process was killed while it created an account. Without a way to sign in, its address could not even be used again. People from
    // a company, whose addresses are confirmed, stay: they have none while their company changes its provider.
    this.sqlite.exec("DELETE FROM user WHERE emailVerified = 0 AND id NOT IN (SELECT userId FROM account)");
  }

  /** Removes accounts, and rewrites the database, so that its files hold nothing that was deleted. */
  erase(userIds: readonly string[]): void {
    const ids = "(SELECT value FROM json_each(?))";
    const deletions = [
      `DELETE FROM failure WHERE email IN (SELECT email FROM user WHERE id IN ${ids})`,
      `DELETE FROM used_code WHERE user_id IN ${ids}`,
      `DELETE FROM verification WHERE value IN ${ids}`,
      `DELETE FROM deviceCode WHERE userId IN ${ids}`,
      // Sessions, passwords, passkeys and second factors go with it.
      `DELETE FROM user WHERE id IN ${ids}`,
      `DELETE FROM sign_in_event WHERE user_id IN ${ids}`,
    ];
    this.sqlite.transaction(() => {
      for (const sql of deletions) this.sqlite.prepare(sql).run(JSON.stringify(userIds));
    })();
    this.sqlite.exec("VACUUM");
    if (this.sqlite.pragma("wal_checkpoint(TRUNCATE)", { simple: true }) !== 0) throw new Error("Another program is reading the accounts.");
  }

  /** Records the use of a one-time code. Returns false if it was used before. */
  useCode(userId: string, code: string, now: number): boolean {
    return this.sqlite.prepare("INSERT OR IGNORE INTO used_code VALUES (?, ?, ?)").run(userId, code, now).changes === 1;
  }

  /** Ends the session of a cookie. The trigger notes it for the gateway. */
  endSession(token: string): void {
    this.sqlite.prepare("DELETE FROM session WHERE token = ?").run(token);
  }

  /** Whether a person needs a code to sign in. */
  hasSecondFactor(userId: string): boolean {
    return this.sqlite.prepare("SELECT twoFactorEnabled FROM user WHERE id = ?").pluck().get(userId) === 1;
  }

  /**
   * Counts a sign-in as failed until it has succeeded, because many may be tried at once. Returns false if too many have failed: the
   * password must not be checked.
   */
  beginSignIn(email: string, now: number): boolean {
    const sql = "INSERT INTO failure SELECT ?, ? WHERE (SELECT count(*) FROM failure WHERE email = ? AND failed_at > ?) < ?";
    return this.sqlite.prepare(sql).run(email, now, email, now - HOUR_MS, FAILURES).changes === 1;
  }

  /** Takes back that a sign-in has failed. */
  forgive(email: string): void {
    this.sqlite.prepare("DELETE FROM failure WHERE rowid = (SELECT max(rowid) FROM failure WHERE email = ?)").run(email);
  }

  /** Returns the sessions that have ended since the last call; at first, those of which tokens may still be valid. */
  takeEnded(now: number): string[] {
    const sql = "SELECT position, id FROM ended_session WHERE position > ? AND ended_at > ? ORDER BY position";
    const rows = this.sqlite.prepare(sql).all(this.#reported, now - ENDED_MS) as { position: number; id: string }[];
    this.#reported = rows.at(-1)?.position ?? this.#reported;
    return rows.map(({ id }) => id);
  }
}
