import type { SSOUserResolution, SSOUserResolutionInput } from "@better-auth/sso";
import type { BetterAuthPlugin, GenericEndpointContext } from "better-auth";
import { addOAuthServerContext, getOAuthState, getSessionFromCtx } from "better-auth/api";
import { linkStatement, newAccountStatements, SOCIAL_LINK } from "../account-links.ts";
import { endEmailedResets } from "../account-recovery.ts";
import { freeAddress } from "../address-claims.ts";
import { disclaimedAccount } from "../endpoints.ts";
import type { GatewayLink } from "../gateway-link.ts";
import type { SessionOrigins } from "../session-origins.ts";
import { type Accounts, statement } from "../store/account-store.ts";
import { arrive } from "./directories.ts";
import { isUnhostedAtGoogle, isWithinAge, readAddress, readName, readReportedSignIn } from "./sso-claims.ts";
import { followsAddress, LINK_ERRORS, type Link, type LinkedAccount, linkError, readVerified, type SsoSignIn } from "./sso-links.ts";
import type { SsoRegistry } from "./sso-registry.ts";

/** Links of all accounts, also to providers that are gone. */
const LINKS = `(
  SELECT "userId" AS user_id, issuer, "accountId" AS sub, provider FROM account JOIN company ON provider = "providerId"
  UNION ALL SELECT user_id, issuer, sub, NULL FROM former_link
) AS links`;

const NO_ADDRESS = "The provider reports no email address, neither in the ID token nor at its UserInfo endpoint.";
const TOO_OLD = "The provider reports no auth_time within the maximum age of the tenant.";
const PERSONAL = "The Google account does not belong to the Workspace of the company.";
const FOREIGN_ADDRESS = "The provider may only sign in people whose email domain was confirmed for its tenant.";

/**
 * Lets the library call `SsoAccounts.resolve`, which it does only with a database that has transactions. Its own are turned off, and
 * `resolve` needs none of them: each of its changes is atomic, and is complete without the session that follows.
 */
export const allowUserResolution = {
  id: "allow-user-resolution",
  init({ adapter }) {
    if (adapter.options !== undefined) adapter.options.adapterConfig.transaction = (run) => run(adapter);
  },
} satisfies BetterAuthPlugin;

/** Notes in the state of a new single sign-on which account its browser is signed in to by other means, and which it has disclaimed. */
export async function noteAccounts(context: GenericEndpointContext): Promise<void> {
  const current = await getSessionFromCtx(context);
  const signedInAs = current === null || current.session["provider"] ? null : current.user.id;
  await addOAuthServerContext({ signedInAs, disclaimed: await disclaimedAccount(context) });
}

/** Finds, links and creates the accounts of people who use single sign-on. */
export class SsoAccounts {
  readonly #accounts: Accounts;
  readonly #companies: Pick<SsoRegistry, "admits" | "find">;
  readonly #origins: Pick<SessionOrigins, "noteReport">;
  readonly #gateway: Pick<GatewayLink, "ask">;

  constructor(
    accounts: Accounts,
    companies: Pick<SsoRegistry, "admits" | "find">,
    origins: Pick<SessionOrigins, "noteReport">,
    gateway: Pick<GatewayLink, "ask">,
  ) {
    this.#gateway = gateway;
    this.#accounts = accounts;
    this.#companies = companies;
    this.#origins = origins;
  }

  /** Decides which account a sign-in opens. */
  async resolve(input: SSOUserResolutionInput): Promise<SSOUserResolution> {
    const { providerId: provider, accountKey } = input;
    const [idToken, userInfo] = input.protocol === "oidc" ? [input.verifiedIdTokenClaims, input.providerClaims] : [{}, {}];
    const email = readAddress(idToken, userInfo);
    if (email === null) return { action: "reject", code: "NO_ADDRESS", message: NO_ADDRESS };
    if (!this.#companies.admits(provider, email)) return { action: "reject", code: "FOREIGN_ADDRESS", message: FOREIGN_ADDRESS };
    if (isUnhostedAtGoogle(idToken, email)) return { action: "reject", code: "FOREIGN_ADDRESS", message: PERSONAL };
    const isVerified = readVerified(email, [idToken, userInfo]);
    const report = readReportedSignIn(idToken, userInfo, Date.now(), this.#companies.find(provider)?.groupsClaim);
    if (!isWithinAge(report, Date.now(), this.#companies.find(provider)?.maxAgeMs)) {
      return { action: "reject", code: "SIGN_IN_TOO_OLD", message: TOO_OLD };
    }
    await this.#origins.noteReport(report);
    const signIn = { provider, issuer: accountKey.issuer, sub: accountKey.accountId, email, isVerified };
    const attempt = (newId: string | null) => this.#attempt(signIn, readName(idToken, userInfo), newId);
    const conflict = { action: "reject", code: "CONFLICT", message: "The account has changed. Try again." } as const;
    return arrive(this.#gateway, signIn, report.groups ?? [], async (newId) => (await attempt(newId)) ?? (await attempt(null)) ?? conflict);
  }

  /** Returns null if a concurrent sign-in has created or linked the account first. */
  async #attempt(signIn: SsoSignIn, name: string, newId: string | null): Promise<SSOUserResolution | null> {
    const { provider, issuer, sub, email } = signIn;
    const bySubject = `(SELECT user_id FROM ${LINKS} WHERE issuer = ? AND sub = ? ORDER BY coalesce(provider = ?, FALSE) DESC, user_id LIMIT 1)`;
    const known = await this.#find(`id = ${bySubject}`, issuer, sub, provider);
    if (known !== null) {
      await this.#update(signIn, known);
      return opening(known.id);
    }
    const { signedInAs, disclaimed } = (await getOAuthState())?.serverContext ?? {};
    if (signIn.isVerified !== false) await freeAddress(this.#accounts, this.#gateway, { email, provider, signedInAs, disclaimed });
    const holder = await this.#find("email = ?", email);
    if (holder === null) return this.#create(signIn, name, newId);
    // The links were read after the search for the subject.
    if (holder.links.some((link) => link.issuer === issuer && link.sub === sub)) return null;
    // Whoever has signed in both to the account and at the provider needs no email to prove that they are one person.
    const isOwn = signedInAs === holder.id;
    const code = linkError(signIn, { ...holder, isConfirmed: holder.isConfirmed || isOwn });
    if (code !== null) return { action: "reject", code, message: LINK_ERRORS[code] };
    const isFree = `NOT EXISTS (SELECT 1 FROM ${LINKS} WHERE user_id = ? AND (provider IS NOT NULL OR sub <> ?))`;
    const isLinked = await this.#accounts.transact([linkStatement(signIn, holder.id, isFree, holder.id, sub)], holder.id);
    return isLinked ? opening(holder.id) : null;
  }

  async #find(condition: string, ...params: string[]): Promise<LinkedAccount | null> {
    const sql = `SELECT id, email, "emailVerified" AS confirmed FROM "user" WHERE ${condition}`;
    const [user] = await this.#accounts.query<{ id: string; email: string; confirmed: 0 | 1 }>(sql, ...params);
    if (user === undefined) return null;
    const links = await this.#accounts.query<Link>(`SELECT issuer, sub, provider FROM ${LINKS} WHERE user_id = ?`, user.id);
    return { id: user.id, email: user.email, isConfirmed: user.confirmed === 1, links };
  }

  async #create(signIn: SsoSignIn, name: string, newId: string | null): Promise<SSOUserResolution | null> {
    const { email, isVerified } = signIn;
    const { userId, statements } = newAccountStatements(signIn, { name, email, isConfirmed: isVerified !== false }, newId ?? undefined);
    return (await this.#accounts.transact(statements, email)) ? opening(userId) : null;
  }

  /** Links the account of a known subject to this provider, too, and follows its address. */
  async #update(signIn: SsoSignIn, account: LinkedAccount): Promise<void> {
    const { provider, sub, email, isVerified } = signIn;
    const { id } = account;
    if (!account.links.some((link) => link.provider === provider && link.sub === sub)) {
      await this.#accounts.transact([linkStatement(signIn, id)], id);
    }
    if (followsAddress(signIn, account)) {
      const sql = `UPDATE "user" SET email = ?, "emailVerified" = ${confirmation(signIn)}, "updatedAt" = ?
        WHERE id = ? AND NOT EXISTS (SELECT 1 FROM "user" WHERE email = ?)`;
      const unaccepted = `INSERT INTO unaccepted_address SELECT "userId" FROM account WHERE "userId" = ? 
        AND (password IS NOT NULL OR ${SOCIAL_LINK}) ON CONFLICT DO NOTHING`;
      const change = { sql, params: [email, new Date().toISOString(), id, email], isCondition: true };
      await this.#accounts.transact([change, statement(unaccepted, id), endEmailedResets(id)], email);
    } else if (isVerified === true && !account.isConfirmed) {
      await this.#accounts.run('UPDATE "user" SET "emailVerified" = TRUE WHERE id = ? AND email = ?', id, email);
    }
  }
}

function opening(userId: string): SSOUserResolution {
  return { action: "link", userId, profile: "preserve" };
}

/** Returns SQL for whether an address is confirmed. If the provider reports nothing, the confirmed email domain is sufficient. */
function confirmation({ isVerified }: SsoSignIn): string {
  return isVerified === false ? "FALSE" : "TRUE";
}
