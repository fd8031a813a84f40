import type { Membership } from "../request/membership.ts";
import { isOperator } from "./operator-store.ts";
import type { PlatformDatabase } from "./platform-database.ts";

export interface OperatorAuthorityOptions {
  readonly platform: PlatformDatabase;
  /** IDs of the users who are operators by configuration. */
  readonly userIds: readonly string[];
  /** Whether people have their accounts at the gateway. The IDs of invited operators mean nothing at other issuers. */
  readonly hasAccounts: boolean;
}

/** Decides who is an operator. */
export class OperatorAuthority {
  readonly #options: OperatorAuthorityOptions;

  constructor(options: OperatorAuthorityOptions) {
    this.#options = options;
  }

  /** Whether a caller is an operator. API keys, and sign-ins at a provider that a tenant controls, have no authority beyond their tenant. */
  async includes({ userId, key, signIn }: Membership): Promise<boolean> {
    const { platform, userIds, hasAccounts } = this.#options;
    if (key !== null || signIn?.isAtCompany === true) return false;
    return userIds.includes(userId) || (hasAccounts && isOperator(platform, userId));
  }
}
