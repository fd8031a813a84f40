import type { SSOUserResolution } from "@better-auth/sso";
import type { Arrival } from "./directory-protocol.ts";
import type { GatewayLink } from "./gateway-link.ts";
import type { SsoProvider } from "./protocol.ts";
import { signedInAt } from "./session-origins.ts";
import { type Accounts, statement } from "./store/account-store.ts";

/** Time that the gateway has for an arrival, which waits for other changes of the tenant's members, in ms. */
const ARRIVAL_MS = 20_000;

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
