import { randomUUID } from "node:crypto";
import { basename } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { McpServer, McpServerConfig } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { checkMcpUrls } from "../../agents/mcp/mcp-addresses.ts";
import { type McpProblem, problemsOfServer, problemsOfServers, summaryOf, toAcpServer, transportOf } from "../../agents/mcp/mcp-config.ts";
import { secretsOf } from "../../agents/mcp/mcp-secrets.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkServerFields } from "../../core/request/known-fields.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { ProvisionSource } from "../agent/provisions.ts";
import { deleteServer, type McpOwner, type McpServerStore, putServer, type SealedServer } from "./mcp-server-store.ts";

export interface McpServersOptions {
  readonly storage: Pick<Storage, "transact">;
  readonly store: McpServerStore;
  readonly catalogue: Pick<AgentCatalogue, "mcpServers" | "mcpRejection">;
  /** Private addresses and ranges in which servers may be. */
  readonly networks: readonly string[];
}

/** An agent, or a session with its agent. */
export interface McpTarget {
  readonly agentType: string;
  readonly sessionId?: string;
}

type Caller = Pick<Call, "membership" | "origin">;

/** Returns the statements that give servers to a session, for the transaction that creates it. */
type StoreServers = (sessionId: string) => Statement[];

/** A server that an agent receives. */
interface FoundServer {
  readonly view: McpServer;
  /** @throws AgentError if it cannot be decrypted */
  readonly config: () => Promise<McpServerConfig>;
}

/** Checks, stores and lists the MCP servers of agents and sessions, and provides them to agents that start. */
export class McpServers {
  readonly #options: McpServersOptions;

  constructor(options: McpServersOptions) {
    this.#options = options;
  }

  readonly provide: ProvisionSource = async ({ tenantId, session: { id: sessionId, agentType }, isTerminal }) => {
    if (isTerminal) return {};
    const found = await this.#find(tenantId, { agentType, sessionId });
    const mcpServers = await Promise.all(found.map(async ({ view, config }) => toAcpServer(view.name, await config())));
    return { mcpServers, secrets: mcpServers.flatMap(secretsOf) };
  };

  /** Lists the servers that an agent receives. */
  async list(tenantId: string, target: McpTarget): Promise<McpServer[]> {
    return (await this.#find(tenantId, target)).map(({ view }) => view);
  }

  /** Adds or replaces a server. @throws GatewayError AGENT_NOT_FOUND, FORBIDDEN, INVALID_MESSAGE */
  async write(caller: Caller, target: McpTarget, name: string, config: McpServerConfig): Promise<McpServer> {
    const { tenantId } = caller.membership;
    await this.#check(caller, target.agentType, "", problemsOfServer(config), [["", config]]);
    const server = await this.#options.store.seal(tenantId, name, config);
    const message = `The maximum of ${LIMITS.mcpServers} MCP servers is reached. Remove one first.`;
    await this.#change(tenantId, putServer(caller.origin, ownerOf(target), server), new GatewayError("INVALID_MESSAGE", message));
    return { name, source: target.sessionId === undefined ? "agent" : "session", ...server.summary };
  }

  /** @throws GatewayError NOT_FOUND */
  delete({ membership, origin }: Caller, target: McpTarget, name: string): Promise<void> {
    const message =
      target.sessionId === undefined
        ? "The tenant has set no such MCP server for the agent. Only the operator can remove a server of the agents file."
        : "The session has no such MCP server of its own. A server of the agent can only be removed from the agent.";
    return this.#change(membership.tenantId, deleteServer(origin, ownerOf(target), name), new GatewayError("NOT_FOUND", message));
  }

  /** Checks and encrypts the field `mcpServers` of a new session. @throws GatewayError FORBIDDEN, INVALID_MESSAGE */
  async forNewSession(caller: Caller, agentType: string, servers: Readonly<Record<string, McpServerConfig>> = {}): Promise<StoreServers> {
    const entries = Object.entries(servers);
    if (entries.length === 0) return () => [];
    if (entries.length > LIMITS.mcpServers) throw invalidField("/mcpServers", `must not have more than ${LIMITS.mcpServers} servers`);
    const byPath = entries.map(([name, config]) => [`/${name}`, config] as const);
    await this.#check(caller, agentType, "/mcpServers", problemsOfServers(servers), byPath);
    const { tenantId } = caller.membership;
    return storing(caller, await Promise.all(entries.map(([name, config]) => this.#options.store.seal(tenantId, name, config))));
  }

  /** Copies the servers of a session for its fork. */
  async forFork(caller: Caller, sessionId: string): Promise<StoreServers> {
    const { store } = this.#options;
    const { tenantId } = caller.membership;
    const copy = (server: SealedServer) =>
      store.open(tenantId, server).then(
        (config) => store.seal(tenantId, server.name, config),
        // A server that cannot be decrypted stays so in the fork, whose agent reports it.
        (error: unknown) => (error instanceof SealedSecretError ? { ...server, id: randomUUID() } : Promise.reject(error)),
      );
    return storing(caller, await Promise.all((await store.list(tenantId, { sessionId })).map(copy)));
  }

  /** @param at path in the request, below which the paths of the problems and servers are */
  async #check(
    { membership }: Caller,
    agentType: string,
    at: string,
    problems: readonly McpProblem[],
    servers: readonly (readonly [path: string, config: McpServerConfig])[],
  ): Promise<void> {
    const { catalogue, networks } = this.#options;
    requirePermission(membership, "session:write", "Only those who may run turns can set MCP servers. ");
    const [problem] = problems;
    if (problem !== undefined) throw invalidField(at + problem.path, problem.message, "The configuration of an MCP server is invalid.");
    if (jsonBytes(servers) > LIMITS.mcpServersBytes) throw invalidField(at, `must not exceed ${LIMITS.mcpServersBytes} bytes as JSON`);
    for (const [path, config] of servers) {
      checkServerFields(config, at + path);
      const rejection = catalogue.mcpRejection(agentType, transportOf(config));
      if (rejection === null) continue;
      const field = config.url === undefined ? "command" : "url";
      throw invalidField(`${at}${path}/${field}`, `cannot be used: ${rejection}`, `The MCP server cannot be used: ${rejection}.`);
    }
    await checkMcpUrls(
      servers.flatMap(([path, { url }]) => (url === undefined ? [] : [{ url, path: `${at}${path}/url` }])),
      networks,
    );
  }

  /** @param rejection thrown if a condition of the statements is not met */
  async #change(tenantId: string, statements: Statement[], rejection: GatewayError): Promise<void> {
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId }, statements);
    } catch (error) {
      throw isConditionFailure(error) ? rejection : error;
    }
  }

  /** Returns the servers of the agents file, the agent and the session. Later ones replace earlier ones of the same name. */
  async #find(tenantId: string, { agentType, sessionId }: McpTarget): Promise<FoundServer[]> {
    const { store, catalogue } = this.#options;
    const stored = async (source: McpServer["source"], owner: McpOwner) =>
      (await store.list(tenantId, owner)).map(
        (server): FoundServer => ({
          view: { name: server.name, source, ...server.summary },
          config: () => store.open(tenantId, server).catch((error: unknown) => unreadable(server.name, error)),
        }),
      );
    const configured = Object.entries(catalogue.mcpServers(agentType)).map(
      ([name, config]): FoundServer => ({
        view: { name, source: "catalogue", ...summaryOf(withoutFolder(config)) },
        config: async () => config,
      }),
    );
    const levels = await Promise.all([stored("agent", { agentType }), sessionId === undefined ? [] : stored("session", { sessionId })]);
    return [...new Map([...configured, ...levels.flat()].map((server) => [server.view.name, server])).values()];
  }
}

function ownerOf({ agentType, sessionId }: McpTarget): McpOwner {
  return sessionId === undefined ? { agentType } : { sessionId };
}

/** Removes the folder of a program, because members may not see paths of the gateway's machine. */
function withoutFolder(config: McpServerConfig): McpServerConfig {
  return config.command === undefined ? config : { ...config, command: basename(config.command) };
}

function storing({ origin }: Caller, servers: readonly SealedServer[]): StoreServers {
  return (sessionId) => servers.flatMap((server) => putServer(origin, { sessionId }, server));
}

/** @throws AgentError */
function unreadable(name: string, error: unknown): never {
  if (!(error instanceof SealedSecretError)) throw error;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `The MCP server ${name} cannot be read. ${error.message}` }, { isSafe: true });
}
