import { type Columns, flag, fromRows, json, toSql } from "../../../core/storage/columns.ts";
import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { Attributes } from "./scim/attributes.ts";

/** Common fields of the users and groups of SCIM. */
export interface DirectoryEntry {
  readonly id: string;
  /** `userName` or `displayName`, in lower case. */
  readonly name: string;
  readonly externalId: string | null;
  readonly attributes: Attributes;
  /** Unix milliseconds. */
  readonly createdAt: number;
  readonly updatedAt: number;
}

export interface DirectoryUser extends DirectoryEntry {
  /** In lower case. */
  readonly email: string;
  /** ID of the member. */
  readonly userId: string;
  /** Whether the member was made for this user, and nobody has signed in as them yet. */
  readonly isPending: boolean;
  readonly isActive: boolean;
}

/** Somebody whose role groups can change. */
export interface DirectoryPerson {
  readonly userId: string;
  /** Groups that the provider named at the last sign-in. */
  readonly claimedGroups: readonly string[];
  /** Whether a group has given them their role. */
  readonly hasGroupRole: boolean;
}

const ENTRY: Columns<DirectoryEntry> = {
  id: "id",
  name: "name",
  externalId: "external_id",
  attributes: json("attributes"),
  createdAt: "created_at",
  updatedAt: "updated_at",
};
const USER: Columns<DirectoryUser> = {
  ...ENTRY,
  email: "email",
  userId: "user_id",
  isPending: flag("is_pending"),
  isActive: flag("is_active"),
};
const PERSON: Columns<DirectoryPerson> = { userId: "user_id", claimedGroups: json("claimed_groups"), hasGroupRole: flag("has_group_role") };

const FIND_USERS = {
  id: "SELECT * FROM directory_users WHERE provider = ? AND id = ?",
  name: "SELECT * FROM directory_users WHERE provider = ? AND name = ?",
  externalId: "SELECT * FROM directory_users WHERE provider = ? AND external_id = ?",
  email: "SELECT * FROM directory_users WHERE provider = ? AND email = ?",
  userId: "SELECT * FROM directory_users WHERE provider = ? AND user_id = ?",
} as const;

/** Reads what the directory of one provider has sent, and returns the statements that change it. */
export class DirectoryStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #tenantId: string;
  readonly #provider: string;

  constructor(storage: Pick<Storage, "query" | "transact">, tenantId: string, provider: string) {
    this.#storage = storage;
    this.#tenantId = tenantId;
    this.#provider = provider;
  }

  async transact(statements: readonly Statement[]): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId: this.#tenantId }, statements);
  }

  async findUsers(field: keyof typeof FIND_USERS, value: string): Promise<DirectoryUser[]> {
    return fromRows(USER, await this.#query(FIND_USERS[field], this.#provider, value));
  }

  /** Lists users in the order of their creation. */
  async users(offset: number, limit: number): Promise<DirectoryUser[]> {
    const sql = "SELECT * FROM directory_users WHERE provider = ? ORDER BY id LIMIT ? OFFSET ?";
    return fromRows(USER, await this.#query(sql, this.#provider, limit, offset));
  }

  async countUsers(): Promise<number> {
    const [row] = await this.#query("SELECT count(*) AS count FROM directory_users WHERE provider = ?", this.#provider);
    return Number(row?.["count"]);
  }

  /** Returns those of some IDs that belong to users. */
  async knownUsers(ids: readonly string[]): Promise<Set<string>> {
    const sql = "SELECT id FROM directory_users WHERE provider = ? AND id IN (SELECT value FROM json_each(?))";
    return new Set((await this.#query(sql, this.#provider, JSON.stringify(ids))).map(({ id }) => String(id)));
  }

  /** Lists all groups in the order of their creation. */
  async groups(): Promise<DirectoryEntry[]> {
    return fromRows(ENTRY, await this.#query("SELECT * FROM directory_groups WHERE provider = ? ORDER BY id", this.#provider));
  }

  async group(id: string): Promise<DirectoryEntry | undefined> {
    return fromRows(ENTRY, await this.#query("SELECT * FROM directory_groups WHERE provider = ? AND id = ?", this.#provider, id))[0];
  }

  /** Lists the users in a group: their IDs, and those of their members. */
  async usersIn(groupId: string): Promise<Pick<DirectoryUser, "id" | "userId">[]> {
    const sql = "SELECT id, user_id FROM directory_group_users JOIN directory_users ON id = directory_user_id WHERE group_id = ?";
    return (await this.#query(sql, groupId)).map((row) => ({ id: String(row["id"]), userId: String(row["user_id"]) }));
  }

  async people(): Promise<DirectoryPerson[]> {
    return fromRows(PERSON, await this.#query("SELECT * FROM directory_people WHERE provider = ?", this.#provider));
  }

  async person(userId: string): Promise<DirectoryPerson | undefined> {
    const sql = "SELECT * FROM directory_people WHERE provider = ? AND user_id = ?";
    return fromRows(PERSON, await this.#query(sql, this.#provider, userId))[0];
  }

  putUser(user: DirectoryUser): Statement {
    const { names, placeholders, replacements, values } = toSql(USER, user);
    const sql = `INSERT INTO directory_users (${names}, provider) VALUES (${placeholders}, ?)
      ON CONFLICT (id) DO UPDATE SET ${replacements}`;
    return { sql, params: [...values, this.#provider] };
  }

  putGroup(group: DirectoryEntry): Statement {
    const { names, placeholders, replacements, values } = toSql(ENTRY, group);
    const sql = `INSERT INTO directory_groups (${names}, provider) VALUES (${placeholders}, ?)
      ON CONFLICT (id) DO UPDATE SET ${replacements}`;
    return { sql, params: [...values, this.#provider] };
  }

  putPerson(person: DirectoryPerson): Statement {
    const { names, placeholders, replacements, values } = toSql(PERSON, person);
    const sql = `INSERT INTO directory_people (${names}, provider) VALUES (${placeholders}, ?)
      ON CONFLICT (provider, user_id) DO UPDATE SET ${replacements}`;
    return { sql, params: [...values, this.#provider] };
  }

  deletePerson(userId: string): Statement {
    return { sql: "DELETE FROM directory_people WHERE provider = ? AND user_id = ?", params: [this.#provider, userId] };
  }

  changeGroupUsers(groupId: string, added: readonly string[], removed: readonly string[]): Statement[] {
    const insertion = "INSERT INTO directory_group_users (group_id, directory_user_id) SELECT ?, value FROM json_each(?)";
    const deletion = "DELETE FROM directory_group_users WHERE group_id = ? AND directory_user_id IN (SELECT value FROM json_each(?))";
    return [
      { sql: insertion, params: [groupId, JSON.stringify(added)] },
      { sql: deletion, params: [groupId, JSON.stringify(removed)] },
    ];
  }

  deleteUser(id: string): Statement[] {
    return [
      { sql: "DELETE FROM directory_group_users WHERE directory_user_id = ?", params: [id] },
      { sql: "DELETE FROM directory_users WHERE id = ?", params: [id] },
    ];
  }

  deleteGroup(id: string): Statement[] {
    return [
      { sql: "DELETE FROM directory_group_users WHERE group_id = ?", params: [id] },
      { sql: "DELETE FROM directory_groups WHERE id = ?", params: [id] },
    ];
  }

  #query(sql: string, ...params: SqlValue[]): Promise<Record<string, SqlValue>[]> {
    return this.#storage.query({ kind: "registry", tenantId: this.#tenantId }, sql, params);
  }
}

/** Returns the statements that remove all that the directory of a provider has sent. */
export function deleteDirectory(provider: string): Statement[] {
  return [
    "DELETE FROM directory_group_users WHERE group_id IN (SELECT id FROM directory_groups WHERE provider = ?)",
    "DELETE FROM directory_groups WHERE provider = ?",
    "DELETE FROM directory_users WHERE provider = ?",
    "DELETE FROM directory_people WHERE provider = ?",
  ].map((sql) => ({ sql, params: [provider] }));
}

/** Returns the statements that remove all that directories have sent about a former member. */
export function forgetPerson(userId: string): Statement[] {
  return [
    "DELETE FROM directory_group_users WHERE directory_user_id IN (SELECT id FROM directory_users WHERE user_id = ?)",
    "DELETE FROM directory_users WHERE user_id = ?",
    "DELETE FROM directory_people WHERE user_id = ?",
  ].map((sql) => ({ sql, params: [userId] }));
}
