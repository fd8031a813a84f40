import { ENDED_MS } from "./protocol.ts";
import { type AccountStore, statement } from "./store/account-store.ts";

/** Time for which one-time codes and failures are kept, in ms. */
const HOUR_MS = 3_600_000;
/** Failed sign-ins of an account within an hour, after which its password is not accepted for a while. */
const FAILURES = 20;
/** Time within which the process of another gateway completes an account, in ms. */
const CREATING_MS = 60_000;

/** The tables of the identity process beside those of the library. */
export class IdentityDatabase {
  readonly store: AccountStore;

  constructor(store: AccountStore) {
    this.store = store;
  }

  /** Removes what is not needed any more. */
  async sweep(now: number): Promise<void> {
    const { store } = this;
    await store.run("DELETE FROM used_code WHERE used_at < ?", now - HOUR_MS);
    await store.run("DELETE FROM failure WHERE failed_at < ?", now - HOUR_MS);
    await store.run("DELETE FROM ended_session WHERE ended_at < ?", now - ENDED_MS);
    // Anybody can begin a sign-in, and need not complete it.
    const expired = new Date(now - HOUR_MS).toISOString();
    for (const table of ['"deviceCode"', "verification"]) await store.run(`DELETE FROM ${table} WHERE "expiresAt" < ?`, expired);
    // No cookie leads the library to the session of an application.
    await store.run('DELETE FROM session WHERE id IN (SELECT session_id FROM application) AND "expiresAt" < ?', expired);
    // The process was killed while it created an account. Without a way to sign in, its address could not even be used again. People from
    // a company stay: they have none while their company changes its provider.
    const incomplete =
      'DELETE FROM "user" WHERE NOT "emailVerified" AND id NOT IN (SELECT "userId" FROM account UNION SELECT user_id FROM former_link)';
    if (store.isShared) await store.run(`${incomplete} AND "createdAt" < ?`, new Date(now - CREATING_MS).toISOString());
    else await store.run(incomplete);
  }

  /** Removes the links to the providers of a purged tenant and accounts, and rewrites the database, so that its files hold nothing that was deleted. */
  async erase(tenantId: string | null, userIds: readonly string[]): Promise<void> {
    const deletions = [
      'DELETE FROM failure WHERE email IN (SELECT email FROM "user" WHERE id = ?)',
      "DELETE FROM used_code WHERE user_id = ?",
      "DELETE FROM verification WHERE value = ?",
      'DELETE FROM "deviceCode" WHERE "userId" = ?',
      // Sessions, passwords, passkeys and second factors go with it.
      'DELETE FROM "user" WHERE id = ?',
      "DELETE FROM sign_in_method WHERE session_id IN (SELECT session_id FROM sign_in_event WHERE user_id = ?)",
      "DELETE FROM sign_in_event WHERE user_id = ?",
    ];
    await this.store.transact([
      // An account without a password or another link keeps it, so that nobody else gets the account by its address.
      statement(`DELETE FROM former_link WHERE tenant_id = ? AND user_id IN (SELECT "userId" FROM account)`, tenantId),
      statement("DELETE FROM session WHERE id IN (SELECT session_id FROM application WHERE tenant_id = ?)", tenantId),
      ...userIds.flatMap((userId) => deletions.map((sql) => statement(sql, userId))),
    ]);
    this.store.rewrite();
  }

  /** Records the use of a one-time code. Returns false if it was used before. */
  async useCode(userId: string, code: string, now: number): Promise<boolean> {
    return (await this.store.run("INSERT INTO used_code VALUES (?, ?, ?) ON CONFLICT DO NOTHING", userId, code, now)) === 1;
  }

  /** Ends a session, by its ID or by the token in its cookie. A trigger notes it for the gateway. */
  async endSession(column: "id" | "token", value: string): Promise<void> {
    await this.store.run(`DELETE FROM session WHERE ${column} = ?`, value);
  }

  /** Returns the first 200 characters of the name of an account; null if it does not exist. */
  async nameOf(userId: string): Promise<string | null> {
    const [user] = await this.store.query<{ name: string }>('SELECT substr(name, 1, 200) AS name FROM "user" WHERE id = ?', userId);
    return user?.name ?? null;
  }

  /** Whether a person needs a code to sign in. */
  async hasSecondFactor(userId: string): Promise<boolean> {
    return (await this.store.query('SELECT 1 FROM "user" WHERE id = ? AND "twoFactorEnabled"', userId)).length > 0;
  }

  /**
   * Counts a sign-in as failed until it has succeeded, because many may be tried at once. Returns false if too many have failed: the
   * password must not be checked.
   */
  beginSignIn(email: string, now: number): Promise<boolean> {
    const sql =
      "INSERT INTO failure (email, failed_at) SELECT ?, ? WHERE (SELECT count(*) FROM failure WHERE email = ? AND failed_at > ?) < ?";
    return this.store.transact([{ sql, params: [email, now, email, now - HOUR_MS, FAILURES], isCondition: true }], email);
  }

  /** Notes that a person has signed in with an address and their password, and so accepts it if a provider has set it. */
  async acceptAddress(email: string): Promise<void> {
    await this.store.run('DELETE FROM unaccepted_address WHERE user_id IN (SELECT id FROM "user" WHERE email = ?)', email);
  }

  /** Whether the address of an account holds in all tenants of the person, and not only in that of the provider that has set it. */
  async isAddressAccepted(userId: string): Promise<boolean> {
    return (await this.store.query("SELECT 1 FROM unaccepted_address WHERE user_id = ?", userId)).length === 0;
  }

  /** Removes the record of a failed sign-in. */
  async forgive(email: string): Promise<void> {
    await this.store.transact(
      [statement("DELETE FROM failure WHERE rowid = (SELECT max(rowid) FROM failure WHERE email = ?)", email)],
      email,
    );
  }

  /** Returns the ended sessions of which tokens may still be valid. */
  async recentlyEnded(now: number): Promise<string[]> {
    const rows = await this.store.query<{ id: string }>(
      "SELECT id FROM ended_session WHERE ended_at > ? ORDER BY position",
      now - ENDED_MS,
    );
    return rows.map(({ id }) => id);
  }
}
