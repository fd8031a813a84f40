import type { GroupRole } from "../../../../generated/gateway/types.ts";
import type { DirectoryEntry, DirectoryPerson, DirectoryStore } from "./directory-store.ts";

/** Returns the role that groups give a person; null if no rule matches. */
export type RoleOfGroups = (person: DirectoryPerson) => string | null;

/**
 * Reads who is in the groups that rules name. If SCIM has sent a group, it alone decides who is in it, because
 * the claims of a person's last sign-in may be older.
 */
export async function readGroupRoles(store: DirectoryStore, rules: readonly GroupRole[]): Promise<RoleOfGroups> {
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
