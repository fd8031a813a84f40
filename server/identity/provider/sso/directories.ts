import type { SSOUserResolution } from "@better-auth/sso";
import type { GatewayLink } from "../gateway-link.ts";
import type { AccountCommand, Arrival, SsoProvider } from "../protocol.ts";
import { signedInAt } from "../session-origins.ts";
import { type Accounts, statement } from "../store/account-store.ts";

/** Time that the gateway has for an arrival, which waits for other changes of the tenant's members, in ms. */
const ARRIVAL_MS = 20_000;

const OWN_SIGN_IN = `SELECT 1 FROM account WHERE "userId" = ? AND password IS NOT NULL UNION ALL SELECT 1 FROM passkey WHERE "userId" = ?`;

interface AgingSession {
  readonly id: string;
  readonly provider: string;
  readonly createdAt: string;
  readonly authTime: string | null;
}

const REJECTIONS = {
  DEACTIVATED: "The directory of your company has deactivated you.",
  ADDRESS_UNVERIFIED: "The directory has a user with this address, and the provider has not verified that it is yours.",
} as const;

/**
 * Lets the directory of a company decide about a single sign-on.
 *
 * @param findAccount finds the account, or creates it with an ID unless that is null
 */
export async function arrive(
  gateway: Pick<GatewayLink, "ask">,
  { provider, sub, email, isVerified }: Arrival,
  groups: readonly string[],
  findAccount: (newId: string | null) => Promise<SSOUserResolution>,
): Promise<SSOUserResolution> {
  const arrival = { provider, sub, email, isVerified };
  const rejected = (code: keyof typeof REJECTIONS) => ({ action: "reject", code, message: REJECTIONS[code] }) as const;
  const { rejection, userId } = await gateway.ask("admit-arrival", arrival, ARRIVAL_MS);
  if (rejection !== null) return rejected(rejection);
  const resolution = await findAccount(userId);
  if (resolution.action !== "link") return resolution;
  return (await gateway.ask("arrived", { ...arrival, userId: resolution.userId, groups }, ARRIVAL_MS))
    ? resolution
    : rejected("DEACTIVATED");
}

/** Ends a session so that the audit shows it as expired, and not as a sign-out by its person. */
export async function expireSession(accounts: Accounts, id: string): Promise<void> {
  const expiry = statement('UPDATE session SET "expiresAt" = "createdAt" WHERE id = ?', id);
  await accounts.transact([expiry, statement("DELETE FROM session WHERE id = ?", id)]);
}

/** Ends the sessions that are older than their provider allows. @param now Unix milliseconds */
export async function endAgedSessions(accounts: Accounts, providers: readonly SsoProvider[], now: number): Promise<void> {
  if (providers.length === 0) return;
  const ages = new Map(providers.map(({ id, maxAgeMs }) => [id, maxAgeMs]));
  const sql =
    'SELECT id, provider, "createdAt", "authTime" FROM session WHERE provider IS NOT NULL AND ("createdAt" < ? OR "authTime" < ?)';
  const before = new Date(now - Math.min(...ages.values())).toISOString();
  for (const { id, provider, ...times } of await accounts.query<AgingSession>(sql, before, before)) {
    if (now - signedInAt(times) > (ages.get(provider) ?? Number.POSITIVE_INFINITY)) await expireSession(accounts, id);
  }
}

/** Runs a command of the gateway. Returns its result. */
export async function runCommand(accounts: Accounts, command: AccountCommand): Promise<boolean> {
  const { userId } = command;
  if (command.kind === "end-sign-ins") return endSignIns(accounts, userId, command.tenantId);
  if (command.kind === "end-applications") {
    const sql = `DELETE FROM session WHERE "userId" = ? AND "createdAt" <= ?
      AND EXISTS (SELECT 1 FROM application WHERE session_id = session.id AND tenant_id = ?)`;
    return (await accounts.run(sql, userId, new Date(command.before).toISOString(), command.tenantId)) > 0;
  }
  const hasOwnSignIn = (await accounts.query(OWN_SIGN_IN, userId, userId)).length > 0;
  if (command.kind === "has-own-sign-in") return hasOwnSignIn;
  const { provider, name, email } = command;
  const links = await accounts.query<{ id: string }>('SELECT "providerId" AS id FROM account WHERE "userId" = ?', userId);
  // Other accounts also belong to other tenants, or to the person alone.
  if (hasOwnSignIn || links.length === 0 || links.some(({ id }) => id !== provider)) return false;
  if (name !== null) await accounts.run('UPDATE "user" SET name = ? WHERE id = ?', name, userId);
  const sql = 'UPDATE "user" SET email = ? WHERE id = ? AND NOT EXISTS (SELECT 1 FROM "user" WHERE email = ? AND id <> ?)';
  return (await accounts.run(sql, email, userId, email, userId)) === 1;
}

async function endSignIns(accounts: Accounts, userId: string, tenantId: string | null): Promise<boolean> {
  const sql = 'SELECT id, provider FROM session WHERE "userId" = ?';
  for (const { id, provider } of await accounts.query<{ id: string; provider: string | null }>(sql, userId)) {
    const isOfTenant = provider?.slice(0, provider.lastIndexOf(".")) === tenantId;
    if (tenantId === null || isOfTenant) await accounts.run("DELETE FROM session WHERE id = ?", id);
  }
  return true;
}
