import { randomUUID } from "node:crypto";
import { basename } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ErrorDetail, McpServer, McpServerConfig, NewSession } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import { checkMcpUrls } from "../../agents/mcp/mcp-addresses.ts";
import { mcpSummary, mcpTransport, problemsOfServer, problemsOfServers, toAcpServer } from "../../agents/mcp/mcp-config.ts";
import { mcpServerSecrets } from "../../agents/mcp/mcp-secrets.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkServerFields } from "../../core/request/known-fields.ts";
import type { Person } from "../../core/request/membership.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { LaunchSettingsSource } from "../agent/launch-settings.ts";
import { isUntrusted } from "../session-kinds.ts";
import type { SessionRecord } from "../session-record.ts";
import type { McpConnections } from "./mcp-connections.ts";
import { deleteServer, type McpOwner, type McpServerStore, putServer, type SealedServer, TENANT } from "./mcp-server-store.ts";
import type { TenantMcpServers } from "./tenant-mcp-servers.ts";

export interface McpServersOptions {
  readonly store: McpServerStore;
  readonly ofTenant: Pick<TenantMcpServers, "open">;
  readonly connections: Pick<McpConnections, "claim">;
  readonly catalogues: Catalogues;
  /** Private addresses and ranges in which servers may be. */
  readonly networks: readonly string[];
}

/** An agent, or a session with its agent. */
export interface McpTarget {
  readonly agentType: string;
  readonly sessionId?: string;
}

type Caller = Pick<Call, "membership" | "actor">;

/** Returns the statements that give servers to a session, for the transaction that creates it. */
type StoreServers = (sessionId: string) => Statement[];

/** A server that an agent receives. */
interface FoundServer {
  readonly view: McpServer;
  readonly hasOAuth?: boolean;
  /** Returns its configuration, and the values of its credentials. @throws AgentError if it cannot be decrypted or used */
  readonly open: () => Promise<{ readonly config: McpServerConfig; readonly secrets?: readonly string[] }>;
}

/** Checks, stores and lists the MCP servers of agents and sessions, and provides them to agents that start. */
export class McpServers {
  readonly #options: McpServersOptions;

  constructor(options: McpServersOptions) {
    this.#options = options;
  }

  readonly provide: LaunchSettingsSource = async ({ tenantId, session, isTerminal }) => {
    if (isUntrusted(session)) return {};
    const { id: sessionId, agentType } = session;
    const found = await this.#find(tenantId, { agentType, sessionId });
    const withOAuth = found.flatMap(({ view, hasOAuth }) => (hasOAuth ? [view] : []));
    const names = withOAuth.map(({ name }) => name);
    const connected = await this.#options.connections.claim(tenantId, session, names);
    const hasConnections = connected.length > 0;
    if (isTerminal) return { hasConnections };
    // Without a connection, the tenant's own token serves, if the server has one.
    const oauthServers = withOAuth
      .filter(({ name, secretNames }) => connected.includes(name) || !secretNames.some((header) => /^authorization$/i.test(header)))
      .map(({ name }) => name);
    const opened = await Promise.all(found.map(async ({ view, open }) => ({ name: view.name, ...(await open()) })));
    const mcpServers = opened.map(({ name, config }) => toAcpServer(name, config));
    const secrets = [...mcpServers.flatMap(mcpServerSecrets), ...opened.flatMap((server) => server.secrets ?? [])];
    return { mcpServers, oauthServers, hasConnections, secrets };
  };

  /** Whether a person has connected one of the servers of a session. Changes nothing. */
  async hasConnections({ tenantId, userId }: Person, session: SessionRecord): Promise<boolean> {
    const found = await this.#find(tenantId, { agentType: session.agentType, sessionId: session.id });
    const names = found.flatMap(({ view, hasOAuth }) => (hasOAuth ? [view.name] : []));
    return (
      (await this.#options.connections.claim(tenantId, { ...session, createdBy: userId, credentialScope: "personal" }, names)).length > 0
    );
  }

  /** Lists the servers that an agent receives. */
  async list(tenantId: string, target: McpTarget): Promise<McpServer[]> {
    return (await this.#find(tenantId, target)).map(({ view }) => view);
  }

  /** Adds or replaces a server. @throws GatewayError AGENT_NOT_FOUND, INVALID_MESSAGE */
  async write(caller: Caller, target: McpTarget, name: string, config: McpServerConfig): Promise<McpServer> {
    const { tenantId } = caller.membership;
    await this.#check(caller, target.agentType, "", problemsOfServer(config), [["", config]]);
    const server = await this.#options.store.seal(tenantId, name, config);
    const message = `The maximum of ${LIMITS.mcpServers} MCP servers is reached. Remove one first.`;
    await this.#options.store.change(
      tenantId,
      putServer(caller.actor, targetOwner(target), { ...server, addedBy: caller.membership.userId }),
      new GatewayError("INVALID_MESSAGE", message),
    );
    return { name, source: target.sessionId === undefined ? "agent" : "session", ...server.summary };
  }

  /** @throws GatewayError NOT_FOUND */
  delete({ membership, actor }: Caller, target: McpTarget, name: string): Promise<void> {
    const message =
      target.sessionId === undefined
        ? "The tenant has set no such MCP server for the agent. Only the operator can remove a server of the agents file."
        : "The session has no such MCP server of its own. A server of the agent can only be removed from the agent.";
    return this.#options.store.change(
      membership.tenantId,
      deleteServer(actor, targetOwner(target), name),
      new GatewayError("NOT_FOUND", message),
    );
  }

  /** Checks and encrypts the servers of a new session. @throws GatewayError FORBIDDEN, INVALID_MESSAGE */
  async forNewSession(
    caller: Caller,
    agentType: string,
    { mcpServers: servers = {}, mcpServerNames = [] }: Pick<NewSession, "mcpServers" | "mcpServerNames">,
  ): Promise<StoreServers> {
    const entries = Object.entries(servers);
    const chosen = await this.#choose(caller, agentType, mcpServerNames, Object.keys(servers));
    if (entries.length === 0) return storing(caller, chosen);
    requirePermission(caller.membership, "session:write", "Only those who may run turns can set MCP servers. ");
    if (entries.length > LIMITS.mcpServers) throw invalidField("/mcpServers", `must not have more than ${LIMITS.mcpServers} servers`);
    const byPath = entries.map(([name, config]) => [`/${name}`, config] as const);
    await this.#check(caller, agentType, "/mcpServers", problemsOfServers(servers), byPath);
    const { tenantId } = caller.membership;
    const own = await Promise.all(entries.map(([name, config]) => this.#options.store.seal(tenantId, name, config)));
    return storing(caller, [...own, ...chosen]);
  }

  /**
   * Copies the servers of a session for its fork.
   *
   * @param names replace the servers of the tenant that the session has chosen
   * @throws GatewayError INVALID_MESSAGE if the fork has another agent, which cannot use one of them
   */
  async forFork(
    caller: Caller,
    { agentType, sessionId }: Required<McpTarget>,
    names?: readonly string[],
    isOtherAgent = false,
  ): Promise<StoreServers> {
    const { store } = this.#options;
    const { tenantId } = caller.membership;
    const copy = (server: SealedServer) =>
      store.open(tenantId, server).then(
        async (config) => ({ ...(await store.seal(tenantId, server.name, config)), addedBy: server.addedBy }),
        // A server that cannot be decrypted stays so in the fork, whose agent reports it.
        (error: unknown) => (error instanceof SealedSecretError ? { ...server, id: randomUUID() } : Promise.reject(error)),
      );
    const servers = await store.list(tenantId, { sessionId });
    const own = servers.filter(({ summary }) => !summary.ofTenant);
    if (isOtherAgent) await this.#checkUsable(tenantId, agentType, names === undefined ? servers : own);
    const chosen =
      names === undefined
        ? await Promise.all(servers.filter(({ summary }) => summary.ofTenant).map(({ name }) => store.refer(tenantId, name)))
        : await this.#choose(
            caller,
            agentType,
            names,
            own.map(({ name }) => name),
          );
    return storing(caller, [...(await Promise.all(own.map(copy))), ...chosen]);
  }

  /** Checks that another agent can use the servers of a session. @throws GatewayError INVALID_MESSAGE */
  async checkAgent(tenantId: string, { agentType, sessionId }: Required<McpTarget>): Promise<void> {
    await this.#checkUsable(tenantId, agentType, await this.#options.store.list(tenantId, { sessionId }));
  }

  async #checkUsable(tenantId: string, agentType: string, servers: readonly SealedServer[]): Promise<void> {
    for (const { name, summary } of servers) {
      const rejection = (await this.#options.catalogues.of(tenantId, agentType)).mcpRejection(agentType, summary.type);
      if (rejection !== null) throw invalidField("/agentType", `cannot use the session's MCP server ${name}: ${rejection}`);
    }
  }

  /** @param at path in the request, below which the paths of the problems and servers are */
  async #check(
    { membership }: Caller,
    agentType: string,
    at: string,
    problems: readonly ErrorDetail[],
    servers: readonly (readonly [path: string, config: McpServerConfig])[],
  ): Promise<void> {
    const { catalogues, networks } = this.#options;
    const [problem] = problems;
    if (problem !== undefined) throw invalidField(at + problem.path, problem.message, "The configuration of an MCP server is invalid.");
    if (jsonBytes(servers) > LIMITS.mcpServersBytes) throw invalidField(at, `must not exceed ${LIMITS.mcpServersBytes} bytes as JSON`);
    for (const [path, config] of servers) {
      checkServerFields(config, at + path);
      const rejection = (await catalogues.of(membership.tenantId, agentType)).mcpRejection(agentType, mcpTransport(config));
      if (rejection === null) continue;
      const field = config.url === undefined ? "command" : "url";
      throw invalidField(`${at}${path}/${field}`, `cannot be used: ${rejection}`, `The MCP server cannot be used: ${rejection}.`);
    }
    await checkMcpUrls(
      servers.flatMap(([path, { url }]) => (url === undefined ? [] : [{ url, path: `${at}${path}/url` }])),
      networks,
    );
  }

  /** Checks the field `mcpServerNames`, and returns the rows that refer to these servers. @throws GatewayError FORBIDDEN, INVALID_MESSAGE */
  async #choose({ membership }: Caller, agentType: string, names: readonly string[], others: readonly string[]): Promise<SealedServer[]> {
    if (names.length === 0) return [];
    requirePermission(membership, "session:write", "Only those who may run turns can set MCP servers. ");
    const { store, catalogues } = this.#options;
    const { tenantId } = membership;
    const unique = new Set(names);
    if (unique.size + others.length > LIMITS.mcpServers) {
      throw invalidField("/mcpServerNames", `must not give the session more than ${LIMITS.mcpServers} servers`);
    }
    const servers = await store.list(tenantId, TENANT);
    const agents = await catalogues.of(tenantId, agentType);
    for (const [index, name] of names.entries()) {
      const server = servers.find((one) => one.name === name);
      const own = others.includes(name) ? "the session has its own server of that name" : null;
      const rejection =
        server === undefined ? "the tenant has no such server" : (own ?? agents.mcpRejection(agentType, server.summary.type));
      if (rejection === null) continue;
      throw invalidField(
        `/mcpServerNames/${index}`,
        `cannot be used: ${rejection}`,
        `The MCP server ${name} cannot be used: ${rejection}.`,
      );
    }
    return Promise.all([...unique].map((name) => store.refer(tenantId, name)));
  }

  /** Returns the servers of the agents file, the agent and the session. Later ones replace earlier ones of the same name. */
  async #find(tenantId: string, { agentType, sessionId }: McpTarget): Promise<FoundServer[]> {
    const { store, catalogues } = this.#options;
    const stored = async (source: McpServer["source"], owner: McpOwner) => {
      const servers = await store.list(tenantId, owner);
      const ofTenant = servers.some(({ summary }) => summary.ofTenant) ? await store.list(tenantId, TENANT) : [];
      return servers.flatMap((server): FoundServer[] => {
        const { name, summary } = server;
        if (summary.ofTenant) return ofTenant.filter((one) => one.name === name).map((one) => this.#chosen(tenantId, agentType, one));
        const open = async () => ({ config: await store.open(tenantId, server).catch((error: unknown) => unreadable(name, error)) });
        return [{ view: { name, source, ...summary }, open }];
      });
    };
    const configured = Object.entries(catalogues.operator.mcpServers(agentType)).map(
      ([name, config]): FoundServer => ({
        view: { name, source: "catalogue", ...mcpSummary(withoutFolder(config)) },
        open: async () => ({ config }),
      }),
    );
    const levels = await Promise.all([stored("agent", { agentType }), sessionId === undefined ? [] : stored("session", { sessionId })]);
    return [...new Map([...configured, ...levels.flat()].map((server) => [server.view.name, server])).values()];
  }

  /** Describes a server of the tenant for a session that has chosen it. */
  #chosen(tenantId: string, agentType: string, server: SealedServer): FoundServer {
    const { name } = server;
    const { credentials = {}, oauth, ...summary } = server.summary;
    return {
      hasOAuth: oauth !== undefined,
      view: { name, source: "session", ...summary, ofTenant: true, secretNames: [...summary.secretNames, ...Object.keys(credentials)] },
      open: async () => {
        // The server may have been replaced since the session chose it.
        const rejection = (await this.#options.catalogues.of(tenantId, agentType)).mcpRejection(agentType, summary.type);
        if (rejection === null) return this.#options.ofTenant.open(tenantId, server).catch((error: unknown) => unreadable(name, error));
        throw new AgentError(
          { code: "AGENT_UNAVAILABLE", message: `The MCP server ${name} cannot be used: ${rejection}.` },
          { isSafe: true },
        );
      },
    };
  }
}

function targetOwner({ agentType, sessionId }: McpTarget): McpOwner {
  return sessionId === undefined ? { agentType } : { sessionId };
}

/** Removes the folder of a program, because members may not see paths of the gateway's machine. */
function withoutFolder(config: McpServerConfig): McpServerConfig {
  return config.command === undefined ? config : { ...config, command: basename(config.command) };
}

function storing({ actor, membership }: Caller, servers: readonly SealedServer[]): StoreServers {
  const added = servers.map((server) => (server.summary.ofTenant ? server : { ...server, addedBy: server.addedBy ?? membership.userId }));
  return (sessionId) => added.flatMap((server) => putServer(actor, { sessionId }, server));
}

/** @throws AgentError */
function unreadable(name: string, error: unknown): never {
  if (!(error instanceof SealedSecretError)) throw error;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `The MCP server ${name} cannot be read. ${error.message}` }, { isSafe: true });
}
