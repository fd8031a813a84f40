import { releaseAddress } from "./account-recovery.ts";
import type { GatewayLink } from "./gateway-link.ts";
import type { Grounds } from "./protocol.ts";
import type { Accounts } from "./store/account-store.ts";

/* Accounts whose address is only claimed. Anybody can type an address at sign-up, and only the gateway knows who was invited by it. */

/** A person who wants a new account, with the IDs of the accounts that their browser names. */
interface Newcomer {
  readonly email: string;
  /** Account to which they are signed in. */
  readonly signedInAs: unknown;
  /** Account that they have reported as not theirs. */
  readonly disclaimed: unknown;
}

/** Takes an address from a disclaimed account that has not confirmed it, if the gateway permits that. Its memberships stay. */
export async function freeAddress(
  accounts: Accounts,
  gateway: Pick<GatewayLink, "ask">,
  { email, signedInAs, disclaimed, ...grounds }: Grounds & Newcomer,
): Promise<void> {
  const [holder] = await accounts.query<{ id: string }>('SELECT id FROM "user" WHERE email = ? AND NOT "emailVerified"', email);
  if (holder === undefined || holder.id === signedInAs || holder.id !== disclaimed) return;
  if (await gateway.ask("take-address", { ...grounds, email, userId: holder.id })) await releaseAddress(accounts, email, holder.id);
}

/**
 * Prepares an account for a reset of its password by email. The owner of an address that was only claimed may be somebody else than the
 * creator of the account, whose passkeys and API keys must then stop working. With codes, the reset lets nobody else in.
 */
export async function disownClaim(accounts: Accounts, gateway: Pick<GatewayLink, "ask">, userId: string): Promise<void> {
  const sql = 'SELECT 1 FROM "user" WHERE id = ? AND NOT "emailVerified" AND "twoFactorEnabled" IS NOT TRUE';
  if ((await accounts.query(sql, userId)).length === 0) return;
  if (await gateway.ask("disown", { userId })) await accounts.run('DELETE FROM passkey WHERE "userId" = ?', userId);
}

/** Reports the accounts that have not confirmed their address. */
export async function reportUnconfirmed(accounts: Accounts, gateway: Pick<GatewayLink, "ask">): Promise<void> {
  const users = await accounts.query<{ id: string }>('SELECT id FROM "user" WHERE NOT "emailVerified"');
  if (users.length > 0) await gateway.ask("unconfirmed", { userIds: users.map(({ id }) => id) });
}
