import { randomUUID } from "node:crypto";
import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../../../core/modules/module.ts";
import type { EmailDomains } from "../../../../core/platform/email-domains.ts";
import type { MembershipIndex } from "../../../../core/platform/membership-index.ts";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { found } from "../../../../core/request/resource.ts";
import { journalEntry } from "../../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../../core/storage/requests.ts";
import { yieldIfBusy } from "../../../../core/util/time-slice.ts";
import type { DirectoryAccounts } from "../../../provider/protocol.ts";
import { deleteInvitation, type Invitations } from "../../invitations/invitations.ts";
import type { MemberDirectory } from "../../members/member-directory.ts";
import { type MemberRow, membersWithEmail } from "../../members/member-store.ts";
import { providerId } from "../../providers/sso-providers.ts";
import type { DirectoryMembers } from "../directory-members.ts";
import type { DirectoryUser } from "../directory-store.ts";
import { type Attributes, attributeOf, booleanOf, lookupKeys } from "./attributes.ts";
import { demandedValues, type Filter, matches } from "./filter.ts";
import { ScimError } from "./messages.ts";
import { type ScimCall, type ScimQuery, type ScimResources, toResource } from "./resources.ts";

const MAX_DISPLAY_NAME_LENGTH = 200;

export interface ScimUsersOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly members: Pick<MemberDirectory, "read" | "storeEmail">;
  readonly directoryMembers: DirectoryMembers;
  readonly invitations: Pick<Invitations, "list">;
  readonly index: Pick<MembershipIndex, "storedTenantsOf">;
  readonly domains: Pick<EmailDomains, "confirmedDomains">;
  readonly accounts: DirectoryAccounts | null;
}

/** Number of users that a search without an index reads at once. */
const BATCH = 1000;

/** The users of SCIM. Each active one is a member. */
export class ScimUsers implements ScimResources {
  readonly #options: ScimUsersOptions;

  constructor(options: ScimUsersOptions) {
    this.#options = options;
  }

  async list(call: ScimCall, { filter, offset, limit }: ScimQuery) {
    const { store, baseUrl } = call;
    const shown = (users: readonly DirectoryUser[]) => users.map((user) => toResource("User", user, baseUrl));
    if (filter === null) return { resources: shown(await store.users(offset, limit)), total: await store.countUsers() };
    const resources: Attributes[] = [];
    let total = 0;
    for await (const users of candidates(call, filter)) {
      for (const resource of shown(users)) {
        await yieldIfBusy();
        if (matches(filter, resource) && ++total > offset && resources.length < limit) resources.push(resource);
      }
    }
    return { resources, total };
  }

  async read(call: ScimCall, id: string): Promise<Attributes> {
    return toResource("User", await readUser(call, id), call.baseUrl);
  }

  async create(call: ScimCall, attributes: Attributes): Promise<string> {
    const fields = await this.#checked(call, attributes, null);
    if ((await call.store.countUsers()) >= LIMITS.directoryUsers) {
      throw new GatewayError("CONFLICT", `The directory has ${LIMITS.directoryUsers} users already. Delete one first.`);
    }
    // A removed member with this address may have been somebody else, so only a sign-in brings an account back.
    const member = (await this.#unlisted(call, fields.email)).find((row) => row.email_unverified === 0)?.user_id;
    const user = { ...fields, id: uuidv7(), userId: member ?? randomUUID(), isPending: member === undefined, createdAt: fields.updatedAt };
    await this.#store(call, user, null);
    return user.id;
  }

  async update(call: ScimCall, id: string, change: (attributes: Attributes) => Attributes): Promise<void> {
    const before = await readUser(call, id);
    await this.#store(call, { ...before, ...(await this.#checked(call, change(before.attributes), before)) }, before);
  }

  async delete(call: ScimCall, id: string): Promise<void> {
    const { store, actor } = call;
    // If a step fails, the user still exists for the request that the directory repeats.
    await this.update(call, id, (attributes) => ({ ...attributes, active: false }));
    const user = await readUser(call, id);
    const entry = {
      type: "directory_user.deleted",
      subject: `directory-users/${id}`,
      data: {},
      before: audited(user),
      after: null,
    } as const;
    await store.transact([...store.deleteUser(id), journalEntry(actor, entry)]);
  }

  async #checked({ store, tenantId }: ScimCall, sent: Attributes, before: DirectoryUser | null) {
    const active = isActive(sent, before?.isActive ?? true);
    const attributes = { ...sent, active };
    const keys = lookupKeys(attributes, "userName");
    const isOther = ({ id }: DirectoryUser) => id !== before?.id;
    if ((await store.findUsers("name", keys.name)).some(isOther)) throw new ScimError("uniqueness", "Another user has this userName.");
    const domains = await this.#options.domains.confirmedDomains(tenantId);
    // Directories rename people who leave, and that must not prevent their deactivation.
    const email = preferredAddress(attributes, domains) ?? (active ? null : (before?.email ?? null));
    if (email === null) {
      const confirmed = domains.join(", ") || "none";
      throw new ScimError("invalidValue", `emails or userName must have an address in a confirmed domain of the tenant: ${confirmed}.`);
    }
    if (active && (await store.findUsers("email", email)).some((user) => user.isActive && isOther(user))) {
      throw new ScimError("uniqueness", "Another active user has this email address.");
    }
    return { ...keys, email, isActive: active, attributes, updatedAt: this.#options.now() };
  }

  /** Stores a user together with the membership. What follows the transaction is done again with each request. */
  async #store(call: ScimCall, user: DirectoryUser, before: DirectoryUser | null): Promise<void> {
    const { directoryMembers, members } = this.#options;
    const { store, tenantId } = call;
    const { userId } = user;
    const isChanged = JSON.stringify(user.attributes) !== JSON.stringify(before?.attributes);
    const writing = isChanged ? [store.putUser(user), userEntry(call, user, before)] : [];
    if (before === null && user.isPending) writing.push(store.putPerson({ userId, claimedGroups: [], hasGroupRole: false }));
    if (!user.isActive) return this.#deactivate(call, user, before, writing);
    const row = await members.read(tenantId, userId);
    // Somebody whom an administrator has removed stays out until the directory activates them again.
    if (before?.isActive || row?.removed === 0) await store.transact(writing);
    else await directoryMembers.join(call, userId, user.email, row?.role === "owner" ? null : (row?.role ?? null), writing);
    await directoryMembers.assignRoles(call, userId);
    await this.#describe(call, user);
  }

  async #deactivate(call: ScimCall, user: DirectoryUser, before: DirectoryUser | null, writing: readonly Statement[]): Promise<void> {
    const { store, tenantId, actor } = call;
    const isReplaced = (await store.findUsers("userId", user.userId)).some((other) => other.isActive && other.id !== user.id);
    if (isReplaced) return store.transact(writing);
    const addresses = await this.#addressesOf(call, user, before ?? user);
    const namesakes = (await Promise.all(addresses.map((address) => this.#unlisted(call, address)))).flat().map((row) => row.user_id);
    // Further accounts of the person go first: a repeated request lacks the former names.
    for (const userId of namesakes) if (userId !== user.userId) await this.#remove(call, userId, []);
    const invitations = (await this.#options.invitations.list(tenantId)).filter(({ email }) => email !== null && addresses.includes(email));
    await this.#remove(call, user.userId, [...writing, ...invitations.flatMap(({ id }) => deleteInvitation(id, actor))]);
  }

  /** Removes a member, and ends their sign-ins. @param further statements of the same transaction */
  async #remove(call: ScimCall, userId: string, further: readonly Statement[]): Promise<void> {
    const { directoryMembers, members, index, accounts } = this.#options;
    await directoryMembers.leave(call, userId, further);
    const rows = await Promise.all((await index.storedTenantsOf(userId)).map((other) => members.read(other, userId)));
    const hasOtherTenants = rows.some((row) => row?.removed === 0);
    await accounts?.command({ kind: "end-sign-ins", userId, tenantId: hasOtherTenants ? call.tenantId : null });
  }

  /** Passes the name and the address of a user on to their account and their membership. */
  async #describe(call: ScimCall, { userId, email, isPending, attributes }: DirectoryUser): Promise<void> {
    const { accounts, members } = this.#options;
    const account = { userId, email, provider: providerId(call.tenantId, call.provider.name), name: displayNameOf(attributes) };
    if (isPending || (await accounts?.command({ kind: "describe", ...account }))) await members.storeEmail(call.tenantId, userId, email);
  }

  /** Returns the addresses by which a sign-in finds a user, before or after a change. */
  async #addressesOf({ store, tenantId }: ScimCall, user: DirectoryUser, before: DirectoryUser): Promise<string[]> {
    const domains = await this.#options.domains.confirmedDomains(tenantId);
    const addresses = new Set([user, before].flatMap(({ email, name }) => [email, preferredAddress({ userName: name }, domains) ?? email]));
    const own: string[] = [];
    for (const address of addresses) {
      // The company may have given the address to somebody else.
      const holders = [...(await store.findUsers("email", address)), ...(await store.findUsers("name", address))];
      if (!holders.some((other) => other.isActive && other.id !== user.id)) own.push(address);
    }
    return own;
  }

  /** Returns the members with an address that no active user stands for. */
  async #unlisted({ store, tenantId }: ScimCall, email: string): Promise<MemberRow[]> {
    const unlisted: MemberRow[] = [];
    for (const member of await membersWithEmail(this.#options.storage, tenantId, email)) {
      if (!(await store.findUsers("userId", member.user_id)).some((user) => user.isActive)) unlisted.push(member);
    }
    return unlisted;
  }
}

/** Yields the users that may match a filter. */
async function* candidates({ store }: ScimCall, filter: Filter): AsyncGenerator<DirectoryUser[]> {
  const [name, externalId, id] = ["userName", "externalId", "id"].map((key) => attributeOf(demandedValues(filter), key));
  if (typeof name === "string") return yield store.findUsers("name", name.toLowerCase());
  if (typeof externalId === "string") return yield store.findUsers("externalId", externalId);
  if (typeof id === "string") return yield store.findUsers("id", id);
  const count = await store.countUsers();
  for (let offset = 0; offset < count; offset += BATCH) yield store.users(offset, BATCH);
}

async function readUser({ store }: ScimCall, id: string): Promise<DirectoryUser> {
  return found((await store.findUsers("id", id))[0], "user");
}

function userEntry({ actor }: ScimCall, user: DirectoryUser, before: DirectoryUser | null): Statement {
  const type = before === null ? "directory_user.created" : "directory_user.changed";
  return journalEntry(actor, {
    type,
    subject: `directory-users/${user.id}`,
    data: {},
    before: before && audited(before),
    after: audited(user),
  });
}

function audited({ userId, isActive: active }: DirectoryUser) {
  return { userId, active };
}

const EMAIL_ADDRESS = /^[^\s@\p{C}]{1,190}@[^\s@\p{C}]{1,253}$/u;

/** Returns the first address of a user in one of some domains, in lower case: the primary one, that at work, another, or the user name. */
export function preferredAddress(attributes: Attributes, domains: readonly string[]): string | null {
  const emails: unknown[] = [attributes["emails"] ?? []].flat();
  const rank = (email: unknown) => (attributeOf(email, "primary") === true ? 0 : attributeOf(email, "type") === "work" ? 1 : 2);
  const candidates = emails.toSorted((one, other) => rank(one) - rank(other)).map((email) => attributeOf(email, "value"));
  const addresses = [...candidates, attributes["userName"]].flatMap((text) => (typeof text === "string" ? text.toLowerCase() : []));
  return addresses.find((address) => EMAIL_ADDRESS.test(address) && domains.includes(address.slice(address.indexOf("@") + 1))) ?? null;
}

/** Returns the name of a user for people; null if there is none that an account can have. */
export function displayNameOf({ displayName, name }: Attributes): string | null {
  const parts = ["givenName", "familyName"].map((part) => attributeOf(name, part)).filter((part) => typeof part === "string");
  const names = [displayName, attributeOf(name, "formatted"), parts.join(" ")].filter((text) => typeof text === "string");
  return names.find((text) => text.trim() !== "" && text.length <= MAX_DISPLAY_NAME_LENGTH && !text.includes("\0")) ?? null;
}

/** Returns whether a user is active. @param before applies if the attribute is absent @throws ScimError */
function isActive({ active }: Attributes, before: boolean): boolean {
  const value = active === undefined ? before : booleanOf(active);
  if (value === undefined) throw new ScimError("invalidValue", "active must be true or false.");
  return value;
}
