import type { SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import { journalEntry, type Origin } from "../../../core/storage/journal-entry.ts";
import type { SqlValue } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { ProviderEndpoints } from "../../provider/protocol.ts";

/** A sign-in provider as an administrator configures it, with the endpoints that were found. */
export interface NewStoredProvider {
  readonly name: string;
  readonly company: string;
  readonly issuer: string;
  readonly clientId: string;
  /** Role of people who sign in for the first time; null if they need an invitation. */
  readonly role: string | null;
  readonly endpoints: ProviderEndpoints;
}

export interface StoredProvider extends NewStoredProvider {
  /** Encrypted. */
  readonly clientSecret: string;
  readonly version: number;
}

interface Row {
  name: string;
  company: string;
  issuer: string;
  client_id: string;
  client_secret: string;
  role: string | null;
  endpoints: string;
  version: number;
}

/** Reads and writes the sign-in providers of a tenant. */
export class ProviderStore {
  readonly #storage: Storage;
  readonly #secrets: SealedSecrets;

  constructor(storage: Storage, secrets: SealedSecrets) {
    this.#storage = storage;
    this.#secrets = secrets;
  }

  async read(tenantId: string, name: string): Promise<StoredProvider | null> {
    const [provider] = await this.#query(tenantId, "SELECT * FROM sign_in_providers WHERE name = ?", [name]);
    return provider ?? null;
  }

  /** Lists providers by name. */
  list(tenantId: string): Promise<StoredProvider[]> {
    return this.#query(tenantId, "SELECT * FROM sign_in_providers ORDER BY name", []);
  }

  /** Decrypts the secret of a provider. @throws SealedSecretError */
  secretOf(tenantId: string, { name, clientSecret }: StoredProvider): Promise<string> {
    return this.#secrets.open({ tenantId, name: subjectOf(name) }, clientSecret);
  }

  /**
   * Creates or replaces a provider.
   *
   * @param existing the provider that is replaced; null if there is none
   */
  async write(
    tenantId: string,
    provider: NewStoredProvider,
    secret: string,
    existing: StoredProvider | null,
    origin: Origin,
  ): Promise<void> {
    const { name, company, issuer, clientId, role, endpoints } = provider;
    const sealed = await this.#secrets.seal({ tenantId, name: subjectOf(name) }, secret);
    const params = [company, issuer, clientId, sealed, role, JSON.stringify(endpoints), name];
    const statement =
      existing === null
        ? {
            sql: "INSERT INTO sign_in_providers (company, issuer, client_id, client_secret, role, endpoints, name) VALUES (?, ?, ?, ?, ?, ?, ?)",
            params,
          }
        : {
            sql: `UPDATE sign_in_providers
                  SET company = ?, issuer = ?, client_id = ?, client_secret = ?, role = ?, endpoints = ?, version = version + 1 WHERE name = ?`,
            params,
          };
    const entry = journalEntry(origin, {
      type: existing === null ? "sign_in_provider.created" : "sign_in_provider.changed",
      subject: subjectOf(name),
      data: {},
      before: existing === null ? null : audited(existing),
      after: audited(provider),
    });
    await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
  }

  async delete(tenantId: string, provider: StoredProvider, origin: Origin): Promise<void> {
    const { name } = provider;
    const statement = { sql: "DELETE FROM sign_in_providers WHERE name = ?", params: [name] };
    const change = { before: audited(provider), after: null };
    const entry = journalEntry(origin, { type: "sign_in_provider.deleted", subject: subjectOf(name), data: {}, ...change });
    await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredProvider[]> {
    const rows = await this.#storage.query<Row & Record<string, SqlValue>>({ kind: "registry", tenantId }, sql, params);
    return rows.map(({ client_id: clientId, client_secret: clientSecret, endpoints, ...row }) => ({
      ...row,
      clientId,
      clientSecret,
      endpoints: JSON.parse(endpoints) as ProviderEndpoints,
    }));
  }
}

function subjectOf(name: string): string {
  return `sign-in-providers/${name}`;
}

function audited({ issuer, clientId, role }: NewStoredProvider) {
  return { issuer, clientId, role };
}
