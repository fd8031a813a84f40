import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { type Columns, flag, fromRows, json, toSql } from "../../core/storage/columns.ts";
import { type Actor, BY_GATEWAY, type EntryDraft, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import type { DisabledReason, EndpointHealth } from "./endpoint-health.ts";

/** Fields of a webhook that people choose. */
export interface WebhookSettings {
  readonly url: string;
  /** Prefixes of the types of entries. */
  readonly types: readonly string[];
  readonly description: string | null;
  readonly isEnabled: boolean;
}

/** A stored webhook. Times are in Unix milliseconds. */
export interface StoredWebhook extends WebhookSettings, EndpointHealth {
  /** Position in the order of creation. */
  readonly number: number;
  readonly id: string;
  /** Encrypted secrets. Read them with `secretsOf`. */
  readonly sealed: string;
  readonly previousExpiresAt: number | null;
  readonly disabledReason: DisabledReason | null;
  /** Number of an entry. Only later ones are sent. */
  readonly afterSequence: number;
  readonly createdBy: string;
  readonly createdAt: number;
  readonly version: number;
}

/** Fields of a new webhook. */
export type NewWebhookRow = WebhookSettings & Pick<StoredWebhook, "id" | "createdBy" | "createdAt">;

const SETTINGS: Columns<WebhookSettings> = {
  url: "url",
  types: json("types"),
  description: "description",
  isEnabled: flag("is_enabled"),
};

const COLUMNS: Columns<StoredWebhook> = {
  ...SETTINGS,
  number: "number",
  id: "id",
  sealed: "secrets",
  previousExpiresAt: "previous_expires_at",
  disabledReason: "disabled_reason",
  afterSequence: "after_sequence",
  failures: "failures",
  failingSince: "failing_since",
  cooldownUntil: "rests_until",
  createdBy: "created_by",
  createdAt: "created_at",
  version: "version",
};

const LAST_SEQUENCE = "(SELECT coalesce(max(sequence), 0) FROM journal)";

/** Reads and writes the webhooks of a tenant. */
export class WebhookStore {
  readonly #storage: Pick<Storage, "applyWal" | "query" | "transact">;
  readonly #secrets: SealedSecrets;

  constructor(storage: Pick<Storage, "applyWal" | "query" | "transact">, secrets: SealedSecrets) {
    this.#storage = storage;
    this.#secrets = secrets;
  }

  async read(tenantId: string, id: string): Promise<StoredWebhook | null> {
    const [webhook] = await this.#query(tenantId, "SELECT * FROM webhooks WHERE id = ?", [id]);
    return webhook ?? null;
  }

  /** Lists webhooks, newest first. @param before `number` of the last webhook of the previous page */
  list(tenantId: string, before: number, limit: number): Promise<StoredWebhook[]> {
    return this.#query(tenantId, "SELECT * FROM webhooks WHERE number < ? ORDER BY number DESC LIMIT ?", [before, limit]);
  }

  /** Returns all webhooks that receive entries. */
  enabled(tenantId: string): Promise<StoredWebhook[]> {
    return this.#query(tenantId, "SELECT * FROM webhooks WHERE is_enabled = 1 ORDER BY number", []);
  }

  ofUser(tenantId: string, userId: string): Promise<StoredWebhook[]> {
    return this.#query(tenantId, "SELECT * FROM webhooks WHERE created_by = ? ORDER BY number", [userId]);
  }

  /** Returns the secrets that sign: the current one, and the previous one until it expires. */
  async secretsOf(tenantId: string, { id, sealed, previousExpiresAt }: StoredWebhook, now: number): Promise<string[]> {
    const secrets = JSON.parse(await this.#secrets.open(secretOwner(tenantId, id), sealed)) as string[];
    return secrets.slice(0, previousExpiresAt !== null && previousExpiresAt > now ? 2 : 1);
  }

  /**
   * Stores a new webhook.
   *
   * @param max maximum number of webhooks of the tenant
   * @throws StorageError `condition` if the tenant has that many
   */
  async insert(tenantId: string, webhook: NewWebhookRow, secret: string, max: number, actor: Actor): Promise<void> {
    const { id, createdBy, createdAt } = webhook;
    const { names, placeholders, values } = toSql(SETTINGS, webhook);
    const sealed = await this.#seal(tenantId, id, [secret]);
    // It must not receive turns that ended before it was created.
    await this.#storage.applyWal({ tenantId });
    const statement = {
      sql: `INSERT INTO webhooks (${names}, id, secrets, after_sequence, created_by, created_at)
            SELECT ${placeholders}, ?, ?, ${LAST_SEQUENCE}, ?, ? WHERE (SELECT count(*) FROM webhooks) < ?`,
      params: [...values, id, sealed, createdBy, createdAt, max],
      expectChanges: 1,
    };
    const entry = journalEntry(actor, { ...webhookEntry(id, "webhook.created"), before: null, after: auditedState(webhook) });
    await transactAsMember(this.#storage, tenantId, createdBy, [statement, entry]);
  }

  /**
   * Changes a webhook. One that is enabled again, or gets another URL, starts without failures.
   *
   * @throws StorageError `condition` if the webhook has changed since it was read
   */
  async update(
    tenantId: string,
    webhook: StoredWebhook,
    settings: WebhookSettings,
    actor: Actor,
    then: readonly Statement[],
  ): Promise<void> {
    const { url, isEnabled } = settings;
    const { assignments, values } = toSql(SETTINGS, settings);
    if (isEnabled && !webhook.isEnabled) await this.#storage.applyWal({ tenantId });
    const isFresh = url !== webhook.url || (isEnabled && !webhook.isEnabled);
    const statement = {
      sql: `UPDATE webhooks SET ${assignments}, version = version + 1
            ${isEnabled ? ", disabled_reason = NULL" : ""} ${isEnabled && !webhook.isEnabled ? `, after_sequence = ${LAST_SEQUENCE}` : ""}
            ${isFresh ? ", failures = 0, failing_since = NULL, rests_until = NULL" : ""}
            WHERE id = ? AND version = ?`,
      params: [...values, webhook.id, webhook.version],
    };
    const change = { before: auditedState(webhook), after: auditedState(settings) };
    await this.#change(tenantId, statement, actor, { ...webhookEntry(webhook.id, "webhook.changed"), ...change }, then);
  }

  /**
   * Replaces the secret of a webhook. The current one becomes the previous one.
   *
   * @throws StorageError `condition` if the webhook has changed since it was read
   */
  async rotate(tenantId: string, webhook: StoredWebhook, secret: string, previousExpiresAt: number, actor: Actor): Promise<void> {
    const { id, version, sealed } = webhook;
    const [current = ""] = JSON.parse(await this.#secrets.open(secretOwner(tenantId, id), sealed)) as string[];
    const statement = {
      sql: "UPDATE webhooks SET secrets = ?, previous_expires_at = ?, version = version + 1 WHERE id = ? AND version = ?",
      params: [await this.#seal(tenantId, id, [secret, current]), previousExpiresAt, id, version],
    };
    const state = auditedState(webhook);
    await this.#change(tenantId, statement, actor, { ...webhookEntry(id, "webhook.rotated"), before: state, after: state });
  }

  /** @throws StorageError `condition` if the webhook has changed since it was read */
  async delete(tenantId: string, webhook: StoredWebhook, actor: Actor, then: readonly Statement[]): Promise<void> {
    const statement = { sql: "DELETE FROM webhooks WHERE id = ? AND version = ?", params: [webhook.id, webhook.version] };
    const entry = { ...webhookEntry(webhook.id, "webhook.deleted"), before: auditedState(webhook), after: null };
    await this.#change(tenantId, statement, actor, entry, then);
  }

  async #change(tenantId: string, statement: Statement, actor: Actor, entry: EntryDraft, then: readonly Statement[] = []): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId }, [{ ...statement, expectChanges: 1 }, journalEntry(actor, entry), ...then]);
  }

  #seal(tenantId: string, id: string, secrets: readonly string[]): Promise<string> {
    return this.#secrets.seal(secretOwner(tenantId, id), JSON.stringify(secrets));
  }

  async #query(tenantId: string, sql: string, params: SqlValue[]): Promise<StoredWebhook[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

/** Returns the statement that stores that the endpoint of a webhook works. */
export function markWorking(id: string): Statement {
  const sql = "UPDATE webhooks SET failures = 0, failing_since = NULL, rests_until = NULL WHERE id = ? AND failing_since IS NOT NULL";
  return { sql, params: [id] };
}

/** Returns the statement that stores the health of an endpoint. */
export function storeHealth(id: string, { failures, failingSince, cooldownUntil }: EndpointHealth): Statement {
  const sql = "UPDATE webhooks SET failures = ?, failing_since = ?, rests_until = ? WHERE id = ?";
  return { sql, params: [failures, failingSince, cooldownUntil, id] };
}

/** Returns the statements by which the gateway disables a webhook. */
export function disableWebhook(webhook: StoredWebhook, reason: DisabledReason): Statement[] {
  const { id, createdBy: owner } = webhook;
  const before = auditedState(webhook);
  const sql = "UPDATE webhooks SET is_enabled = 0, disabled_reason = ?, version = version + 1 WHERE id = ? AND is_enabled = 1";
  const entry = { type: "webhook.disabled", subject: `webhooks/${id}`, data: { reason, owner } } as const;
  return [{ sql, params: [reason, id] }, journalEntry(BY_GATEWAY, { ...entry, before, after: { ...before, isEnabled: false } })];
}

/** Returns the statements that disable the webhook of a member who is removed, whose endpoint it may be, and give it to a successor. */
export function transferWebhook(webhook: StoredWebhook, successor: string | null, actor: Actor): Statement[] {
  const createdBy = successor ?? webhook.createdBy;
  const before = { ...auditedState(webhook), createdBy: webhook.createdBy };
  return [
    { sql: "UPDATE webhooks SET is_enabled = 0, created_by = ?, version = version + 1 WHERE id = ?", params: [createdBy, webhook.id] },
    journalEntry(actor, { ...webhookEntry(webhook.id, "webhook.changed"), before, after: { ...before, isEnabled: false, createdBy } }),
  ];
}

function webhookEntry<Type extends "webhook.created" | "webhook.changed" | "webhook.rotated" | "webhook.deleted">(id: string, type: Type) {
  return { type, subject: `webhooks/${id}`, data: {} };
}

/** The path of a URL may contain a secret, so only its origin is recorded. */
function auditedState({ url, types, isEnabled }: WebhookSettings) {
  return { url: new URL(url).origin, types, isEnabled };
}

function secretOwner(tenantId: string, id: string) {
  return { tenantId, name: `webhooks/${id}` };
}
