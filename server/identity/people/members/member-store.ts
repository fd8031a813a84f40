import { isPredefined } from "../../../core/request/role-grant.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";

/** A row of the table `members`. */
export interface MemberRow {
  user_id: string;
  email: string | null;
  /** 1 if nobody has confirmed the address. It is shown, but names nobody. */
  email_unverified: number;
  role: string;
  /** Permissions of a custom role, as JSON; null for a predefined role. */
  role_permissions: string | null;
  created_at: number;
  updated_at: number;
  /** 1 if the member was removed and must not rejoin automatically. */
  removed: number;
}

/** A person who becomes a member. */
export interface NewMember {
  readonly userId: string;
  /** Empty if it is unknown. */
  readonly email: string;
  readonly hasUnverifiedEmail?: boolean;
  readonly role: string;
}

type Reader = Pick<Storage, "query">;

/** @reads roles: a member's permissions must be as current as the row. */
const SELECT = "SELECT members.*, roles.permissions AS role_permissions FROM members LEFT JOIN roles ON roles.name = members.role";
/** Reads a `MemberRow` by the ID of its user. */
export const READ_MEMBER = `${SELECT} WHERE user_id = ?`;
/** Condition: the tenant keeps at least one owner without this member. */
const ANOTHER_OWNER = "(role <> 'owner' OR (SELECT count(*) FROM members WHERE role = 'owner' AND removed = 0) > 1)";
const REJOIN = "ON CONFLICT (user_id) DO UPDATE SET role = excluded.role, updated_at = excluded.updated_at, removed = 0";

/** Reads a member's row, even if removed; undefined if there is none. */
export async function readMember(storage: Reader, tenantId: string, userId: string): Promise<MemberRow | undefined> {
  return (await storage.query<MemberRow>({ kind: "registry", tenantId }, READ_MEMBER, [userId]))[0];
}

/** Lists the members of a tenant in the order in which they joined. */
export function listMembers(storage: Reader, tenantId: string): Promise<MemberRow[]> {
  return storage.query({ kind: "registry", tenantId }, `${SELECT} WHERE removed = 0 ORDER BY created_at, user_id`, []);
}

/** Returns the members with an email address, in any case, also those for whom it is unverified. */
export function membersWithEmail(storage: Reader, tenantId: string, email: string): Promise<MemberRow[]> {
  return storage.query({ kind: "registry", tenantId }, `${SELECT} WHERE removed = 0 AND lower(email) = lower(?)`, [email]);
}

/** Returns the former member with an email address, in any case, who was removed last. */
export async function formerWithEmail(storage: Reader, tenantId: string, email: string): Promise<MemberRow | undefined> {
  const sql = `${SELECT} WHERE removed = 1 AND email_unverified = 0 AND lower(email) = lower(?) ORDER BY members.updated_at DESC LIMIT 1`;
  return (await storage.query<MemberRow>({ kind: "registry", tenantId }, sql, [email]))[0];
}

/**
 * Lists the IDs of the current and former members whose address counts as verified, although the tenant has not vouched for it: by an
 * invitation for it or for the first owner, or by its directory. A directory may have mistaken an invited person for its user.
 */
export async function listUnvouched(storage: Reader, tenantId: string): Promise<string[]> {
  // @reads invitations, directory_users: one query for each tenant at a start.
  const sql = `SELECT user_id FROM members WHERE email_unverified = 0 AND email IS NOT NULL
    EXCEPT SELECT accepted_by FROM invitations JOIN members ON user_id = accepted_by
      WHERE invitations.email = lower(members.email) OR coalesce(created_by, '') = ''
    EXCEPT SELECT user_id FROM directory_users WHERE user_id NOT IN (SELECT accepted_by FROM invitations WHERE accepted_by IS NOT NULL)`;
  return (await storage.query<{ user_id: string }>({ kind: "registry", tenantId }, sql, [])).map((row) => row.user_id);
}

/** Returns the address that names a member; null if they have none, or nobody has confirmed it. */
export function verifiedEmailOf(row: MemberRow | undefined): string | null {
  return row?.email_unverified === 1 ? null : (row?.email ?? null);
}

/** Returns the time at which the first member joined, in Unix milliseconds; null if the tenant has never had one. */
export async function firstJoin(storage: Reader, tenantId: string): Promise<number | null> {
  const sql = "SELECT min(created_at) AS time FROM members";
  return (await storage.query<{ time: number | null }>({ kind: "registry", tenantId }, sql, []))[0]?.time ?? null;
}

export async function hasOwner(storage: Reader, tenantId: string): Promise<boolean> {
  const sql = "SELECT 1 FROM members WHERE role = 'owner' AND removed = 0 LIMIT 1";
  return (await storage.query({ kind: "registry", tenantId }, sql, [])).length > 0;
}

/** Returns the statement that adds a member unless the tenant has or had one. */
export function insertFirstMember(member: NewMember, now: number): Statement {
  return insertion(member, now, "WHERE NOT EXISTS (SELECT 1 FROM members)");
}

/** Returns the statement that adds a person who has never been a member, if the tenant has their role. */
export function insertMember(member: NewMember, now: number): Statement {
  if (isPredefined(member.role)) return insertion(member, now, "WHERE TRUE ON CONFLICT DO NOTHING");
  // @reads roles: the role must not be deleted between the check and the insertion.
  const { sql, params } = insertion(member, now, "WHERE EXISTS (SELECT 1 FROM roles WHERE name = ?) ON CONFLICT DO NOTHING");
  return { sql, params: [...params, member.role] };
}

/** Returns the statement that adds a member, also one who was removed. It fails for a current member. */
export function addMember(userId: string, role: string, now: number): Statement {
  const statement = insertion(
    { userId, email: "", role },
    now,
    `WHERE TRUE ${REJOIN}, created_at = excluded.created_at WHERE members.removed = 1`,
  );
  return { ...statement, expectChanges: 1 };
}

/** Returns the statement that adds a member, and replaces an earlier membership. */
export function replaceMember(member: NewMember, now: number): Statement {
  const address = "email = excluded.email, email_unverified = excluded.email_unverified";
  return insertion(member, now, `WHERE TRUE ${REJOIN}, created_at = excluded.created_at, ${address}`);
}

/** Returns the statement that makes a person an owner, whether or not they are a member. */
export function makeOwner(userId: string, email: string, now: number): Statement {
  return insertion({ userId, email, role: "owner" }, now, `WHERE TRUE ${REJOIN}`);
}

export function setEmail(userId: string, email: string, isUnverified: boolean, now: number): Statement {
  return {
    sql: "UPDATE members SET email = ?, email_unverified = ?, updated_at = ? WHERE user_id = ?",
    params: [email, Number(isUnverified), now, userId],
  };
}

/** Returns the statement after which the address of a member does not name them. */
export function markUnverified(userId: string): Statement {
  return { sql: "UPDATE members SET email_unverified = 1 WHERE user_id = ?", params: [userId] };
}

/** Returns the statement for a person whose account loses its address. A current member gets the placeholder, too. */
export function releaseEmail(userId: string, placeholder: string): Statement {
  const sql = "UPDATE members SET email_unverified = 1, email = CASE WHEN removed = 0 THEN ? ELSE email END WHERE user_id = ?";
  return { sql, params: [placeholder, userId] };
}

/** Returns the statement that changes the role of a member. It fails if no owner would be left. */
export function setRole(userId: string, role: string, now: number): Statement {
  const sql = `UPDATE members SET role = ?, updated_at = ? WHERE user_id = ? AND removed = 0 AND (? = 'owner' OR ${ANOTHER_OWNER})`;
  return { sql, params: [role, now, userId, role], expectChanges: 1 };
}

/** Returns the statement that removes a member. It fails if no owner would be left. */
export function removeMember(userId: string, now: number): Statement {
  const sql = `UPDATE members SET removed = 1, updated_at = ? WHERE user_id = ? AND removed = 0 AND ${ANOTHER_OWNER}`;
  return { sql, params: [now, userId], expectChanges: 1 };
}

/** Returns the statement that forgets the address of a former member. It fails for a current one. */
export function eraseMember(userId: string): Statement {
  return { sql: "UPDATE members SET email = NULL WHERE user_id = ? AND removed = 1", params: [userId], expectChanges: 1 };
}

/** Whether a row is that of a former member of whom the tenant knows only the ID. */
export function isErased({ removed, email }: MemberRow): boolean {
  return removed === 1 && email === null;
}

function insertion({ userId, email, hasUnverifiedEmail = false, role }: NewMember, now: number, clauses: string): Statement {
  const sql = `INSERT INTO members (user_id, email, email_unverified, role, created_at, updated_at) SELECT ?, ?, ?, ?, ?, ? ${clauses}`;
  return { sql, params: [userId, email === "" ? null : email, Number(hasUnverifiedEmail), role, now, now] };
}
