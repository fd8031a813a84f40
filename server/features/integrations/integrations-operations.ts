import type * as rest from "../../../generated/gateway/operations.ts";
import type { Integration } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { versioned } from "../../core/request/resource.ts";
import type { IntegrationStore, StoredConnection } from "./integration-store.ts";
import type { IntegrationsService } from "./integrations-service.ts";

/** `/api/v1/integrations` */
export class IntegrationsOperations implements rest.IntegrationsOperations<Call> {
  readonly #integrations: IntegrationsService;
  readonly #store: IntegrationStore;

  constructor(integrations: IntegrationsService, store: IntegrationStore) {
    this.#integrations = integrations;
    this.#store = store;
  }

  async list(request: rest.IntegrationsListInput, { membership: { tenantId } }: Call) {
    const page = pageByKey(request, this.#integrations.names, (name) => name);
    const connections = new Map((await this.#store.list(tenantId)).map((connection) => [connection.name, connection]));
    return listed(page, (name) => toIntegration(name, connections.get(name) ?? null));
  }

  async read({ integration: name }: rest.IntegrationsReadInput, call: Call) {
    this.#integrations.find(name);
    return this.#versioned(name, call);
  }

  async write({ integration: name, body, ...preconditions }: rest.IntegrationsWriteInput, call: Call) {
    await this.#integrations.connect(name, body, preconditions, call);
    return this.#versioned(name, call);
  }

  async delete({ integration: name, ...preconditions }: rest.IntegrationsDeleteInput, call: Call) {
    await this.#integrations.disconnect(name, preconditions, call);
    return { status: 204 } as const;
  }

  async #versioned(name: string, { membership: { tenantId } }: Call) {
    const connection = await this.#store.read(tenantId, name);
    return versioned(connection?.version ?? 0, toIntegration(name, connection));
  }
}

function toIntegration(name: string, connection: StoredConnection | null): Integration {
  if (connection === null) return { name, connected: false };
  const { account, connectedBy, connectedAt, failure, settings } = connection;
  return {
    name,
    connected: true,
    account,
    connectedBy,
    connectedAt: new Date(connectedAt).toISOString(),
    ...(failure === null ? {} : { failure: { message: failure.message, at: new Date(failure.at).toISOString() } }),
    ...settings,
  };
}
