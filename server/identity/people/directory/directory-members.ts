import type { GroupRole } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { predefinedGrant, type RoleGrant } from "../../../core/request/role-grant.ts";
import { type Actor, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Departures } from "../members/departures.ts";
import type { MemberDirectory } from "../members/member-directory.ts";
import { type MemberRow, replaceMember, setRole } from "../members/member-store.ts";
import type { RoleChanges } from "../members/role-changes.ts";
import type { StoredProvider } from "../providers/provider-store.ts";
import type { RoleStore } from "../roles/role-store.ts";
import type { DirectoryEntry, DirectoryPerson, DirectoryStore } from "./directory-store.ts";

/** The directory of a provider, while it makes a change. */
export interface Directory {
  readonly tenantId: string;
  readonly provider: StoredProvider;
  readonly store: DirectoryStore;
  readonly actor: Actor;
}

export interface DirectoryMembersOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly members: Pick<MemberDirectory, "read" | "list">;
  readonly index: Pick<MembershipIndex, "add">;
  readonly roles: Pick<RoleStore, "grant">;
  readonly roleChanges: Pick<RoleChanges, "apply">;
  readonly departures: Pick<Departures, "remove" | "defaultSuccessor">;
}

/** Adds and removes members and sets their roles for a directory. Call its methods in the queue of the tenant's member changes. */
export class DirectoryMembers {
  readonly #options: DirectoryMembersOptions;

  constructor(options: DirectoryMembersOptions) {
    this.#options = options;
  }

  /** Returns a member; undefined if the user is none, or not any more. */
  async current({ tenantId }: Directory, userId: string): Promise<MemberRow | undefined> {
    const row = await this.#options.members.read(tenantId, userId);
    return row?.removed === 0 ? row : undefined;
  }

  /** Whether a user is a member, or was removed. */
  async wasMember({ tenantId }: Directory, userId: string): Promise<boolean> {
    return (await this.#options.members.read(tenantId, userId)) !== undefined;
  }

  /**
   * Makes somebody a member who is none, or not any more.
   *
   * @param role if it does not exist, they get that of the provider, or else `member`
   * @param further statements of the same transaction
   */
  async join(directory: Directory, userId: string, email: string, role: string | null, further: readonly Statement[]): Promise<void> {
    const { index, roleChanges, now } = this.#options;
    const { tenantId, provider, store, actor } = directory;
    const grant = (await this.#grant(tenantId, role)) ?? (await this.#grant(tenantId, provider.role)) ?? predefinedGrant("member");
    const data = { role: grant.name };
    const entry = journalEntry(actor, { type: "member.added", subject: `members/${userId}`, data, before: null, after: data });
    await index.add(tenantId, userId);
    await store.transact([replaceMember({ userId, email, ...data }, now()), entry, ...further]);
    roleChanges.apply(tenantId, userId, grant);
  }

  /**
   * Removes a member, if the user is one.
   *
   * @param further statements that are committed in either case
   * @param preferred member who gets the automations, by default the successor in the directory's rules
   * @throws GatewayError LAST_OWNER
   */
  async leave(directory: Directory, userId: string, further: readonly Statement[], preferred?: string): Promise<void> {
    const { departures } = this.#options;
    const { tenantId, provider, store, actor } = directory;
    if ((await this.current(directory, userId)) === undefined) return store.transact(further);
    const successor = await departures.defaultSuccessor(tenantId, userId, preferred ?? provider.rules.successor);
    await departures.remove(tenantId, userId, actor, { successor, further });
  }

  /** Reads which roles the groups of a directory give. */
  groupRoles({ store, provider }: Directory): Promise<RoleOfGroups> {
    return readGroupRoles(store, provider.rules.groupRoles ?? []);
  }

  /** Gives members the roles of their groups: one, or all. It can be repeated, and completes what an earlier call has left. */
  async assignRoles(directory: Directory, userId?: string): Promise<void> {
    const { store, provider } = directory;
    if ((provider.rules.groupRoles ?? []).length === 0) return;
    const roleOf = await this.groupRoles(directory);
    const people = userId === undefined ? await store.people() : [(await store.person(userId)) ?? []].flat();
    const rows = userId === undefined ? await this.#options.members.list(directory.tenantId) : [await this.current(directory, userId)];
    const members = new Map(rows.map((row) => [row?.user_id, row]));
    for (const person of people) {
      const member = members.get(person.userId);
      if (member !== undefined && person.userId !== provider.rules.emergencyOwner)
        await this.#assign(directory, person, member, roleOf(person));
    }
  }

  /** @param role role of the person's groups; null if they give none */
  async #assign(directory: Directory, person: DirectoryPerson, member: MemberRow, role: string | null): Promise<void> {
    const { roleChanges, logger, now } = this.#options;
    const { tenantId, provider, store, actor } = directory;
    const { userId, hasGroupRole } = person;
    if (role === null ? !hasGroupRole : hasGroupRole && role === member.role) return;
    const grant = (await this.#grant(tenantId, role)) ?? (await this.#grant(tenantId, provider.role)) ?? predefinedGrant("viewer");
    const noting = store.putPerson({ ...person, hasGroupRole: role !== null });
    if (grant.name === member.role) return store.transact([noting]);
    const data = { role: grant.name };
    const change = { data, before: { role: member.role }, after: data };
    const entry = journalEntry(actor, { type: "member.role_changed", subject: `members/${userId}`, ...change });
    try {
      await store.transact([setRole(userId, grant.name, now()), entry, noting]);
    } catch (error) {
      if (!isConditionFailure(error)) throw error;
      return logger.warn({ tenantId, userId }, "the last owner keeps the role, although their groups give another");
    }
    roleChanges.apply(tenantId, userId, grant);
  }

  async #grant(tenantId: string, role: string | null): Promise<RoleGrant | null> {
    return role === null ? null : this.#options.roles.grant(tenantId, role);
  }
}

/** Returns the role that groups give a person; null if no rule matches. */
type RoleOfGroups = (person: DirectoryPerson) => string | null;

/**
 * Reads who is in the groups that rules name. If SCIM has sent a group, it alone decides who is in it, because
 * the claims of a person's last sign-in may be older.
 */
async function readGroupRoles(store: DirectoryStore, rules: readonly GroupRole[]): Promise<RoleOfGroups> {
  const groups = rules.length === 0 ? [] : await store.groups();
  const matchers: RoleOfGroups[] = [];
  for (const { group, role } of rules) {
    const name = group.toLowerCase();
    const sent = groups.filter((entry) => isGroupNamed(entry, name));
    const users = await Promise.all(sent.map(({ id }) => store.usersIn(id)));
    const members = new Set(users.flat().map(({ userId }) => userId));
    const isClaimed = ({ claimedGroups }: DirectoryPerson) => claimedGroups.some((claimed) => claimed.toLowerCase() === name);
    matchers.push((person) => ((sent.length > 0 ? members.has(person.userId) : isClaimed(person)) ? role : null));
  }
  return (person) => matchers.reduce<string | null>((role, match) => role ?? match(person), null);
}

function isGroupNamed({ name, externalId }: DirectoryEntry, wanted: string): boolean {
  return name === wanted || externalId?.toLowerCase() === wanted;
}
