import { LRUCache } from "lru-cache";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { AddressRanges } from "../../../../packages/network/address-ranges.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { APPLICATION_KEY, CredentialAccess, type KeyAccess } from "../../../core/request/membership.ts";
import { isSameSecret } from "../../../core/security/tokens.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import type { Signer } from "../../../files/uploads/file-links.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import type { Authenticated } from "../access/open-access.ts";
import { AttemptLimiter } from "../auth/attempt-limiter.ts";
import type { KeyAuthenticator } from "../auth/authenticator.ts";
import { authFailed } from "../auth/token-claims.ts";
import type { MemberDirectory } from "../members/member-directory.ts";
import type { ApiKeyStore, StoredKey } from "./api-key-store.ts";
import type { KeyFiles } from "./key-files.ts";
import { keyIdOf } from "./key-text.ts";

export interface ApiKeyDirectoryOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  store: ApiKeyStore;
  files: KeyFiles;
  members: Pick<MemberDirectory, "membership" | "current">;
  sessions: Pick<SessionDirectory, "openTenant" | "hasTenant">;
  /** The gateways on which failed attempts count together. */
  gateways?: Gateways;
}

/** Time between two writes of `lastUsedAt`, in ms. */
const USE_INTERVAL_MS = 300_000;

/** An API key in memory. */
interface KnownKey {
  readonly tenantId: string;
  readonly stored: StoredKey;
  readonly access: KeyAccess & { permissions: ReadonlySet<Permission> };
  /** Null if the key can be used from everywhere. */
  readonly addresses: AddressRanges | null;
  /** Time of the last recorded use in Unix milliseconds. */
  recordedUse: number;
}

/** Authenticates API keys. Keys in use are in memory, so that a request with a key reads and writes no file. */
export class ApiKeyDirectory implements KeyAuthenticator {
  readonly #options: ApiKeyDirectoryOptions;
  /** By ID. */
  readonly #known = new LRUCache<string, Promise<KnownKey>>({ max: LIMITS.tokenCacheSize });
  readonly #attempts: AttemptLimiter;

  constructor(options: ApiKeyDirectoryOptions) {
    this.#options = options;
    this.#attempts = new AttemptLimiter(() => performance.now(), options.gateways, "api-keys");
  }

  authenticate(token: string, address: string): Promise<Authenticated> | null {
    const id = keyIdOf(token);
    if (id === null) return null;
    return this.#attempts.run(address, () => this.#authenticate(id, token, address));
  }

  /** Returns the current permissions of the member or API key that has signed a link; none if the member or the key is gone. */
  async permissionsOf(signer: Signer): Promise<readonly Permission[]> {
    return (await this.accessOf(signer))?.membership.identity.permissions ?? [];
  }

  /** Returns the current access of the member or API key that has signed a token; null if the member or the key is gone. */
  async accessOf({ tenantId, userId, keyId }: Signer): Promise<Authenticated | null> {
    const { storage, store, members, now } = this.#options;
    // Opening a tenant creates it, and its folder may have been removed.
    const member = storage.hasRegistry(tenantId) ? await members.current(tenantId, userId) : null;
    if (member === null) return null;
    // An application can sign no link. A call that its scopes have admitted continues like that of any token.
    if (keyId === null || keyId === APPLICATION_KEY) return { membership: member, expiresAt: null };
    const stored = await store.read(tenantId, keyId);
    if (stored === null || (stored.expiresAt !== null && stored.expiresAt <= now())) return null;
    const key = { id: keyId, version: stored.version, permissions: new Set(stored.permissions) };
    return { membership: new CredentialAccess(member, { key }), expiresAt: stored.expiresAt };
  }

  /** Forgets a key that was changed or deleted. Whoever still uses the earlier version loses all permissions. */
  forget(id: string): void {
    const known = this.#known.get(id);
    this.#known.delete(id);
    known?.then(revoke, () => undefined);
  }

  /** Forgets the keys of a removed member; without a user, all keys of the tenant. */
  async forgetOwner(tenantId: string, userId?: string): Promise<void> {
    // A copy, because each use of a key reorders the cache.
    for (const [id, reading] of [...this.#known]) {
      const known = await reading.catch(() => null);
      if (known?.tenantId === tenantId && (userId === undefined || known.stored.createdBy === userId)) this.forget(id);
    }
  }

  async #authenticate(id: string, text: string, address: string): Promise<Authenticated> {
    const { files, members, now } = this.#options;
    const reading = this.#read(id);
    const known = await reading;
    const { tenantId, stored, access, addresses } = known;
    const expiresAt = expiryOf(stored, await files.hash(text), now());
    if (addresses !== null && !addresses.includes(address)) {
      throw new GatewayError("FORBIDDEN", `The API key cannot be used from ${address || "an unknown address"}.`);
    }
    const member = await members.membership({ tenantId, userId: stored.createdBy, email: "", expiresAt: null });
    // The key was changed or deleted in the meantime.
    if (this.#known.get(id) !== reading) return this.#authenticate(id, text, address);
    this.#recordUse(known);
    return { membership: new CredentialAccess(member, { key: access }), expiresAt };
  }

  #read(id: string): Promise<KnownKey> {
    const known = this.#known.get(id) ?? this.#load(id);
    this.#known.set(id, known);
    return known;
  }

  #load(id: string): Promise<KnownKey> {
    const loading = this.#readStored(id);
    loading.catch(() => {
      if (this.#known.get(id) === loading) this.#known.delete(id);
    });
    return loading;
  }

  async #readStored(id: string): Promise<KnownKey> {
    const { store, files, sessions } = this.#options;
    const tenantId = await files.tenantOf(id);
    // Opening a tenant creates it, and its files may have been removed.
    if (tenantId === null || !(await sessions.hasTenant(tenantId))) throw invalidKey();
    await sessions.openTenant(tenantId);
    const stored = await store.read(tenantId, id);
    if (stored === null) throw invalidKey();
    return {
      tenantId,
      stored,
      access: { id, version: stored.version, permissions: new Set(stored.permissions) },
      addresses: stored.allowedAddresses.length === 0 ? null : new AddressRanges(stored.allowedAddresses),
      recordedUse: stored.lastUsedAt ?? 0,
    };
  }

  /** Stores the time of a use in the background, unless one was stored recently. */
  #recordUse(known: KnownKey): void {
    const { store, now, logger } = this.#options;
    const { tenantId, stored } = known;
    if (now() - known.recordedUse < USE_INTERVAL_MS) return;
    known.recordedUse = now();
    store.used(tenantId, stored.id, known.recordedUse).catch((error: unknown) => {
      logger.warn({ tenantId, error }, "failed to store the use of an API key");
    });
  }
}

/**
 * Returns the time at which the bearer of a secret loses access; null if there is none.
 *
 * @param hash hash of the secret
 * @throws GatewayError AUTH_FAILED if the secret is wrong or has expired
 */
function expiryOf(key: StoredKey, hash: string, now: number): number | null {
  if (!isSecretOf(key, hash)) throw invalidKey();
  const { previousExpiresAt, expiresAt } = key;
  const isPrevious = !isSameSecret(hash, key.hash);
  const ends = [expiresAt, isPrevious ? previousExpiresAt : null].filter((end) => end !== null);
  const end = ends.length === 0 ? null : Math.min(...ends);
  if (end !== null && end <= now) throw authFailed("The API key has expired.");
  return end;
}

/** Whether a hash is that of the key's secret, or of the one before the last rotation. */
function isSecretOf({ hash: current, previousHash }: StoredKey, hash: string): boolean {
  return isSameSecret(hash, current) || (previousHash !== null && isSameSecret(hash, previousHash));
}

function invalidKey(): GatewayError {
  return authFailed("The API key is not valid.");
}

function revoke({ access }: KnownKey): void {
  access.permissions = new Set();
}
