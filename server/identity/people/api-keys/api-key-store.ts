import type { Permission } from "../../../../generated/gateway/types.ts";
import { type Columns, fromRows, json, toSql } from "../../../core/storage/columns.ts";
import { type Actor, type EntryDraft, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { transactAsMember } from "../members/holdings.ts";

/** A stored API key. Times are in Unix milliseconds. */
export interface StoredKey {
  /** Position in the order of creation. */
  readonly number: number;
  readonly id: string;
  readonly name: string;
  readonly permissions: readonly Permission[];
  readonly allowedAddresses: readonly string[];
  readonly hash: string;
  readonly previousHash: string | null;
  readonly previousExpiresAt: number | null;
  readonly expiresAt: number | null;
  readonly lastUsedAt: number | null;
  readonly createdBy: string;
  readonly createdAt: number;
  readonly version: number;
}

/** Fields of a key that its owner chooses. */
export type KeySettings = Pick<StoredKey, "name" | "permissions" | "allowedAddresses" | "expiresAt">;

const SETTINGS: Columns<KeySettings> = {
  name: "name",
  permissions: json("permissions"),
  allowedAddresses: json("allowed_addresses"),
  expiresAt: "expires_at",
};

const COLUMNS: Columns<StoredKey> = {
  ...SETTINGS,
  number: "number",
  id: "id",
  hash: "hash",
  previousHash: "previous_hash",
  previousExpiresAt: "previous_expires_at",
  lastUsedAt: "last_used_at",
  createdBy: "created_by",
  createdAt: "created_at",
  version: "version",
};

/** Reads the row of a key by its ID. */
export const READ_KEY = "SELECT * FROM api_keys WHERE id = ?";

/** Reads and writes the API keys of a tenant. */
export class ApiKeyStore {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async read(tenantId: string, id: string): Promise<StoredKey | null> {
    const [key] = await this.#query(tenantId, READ_KEY, [id]);
    return key ?? null;
  }

  /**
   * Lists keys, newest first.
   *
   * @param userId null for the keys of all members
   * @param before `number` of the last key of the previous page
   */
  list(tenantId: string, userId: string | null, before: number, limit: number): Promise<StoredKey[]> {
    const sql = "SELECT * FROM api_keys WHERE number < ? AND (? IS NULL OR created_by = ?) ORDER BY number DESC LIMIT ?";
    return this.#query(tenantId, sql, [before, userId, userId, limit]);
  }

  /**
   * Stores a new key.
   *
   * @param max maximum number of keys of its owner
   * @throws StorageError `condition` if the owner has that many, or has never been a member
   * @throws GatewayError FORBIDDEN if the owner was removed from the tenant
   */
  async insert(tenantId: string, key: Omit<StoredKey, "number">, max: number, actor: Actor): Promise<void> {
    const { names, placeholders, values } = toSql(COLUMNS, key);
    const statement = {
      // @reads members: only a member can own a key.
      sql: `INSERT INTO api_keys (${names}) SELECT ${placeholders} FROM members
            WHERE user_id = ? AND (SELECT count(*) FROM api_keys WHERE created_by = user_id) < ?`,
      params: [...values, key.createdBy, max],
      expectChanges: 1,
    };
    const entry = journalEntry(actor, { ...keyEntry(key.id, "api_key.created"), before: null, after: auditedState(key) });
    await transactAsMember(this.#storage, tenantId, key.createdBy, [statement, entry]);
  }

  /** @throws StorageError `condition` if the key has changed since it was read */
  async update(tenantId: string, key: StoredKey, settings: KeySettings, actor: Actor): Promise<void> {
    const { assignments, values } = toSql(SETTINGS, settings);
    const statement = {
      sql: `UPDATE api_keys SET ${assignments}, version = version + 1 WHERE id = ? AND version = ?`,
      params: [...values, key.id, key.version],
    };
    const change = { before: auditedState(key), after: auditedState(settings) };
    await this.#change(tenantId, statement, actor, { ...keyEntry(key.id, "api_key.changed"), ...change });
  }

  /**
   * Replaces the hash of a key. The current one becomes the previous one.
   *
   * @throws StorageError `condition` if the key has changed since it was read
   */
  async rotate(tenantId: string, key: StoredKey, hash: string, previousExpiresAt: number | null, actor: Actor): Promise<void> {
    const statement = {
      sql: `UPDATE api_keys SET hash = ?, previous_hash = ?, previous_expires_at = ?, version = version + 1 WHERE id = ? AND version = ?`,
      params: [hash, previousExpiresAt === null ? null : key.hash, previousExpiresAt, key.id, key.version],
    };
    const state = auditedState(key);
    await this.#change(tenantId, statement, actor, { ...keyEntry(key.id, "api_key.rotated"), before: state, after: state });
  }

  /** @throws StorageError `condition` if the key has changed since it was read */
  async delete(tenantId: string, key: StoredKey, actor: Actor): Promise<void> {
    const statement = { sql: "DELETE FROM api_keys WHERE id = ? AND version = ?", params: [key.id, key.version] };
    await this.#change(tenantId, statement, actor, { ...keyEntry(key.id, "api_key.deleted"), before: auditedState(key), after: null });
  }

  ofUser(tenantId: string, userId: string): Promise<StoredKey[]> {
    return this.#query(tenantId, "SELECT * FROM api_keys WHERE created_by = ? ORDER BY number", [userId]);
  }

  /** Returns the statements that delete the keys of a member. */
  async deletionsOf(tenantId: string, userId: string, actor: Actor): Promise<Statement[]> {
    return (await this.ofUser(tenantId, userId)).flatMap((key) => [
      { sql: "DELETE FROM api_keys WHERE id = ?", params: [key.id] },
      journalEntry(actor, { ...keyEntry(key.id, "api_key.deleted"), before: auditedState(key), after: null }),
    ]);
  }

  /** Records the use of a key. */
  async used(tenantId: string, id: string, at: number): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId }, [
      { sql: "UPDATE api_keys SET last_used_at = ? WHERE id = ?", params: [at, id] },
    ]);
  }

  async #change(tenantId: string, statement: Statement, actor: Actor, entry: EntryDraft): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId }, [{ ...statement, expectChanges: 1 }, journalEntry(actor, entry)]);
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredKey[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

function keyEntry<Type extends "api_key.created" | "api_key.changed" | "api_key.rotated" | "api_key.deleted">(id: string, type: Type) {
  return { type, subject: `api-keys/${id}`, data: {} } as const;
}

/** Returns what the audit shows of a key: neither its hash nor its name, which a person wrote. */
function auditedState({ permissions, allowedAddresses, expiresAt }: Omit<KeySettings, "name">) {
  return { permissions, allowedAddresses, expiresAt: expiresAt === null ? null : new Date(expiresAt).toISOString() };
}
