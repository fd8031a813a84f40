import { validate as isUuid, v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { found } from "../../../../core/request/resource.ts";
import { journalEntry } from "../../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../../core/storage/requests.ts";
import { yieldIfBusy } from "../../../../core/util/time-slice.ts";
import type { DirectoryMembers } from "../directory-members.ts";
import type { DirectoryEntry } from "../directory-store.ts";
import { type Attributes, attributeOf, lookupKeys } from "./attributes.ts";
import { matches, reads } from "./filter.ts";
import { ScimError } from "./messages.ts";
import { type ScimCall, type ScimQuery, type ScimResources, toResource } from "./resources.ts";

/** The groups of SCIM, which give their users roles. */
export class ScimGroups implements ScimResources {
  readonly #members: Pick<DirectoryMembers, "assignRoles">;
  readonly #now: () => number;

  constructor(members: Pick<DirectoryMembers, "assignRoles">, now: () => number) {
    this.#members = members;
    this.#now = now;
  }

  async list(call: ScimCall, { filter, offset, limit }: ScimQuery) {
    const matching: DirectoryEntry[] = [];
    for (const group of await call.store.groups()) {
      await yieldIfBusy();
      if (filter === null || matches(filter, await toGroupResource(call, group, reads(filter, "members")))) matching.push(group);
    }
    const page = matching.slice(offset, offset + limit).map((group) => toGroupResource(call, group, call.selection.has("members")));
    return { resources: await Promise.all(page), total: matching.length };
  }

  async read(call: ScimCall, id: string): Promise<Attributes> {
    return toGroupResource(call, found(await call.store.group(id), "group"), call.selection.has("members"));
  }

  async create(call: ScimCall, attributes: Attributes): Promise<string> {
    const id = uuidv7();
    await this.#store(call, { id, createdAt: this.#now() }, attributes, null);
    return id;
  }

  async update(call: ScimCall, id: string, change: (attributes: Attributes) => Attributes): Promise<void> {
    const group = found(await call.store.group(id), "group");
    const members = await membersOf(call, id);
    await this.#store(call, group, change({ ...group.attributes, members }), { group, userIds: members.map(({ value }) => value) });
  }

  async delete(call: ScimCall, id: string): Promise<void> {
    const { store, actor } = call;
    // If a step fails, the group still exists for the request that the directory repeats.
    await this.update(call, id, (attributes) => ({ ...attributes, members: [] }));
    const group = found(await store.group(id), "group");
    const { name } = group;
    const entry = { type: "directory_group.deleted", subject: `directory-groups/${id}`, data: {}, before: { name }, after: null } as const;
    await store.transact([...store.deleteGroup(id), journalEntry(actor, entry), ...(await forgettingClaims(call, group))]);
  }

  async #store(
    call: ScimCall,
    { id, createdAt }: Pick<DirectoryEntry, "id" | "createdAt">,
    { members, ...attributes }: Attributes,
    before: { readonly group: DirectoryEntry; readonly userIds: readonly string[] } | null,
  ): Promise<void> {
    const { store, actor } = call;
    const group = { id, ...lookupKeys(attributes, "displayName"), attributes, createdAt, updatedAt: this.#now() };
    if (group.name !== before?.group.name) await checkRoom(call, group.name, before === null);
    const [wanted, had] = [userIdsOf(members), new Set(before?.userIds)];
    const [named, removed] = [[...wanted].filter((one) => !had.has(one)), [...had].filter((one) => !wanted.has(one))];
    const added = await existingUsers(call, named);
    const unknownMembers = named.length - added.length;
    if (named.length + removed.length > 0 || JSON.stringify(attributes) !== JSON.stringify(before?.group.attributes)) {
      const entry = journalEntry(actor, {
        type: before === null ? "directory_group.created" : "directory_group.changed",
        subject: `directory-groups/${id}`,
        data: {},
        before: before && { name: before.group.name, members: had.size },
        after: { name: group.name, members: wanted.size - unknownMembers, ...(unknownMembers > 0 && { unknownMembers }) },
      });
      const isRenamed = before !== null && (group.name !== before.group.name || group.externalId !== before.group.externalId);
      const forgetting = isRenamed ? await forgettingClaims(call, before.group) : [];
      await store.transact([store.putGroup(group), entry, ...store.changeGroupUsers(id, added, removed), ...forgetting]);
    }
    await this.#members.assignRoles(call);
  }
}

/** Returns the statements that forget the claims of earlier sign-ins to a group. They would count again once no group has its names. */
async function forgettingClaims({ store }: ScimCall, { name, externalId }: DirectoryEntry): Promise<Statement[]> {
  const isOther = (claimed: string) => ![name, externalId?.toLowerCase()].includes(claimed.toLowerCase());
  const claiming = (await store.people()).filter(({ claimedGroups }) => !claimedGroups.every(isOther));
  return claiming.map((person) => store.putPerson({ ...person, claimedGroups: person.claimedGroups.filter(isOther) }));
}

/** Checks that a name is free, and that the directory can have another group. */
async function checkRoom({ store }: ScimCall, name: string, isNew: boolean): Promise<void> {
  const groups = await store.groups();
  if (groups.some((group) => group.name === name)) throw new ScimError("uniqueness", "Another group has this displayName.");
  if (isNew && groups.length >= LIMITS.directoryGroups) {
    throw new GatewayError("CONFLICT", `The directory has ${LIMITS.directoryGroups} groups already. Delete one first.`);
  }
}

/**
 * Returns those of some IDs whose users exist. A directory keeps naming users who were erased here, and that must not prevent the other
 * changes of their groups.
 *
 * @throws ScimError if an ID cannot have been that of a user
 */
async function existingUsers({ store }: ScimCall, ids: readonly string[]): Promise<string[]> {
  const known = await store.knownUsers(ids);
  const groups = new Set(known.size < ids.length ? (await store.groups()).map(({ id }) => id) : []);
  if (ids.every((id) => isUuid(id) && !groups.has(id))) return [...known];
  throw new ScimError("invalidValue", "Each member must be the id of a user. Groups cannot contain groups.");
}

function userIdsOf(members: unknown): Set<string> {
  const ids = Array.isArray(members ?? []) ? ((members ?? []) as unknown[]).map((member) => attributeOf(member, "value")) : [null];
  if (ids.every((id) => typeof id === "string")) return new Set(ids);
  throw new ScimError("invalidValue", "members must list objects whose value is the id of a user.");
}

async function membersOf({ store }: ScimCall, id: string): Promise<{ value: string }[]> {
  return (await store.usersIn(id)).map((user) => ({ value: user.id }));
}

async function toGroupResource(call: ScimCall, group: DirectoryEntry, hasMembers: boolean): Promise<Attributes> {
  const resource = toResource("Group", group, call.baseUrl);
  if (!hasMembers) return resource;
  return {
    ...resource,
    members: (await membersOf(call, group.id)).map(({ value }) => ({ value, $ref: `${call.baseUrl}/Users/${value}` })),
  };
}
