import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { Connection, IntegrationSettings } from "../../core/modules/integration.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { type Columns, fromRows, group, json } from "../../core/storage/columns.ts";
import { type Actor, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";

declare module "../../core/storage/change-notifications.ts" {
  interface ChangeNotifications {
    /** A connection was created, replaced or deleted. */
    "integration.changed": { name: string };
  }
}

/** A connection of a tenant to a service. */
export interface StoredConnection {
  readonly name: string;
  readonly settings: IntegrationSettings;
  /** Encrypted. */
  readonly secrets: string;
  readonly account: string;
  readonly connectedBy: string;
  /** Unix milliseconds. */
  readonly connectedAt: number;
  /** The latest failure; null if the connection has worked since. */
  readonly failure: { readonly message: string; readonly at: number } | null;
  /** At least the time of the change, so that a connection never has the version of an earlier one that was removed. */
  readonly version: number;
}

const COLUMNS: Columns<StoredConnection> = {
  name: "name",
  settings: json("settings"),
  secrets: "secrets",
  account: "account",
  connectedBy: "connected_by",
  connectedAt: "connected_at",
  failure: group({ message: "failure", at: "failed_at" }),
  version: "version",
};

const TENANT_ID = new RegExp(SCALARS.TenantId.pattern);
const WRITE = `
  INSERT INTO integrations (name, settings, secrets, account, connected_by, connected_at, version) VALUES (?, ?, ?, ?, ?, ?, ?)
  ON CONFLICT (name) DO UPDATE SET settings = excluded.settings, secrets = excluded.secrets, account = excluded.account,
    connected_by = excluded.connected_by, connected_at = excluded.connected_at, failure = NULL, failed_at = NULL,
    version = max(integrations.version + 1, excluded.version)`;
const DELETE = "DELETE FROM integrations WHERE name = ?";

/** Reads and writes the connections of a tenant to other services. */
export class IntegrationStore {
  readonly #storage: Storage;
  readonly #secrets: SealedSecrets;

  constructor(storage: Storage, secrets: SealedSecrets) {
    this.#storage = storage;
    this.#secrets = secrets;
  }

  /** Lists the tenants that may have a connection. */
  tenants(): Promise<string[]> {
    return this.#storage.tenantsWhere("SELECT 1 FROM integrations");
  }

  async list(tenantId: string): Promise<StoredConnection[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, "SELECT * FROM integrations ORDER BY name", []));
  }

  async read(tenantId: string, name: string): Promise<StoredConnection | null> {
    return (
      fromRows(
        COLUMNS,
        await this.#storage.query({ kind: "registry", tenantId }, "SELECT * FROM integrations WHERE name = ?", [name]),
      )[0] ?? null
    );
  }

  /** Like `read`, for a tenant that may not exist. */
  async find(tenantId: string, name: string): Promise<StoredConnection | null> {
    const isKnown = TENANT_ID.test(tenantId) && this.#storage.hasRegistry(tenantId);
    return isKnown ? this.read(tenantId, name) : null;
  }

  /** Calls a listener when a gateway has created, replaced or deleted a connection. */
  onChange(listener: (tenantId: string, name: string) => void): void {
    this.#storage.onNotification("integration.changed", ({ name }, { tenantId }) => listener(tenantId, name));
  }

  /** Decrypts the secrets of a connection. @throws SealedSecretError */
  async open(tenantId: string, { name, settings, secrets }: StoredConnection): Promise<Connection> {
    const opened = await this.#secrets.open({ tenantId, name: integrationSubject(name) }, secrets);
    return { settings, secrets: JSON.parse(opened) as Connection["secrets"] };
  }

  /** Creates or replaces a connection. @param existing the connection that is replaced; null if there is none */
  async write(
    tenantId: string,
    { name, settings, secrets }: Connection & { readonly name: string },
    account: string,
    existing: StoredConnection | null,
    { actor, userId, now }: { readonly actor: Actor; readonly userId: string; readonly now: number },
  ): Promise<void> {
    const sealed = await this.#secrets.seal({ tenantId, name: integrationSubject(name) }, JSON.stringify(secrets));
    const params = [name, JSON.stringify(settings), sealed, account, userId, now, now];
    const statement: Statement = { sql: WRITE, params, notification: { type: "integration.changed", name } };
    const entry = journalEntry(actor, {
      type: existing === null ? "integration.connected" : "integration.changed",
      subject: integrationSubject(name),
      data: {},
      before: existing === null ? null : { account: existing.account, ...existing.settings },
      after: { account, ...settings },
    });
    await transactAsMember(this.#storage, tenantId, settings.strangers ?? null, [statement, entry]);
  }

  async delete(tenantId: string, { name, account, settings }: StoredConnection, actor: Actor): Promise<void> {
    const statement: Statement = { sql: DELETE, params: [name], notification: { type: "integration.changed", name } };
    const change = { before: { account, ...settings }, after: null };
    const entry = journalEntry(actor, { type: "integration.disconnected", subject: integrationSubject(name), data: {}, ...change });
    await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
  }

  /** Stores the latest failure of a connection; null once it works again. */
  async writeFailure(tenantId: string, name: string, message: string | null, now: number): Promise<void> {
    const statement = {
      sql: `UPDATE integrations SET failure = ?, failed_at = ?, version = max(version + 1, ?) WHERE name = ? AND failure IS DISTINCT FROM ?`,
      params: [message, message === null ? null : now, now, name, message],
    };
    await this.#storage.transact({ kind: "registry", tenantId }, [statement]);
  }
}

/** Returns the statements after which a connection rejects people who are not members. */
export function rejectStrangers({ name, account, settings }: StoredConnection, actor: Actor): Statement[] {
  const sql = "UPDATE integrations SET settings = json_remove(settings, '$.strangers'), version = version + 1 WHERE name = ?";
  const { strangers: _strangers, ...after } = settings;
  const change = { before: { account, ...settings }, after: { account, ...after } };
  return [
    { sql, params: [name], notification: { type: "integration.changed", name } },
    journalEntry(actor, { type: "integration.changed", subject: integrationSubject(name), data: {}, ...change }),
  ];
}

/** Path of an integration, by which the journal names it and its secrets are bound to it. */
function integrationSubject(name: string): string {
  return `integrations/${name}`;
}
