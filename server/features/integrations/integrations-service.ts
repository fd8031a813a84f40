import type { NewIntegration } from "../../../generated/gateway/types.ts";
import type { Connection, HookResponse, Integration, SecretName } from "../../core/modules/integration.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkPreconditions, type Preconditions } from "../../core/request/resource.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { SignedRequest } from "../../core/security/signature-schemes.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { type Queue, SerialQueue } from "../../core/util/queues.ts";
import { ConnectionHolders } from "./connection-holders.ts";
import type { IntegrationStore, StoredConnection } from "./integration-store.ts";

export interface IntegrationsServiceOptions extends Pick<ModuleContext, "gate" | "gateways" | "logger" | "now"> {
  readonly store: IntegrationStore;
}

/** Connects tenants to other services, and remembers whether the connections work. */
export class IntegrationsService {
  readonly #options: IntegrationsServiceOptions;
  readonly #integrations = new Map<string, Integration>();
  /** Runs changes of a connection one after the other. */
  readonly #changes: Queue;
  /** Null if the gateway is alone. */
  readonly #holders: ConnectionHolders | null;
  readonly #reports = new SerialQueue();
  /** The latest failure of each connection that was used; null if it worked. Unused in a cluster, where others store failures too. */
  readonly #failures = new Map<string, string | null>();

  constructor(options: IntegrationsServiceOptions) {
    this.#options = options;
    const { gateways, store } = options;
    this.#changes = gateways.queue("integrations");
    this.#holders = gateways.isCluster
      ? new ConnectionHolders({ ...options, find: (name) => this.find(name), connectionOf: (...key) => this.#readable(...key) })
      : null;
    if (gateways.isCluster) store.onChange((tenantId, name) => void this.#update(tenantId, name));
  }

  /** Adds a service that tenants can connect. */
  add(integration: Integration): void {
    this.#integrations.set(integration.name, integration);
  }

  /** Names of all services, sorted. */
  get names(): string[] {
    return [...this.#integrations.keys()].sort();
  }

  /** @throws GatewayError NOT_FOUND if the gateway does not support the service */
  find(name: string): Integration {
    const integration = this.#integrations.get(name);
    if (integration === undefined)
      throw new GatewayError("NOT_FOUND", `The gateway does not support this service. Use one of: ${this.names.join(", ")}.`);
    return integration;
  }

  /**
   * Returns the connection of a tenant with its secrets; null if the service is not connected.
   *
   * @throws GatewayError INTEGRATION_REFUSED if the secrets cannot be decrypted
   */
  async connection(tenantId: string, name: string): Promise<Connection | null> {
    const { store } = this.#options;
    const stored = await store.read(tenantId, name);
    if (stored === null) return null;
    try {
      return await store.open(tenantId, stored);
    } catch (error) {
      if (!(error instanceof SealedSecretError)) throw error;
      await this.failed(tenantId, name, error.message);
      throw new GatewayError("INTEGRATION_REFUSED", error.message);
    }
  }

  /** Connects a service, or changes its connection. */
  async connect(name: string, body: NewIntegration, preconditions: Preconditions, call: Call): Promise<void> {
    const { store, now } = this.#options;
    const { tenantId, userId } = call.membership;
    const integration = this.find(name);
    await this.#changes.run(`${tenantId}/${name}`, async () => {
      const existing = await store.read(tenantId, name);
      checkPreconditions(preconditions, existing?.version ?? 0, "integration");
      const connection = await this.#merged(tenantId, integration, body, existing);
      const account = await integration.check(connection, tenantId, call.membership);
      await store.write(tenantId, { name, ...connection }, account, existing, { actor: call.actor, userId, now: now() });
      this.#failures.delete(`${tenantId}/${name}`);
      if (this.#holders === null) void integration.changed?.(tenantId, connection);
    });
    if (integration.receive !== undefined) await this.#holders?.applied({ tenantId, name });
  }

  /** Disconnects a service. @throws GatewayError NOT_FOUND, VERSION_CONFLICT */
  async disconnect(name: string, preconditions: Preconditions, call: Call): Promise<void> {
    const { store } = this.#options;
    const { tenantId } = call.membership;
    const integration = this.find(name);
    await this.#changes.run(`${tenantId}/${name}`, async () => {
      const existing = await store.read(tenantId, name);
      if (existing === null) throw new GatewayError("NOT_FOUND", "The service is not connected.");
      checkPreconditions(preconditions, existing.version, "integration");
      await store.delete(tenantId, existing, call.actor);
      this.#failures.delete(`${tenantId}/${name}`);
      if (this.#holders === null) void integration.changed?.(tenantId, null);
    });
  }

  /** Handles the request of a service that has `receive`, on the gateway that has the connection. */
  async receive(name: string, tenantId: string, request: SignedRequest): Promise<HookResponse> {
    const passed = await this.#holders?.pass({ tenantId, name }, request);
    return passed ?? (await this.find(name).receive?.(tenantId, request)) ?? { status: 404 };
  }

  /** Notifies all services of a tenant's connections, after the start of the gateway. Never rejects. */
  async openTenant(tenantId: string): Promise<void> {
    const { store, logger } = this.#options;
    try {
      for (const { name } of await store.list(tenantId)) {
        if (this.#holders !== null) await this.#update(tenantId, name);
        else {
          await this.#changes.run(`${tenantId}/${name}`, async () => {
            const connection = await this.#readable(tenantId, name);
            void this.#integrations.get(name)?.changed?.(tenantId, connection);
          });
        }
      }
    } catch (error) {
      logger.warn({ tenantId, error }, "reading the connections to other services failed");
    }
  }

  /** Closes the connections of a tenant until `openTenant`. */
  async stopTenant(tenantId: string): Promise<void> {
    const stop = (integration: Integration) =>
      this.#holders === null
        ? this.#changes.run(`${tenantId}/${integration.name}`, async () => integration.changed?.(tenantId, null))
        : this.#update(tenantId, integration.name);
    await Promise.all([...this.#integrations.values()].map(stop));
  }

  /** Records that a connection has failed, so that people see it. Never rejects. @param message without secrets */
  async failed(tenantId: string, name: string, message: string): Promise<void> {
    await this.#report(tenantId, name, message);
  }

  /** Records that a connection works. Never rejects. */
  async worked(tenantId: string, name: string): Promise<void> {
    await this.#report(tenantId, name, null);
  }

  /** Closes all connections. */
  async close(): Promise<void> {
    this.#holders?.close();
    await Promise.all([...this.#integrations.values()].map((integration) => integration.close?.()));
  }

  /** Applies the stored state of a connection on a gateway of a cluster. Services without conversations read it whenever they need it. */
  async #update(tenantId: string, name: string): Promise<void> {
    const integration = this.#integrations.get(name);
    if (integration?.receive === undefined) await integration?.changed?.(tenantId, null);
    else await this.#holders?.update({ tenantId, name });
  }

  /** Like `connection`, but logs a failure and returns null. */
  #readable(tenantId: string, name: string): Promise<Connection | null> {
    return this.connection(tenantId, name).catch((error: unknown) => {
      this.#options.logger.warn({ tenantId, error }, "opening a connection to another service failed");
      return null;
    });
  }

  async #report(tenantId: string, name: string, message: string | null): Promise<void> {
    const { store, now, logger } = this.#options;
    const key = `${tenantId}/${name}`;
    try {
      if (this.#holders !== null) {
        return await this.#reports.run(key, async () => {
          const known = (await store.read(tenantId, name))?.failure?.message ?? null;
          if (known !== message) await store.writeFailure(tenantId, name, message, now());
        });
      }
      if (this.#failures.get(key) === message) return;
      this.#failures.set(key, message);
      await store.writeFailure(tenantId, name, message, now());
    } catch (error) {
      this.#failures.delete(key);
      logger.warn({ tenantId, error }, "storing the state of a connection failed");
    }
  }

  /** Returns the connection as a request describes it, with the stored secrets that it omits. */
  async #merged(tenantId: string, integration: Integration, body: NewIntegration, existing: StoredConnection | null): Promise<Connection> {
    const { name, secrets: secretNames, settings: settingNames } = integration;
    const known: readonly string[] = [...secretNames, ...settingNames];
    const foreign = Object.keys(body).find((field) => !known.includes(field));
    if (foreign !== undefined) throw invalidField(`/${foreign}`, `must be omitted for ${name}`);
    const settings = omitUndefined(Object.fromEntries(settingNames.map((field) => [field, body[field]]))) as Connection["settings"];
    // Never send a stored secret to another address than it was given for.
    const isSameAddress = existing !== null && existing.settings.url === settings.url;
    const stored = isSameAddress ? await this.#storedSecrets(tenantId, existing) : {};
    const given = omitUndefined(Object.fromEntries(secretNames.map((field) => [field, body[field]])));
    if (integration.mergeSecrets) return { settings, secrets: integration.mergeSecrets({ settings, secrets: given }, stored) };
    const secrets = { ...stored, ...given } as Partial<Record<SecretName, string>>;
    if (secrets.token === undefined) throw invalidField("/token", "is required for a new connection or another url");
    return { settings, secrets };
  }

  /** Returns the stored secrets of a connection; none if they cannot be decrypted. */
  async #storedSecrets(tenantId: string, existing: StoredConnection): Promise<Connection["secrets"]> {
    try {
      return (await this.#options.store.open(tenantId, existing)).secrets;
    } catch (error) {
      if (error instanceof SealedSecretError) return {};
      throw error;
    }
  }
}
