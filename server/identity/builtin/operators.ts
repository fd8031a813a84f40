import type { ModuleContext } from "../../core/modules/module.ts";
import { joinLink } from "../../core/platform/join-link.ts";
import type { MembershipIndex } from "../../core/platform/membership-index.ts";
import type { NewOperator, OperatorInvitations, Person } from "../../core/platform/operator-invitations.ts";
import { predefinedGrant } from "../../core/request/role-grant.ts";
import { BY_GATEWAY, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Queue } from "../../core/util/queues.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { MemberDirectory } from "../people/members/member-directory.ts";
import { makeOwner } from "../people/members/member-store.ts";
import type { RoleChanges } from "../people/members/role-changes.ts";

export interface OperatorsOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  readonly invitations: OperatorInvitations;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isActive" | "isStored">;
  readonly members: Pick<MemberDirectory, "read">;
  readonly index: Pick<MembershipIndex, "isEmpty">;
  /** Runs changes of the members and roles of a tenant one after the other. */
  readonly changes: Queue;
  readonly roleChanges: Pick<RoleChanges, "apply">;
}

/** Tenant of a new gateway. */
export const FIRST_TENANT = "main";

/** Makes people operators, and owners of the tenant that their invitation is for. */
export class Operators {
  readonly #options: OperatorsOptions;

  constructor(options: OperatorsOptions) {
    this.#options = options;
  }

  /** Whether the token of an invitation is valid. */
  isOpen(token: string): Promise<boolean> {
    return this.#options.invitations.isOpen(token);
  }

  /** Accepts an invitation. Returns its tenant, also if the person repeats the request; null if it is not valid. */
  async accept(token: string, person: Person): Promise<string | null> {
    const accepted = await this.#options.invitations.accept(token, person);
    if (accepted === null) return null;
    // Somebody who repeats the request may have lost the role meanwhile.
    if (accepted.email !== null) await this.#makeOwner(accepted);
    return accepted.tenantId;
  }

  /**
   * Returns a link by which the first person becomes operator and owner; null if any tenant has members.
   *
   * @param keepsEarlier whether earlier links work until one is used, as each gateway of a cluster prints its own
   */
  async firstLink(publicUrl: string, keepsEarlier = false): Promise<string | null> {
    const { invitations, index } = this.#options;
    if (!(await index.isEmpty())) return null;
    return joinLink(publicUrl, (await invitations.create(FIRST_TENANT, BY_GATEWAY, keepsEarlier)).token);
  }

  /** Whether there is an operator. */
  exist(): Promise<boolean> {
    return this.#options.invitations.haveOperators();
  }

  /** Completes what a crash has interrupted. Logs failures. */
  async complete(): Promise<void> {
    const { invitations, logger } = this.#options;
    for (const accepted of await invitations.accepted()) {
      await this.#makeOwner(accepted).catch((error: unknown) => {
        logger.warn({ tenantId: accepted.tenantId, error }, "making an operator owner of a tenant failed");
      });
    }
  }

  async #makeOwner(operator: NewOperator): Promise<void> {
    const { invitations, storage, sessions, members, changes, roleChanges, now } = this.#options;
    const { tenantId, userId, email } = operator;
    // If all tenants are suspended or archived, only a new operator can resume them.
    if (sessions.isActive(tenantId) || !(await sessions.isStored(tenantId))) await sessions.openTenant(tenantId);
    await changes.run(tenantId, async () => {
      const row = await members.read(tenantId, userId);
      const before = row === undefined || row.removed === 1 ? null : { role: row.role };
      if (before?.role === "owner") return;
      const time = now();
      const type = before === null ? "member.added" : "member.role_changed";
      const change = { data: { role: "owner" }, before, after: { role: "owner" } };
      const actor = { actor: `operator:${userId}`, address: null, correlationId: null };
      await storage.transact({ kind: "registry", tenantId }, [
        makeOwner(userId, email ?? "", time),
        journalEntry(actor, { type, subject: `members/${userId}`, ...change }, time),
      ]);
      roleChanges.apply(tenantId, userId, predefinedGrant("owner"));
    });
    await invitations.finish(operator);
  }
}
