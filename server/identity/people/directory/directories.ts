import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { found } from "../../../core/request/resource.ts";
import { hashOfToken, isSameSecret } from "../../../core/security/tokens.ts";
import type { Actor } from "../../../core/storage/journal-entry.ts";
import type { Queue } from "../../../core/util/queues.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import { AttemptLimiter } from "../auth/attempt-limiter.ts";
import type { ProviderStore, StoredProvider } from "../providers/provider-store.ts";
import type { Directory } from "./directory-members.ts";
import { DirectoryStore } from "./directory-store.ts";

export interface DirectoriesOptions extends Pick<ModuleContext, "storage" | "gate" | "gateways"> {
  readonly store: Pick<ProviderStore, "read">;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isStored" | "isActive">;
  /** Runs changes of the members and roles of a tenant one after the other. */
  readonly changes: Queue;
}

/** Source of a request, without the name of its actor. */
type Source = Omit<Actor, "actor">;

const UNKNOWN_SOURCE: Source = { address: null, correlationId: null };

/** Finds the directories of all tenants by the IDs of their providers. */
export class Directories {
  readonly #options: DirectoriesOptions;
  readonly #attempts: AttemptLimiter;

  constructor(options: DirectoriesOptions) {
    this.#options = options;
    this.#attempts = new AttemptLimiter(() => performance.now(), options.gateways, "scim");
  }

  /** Returns null if there is no such provider. */
  async find(providerId: string, source = UNKNOWN_SOURCE): Promise<Directory | null> {
    const { sessions, store } = this.#options;
    const end = providerId.lastIndexOf(".");
    const tenantId = providerId.slice(0, Math.max(end, 0));
    // Opening a tenant creates it.
    if (!(await sessions.isStored(tenantId))) return null;
    if (sessions.isActive(tenantId)) await sessions.openTenant(tenantId);
    const provider = await store.read(tenantId, providerId.slice(end + 1));
    return provider === null ? null : this.of(tenantId, provider, { ...source, actor: `directory:${provider.name}` });
  }

  of(tenantId: string, provider: StoredProvider, actor: Actor): Directory {
    return { tenantId, provider, store: new DirectoryStore(this.#options.storage, tenantId, provider.name), actor };
  }

  /** Finds the directory that sends a SCIM request. @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, TENANT_SUSPENDED, TENANT_ARCHIVED */
  authenticate(providerId: string, token: string, source: Source & { readonly address: string }): Promise<Directory> {
    return this.#attempts.run(source.address, () => this.#verify(providerId, token, source));
  }

  async #verify(providerId: string, token: string, source: Source): Promise<Directory> {
    await this.#options.gateways.sync();
    const directory = await this.find(providerId, source);
    const expected = directory?.provider.scimTokenHash ?? null;
    if (directory === null || expected === null || !isSameSecret(hashOfToken(token), expected)) {
      throw new GatewayError("AUTH_FAILED", "The token does not belong to this URL. An owner of the tenant can create a new one.");
    }
    this.#options.gate.check(directory.tenantId);
    return directory;
  }

  /** Runs a change after the earlier changes of the tenant's members, with the rules of that time. @throws GatewayError NOT_FOUND */
  change<Result>({ tenantId, provider, actor }: Directory, run: (directory: Directory) => Promise<Result>): Promise<Result> {
    return this.#options.changes.run(tenantId, async () => {
      const current = found(await this.#options.store.read(tenantId, provider.name), "sign-in provider");
      return run(this.of(tenantId, current, actor));
    });
  }
}
