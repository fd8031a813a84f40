import { CLOSE_CODES } from "../../../../generated/gateway/close-codes.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Claims } from "../../../core/request/membership.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import { type SignInRules, SSO_REQUIRED } from "../../provider/protocol.ts";
import type { OpenAccess } from "../access/open-access.ts";
import type { MemberDirectory } from "../members/member-directory.ts";
import { maxAgeOf, type StoredProvider } from "../providers/provider-store.ts";
import type { SsoProviders } from "../providers/sso-providers.ts";

export interface SignInPolicyOptions {
  readonly companies: Pick<SsoProviders, "of">;
  readonly members: Pick<MemberDirectory, "list">;
  readonly sessions: Pick<SessionDirectory, "isActive">;
  readonly access: Pick<OpenAccess, "endOpen">;
}

/** Decides which sign-ins a tenant accepts, and for how long. */
export class SignInPolicy {
  readonly #options: SignInPolicyOptions;

  constructor(options: SignInPolicyOptions) {
    this.#options = options;
  }

  /** Returns the rules for a member. @param provider name of the provider at which they signed in; null if they did so at the gateway */
  async rulesFor(tenantId: string, userId: string, provider: string | null): Promise<SignInRules> {
    const providers = await this.#providers(tenantId);
    const deciding = providers.filter(({ name, rules }) => (provider === null ? rules.maxAgeMinutes !== undefined : name === provider));
    const isAllowed = provider !== null || ((await this.#exempt(tenantId))?.includes(userId) ?? true);
    return { isAllowed, maxAgeMs: deciding.length === 0 ? null : Math.min(...deciding.map(maxAgeOf)) };
  }

  /** Checks a token, which may be older than the rules. @throws GatewayError FORBIDDEN */
  async check({ tenantId, userId, isAtCompany }: Claims): Promise<void> {
    if (isAtCompany || ((await this.#exempt(tenantId))?.includes(userId) ?? true)) return;
    throw new GatewayError("FORBIDDEN", SSO_REQUIRED.message);
  }

  /** Closes what is open by sign-ins that a tenant does not accept any more. */
  async enforce(tenantId: string): Promise<void> {
    const exempt = await this.#exempt(tenantId);
    if (exempt === null) return;
    this.#options.access.endOpen(
      (held) => held.tenantId === tenantId && held.signIn !== null && !held.signIn.isAtCompany && !exempt.includes(held.userId),
      { closeCode: CLOSE_CODES.NOT_AUTHENTICATED, reason: SSO_REQUIRED.message, error: SSO_REQUIRED.message },
    );
  }

  /** Returns the emergency owners of a tenant; null if it does not require single sign-on. */
  async #exempt(tenantId: string): Promise<string[] | null> {
    const requiring = (await this.#providers(tenantId)).filter(({ rules }) => rules.required);
    if (requiring.length === 0) return null;
    const owners = (await this.#options.members.list(tenantId)).filter(({ role }) => role === "owner").map((row) => row.user_id);
    return requiring.flatMap(({ rules }) => owners.find((owner) => owner === rules.emergencyOwner) ?? owners.slice(0, 1));
  }

  async #providers(tenantId: string): Promise<readonly StoredProvider[]> {
    return this.#options.sessions.isActive(tenantId) ? this.#options.companies.of(tenantId) : [];
  }
}
