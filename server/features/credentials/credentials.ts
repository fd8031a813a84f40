import { randomUUID } from "node:crypto";
import type { Entry } from "#concordance-client";
import type { ModuleContext } from "../../core/modules/module.ts";
import { isWriteConflict, retryOnConflict } from "../../core/request/resource.ts";
import type { SealedRecords, SecretOwner } from "../../core/util/sealed-record.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { credentialsNamespace, credentialUsesNamespace } from "../settings/namespaces.ts";

/** A credential without its value. */
export interface CredentialRecord {
  readonly name: string;
  /** Changes with the value, but not if the value is encrypted again. */
  readonly revision: string;
  /** ISO 8601. */
  readonly updatedAt: string;
  readonly updatedBy: string;
  /** Unix milliseconds; null if it was never used. */
  readonly lastUsedAt: number | null;
}

/** Value of an entry in the configuration store. */
interface StoredCredential extends Pick<CredentialRecord, "revision" | "updatedAt" | "updatedBy"> {
  readonly sealed: string;
}

/** A change, and who makes it. */
export interface CredentialChange {
  readonly userId: string;
  /** See `storeActor`. */
  readonly actor: string;
  /**
   * Checks the current credential; null if there is none. Called again if it was changed meanwhile.
   *
   * @throws GatewayError if it must not be changed
   */
  readonly check: (current: CredentialRecord | null) => void;
}

export interface CredentialsOptions extends Pick<ModuleContext, "secrets" | "logger" | "now"> {
  readonly store: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
}

/** Time between two writes of the last use, in ms. */
export const USE_INTERVAL_MS = 300_000;
/** Actor recorded in the store for changes that no user makes. */
const GATEWAY_ACTOR = "gateway";

/** Credentials of tenants. They are stored encrypted in the configuration store. */
export class Credentials {
  readonly #options: CredentialsOptions;
  /** Times of the last recorded uses, by namespace and name. */
  readonly #uses = new Map<string, number>();

  constructor(options: CredentialsOptions) {
    this.#options = options;
  }

  /**
   * Returns the value of a credential for whatever uses it; null if the tenant has none with this name.
   *
   * @throws GatewayError CONFIG_UNAVAILABLE
   * @throws SealedSecretError if it cannot be decrypted
   */
  async find(tenantId: string, name: string): Promise<string | null> {
    // Most gateways in development have no credentials, and never start the store.
    if (!(await this.#options.store.mayHaveEntries())) return null;
    const tenant = await this.#options.store.tenant(tenantId);
    // During an outage of the store, agents start with what is known.
    const { entry } = await tenant.read(credentialsNamespace(tenantId), name);
    if (entry === null) return null;
    const value = await this.#options.secrets.open(secretOwner(tenantId, name), storedIn(entry).sealed);
    this.#recordUse(tenantId, name);
    return value;
  }

  /** Returns the credentials for their encryption with another key. @throws GatewayError CONFIG_UNAVAILABLE */
  readonly sealedRecords: SealedRecords = async (tenantId) => {
    if (!(await this.#options.store.mayHaveEntries())) return [];
    const tenant = await this.#options.store.tenant(tenantId);
    const namespace = credentialsNamespace(tenantId);
    const { entries } = await tenant.contents(namespace);
    return entries.map((entry) => ({
      owner: secretOwner(tenantId, entry.key),
      sealed: storedIn(entry).sealed,
      replace: async (sealed) => {
        try {
          await tenant.set(namespace, entry.key, { ...storedIn(entry), sealed }, { cas: entry.version, actor: GATEWAY_ACTOR });
          return true;
        } catch (error) {
          if (isWriteConflict(error)) return false;
          throw error;
        }
      },
    }));
  };

  /** Reads a credential; null if it does not exist. @throws GatewayError CONFIG_UNAVAILABLE */
  async read(tenantId: string, name: string): Promise<CredentialRecord | null> {
    return (await this.#read(tenantId, name))?.record ?? null;
  }

  /** Lists credentials by name. @throws GatewayError CONFIG_UNAVAILABLE, INVALID_MESSAGE for an invalid cursor */
  async list(
    tenantId: string,
    limit: number,
    cursor: string | undefined,
  ): Promise<{ items: CredentialRecord[]; nextCursor: string | null }> {
    const tenant = await this.#options.store.tenant(tenantId);
    const { items, nextCursor } = await tenant.list(credentialsNamespace(tenantId), { limit, cursor });
    const namespace = credentialUsesNamespace(tenantId);
    const uses = items.length === 0 ? [] : await tenant.readNow(items.map(({ key }) => ({ namespace, key })));
    return { items: items.map((entry, index) => toRecord(entry, uses[index] ?? null)), nextCursor };
  }

  /** Creates or replaces a credential. Returns whether it is new. @throws GatewayError CONFIG_UNAVAILABLE, and those of `check` */
  async write(
    tenantId: string,
    name: string,
    value: string,
    change: CredentialChange,
  ): Promise<{ record: CredentialRecord; isNew: boolean }> {
    const { now, secrets, store } = this.#options;
    const stored: StoredCredential = {
      sealed: await secrets.seal(secretOwner(tenantId, name), value),
      revision: randomUUID(),
      updatedAt: new Date(now()).toISOString(),
      updatedBy: change.userId,
    };
    const tenant = await store.tenant(tenantId);
    const before = await this.#change(tenantId, name, change, async (current) => {
      const cas = current?.version ?? 0;
      await tenant.set(credentialsNamespace(tenantId), name, stored, { cas, actor: change.actor });
    });
    return { record: { name, ...stored, lastUsedAt: before?.record.lastUsedAt ?? null }, isNew: before === null };
  }

  /** Deletes a credential. @throws GatewayError CONFIG_UNAVAILABLE, and those of `check`, which has to reject a missing one */
  async delete(tenantId: string, name: string, change: CredentialChange): Promise<void> {
    const tenant = await this.#options.store.tenant(tenantId);
    await this.#change(tenantId, name, change, async (current) => {
      const credential = { op: "delete", namespace: credentialsNamespace(tenantId), key: name, cas: current?.version ?? 0 } as const;
      await tenant.batch([credential, { op: "delete", namespace: credentialUsesNamespace(tenantId), key: name }], change.actor);
    });
    this.#uses.delete(useId(tenantId, name));
  }

  /** Changes the current version of a credential. Returns that version. */
  #change(
    tenantId: string,
    name: string,
    { check }: CredentialChange,
    write: (current: Versioned | null) => Promise<void>,
  ): Promise<Versioned | null> {
    return retryOnConflict(async () => {
      const current = await this.#read(tenantId, name);
      check(current?.record ?? null);
      await write(current);
      return current;
    });
  }

  async #read(tenantId: string, name: string): Promise<Versioned | null> {
    const tenant = await this.#options.store.tenant(tenantId);
    const [entry = null, use = null] = await tenant.readNow([
      { namespace: credentialsNamespace(tenantId), key: name },
      { namespace: credentialUsesNamespace(tenantId), key: name },
    ]);
    return entry === null ? null : { version: entry.version, record: toRecord(entry, use) };
  }

  /** Records a use in the background. */
  #recordUse(tenantId: string, name: string): void {
    const { now, store, logger } = this.#options;
    const id = useId(tenantId, name);
    const time = now();
    if (time - (this.#uses.get(id) ?? 0) < USE_INTERVAL_MS) return;
    this.#uses.set(id, time);
    store
      .tenant(tenantId)
      .then((tenant) => tenant.set(credentialUsesNamespace(tenantId), name, time, { actor: GATEWAY_ACTOR }))
      .catch((error: unknown) => logger.warn({ tenantId, error }, "failed to record the use of a credential"));
  }
}

interface Versioned {
  /** Version of the entry in the store. */
  readonly version: number;
  readonly record: CredentialRecord;
}

/** Returns the owner by which a credential is encrypted. */
function secretOwner(tenantId: string, name: string): SecretOwner {
  return { tenantId, name: `credentials/${name}` };
}

/** Only this folder writes these entries, so the value is valid. */
function storedIn({ value }: Pick<Entry, "value">): StoredCredential {
  return value as StoredCredential;
}

function toRecord(entry: Entry, use: Entry | null): CredentialRecord {
  const { sealed: _, ...shown } = storedIn(entry);
  return { name: entry.key, ...shown, lastUsedAt: use === null ? null : (use.value as number) };
}

function useId(tenantId: string, name: string): string {
  return `${credentialUsesNamespace(tenantId)}/${name}`;
}
