import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { DirectoryRules } from "../../../../generated/gateway/types.ts";
import type { SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import { type Columns, fromRows, json, toSql } from "../../../core/storage/columns.ts";
import { type Actor, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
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
  readonly rules: DirectoryRules;
  /** Null if its directory cannot use SCIM. */
  readonly scimTokenHash: string | null;
  readonly version: number;
}

const SETTINGS: Columns<Omit<StoredProvider, "version" | "rules" | "scimTokenHash">> = {
  name: "name",
  company: "company",
  issuer: "issuer",
  clientId: "client_id",
  clientSecret: "client_secret",
  role: "role",
  endpoints: json("endpoints"),
};
const COLUMNS: Columns<StoredProvider> = { ...SETTINGS, rules: json("rules"), scimTokenHash: "scim_token_hash", version: "version" };

const MINUTE_MS = 60_000;

/** Returns the time after which a sign-in at a provider ends, in ms. */
export function maxAgeOf({ rules }: StoredProvider): number {
  return rules.maxAgeMinutes === undefined ? LIMITS.singleSignOnAge : rules.maxAgeMinutes * MINUTE_MS;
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

  /** Lists the tenants that may have a provider. */
  tenants(): Promise<string[]> {
    return this.#storage.tenantsWhere("SELECT 1 FROM sign_in_providers");
  }

  /** Lists providers by name. */
  list(tenantId: string): Promise<StoredProvider[]> {
    return this.#query(tenantId, "SELECT * FROM sign_in_providers ORDER BY name", []);
  }

  /** Decrypts the secret of a provider. @throws SealedSecretError */
  secretOf(tenantId: string, { name, clientSecret }: StoredProvider): Promise<string> {
    return this.#secrets.open({ tenantId, name: providerSubject(name) }, clientSecret);
  }

  /**
   * Creates or replaces a provider.
   *
   * @param existing the provider that is replaced; null if there is none
   */
  async write(tenantId: string, provider: NewStoredProvider, secret: string, existing: StoredProvider | null, actor: Actor): Promise<void> {
    const { name } = provider;
    const clientSecret = await this.#secrets.seal({ tenantId, name: providerSubject(name) }, secret);
    const { names, placeholders, assignments, values } = toSql(SETTINGS, { ...provider, clientSecret });
    const statement =
      existing === null
        ? { sql: `INSERT INTO sign_in_providers (${names}) VALUES (${placeholders})`, params: values }
        : { sql: `UPDATE sign_in_providers SET ${assignments}, version = version + 1 WHERE name = ?`, params: [...values, name] };
    const entry = journalEntry(actor, {
      type: existing === null ? "sign_in_provider.created" : "sign_in_provider.changed",
      subject: providerSubject(name),
      data: {},
      before: existing === null ? null : audited(existing),
      after: audited(provider),
    });
    await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry]);
  }

  /** Stores the rules and the SCIM token of a provider's directory. */
  async writeDirectory(tenantId: string, before: StoredProvider, after: StoredProvider, actor: Actor): Promise<void> {
    const { name, rules, scimTokenHash } = after;
    const sql = "UPDATE sign_in_providers SET rules = ?, scim_token_hash = ?, version = version + 1 WHERE name = ?";
    const isReplaced = before.scimTokenHash !== null && scimTokenHash !== before.scimTokenHash;
    const change = {
      before: { ...before.rules, scimToken: before.scimTokenHash && "set" },
      after: { ...rules, scimToken: scimTokenHash && (isReplaced ? "replaced" : "set") },
    };
    const entry = journalEntry(actor, { type: "sign_in_provider.changed", subject: providerSubject(name), data: {}, ...change });
    await this.#storage.transact({ kind: "registry", tenantId }, [{ sql, params: [JSON.stringify(rules), scimTokenHash, name] }, entry]);
  }

  /** @param further statements of the same transaction */
  async delete(tenantId: string, provider: StoredProvider, actor: Actor, further: readonly Statement[]): Promise<void> {
    const { name } = provider;
    const statement = { sql: "DELETE FROM sign_in_providers WHERE name = ?", params: [name] };
    const change = { before: audited(provider), after: null };
    const entry = journalEntry(actor, { type: "sign_in_provider.deleted", subject: providerSubject(name), data: {}, ...change });
    await this.#storage.transact({ kind: "registry", tenantId }, [statement, entry, ...further]);
  }

  async #query(tenantId: string, sql: string, params: readonly SqlValue[]): Promise<StoredProvider[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

function providerSubject(name: string): string {
  return `sign-in-providers/${name}`;
}

function audited({ issuer, clientId, role }: NewStoredProvider) {
  return { issuer, clientId, role };
}
