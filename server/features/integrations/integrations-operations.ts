import type * as rest from "../../../generated/gateway/operations.ts";
import type { Integration } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { etagOf } from "../../core/request/etag.ts";
import { paginate } from "../../core/request/paging.ts";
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

  async list({ limit, cursor }: rest.IntegrationsListInput, { membership: { tenantId } }: Call) {
    const [after] = cursor === undefined ? [""] : decodeCursor<[string]>(cursor, ["string"]);
    const names = this.#integrations.names.filter((name) => name > after);
    const page = paginate(names, limit, (name) => encodeCursor([name]));
    const connections = new Map((await this.#store.list(tenantId)).map((connection) => [connection.name, connection]));
    const items = page.items.map((name) => viewOf(name, connections.get(name) ?? null));
    return { status: 200, body: { items, nextCursor: page.nextCursor } } as const;
  }

  async read({ integration: name }: rest.IntegrationsReadInput, call: Call) {
    this.#integrations.find(name);
    return this.#versioned(name, call);
  }

  async write({ integration: name, ifMatch, body }: rest.IntegrationsWriteInput, call: Call) {
    await this.#integrations.connect(name, body, ifMatch, call);
    return this.#versioned(name, call);
  }

  async delete({ integration: name, ifMatch }: rest.IntegrationsDeleteInput, call: Call) {
    await this.#integrations.disconnect(name, ifMatch, call);
    return { status: 204 } as const;
  }

  async #versioned(name: string, { membership: { tenantId } }: Call) {
    const connection = await this.#store.read(tenantId, name);
    return { status: 200, headers: { etag: etagOf(connection?.version ?? 0) }, body: viewOf(name, connection) } as const;
  }
}

function viewOf(name: string, connection: StoredConnection | null): Integration {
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
