import { releaseAddress } from "./account-recovery.ts";
import type { Grounds } from "./claim-protocol.ts";
import type { GatewayLink } from "./gateway-link.ts";
import type { Accounts } from "./store/account-store.ts";

/* Accounts whose address is only claimed. Anybody can type an address at sign-up, and only the gateway knows who was invited by it. */

/**
 * Takes an address from the account that only claims it, if the gateway permits that to a newcomer. The account keeps its memberships.
 *
 * @param signedInAs ID of the account to which the newcomer's browser is signed in
 */
export async function freeAddress(
  accounts: Accounts,
  gateway: Pick<GatewayLink, "ask">,
  { email, signedInAs, ...grounds }: Grounds & { readonly email: string; readonly signedInAs?: unknown },
): Promise<void> {
  const [holder] = await accounts.query<{ id: string }>('SELECT id FROM "user" WHERE email = ? AND NOT "emailVerified"', email);
  if (holder === undefined || holder.id === signedInAs) return;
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
