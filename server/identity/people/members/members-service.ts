import type { ManageMembersReceived, MembersHandlers } from "../../../../generated/gateway/handlers.ts";
import type { Member as MemberView, Permission } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { mayManageOwners, requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { limitPageBytes } from "../../../core/request/paging.ts";
import { customGrant, isPredefined, neededToGrant, predefinedGrant, type RoleGrant, roleFields } from "../../../core/request/role-grant.ts";
import { isVisitor, VISITOR } from "../../../core/request/visitor.ts";
import { type EntryDraft, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { canSucceed, type Departures, SUCCESSOR_NEEDS } from "./departures.ts";
import type { Erasures } from "./erasures.ts";
import { grantOf, lastOwner, type MemberDirectory, notAMember } from "./member-directory.ts";
import { addMember, type MemberRow, setRole } from "./member-store.ts";
import type { RoleChanges } from "./role-changes.ts";
import type { AccountNames } from "./users-operations.ts";

export interface MembersServiceOptions extends Pick<ModuleContext, "storage" | "now"> {
  members: MemberDirectory;
  index: Pick<MembershipIndex, "add">;
  roleChanges: RoleChanges;
  /** Runs changes of the members and roles of a tenant one after the other. */
  changes: Queue;
  /** Finds a custom role. */
  roles: { read: (tenantId: string, name: string) => Promise<{ readonly permissions: readonly Permission[] } | null> };
  departures: Departures;
  erasures: Erasures;
  /** Null if people sign in elsewhere. */
  accounts: AccountNames | null;
}

/** Lists, adds and removes members and sets their roles. Changes apply immediately, also to open connections. */
export class MembersService implements MembersHandlers<Call> {
  readonly #options: MembersServiceOptions;

  constructor(options: MembersServiceOptions) {
    this.#options = options;
  }

  async manageMembers({ action, userId, role, customRole }: ManageMembersReceived, call: Call) {
    if (action !== "list") {
      if (userId === undefined) throw invalidField("/userId", `is required for ${action}`);
      const findGrant = async () => {
        if (customRole !== undefined) return this.#customGrant(customRole, call);
        if (role === undefined) throw invalidField("/role", `is required for ${action}`);
        return predefinedGrant(role);
      };
      await (action === "remove" ? this.remove(userId, undefined, call) : this.assign(action, userId, findGrant, call));
    }
    const rows = await this.#options.members.list(call.membership.tenantId);
    return { members: limitPageBytes(rows.map(toMember)) };
  }

  /**
   * Adds a member, or changes their role. Returns the member afterwards.
   *
   * @param reference ID or email address
   * @param findGrant runs while no role can change
   */
  assign(action: "add" | "set_role", reference: string, findGrant: () => Promise<RoleGrant>, call: Call): Promise<MemberRow> {
    const { changes, members } = this.#options;
    const { tenantId } = call.membership;
    return changes.run(tenantId, async () => {
      const grant = await findGrant();
      requireGrant(grant, call);
      const userId = await members.userIdOf(tenantId, reference);
      await (action === "add" ? this.#add(userId, grant, call) : this.#setRole(userId, grant, call));
      return members.require(tenantId, userId);
    });
  }

  /** Removes a member. Both people are named by ID or email address. */
  remove(reference: string, named: string | undefined, call: Call): Promise<void> {
    const { changes, members, departures } = this.#options;
    const { tenantId, userId: caller } = call.membership;
    return changes.run(tenantId, async () => {
      const row = await members.require(tenantId, reference);
      requireRank(row, call);
      const { user_id: userId } = row;
      const successor =
        named === undefined ? await departures.defaultSuccessor(tenantId, userId, caller) : await this.#successor(tenantId, userId, named);
      await departures.remove(tenantId, userId, call.actor, { successor, afterReply: (close) => call.afterReply(close) });
    });
  }

  /** Erases the personal data of a former member. */
  erase(userId: string, call: Call): Promise<void> {
    const { changes, members, erasures } = this.#options;
    const { tenantId } = call.membership;
    return changes.run(tenantId, async () => {
      const row = await members.read(tenantId, userId);
      if (row === undefined) throw notAMember();
      requireRank(row, call);
      if (row.removed === 0) throw new GatewayError("CONFLICT", "The user is a member. Remove them first.");
      await erasures.erase(tenantId, row, call.actor);
    });
  }

  async #successor(tenantId: string, leaver: string, reference: string): Promise<string> {
    const { members } = this.#options;
    const row = await members.read(tenantId, await members.userIdOf(tenantId, reference));
    if (row !== undefined && row.user_id !== leaver && canSucceed(row)) return row.user_id;
    const rule = `must be another member, with ${SUCCESSOR_NEEDS.join(", ")}`;
    throw invalidField("/successor", rule, `The successor ${rule}.`);
  }

  /** @throws GatewayError INVALID_MESSAGE if there is no such role */
  async #customGrant(name: string, { membership }: Call): Promise<RoleGrant> {
    const role = await this.#options.roles.read(membership.tenantId, name);
    if (role === null) throw invalidField("/customRole", "must be a custom role");
    return customGrant(name, role.permissions);
  }

  async #add(userId: string, grant: RoleGrant, call: Call): Promise<void> {
    const { name: role } = grant;
    rejectOwnersToAdmins(call, role);
    if (isVisitor(userId)) throw invalidField("/userId", `must not begin with "${VISITOR}"`);
    if (!(await this.#canSignIn(call.membership.tenantId, userId))) {
      const reason = "No account with this ID was found, and no former member with this email address. Invite the person.";
      throw invalidField("/userId", "must be a user ID, or the address of a former member", reason);
    }
    const statement = addMember(userId, role, this.#options.now());
    await this.#options.index.add(call.membership.tenantId, userId);
    await this.#transact(
      call,
      statement,
      { type: "member.added", subject: `members/${userId}`, data: { role }, before: null, after: { role } },
      () => new GatewayError("CONFLICT", "The user is already a member. Change their role instead."),
    );
    this.#applied(call, userId, grant);
  }

  /** Whether an ID can belong to a person. A mistyped one must not count as an owner, or the last real one could leave. */
  async #canSignIn(tenantId: string, userId: string): Promise<boolean> {
    const { accounts, members } = this.#options;
    if (accounts === null || (await members.read(tenantId, userId))?.email) return true;
    return (await accounts.nameOf(userId)) !== null;
  }

  async #setRole(userId: string, grant: RoleGrant, call: Call): Promise<void> {
    const { name: role } = grant;
    const existing = await this.#options.members.require(call.membership.tenantId, userId);
    rejectOwnersToAdmins(call, role);
    requireRank(existing, call);
    const statement = setRole(userId, role, this.#options.now());
    const entry = { type: "member.role_changed", subject: `members/${userId}`, data: { role } } as const;
    await this.#transact(call, statement, { ...entry, before: { role: existing.role }, after: { role } }, lastOwner);
    this.#applied(call, userId, grant);
  }

  /** Makes a change and records it in the journal. */
  async #transact(call: Call, statement: Statement, entry: EntryDraft, rejection: () => GatewayError): Promise<void> {
    const registry = { kind: "registry", tenantId: call.membership.tenantId } as const;
    try {
      await this.#options.storage.transact(registry, [statement, journalEntry(call.actor, entry)]);
    } catch (error) {
      throw isConditionFailure(error) ? rejection() : error;
    }
  }

  #applied(call: Call, userId: string, grant: RoleGrant): void {
    // The member may have sent the request.
    this.#options.roleChanges.apply(call.membership.tenantId, userId, grant, (close) => call.afterReply(close));
  }
}

export function toMember(row: MemberRow): MemberView {
  const { user_id, email, created_at, updated_at } = row;
  return {
    userId: user_id,
    ...roleFields(grantOf(row)),
    createdAt: new Date(created_at).toISOString(),
    updatedAt: new Date(updated_at).toISOString(),
    ...(email === null ? {} : { email }),
    ...(row.email_unverified === 1 && email !== null ? { emailUnverified: true } : {}),
  };
}

/** Checks that the caller may change a member. @throws GatewayError FORBIDDEN */
function requireRank(member: MemberRow, call: Call): void {
  rejectOwnersToAdmins(call, member.role);
  requireGrant(grantOf(member), call, "The member has more permissions than you. ");
}

/**
 * Checks that the caller has every permission of a role that is assigned or removed. Exception: people with a predefined role can do
 * it with all predefined roles but `owner`.
 *
 * @param reason see `requirePermission`
 * @throws GatewayError FORBIDDEN
 */
function requireGrant({ name, permissions }: RoleGrant, { membership }: Call, reason = ""): void {
  if (isPredefined(name) && membership.key === null && isPredefined(membership.member.grant.name)) return;
  for (const permission of neededToGrant(permissions, membership.member)) requirePermission(membership, permission, reason);
}

/** Rejects changes of owners by others, and by API keys that lack a permission of their owner. */
function rejectOwnersToAdmins({ membership }: Call, role: string): void {
  if (mayManageOwners(membership)) return;
  if (role === "owner") throw new GatewayError("FORBIDDEN", "Only an owner can add, demote or remove an owner.");
}
