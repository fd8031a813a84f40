import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type * as rest from "../../../../generated/gateway/operations.ts";
import type { ApiKey } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import { isAddressRange } from "../../../../packages/network/address-ranges.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { listed, pageNewestFirst } from "../../../core/request/paging.ts";
import { checkPreconditions, created, found, retryOnConflict, versioned } from "../../../core/request/resource.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { isoTime } from "../../../core/util/text.ts";
import { ACCESS_ENDS, type OpenAccess } from "../access/open-access.ts";
import type { ApiKeyDirectory } from "./api-key-directory.ts";
import type { ApiKeyStore, KeySettings, StoredKey } from "./api-key-store.ts";
import type { KeyFiles } from "./key-files.ts";
import { newKeyId, newKeyText } from "./key-text.ts";

export interface ApiKeysOptions extends Pick<ModuleContext, "now"> {
  store: ApiKeyStore;
  files: KeyFiles;
  directory: ApiKeyDirectory;
  access: OpenAccess;
  /** Runs changes of the members and roles of a tenant one after the other, so that no key is added while its owner is removed. */
  changes: Queue;
}

const MINUTE_MS = 60_000;

/** REST endpoints of API keys. */
export class ApiKeysOperations implements rest.ApiKeysOperations<Call> {
  readonly #options: ApiKeysOptions;

  constructor(options: ApiKeysOptions) {
    this.#options = options;
  }

  async list(page: rest.ApiKeysListInput, { membership }: Call) {
    const owner = membership.may("member:write") ? null : membership.userId;
    return listed(
      await pageNewestFirst(page, (before, limit) => this.#options.store.list(membership.tenantId, owner, before, limit)),
      toView,
    );
  }

  async create({ body }: rest.ApiKeysCreateInput, call: Call) {
    const { store, files, changes, now } = this.#options;
    const { tenantId, userId } = call.membership;
    const { name, permissions, allowedAddresses = [], expiresAt } = body;
    const settings = this.#checked({ name, permissions, allowedAddresses, expiresAt: parseTime(expiresAt) }, body, call);
    const id = newKeyId();
    const key = newKeyText(id);
    const fresh = { previousHash: null, previousExpiresAt: null, lastUsedAt: null, createdBy: userId, createdAt: now(), version: 1 };
    const stored = { id, ...settings, ...fresh, hash: await files.hash(key) };
    await files.add(id, tenantId);
    try {
      await changes.run(tenantId, () => store.insert(tenantId, stored, LIMITS.apiKeys, call.actor));
    } catch (error) {
      await files.remove(id);
      if (!isConditionFailure(error)) throw error;
      throw new GatewayError("CONFLICT", `You have ${LIMITS.apiKeys} API keys already. Delete one first.`);
    }
    return created(`api-keys/${id}`, 1, { ...toView(stored), key });
  }

  async read({ apiKeyId }: rest.ApiKeysReadInput, call: Call) {
    const key = await this.#find(apiKeyId, call);
    return versioned(key.version, toView(key));
  }

  update({ apiKeyId, body, ...preconditions }: rest.ApiKeysUpdateInput, call: Call) {
    return retryOnConflict(async () => {
      const key = await this.#findOwn(apiKeyId, call);
      checkPreconditions(preconditions, key.version, "API key");
      const { name = key.name, permissions = key.permissions, allowedAddresses = key.allowedAddresses } = body;
      const expiresAt = body.expiresAt === undefined ? key.expiresAt : parseTime(body.expiresAt);
      const settings = this.#checked({ name, permissions, allowedAddresses, expiresAt }, body, call);
      await this.#options.store.update(call.membership.tenantId, key, settings, call.actor);
      this.#closeEarlier(key);
      return versioned(key.version + 1, toView({ ...key, ...settings }));
    });
  }

  delete({ apiKeyId, ...preconditions }: rest.ApiKeysDeleteInput, call: Call) {
    return retryOnConflict(async () => {
      const { store, files, directory, access } = this.#options;
      const key = await this.#find(apiKeyId, call);
      checkPreconditions(preconditions, key.version, "API key");
      await store.delete(call.membership.tenantId, key, call.actor);
      directory.forget(key.id);
      access.end((held) => held.key?.id === key.id, ACCESS_ENDS.keyRevoked);
      await files.remove(key.id);
      return { status: 204 } as const;
    });
  }

  rotate({ apiKeyId, body }: rest.ApiKeysRotateInput, call: Call) {
    return retryOnConflict(async () => {
      const { store, files, now } = this.#options;
      const key = await this.#findOwn(apiKeyId, call);
      const text = newKeyText(key.id);
      const previousExpiresAt = body.overlapMinutes === 0 ? null : now() + body.overlapMinutes * MINUTE_MS;
      await store.rotate(call.membership.tenantId, key, await files.hash(text), previousExpiresAt, call.actor);
      this.#closeEarlier(key);
      return { status: 200, body: { ...toView({ ...key, previousExpiresAt }), key: text } } as const;
    });
  }

  /** Closes the connections of a key that was changed. Their clients reconnect under the new rules. */
  #closeEarlier({ id, version }: StoredKey): void {
    const { directory, access } = this.#options;
    directory.forget(id);
    access.end(({ key }) => key?.id === id && key.version <= version, ACCESS_ENDS.changed);
  }

  /** Finds a key that the caller may see. */
  async #find(id: string, { membership }: Call): Promise<StoredKey> {
    const key = await this.#options.store.read(membership.tenantId, id);
    return found(key?.createdBy === membership.userId || membership.may("member:write") ? key : null, "API key");
  }

  /** Finds a key of the caller. Nobody else may change a key, because it acts for its owner. */
  async #findOwn(id: string, call: Call): Promise<StoredKey> {
    const key = await this.#find(id, call);
    if (key.createdBy !== call.membership.userId)
      throw new GatewayError("FORBIDDEN", "The API key belongs to another user. You can only delete it.");
    return key;
  }

  /**
   * Checks the settings that a request contains.
   *
   * @throws GatewayError INVALID_MESSAGE, FORBIDDEN
   */
  #checked(settings: KeySettings, given: Partial<Record<keyof KeySettings, unknown>>, { membership }: Call): KeySettings {
    const { permissions, allowedAddresses, expiresAt } = settings;
    if (given.permissions !== undefined) for (const permission of permissions) requirePermission(membership, permission);
    const wrong = allowedAddresses.findIndex((range) => !isAddressRange(range));
    if (wrong !== -1) throw invalidField(`/allowedAddresses/${wrong}`, "must be an IP address or a range in CIDR notation");
    if (given.expiresAt !== undefined && expiresAt !== null && !(expiresAt > this.#options.now()))
      throw invalidField("/expiresAt", "must be in the future");
    return { ...settings, permissions: [...new Set(permissions)] };
  }
}

function toView(key: Omit<StoredKey, "number">): ApiKey {
  const { id, name, permissions, allowedAddresses, createdBy, createdAt } = key;
  return {
    id,
    name,
    permissions: [...permissions],
    ...(allowedAddresses.length === 0 ? {} : { allowedAddresses: [...allowedAddresses] }),
    ...(key.expiresAt === null ? {} : { expiresAt: isoTime(key.expiresAt) }),
    ...(key.previousExpiresAt === null ? {} : { previousExpiresAt: isoTime(key.previousExpiresAt) }),
    ...(key.lastUsedAt === null ? {} : { lastUsedAt: isoTime(key.lastUsedAt) }),
    createdBy,
    createdAt: isoTime(createdAt),
  };
}

function parseTime(text: string | null | undefined): number | null {
  return text == null ? null : Date.parse(text);
}
