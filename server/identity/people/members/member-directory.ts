import type { Permission } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { type Claims, Member } from "../../../core/request/membership.ts";
import { customGrant, isPredefined, NO_ROLE, predefinedGrant, type RoleGrant } from "../../../core/request/role-grant.ts";
import { byUser, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import {
  firstJoin,
  formerWithEmail,
  insertFirstMember,
  insertMember,
  listMembers,
  type MemberRow,
  markUnverified,
  membersWithEmail,
  type NewMember,
  readMember,
  setEmail,
} from "./member-store.ts";

const UNCONFIRMED = "A member claims this email address, but nobody has confirmed it. Invite its owner, or name the member by user ID.";

/** Message for the log. Each tenant has its own roles, so a misspelt one cannot be rejected when the gateway starts. */
export const MISSING_ROLE = "rejected a new user: the tenant does not have the role for new members";

type Person = Required<Omit<NewMember, "role">>;

export interface MemberDirectoryOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  sessions: Pick<SessionDirectory, "openTenant">;
  gateways?: Pick<Gateways, "sync">;
  index: Pick<MembershipIndex, "add">;
  /** Role for users with a valid token who are not members yet; null rejects them, as does a tenant without the role. */
  autoJoinRole: string | null;
  /**
   * Whether people have accounts at the gateway. A valid token then admits nobody, not even the first user of a tenant, and changes no
   * address: it may be older than the change that `storeEmail` has stored.
   */
  hasAccounts?: boolean;
  /** Accepts the invitation for the address of a user who is about to get `autoJoinRole`. Returns false if there is none. */
  admitInvited?: (tenantId: string, user: { userId: string; email: string }) => Promise<boolean>;
}

/**
 * Members of all tenants. Each active member has one shared object, held by weak reference: it exists while a connection, a stream or a
 * request uses it.
 */
export class MemberDirectory {
  readonly #options: MemberDirectoryOptions;
  readonly #memberships = new Map<string, WeakRef<Member>>();
  /** Reads in progress. */
  readonly #admitting = new Map<string, Promise<Member>>();
  /** Reads in progress that a change has overtaken. They are repeated. */
  readonly #outdated = new Set<string>();
  readonly #gone = new FinalizationRegistry<string>((key) => {
    // The member may have reconnected, with a new object.
    if (this.#memberships.get(key)?.deref() === undefined) this.#memberships.delete(key);
  });

  constructor(options: MemberDirectoryOptions) {
    this.#options = options;
  }

  /** Number of members in memory. */
  get size(): number {
    return this.#memberships.size;
  }

  /**
   * Returns the membership of a token's user. The first user of a tenant becomes its owner; later ones join with the configured role.
   *
   * @throws GatewayError FORBIDDEN if the user may not join
   */
  async membership(claims: Claims): Promise<Member> {
    const membership = this.known(claims.tenantId, claims.userId) ?? (await this.#admit(claims));
    const { tenantId, userId, email, hasUnverifiedEmail = false } = claims;
    if (this.#options.hasAccounts || email === "") return membership;
    if (email !== membership.email || hasUnverifiedEmail !== membership.hasUnverifiedEmail) {
      void this.#writeEmail(tenantId, { userId, email, hasUnverifiedEmail });
      membership.email = email;
      membership.hasUnverifiedEmail = hasUnverifiedEmail;
    }
    return membership;
  }

  /**
   * Gives a member an address, and logs a failure to write it. Returns false if nothing changes. An address that names the member keeps
   * doing so, because an invitation or the directory may have given it.
   */
  async storeEmail(tenantId: string, userId: string, email: string, isVerified = true): Promise<boolean> {
    const row = await this.read(tenantId, userId);
    if (row?.email === email && !(isVerified && row.email_unverified === 1)) return false;
    await this.#writeEmail(tenantId, { userId, email, hasUnverifiedEmail: !isVerified });
    this.applyEmail(tenantId, userId, { email, hasUnverifiedEmail: !isVerified });
    return true;
  }

  /** Stores that the address of a member does not name them. */
  async markUnverified(tenantId: string, userId: string): Promise<void> {
    await this.#options.storage.transact({ kind: "registry", tenantId }, [markUnverified(userId)]);
    this.applyEmail(tenantId, userId, { hasUnverifiedEmail: true });
  }

  /** Gives a member in memory an address that was stored. */
  applyEmail(tenantId: string, userId: string, change: { readonly email?: string; readonly hasUnverifiedEmail: boolean }): void {
    const key = memberKey(tenantId, userId);
    if (this.#admitting.has(key)) this.#outdated.add(key);
    const member = this.known(tenantId, userId);
    if (member !== undefined) Object.assign(member, change);
  }

  /** Lists the members of a tenant in the order in which they joined. */
  list(tenantId: string): Promise<MemberRow[]> {
    return listMembers(this.#options.storage, tenantId);
  }

  /** Reads a member's row, even if removed; undefined if there is none. */
  read(tenantId: string, userId: string): Promise<MemberRow | undefined> {
    return readMember(this.#options.storage, tenantId, userId);
  }

  /**
   * Returns the ID of the user whom an ID or an email address names, or the text itself if it names nobody. Current members come before
   * former ones, and among each an ID comes before an address.
   *
   * @throws GatewayError CONFLICT if several members have the address, or it is unverified
   */
  async userIdOf(tenantId: string, reference: string): Promise<string> {
    if (!reference.includes("@")) return reference;
    const { storage } = this.#options;
    const withId = await this.read(tenantId, reference);
    if (withId?.removed === 0) return reference;
    const claiming = await membersWithEmail(storage, tenantId, reference);
    const [member, another] = claiming.filter((row) => row.email_unverified === 0);
    if (another !== undefined) throw new GatewayError("CONFLICT", "Several members have this email address. Name the member by user ID.");
    if (member === undefined && withId === undefined && claiming.length > 0) {
      throw new GatewayError("CONFLICT", UNCONFIRMED);
    }
    return (member ?? withId ?? (await formerWithEmail(storage, tenantId, reference)))?.user_id ?? reference;
  }

  /** Returns the current member whom an ID or an email address names. @throws GatewayError MEMBER_NOT_FOUND, CONFLICT */
  async require(tenantId: string, reference: string): Promise<MemberRow> {
    const row = await this.read(tenantId, await this.userIdOf(tenantId, reference));
    if (row === undefined || row.removed === 1) throw notAMember();
    return row;
  }

  /** Returns a member with their current permissions; null if the user is not a member, and must not join by this. */
  async current(tenantId: string, userId: string): Promise<Member | null> {
    // No request precedes a message from a chat or the step of a job, and a member in memory follows other gateways only by a sync.
    const [row] = await Promise.all([this.read(tenantId, userId), this.#options.gateways?.sync()]);
    if (row === undefined) return null;
    try {
      return await this.membership({ tenantId, userId, email: "", expiresAt: null });
    } catch (error) {
      if (error instanceof GatewayError && error.code === "FORBIDDEN") return null;
      throw error;
    }
  }

  /** Returns the membership if it is in memory. */
  known(tenantId: string, userId: string): Member | undefined {
    return this.#memberships.get(memberKey(tenantId, userId))?.deref();
  }

  /**
   * Gives a member a role that was stored. Returns the member if they are in memory.
   *
   * @param grant null if the member was removed
   */
  assign(tenantId: string, userId: string, grant: RoleGrant | null): Member | undefined {
    const key = memberKey(tenantId, userId);
    const member = this.known(tenantId, userId);
    if (this.#admitting.has(key)) this.#outdated.add(key);
    if (grant === null) this.#memberships.delete(key);
    // Also for a removed member: requests that have begun must not change anything any more.
    if (member !== undefined) member.grant = grant ?? NO_ROLE;
    return member;
  }

  /** Gives the members of a role its new permissions. */
  regrant(tenantId: string, grant: RoleGrant): void {
    for (const key of this.#admitting.keys()) if (key.startsWith(memberKey(tenantId, ""))) this.#outdated.add(key);
    for (const reference of this.#memberships.values()) {
      const member = reference.deref();
      if (member?.tenantId === tenantId && member.grant.name === grant.name) member.grant = grant;
    }
  }

  /** Reads a membership, unless that is being done. */
  #admit(claims: Claims): Promise<Member> {
    const key = memberKey(claims.tenantId, claims.userId);
    const admitting = this.#admitting.get(key) ?? this.#load(key, claims);
    this.#admitting.set(key, admitting);
    return admitting;
  }

  /** Reads a membership and keeps a weak reference to it. */
  async #load(key: string, claims: Claims): Promise<Member> {
    const { tenantId, userId } = claims;
    try {
      let row = await this.#readOrJoin(claims);
      while (this.#outdated.delete(key)) row = await this.read(tenantId, userId);
      if (row === undefined || row.removed === 1)
        throw new GatewayError("FORBIDDEN", "You are not a member of this tenant. Ask one of its owners to add you.");
      const member = new Member(userId, tenantId, row.email ?? "", grantOf(row));
      member.hasUnverifiedEmail = row.email_unverified === 1;
      this.#memberships.set(key, new WeakRef(member));
      this.#gone.register(member, key);
      return member;
    } finally {
      this.#admitting.delete(key);
      this.#outdated.delete(key);
    }
  }

  async #readOrJoin({ tenantId, userId, email, hasUnverifiedEmail }: Claims): Promise<MemberRow | undefined> {
    const { storage, sessions, index, autoJoinRole, hasAccounts = false, now, logger } = this.#options;
    await sessions.openTenant(tenantId);
    const row = await this.read(tenantId, userId);
    if (row !== undefined || hasAccounts) return row;
    // The first member may be this user, who has just joined at another gateway.
    if (autoJoinRole === null && (await firstJoin(storage, tenantId)) !== null) return this.read(tenantId, userId);
    const mayBeInvited = autoJoinRole !== null && email !== "" && !hasUnverifiedEmail;
    if (mayBeInvited && (await this.#options.admitInvited?.(tenantId, { userId, email }))) return this.read(tenantId, userId);
    await index.add(tenantId, userId);
    await storage.transact(
      { kind: "registry", tenantId },
      joinStatements({ userId, email, hasUnverifiedEmail: hasUnverifiedEmail === true }, autoJoinRole, now()),
    );
    const joined = await this.read(tenantId, userId);
    if (joined === undefined && autoJoinRole !== null) logger.warn({ tenantId, role: autoJoinRole }, MISSING_ROLE);
    return joined;
  }

  async #writeEmail(tenantId: string, { userId, email, hasUnverifiedEmail }: Person): Promise<void> {
    const { storage, now, logger } = this.#options;
    const statement = setEmail(userId, email, hasUnverifiedEmail, now());
    const subject = `members/${userId}`;
    const entry = journalEntry(byUser(userId), { type: "member.email_changed", subject, data: {}, before: {}, after: {} });
    await storage.transact({ kind: "registry", tenantId }, [statement, entry]).catch((error: unknown) => {
      logger.warn({ tenantId, error }, "failed to store a member's new email");
    });
  }
}

/** Returns the role of a member with its permissions. */
export function grantOf({ role, role_permissions: permissions }: Pick<MemberRow, "role" | "role_permissions">): RoleGrant {
  return isPredefined(role) ? predefinedGrant(role) : customGrant(role, JSON.parse(permissions ?? "[]") as Permission[]);
}

/** Statements of one transaction, so that only one of two concurrent first users becomes owner. */
function joinStatements(person: Person, role: string | null, now: number): Statement[] {
  const { userId } = person;
  const joined = (as: string) =>
    journalEntry(byUser(userId), {
      type: "member.joined",
      subject: `members/${userId}`,
      data: { role: as },
      before: null,
      after: { role: as },
    });
  const asOwner = [insertFirstMember({ ...person, role: "owner" }, now), joined("owner")];
  return role === null ? asOwner : [...asOwner, insertMember({ ...person, role }, now), joined(role)];
}

function memberKey(tenantId: string, userId: string): string {
  return `${tenantId}/${userId}`;
}

export function notAMember(): GatewayError {
  return new GatewayError("MEMBER_NOT_FOUND", "The user is not a member of the tenant.");
}

export function lastOwner(): GatewayError {
  return new GatewayError("LAST_OWNER", "A tenant must have at least one owner. Make another member an owner first.");
}
