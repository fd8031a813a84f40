import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { AcceptedInvitation } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { neededToGrant, type RoleGrant } from "../../../core/request/role-grant.ts";
import { hashOfToken, newToken } from "../../../core/security/tokens.ts";
import { type Actor, byUser, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Queue } from "../../../core/util/queues.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import type { Grounds } from "../../provider/protocol.ts";
import { transactAsMember } from "../members/holdings.ts";
import type { MemberDirectory } from "../members/member-directory.ts";
import { readMember, replaceMember, verifiedEmailOf } from "../members/member-store.ts";
import type { RoleChanges } from "../members/role-changes.ts";
import type { RoleStore } from "../roles/role-store.ts";

/** A stored invitation. Of its token, only a hash is stored. */
export interface InvitationRow {
  id: string;
  /** Address that the invitation is for; null for anybody who has the token. */
  email: string | null;
  role: string;
  /** Member who invited, or `BY_OPERATOR`. */
  created_by: string;
  created_at: number;
  expires_at: number;
  accepted_by: string | null;
}

export interface NewInvitation {
  readonly tenantId: string;
  readonly role: string;
  readonly email: string | null;
  /** Member who invites, or `BY_OPERATOR`. */
  readonly createdBy: string;
  readonly expiresInMs: number;
}

/** A person who joins by invitation. */
export interface InvitedPerson {
  readonly token: string;
  readonly userId: string;
  readonly email: string;
  /** Whether the person or their provider has confirmed the address. */
  readonly isVerified: boolean;
}

/** A person who has signed in, and has never been a member of a tenant. */
export interface Newcomer {
  readonly userId: string;
  readonly email: string;
  /** Whether the person or their provider has confirmed the address. */
  readonly isVerified: boolean;
  /** Token of the invitation whose link they have opened. */
  readonly invitation?: string | null;
}

export interface InvitationsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isUsable">;
  readonly members: Pick<MemberDirectory, "storeEmail">;
  readonly roles: Pick<RoleStore, "grant">;
  readonly index: Pick<MembershipIndex, "add">;
  /** Runs changes of the members and roles of a tenant one after the other. */
  readonly changes: Queue;
  readonly roleChanges: Pick<RoleChanges, "apply">;
}

/** Maker of the invitation for a tenant's first owner, which works only while the tenant has no members. No user has this ID. */
export const BY_OPERATOR = "";

/** Earlier versions stored the first owner's invitation here, without a maker. Its link is replaced by one for an operator. */
// @reads members: the first owner's invitation ends in the transaction in which somebody joins.
const OPEN = `accepted_by IS NULL AND expires_at > ? AND created_by IS NOT NULL
  AND (created_by <> '${BY_OPERATOR}' OR NOT EXISTS (SELECT 1 FROM members))`;

/** Invitations to tenants. Each works once. */
export class Invitations {
  readonly #options: InvitationsOptions;

  constructor(options: InvitationsOptions) {
    this.#options = options;
  }

  /**
   * Creates an invitation. The token is returned this once.
   *
   * @throws GatewayError CONFLICT if the tenant has too many
   */
  async create(
    { tenantId, role, email, createdBy, expiresInMs }: NewInvitation,
    actor: Actor,
  ): Promise<{ row: InvitationRow; token: string }> {
    const { storage, sessions, now } = this.#options;
    const secret = newToken();
    const createdAt = now();
    const row: InvitationRow = {
      id: randomUUID(),
      email: email?.toLowerCase() ?? null,
      role,
      created_by: createdBy,
      created_at: createdAt,
      expires_at: createdAt + expiresInMs,
      accepted_by: null,
    };
    await sessions.openTenant(tenantId);
    const entry = journalEntry(actor, {
      type: "invitation.created",
      subject: invitationSubject(row.id),
      data: { role },
      before: null,
      after: { role },
    });
    const expired = { sql: "DELETE FROM invitations WHERE accepted_by IS NULL AND expires_at <= ?", params: [createdAt] };
    try {
      await transactAsMember(storage, tenantId, createdBy, [expired, insertion(row, secret), entry]);
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
      throw new GatewayError("CONFLICT", `The tenant has ${LIMITS.openInvitations} open invitations already. Delete one first.`);
    }
    return { row, token: `${tenantId}.${secret}` };
  }

  /** Lists the invitations that can still be accepted, the newest first. */
  list(tenantId: string): Promise<InvitationRow[]> {
    const sql = `SELECT id, email, role, created_by, created_at, expires_at, accepted_by FROM invitations WHERE ${OPEN} ORDER BY created_at DESC, id`;
    return this.#options.storage.query<InvitationRow>({ kind: "registry", tenantId }, sql, [this.#options.now()]);
  }

  /** Deletes an invitation. Returns false if there is none, or if it was accepted. */
  async delete(tenantId: string, id: string, actor: Actor): Promise<boolean> {
    const [changes] = await this.#options.storage.transact({ kind: "registry", tenantId }, deleteInvitation(id, actor));
    return changes === 1;
  }

  /** Lists the open invitations that a member has made, and those for their confirmed address, which would let them in again. */
  async ofMember(tenantId: string, userId: string): Promise<InvitationRow[]> {
    const member = await readMember(this.#options.storage, tenantId, userId);
    // An invitation from after the removal is meant to let them in again.
    const until = member?.removed === 1 ? member.updated_at : Number.POSITIVE_INFINITY;
    const isForThem = (row: InvitationRow) => row.email === verifiedEmailOf(member)?.toLowerCase() && row.created_at < until;
    return (await this.list(tenantId)).filter((row) => row.created_by === userId || isForThem(row));
  }

  /** Whether somebody can join by a token. @param email address of the person; null if not known yet */
  async isOpen(token: string, email: string | null): Promise<boolean> {
    const found = await this.#find(token);
    if (found === null) return false;
    const { tenantId, row } = found;
    const isForThem = email === null || row.email === null || row.email === email.toLowerCase();
    return isForThem && (await this.#backedGrant(tenantId, row)) !== null;
  }

  /** Returns the address that an open invitation is for; null if it is for anybody, or there is none. */
  async addressOf(token: string): Promise<string | null> {
    return (await this.#find(token))?.row.email ?? null;
  }

  /**
   * Returns the tenant that has invited a newcomer by their address; null if there is none, or the inviter could not remove the person who
   * claims the address.
   *
   * @param roles roles of that person, by tenant
   */
  async invitingTenant(email: string, grounds: Grounds, roles: ReadonlyMap<string, string>): Promise<string | null> {
    const source = "provider" in grounds ? grounds.provider : grounds.invitation;
    // Both the ID of a provider and a token begin with their tenant.
    const tenantId = source.slice(0, Math.max(source.lastIndexOf("."), 0));
    const rows = "provider" in grounds ? await this.list(tenantId) : [(await this.#find(source))?.row];
    for (const row of rows) {
      if (row?.email !== email || (await this.#backedGrant(tenantId, row)) === null) continue;
      if ((await this.#backedGrant(tenantId, { ...row, role: roles.get(tenantId) ?? row.role })) !== null) return tenantId;
    }
    return null;
  }

  /**
   * Makes a person a member, and uses the invitation up. A member keeps their role, and uses it up only if it confirms their address.
   *
   * @param expected tenant and ID that the invitation must have, if the person names them
   * @throws GatewayError NOT_FOUND if the invitation is not valid
   */
  async accept(
    { token, ...person }: InvitedPerson,
    expected?: { readonly tenantId: string; readonly id: string },
    actor = byUser(person.userId),
  ): Promise<AcceptedInvitation> {
    const found = await this.#find(token, person.userId);
    if (found === null) throw notValid();
    const { tenantId, row } = found;
    if (expected !== undefined && expected.tenantId !== tenantId) throw otherTenant(tenantId, expected.tenantId);
    if (expected !== undefined && expected.id !== row.id) throw notValid();
    return this.#options.changes.run(tenantId, () => this.#join(found, person, actor));
  }

  /**
   * Accepts the invitation of a newcomer for them: the one whose link they have opened, else the newest one for their address. Returns
   * whether they are invited. With an address that is not confirmed, they are, but join only by the link.
   */
  async admit(tenantId: string, { userId, email, isVerified, invitation }: Newcomer): Promise<boolean> {
    const opened = invitation ? await this.#find(invitation) : null;
    const byLink = opened?.tenantId === tenantId && (opened.row.email ?? email.toLowerCase()) === email.toLowerCase() ? [opened.row] : [];
    const byAddress = (await this.list(tenantId)).filter((row) => row.email === email.toLowerCase());
    for (const row of [...byLink, ...byAddress]) {
      if ((await this.#backedGrant(tenantId, row)) === null) continue;
      if (!isVerified && !byLink.includes(row)) return true;
      await this.#options.changes
        .run(tenantId, () => this.#join({ tenantId, row }, { userId, email, isVerified }, byUser(userId)))
        .catch((error: unknown) => {
          // It was withdrawn meanwhile. The next request decides again.
          if (!(error instanceof GatewayError && error.code === "NOT_FOUND")) throw error;
        });
      return true;
    }
    return false;
  }

  async #join(
    { tenantId, row }: { tenantId: string; row: InvitationRow },
    { userId, email, isVerified }: Newcomer,
    actor: Actor,
  ): Promise<AcceptedInvitation> {
    const { storage, members, index, now, roleChanges } = this.#options;
    const member = await readMember(storage, tenantId, userId);
    if (member?.removed === 0) {
      if (member.email_unverified === 1 && row.email === email.toLowerCase()) {
        if (row.accepted_by === null) await this.#use(tenantId, row, { userId, role: member.role }, [], actor);
        await members.storeEmail(tenantId, userId, email);
      }
      return { tenantId, role: member.role, ...(row.accepted_by === null && row.role !== member.role && { invitedRole: row.role }) };
    }
    if (row.email !== null && row.email !== email.toLowerCase()) throw otherAddress(email);
    // The inviter vouches for the address that they name. The first owner has nobody to ask, and could invite any address.
    const isVouchedFor = row.email !== null || row.created_by === BY_OPERATOR;
    const join = replaceMember({ userId, email, hasUnverifiedEmail: !isVerified && !isVouchedFor, role: row.role }, now());
    await index.add(tenantId, userId);
    roleChanges.apply(tenantId, userId, await this.#use(tenantId, row, { userId, role: row.role }, [join], actor));
    return { tenantId, role: row.role };
  }

  /**
   * Uses an invitation up, and returns its role.
   *
   * @param data the person, with the role that they have afterwards
   * @param further statements of the same transaction
   */
  async #use(
    tenantId: string,
    row: InvitationRow,
    data: { userId: string; role: string },
    further: readonly Statement[],
    actor: Actor,
  ): Promise<RoleGrant> {
    const { storage, now } = this.#options;
    const grant = await this.#backedGrant(tenantId, row);
    if (grant === null) throw notValid();
    const time = now();
    const use: Statement = {
      sql: `UPDATE invitations SET accepted_by = ?, accepted_at = ? WHERE id = ? AND ${OPEN}`,
      params: [data.userId, time, row.id, time],
      expectChanges: 1,
    };
    const entry = journalEntry(actor, {
      type: "invitation.accepted",
      subject: invitationSubject(row.id),
      data,
      before: null,
      after: { role: data.role },
    });
    try {
      await storage.transact({ kind: "registry", tenantId }, [use, ...further, entry]);
    } catch (error) {
      throw isConditionFailure(error) ? notValid() : error;
    }
    return grant;
  }

  /** Returns the role of an invitation; null if it is gone, or if the member who invited lacks one of its permissions by now. */
  async #backedGrant(tenantId: string, { created_by: createdBy, role }: InvitationRow): Promise<RoleGrant | null> {
    const { roles } = this.#options;
    const grant = await roles.grant(tenantId, role);
    if (grant === null || createdBy === BY_OPERATOR) return grant;
    const makersRole = await this.#roleOf(tenantId, createdBy);
    if (makersRole === null || (role === "owner" && makersRole !== "owner")) return null;
    const own = await roles.grant(tenantId, makersRole);
    return own !== null && neededToGrant(grant.permissions).every((permission) => own.permissions.has(permission)) ? grant : null;
  }

  /** Returns the name of a member's role; null if the user is not a member. */
  async #roleOf(tenantId: string, userId: string): Promise<string | null> {
    const member = await readMember(this.#options.storage, tenantId, userId);
    return member?.removed === 0 ? member.role : null;
  }

  /**
   * Finds an invitation that can be accepted. Opens no tenant that does not exist, as opening creates it.
   *
   * @param userId person who may have accepted it already, and repeats the request because the answer was lost
   */
  async #find(token: string, userId: string | null = null): Promise<{ tenantId: string; row: InvitationRow } | null> {
    const { storage, sessions, now } = this.#options;
    const end = token.lastIndexOf(".");
    const tenantId = token.slice(0, Math.max(end, 0));
    if (!(await sessions.isUsable(tenantId))) return null;
    await sessions.openTenant(tenantId);
    const sql = `SELECT * FROM invitations WHERE token_hash = ? AND (${OPEN} OR accepted_by = ?)`;
    const params = [hashOfToken(token.slice(end + 1)), now(), userId];
    const [row] = await storage.query<InvitationRow>({ kind: "registry", tenantId }, sql, params);
    return row === undefined ? null : { tenantId, row };
  }
}

/** Returns the statements that delete an invitation, unless it was accepted. */
export function deleteInvitation(id: string, actor: Actor): Statement[] {
  return [
    { sql: "DELETE FROM invitations WHERE id = ? AND accepted_by IS NULL", params: [id] },
    journalEntry(actor, { type: "invitation.deleted", subject: invitationSubject(id), data: {}, before: {}, after: null }),
  ];
}

/** Returns the statement that deletes the invitations which have the address of a person. */
export function forgetInvitationsFor(userId: string, email: string | null): Statement {
  // One that somebody else has accepted shows that the address is theirs.
  return {
    sql: "DELETE FROM invitations WHERE accepted_by = ? OR (email = ? AND accepted_by IS NULL)",
    params: [userId, email?.toLowerCase() ?? null],
  };
}

function insertion(row: InvitationRow, secret: string): Statement {
  const { id, email, role, created_by, created_at, expires_at } = row;
  return {
    sql: `INSERT INTO invitations (id, token_hash, email, role, created_by, created_at, expires_at)
          SELECT ?, ?, ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM invitations WHERE accepted_by IS NULL) < ?`,
    params: [id, hashOfToken(secret), email, role, created_by, created_at, expires_at, LIMITS.openInvitations],
    expectChanges: 1,
  };
}

function invitationSubject(id: string): string {
  return `invitations/${id}`;
}

function notValid(): GatewayError {
  return new GatewayError("NOT_FOUND", "The invitation was used or withdrawn, or has expired. Ask for a new one.");
}

/** @param email address of the person; empty if their identity provider confirms none */
function otherAddress(email: string): GatewayError {
  const message =
    email === ""
      ? "The invitation is for an email address, and your identity provider confirms none for you. Ask for an invitation without an address."
      : `The invitation is for another email address than ${email}. Sign in with the invited address, or ask for a new invitation.`;
  return new GatewayError("NOT_FOUND", message);
}

function otherTenant(invited: string, signedIn: string): GatewayError {
  const message = `The invitation is for the tenant "${invited}", but your sign-in is for "${signedIn}". Sign in at the provider of "${invited}".`;
  return new GatewayError("NOT_FOUND", message);
}
