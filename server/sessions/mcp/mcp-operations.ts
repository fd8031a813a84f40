import type * as rest from "../../../generated/gateway/operations.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import type { Call } from "../../core/request/call.ts";
import { pageByKey } from "../../core/request/paging.ts";
import { created, versioned } from "../../core/request/resource.ts";
import { sessionNotFound } from "../errors.ts";
import type { SessionCall } from "../session-call.ts";
import type { McpConnections } from "./mcp-connections.ts";
import type { McpServers, McpTarget } from "./mcp-servers.ts";
import type { TenantMcpServers } from "./tenant-mcp-servers.ts";

/** `/api/v1/sessions/{sessionId}/mcp-servers` */
export class SessionMcpServersOperations implements rest.SessionMcpServersOperations<SessionCall> {
  readonly #servers: McpServers;

  constructor(servers: McpServers) {
    this.#servers = servers;
  }

  async list(request: rest.SessionMcpServersListInput, call: SessionCall) {
    const servers = await this.#servers.list(call.membership.tenantId, sessionTarget(call));
    return { status: 200, body: pageByKey(request, servers, ({ name }) => name) } as const;
  }

  async write({ name, body }: rest.SessionMcpServersWriteInput, call: SessionCall) {
    const { session } = call;
    await session.scope.admit(call);
    const server = await this.#servers.write(call, sessionTarget(call), name, body).catch((error: unknown) => {
      throw session.deletion === null ? error : sessionNotFound(session.record.id);
    });
    session.agent.outdate();
    return { status: 200, body: server } as const;
  }

  async delete({ name }: rest.SessionMcpServersDeleteInput, call: SessionCall) {
    await call.session.scope.admit(call);
    await this.#servers.delete(call, sessionTarget(call), name);
    call.session.agent.outdate();
    return { status: 204 } as const;
  }
}

/** `/api/v1/agents/{agentType}/mcp-servers` */
export class AgentMcpServersOperations implements rest.AgentMcpServersOperations<Call> {
  readonly #servers: McpServers;
  readonly #catalogues: Catalogues;

  constructor(servers: McpServers, catalogues: Catalogues) {
    this.#servers = servers;
    this.#catalogues = catalogues;
  }

  async list({ agentType, ...request }: rest.AgentMcpServersListInput, { membership }: Call) {
    (await this.#catalogues.of(membership.tenantId, agentType)).check(agentType);
    const servers = await this.#servers.list(membership.tenantId, { agentType });
    return { status: 200, body: pageByKey(request, servers, ({ name }) => name) } as const;
  }

  async write({ agentType, name, body }: rest.AgentMcpServersWriteInput, call: Call) {
    (await this.#catalogues.of(call.membership.tenantId, agentType)).check(agentType);
    return { status: 200, body: await this.#servers.write(call, { agentType }, name, body) } as const;
  }

  /** Also removes a server of an agent that is no longer in the catalogue. */
  async delete({ agentType, name }: rest.AgentMcpServersDeleteInput, call: Call) {
    await this.#servers.delete(call, { agentType }, name);
    return { status: 204 } as const;
  }
}

/** `/api/v1/mcp-servers` */
export class TenantMcpServersOperations implements rest.McpServersOperations<Call> {
  readonly #servers: TenantMcpServers;

  constructor(servers: TenantMcpServers) {
    this.#servers = servers;
  }

  async list(request: rest.McpServersListInput, { membership }: Call) {
    return { status: 200, body: pageByKey(request, await this.#servers.list(membership.tenantId), ({ name }) => name) } as const;
  }

  async read({ name }: rest.McpServersReadInput, { membership }: Call) {
    const { version, view } = await this.#servers.read(membership.tenantId, name);
    return versioned(version, view);
  }

  async write({ name, body, ...preconditions }: rest.McpServersWriteInput, call: Call) {
    const { version, view, isNew } = await this.#servers.write(call, name, body, preconditions);
    return isNew ? created(`mcp-servers/${name}`, version, view) : versioned(version, view);
  }

  async delete({ name, ...preconditions }: rest.McpServersDeleteInput, call: Call) {
    await this.#servers.delete(call, name, preconditions);
    return { status: 204 } as const;
  }
}

/** `/api/v1/me/mcp-connections` */
export class McpConnectionsOperations implements rest.McpConnectionsOperations<Call> {
  readonly #connections: McpConnections;

  constructor(connections: McpConnections) {
    this.#connections = connections;
  }

  async list(request: rest.McpConnectionsListInput, { membership }: Call) {
    return { status: 200, body: pageByKey(request, await this.#connections.list(membership), ({ name }) => name) } as const;
  }

  async authorize({ name }: rest.McpConnectionsAuthorizeInput, call: Call) {
    return { status: 200, body: await this.#connections.authorize(call, name, call.http.gatewayUrl) } as const;
  }

  async complete({ name, body }: rest.McpConnectionsCompleteInput, call: Call) {
    return { status: 200, body: await this.#connections.complete(call, name, body) } as const;
  }

  async delete({ name }: rest.McpConnectionsDeleteInput, call: Call) {
    await this.#connections.disconnect(call, name);
    return { status: 204 } as const;
  }
}

function sessionTarget({ session: { record } }: SessionCall): McpTarget {
  return { agentType: record.agentType, sessionId: record.id };
}
