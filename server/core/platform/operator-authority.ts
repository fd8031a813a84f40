import type { Logger } from "../observability/logger.ts";
import type { Membership } from "../request/membership.ts";
import { type Actor, BY_GATEWAY } from "../storage/journal-entry.ts";
import { isOperator, listOperators, removeOperator, tenantsOfOperator } from "./operator-store.ts";
import type { PlatformDatabase } from "./platform-database.ts";

export interface OperatorAuthorityOptions {
  readonly platform: PlatformDatabase;
  /** IDs of the users who are operators by configuration. */
  readonly userIds: readonly string[];
  /** Whether people have their accounts at the gateway. The IDs of invited operators mean nothing at other issuers. */
  readonly hasAccounts: boolean;
  /** Whether a user was removed from a tenant whose data is kept. */
  readonly isRemoved: (tenantId: string, userId: string) => Promise<boolean>;
  readonly now: () => number;
  /** Logs a failure that is not reported to any client. */
  readonly logger: Logger;
}

/**
 * Decides who is an operator. An invitation makes somebody operator and owner of a tenant, and their removal from that tenant ends both.
 * Operators and members are in separate files, so each use of the authority checks the membership again.
 */
export class OperatorAuthority {
  readonly #options: OperatorAuthorityOptions;

  constructor(options: OperatorAuthorityOptions) {
    this.#options = options;
  }

  /** Whether a caller is an operator. API keys, and sign-ins at a provider that a tenant controls, have no authority beyond their tenant. */
  async includes({ userId, key, signIn }: Membership): Promise<boolean> {
    if (key !== null || signIn?.isAtCompany === true) return false;
    return this.#options.userIds.includes(userId) || this.#review(userId, BY_GATEWAY);
  }

  /** Lists the user IDs of all operators. */
  async list(): Promise<string[]> {
    const userIds = new Set(this.#options.userIds);
    for (const { userId } of await listOperators(this.#options.platform)) if (await this.#review(userId, BY_GATEWAY)) userIds.add(userId);
    return [...userIds];
  }

  /** Ends the authority of a removed member, so that joining again does not restore it. Logs failures. */
  async onMemberRemoved(userId: string, actor: Actor): Promise<void> {
    await this.#review(userId, actor).catch((error: unknown) => this.#options.logger.warn({ error }, "removing an operator failed"));
  }

  /** Ends the authority of all removed members, which a crash or an earlier version has left. */
  async reviewAll(): Promise<void> {
    for (const { userId } of await listOperators(this.#options.platform)) await this.#review(userId, BY_GATEWAY);
  }

  /** Removes an invited operator who was removed from their tenants. Returns whether the user is an invited operator afterwards. */
  async #review(userId: string, actor: Actor): Promise<boolean> {
    const { platform, hasAccounts, now } = this.#options;
    if (!hasAccounts || !(await isOperator(platform, userId))) return false;
    const tenants = await tenantsOfOperator(platform, userId);
    const removals = await Promise.all(tenants.map((tenantId) => this.#isRemoved(tenantId, userId)));
    if (removals.length === 0 || removals.includes(false)) return true;
    await removeOperator(platform, userId, actor, now());
    return false;
  }

  /** A damaged registry must not take the authority that is needed to suspend or purge its tenant. */
  #isRemoved(tenantId: string, userId: string): Promise<boolean> {
    const { isRemoved, logger } = this.#options;
    return isRemoved(tenantId, userId).catch((error: unknown) => {
      logger.warn({ tenantId, error }, "reading the membership of an operator failed");
      return false;
    });
  }
}
