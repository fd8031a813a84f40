import type { EntryPage, OperationResult } from "#concordance-client";
import type {
  ConfigBatchReceived,
  ConfigDeleteReceived,
  ConfigGetReceived,
  ConfigListReceived,
  ConfigMethods,
  ConfigSetReceived,
  ConfigSubscribeReceived,
  ConfigUnsubscribeReceived,
} from "../../../generated/gateway/method-handlers.ts";
import type { ConfigPage } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { SessionFinder } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { Restriction } from "../../sessions/log/broadcaster.ts";
import type { ConfigCaller, ConfigSubscriber } from "./config-caller.ts";
import { storeActor } from "./config-caller.ts";
import { noEntry } from "./config-errors.ts";
import type { ConfigStore } from "./config-store.ts";
import { clearDocument } from "./entry-documents.ts";
import { sessionNamespace } from "./namespaces.ts";
import { hasProject, noProject, type Write, type WrittenProject, writeBesideProjects } from "./projects/project-checks.ts";
import { type Access, type ConfigTarget, locate, mustBeWritable, type ResolvedScope } from "./scopes.ts";
import { SubscriptionRegister } from "./subscriptions/subscription-register.ts";
import type { TenantConfiguration } from "./tenant-configuration.ts";
import { requireSetting } from "./values/known-settings.ts";

export interface ConfigurationServiceOptions extends Pick<ModuleContext, "logger"> {
  readonly store: ConfigStore;
  readonly sessions: SessionFinder<unknown>;
}

/** Actor recorded when the gateway removes entries of a deleted resource. */
export const GATEWAY_ACTOR = "gateway";

/** Handles `config/*`: reads, writes and subscriptions in the scopes of the caller. */
export class ConfigurationService implements ConfigMethods<ConfigCaller> {
  readonly #options: ConfigurationServiceOptions;
  readonly #register = new SubscriptionRegister();
  #startingDeferred: Promise<void> | undefined;

  constructor(options: ConfigurationServiceOptions) {
    this.#options = options;
  }

  async get(params: ConfigGetReceived, { membership }: ConfigCaller) {
    const { namespace } = await this.#find(params, membership, "read");
    const tenant = await this.#options.store.tenant(membership.tenantId);
    const { entry, isStale } = await tenant.read(namespace, params.key);
    if (entry === null) throw noEntry();
    const { value, version } = entry;
    return isStale ? { value, version, stale: true } : { value, version };
  }

  async set(params: ConfigSetReceived, { membership }: ConfigCaller) {
    const { key, value, cas, expiresAt } = params;
    mustBeWritable(params, key);
    const { namespace, target } = await this.#find(params, membership, "write");
    requireSetting(membership, { namespace, key, value });
    const tenant = await this.#options.store.tenant(membership.tenantId);
    if (target.projectId !== undefined) {
      const write = { op: "set", namespace, key, value, ...omitUndefined({ cas, expiresAt }) } as const;
      const { version = 0 } = await this.#writeToProject(tenant, target.projectId, write, membership);
      return { version };
    }
    const { version } = await tenant.set(namespace, key, value, { cas, expiresAt, actor: storeActor(membership) });
    return { version };
  }

  async delete(params: ConfigDeleteReceived, { membership }: ConfigCaller) {
    const { key, cas } = params;
    mustBeWritable(params, key);
    const { namespace, target } = await this.#find(params, membership, "write");
    const tenant = await this.#options.store.tenant(membership.tenantId);
    if (target.projectId !== undefined) {
      const write = { op: "delete", namespace, key, ...omitUndefined({ cas }) } as const;
      const { deleted = false } = await this.#writeToProject(tenant, target.projectId, write, membership);
      return { deleted };
    }
    const { deleted } = await tenant.delete(namespace, key, { cas, actor: storeActor(membership) });
    return { deleted };
  }

  async list(params: ConfigListReceived, { membership }: ConfigCaller): Promise<ConfigPage> {
    const { prefix, limit, cursor } = params;
    const { namespace } = await this.#find(params, membership, "read");
    if (cursor === undefined && !(await this.#options.store.mayHaveEntries())) return { items: [], revision: 0 };
    const tenant = await this.#options.store.tenant(membership.tenantId);
    const { items, revision, nextCursor } = await tenant.list(namespace, { prefix, limit, ...(cursor === undefined ? {} : { cursor }) });
    const page = { items: items.map(({ key, value, version }) => ({ key, value, version })), revision };
    return nextCursor === null ? page : { ...page, nextCursor };
  }

  async batch({ operations }: ConfigBatchReceived, { membership }: ConfigCaller) {
    const steps: Write[] = [];
    const projects = new Map<string, WrittenProject>();
    for (const [index, operation] of operations.entries()) {
      const at = `/operations/${index}`;
      mustBeWritable(operation, operation.key, at);
      const { namespace, target } = await this.#find(operation, membership, "write", at);
      const id = target.projectId;
      if (id !== undefined && !projects.has(id)) projects.set(id, { id, at });
      const { op, key, cas } = operation;
      if (op !== "delete") requireSetting(membership, { namespace, key, value: operation.value });
      if (op === "delete") steps.push({ op, namespace, key, ...omitUndefined({ cas }) });
      else steps.push({ op, namespace, key, value: operation.value, ...omitUndefined({ cas, expiresAt: operation.expiresAt }) });
    }
    const { tenantId } = membership;
    const tenant = await this.#options.store.tenant(tenantId);
    const actor = storeActor(membership);
    const results =
      projects.size === 0
        ? (await tenant.batch(steps, actor)).results
        : await writeBesideProjects(tenant, tenantId, [...projects.values()], steps, actor);
    return { versions: results.map(({ version }) => version) };
  }

  async subscribe(params: ConfigSubscribeReceived, caller: ConfigCaller) {
    const resolved = await this.#find(params, caller.membership, "read");
    const { store } = this.#options;
    // Each page of the console subscribes, which must not start a process for a store without entries.
    const revision =
      !params.since && !(await store.mayHaveEntries())
        ? this.#defer(resolved, caller)
        : await this.#register.subscribe((await store.tenant(caller.membership.tenantId)).subscriptions, resolved, caller, params.since);
    return revision === null ? { subscribed: false } : { subscribed: true, revision };
  }

  async unsubscribe(params: ConfigUnsubscribeReceived, { membership, subscriber }: ConfigCaller) {
    // Unsubscribing also works if the session or project was deleted meanwhile.
    const resolved = locate(params, membership, "read");
    if (!this.#register.unsubscribe(subscriber, resolved.namespace)) await this.#mustExist(resolved, membership, "");
    return { subscribed: false };
  }

  /** Ends all subscriptions of a closed connection. */
  leave(subscriber: ConfigSubscriber): void {
    this.#register.leave(subscriber);
  }

  /** Ends the subscriptions to a session's entries of those who cannot see it any longer. */
  restrict({ tenantId, sessionId, readers }: Restriction): void {
    this.#register.restrict(sessionNamespace(tenantId, sessionId), readers);
  }

  /** Gives a fork the entries of its original. Returns false if that fails, because sessions work without the store. */
  async copySession(tenantId: string, sessionId: string, forkId: string): Promise<boolean> {
    const { store, logger } = this.#options;
    try {
      if (!(await store.mayHaveEntries())) return true;
      const tenant = await store.tenant(tenantId);
      let cursor: string | null = null;
      do {
        const page: EntryPage = await tenant.list(sessionNamespace(tenantId, sessionId), cursor === null ? {} : { cursor });
        for (const { key, value, expiresAt } of page.items) {
          await tenant.set(sessionNamespace(tenantId, forkId), key, value, { expiresAt: expiresAt ?? undefined, actor: GATEWAY_ACTOR });
        }
        cursor = page.nextCursor;
      } while (cursor !== null);
      return true;
    } catch (error) {
      logger.warn({ tenantId, sessionId, error }, "copying the configuration of a session failed");
      return false;
    }
  }

  /** Removes the entries of a deleted session if the store is available. Never rejects. */
  async forgetSession(tenantId: string, sessionId: string): Promise<void> {
    const { store, logger } = this.#options;
    try {
      if (!(await store.mayHaveEntries())) return;
      const tenant = await store.tenant(tenantId);
      await clearDocument(tenant, sessionNamespace(tenantId, sessionId), GATEWAY_ACTOR);
    } catch (error) {
      logger.warn({ tenantId, sessionId, error }, "failed to remove the configuration of a deleted session");
    }
  }

  #defer(resolved: ResolvedScope, caller: ConfigCaller): number | null {
    const { store, logger } = this.#options;
    const tenantOf = async (tenantId: string) => (await store.tenant(tenantId)).subscriptions;
    this.#startingDeferred ??= store.whenOpen.then(() => this.#register.startDeferred(tenantOf, logger));
    return this.#register.defer(resolved, caller);
  }

  /**
   * Resolves a scope of the caller.
   *
   * @throws GatewayError INVALID_MESSAGE, FORBIDDEN, SESSION_NOT_FOUND, NOT_FOUND, CONFIG_UNAVAILABLE
   */
  async #find(target: ConfigTarget, membership: Membership, access: Access, at = ""): Promise<ResolvedScope> {
    const resolved = locate(target, membership, access, at);
    await this.#mustExist(resolved, membership, at);
    return resolved;
  }

  /** @throws GatewayError SESSION_NOT_FOUND, NOT_FOUND, CONFIG_UNAVAILABLE */
  async #mustExist({ target }: ResolvedScope, membership: Membership, at: string): Promise<void> {
    const { tenantId } = membership;
    const { sessionId, projectId } = target;
    if (sessionId !== undefined) await this.#options.sessions.findFor(membership, sessionId);
    if (projectId === undefined) return;
    const tenant = await this.#options.store.tenant(tenantId);
    if (!(await hasProject(tenant, tenantId, projectId))) throw noProject(at);
  }

  /** Writes one entry of a project. @throws GatewayError NOT_FOUND, VERSION_CONFLICT, INVALID_MESSAGE, CONFIG_UNAVAILABLE */
  async #writeToProject(tenant: TenantConfiguration, id: string, write: Write, membership: Membership): Promise<Partial<OperationResult>> {
    try {
      const projects = [{ id, at: "" }];
      const [result = {}] = await writeBesideProjects(tenant, membership.tenantId, projects, [write], storeActor(membership));
      return result;
    } catch (error) {
      if (!(error instanceof GatewayError) || error.code !== "VERSION_CONFLICT") throw error;
      // The only operation is the first one.
      const { operation: _, ...facts } = error.data;
      throw new GatewayError("VERSION_CONFLICT", error.message, facts);
    }
  }
}
