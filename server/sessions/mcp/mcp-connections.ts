import type { McpAuthorization, McpAuthorizationResponse, McpConnection } from "../../../generated/gateway/types.ts";
import type { McpToken, McpTokenProblem, McpTokenRequest } from "../../agents/runtime/agent-runtime.ts";
import { FinalError, type JobDefinition, JobError } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import { isSameSecret } from "../../core/security/tokens.ts";
import { journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Queue } from "../../core/util/queues.ts";
import type { OutdateAgents } from "../directory/outdate-agents.ts";
import type { SessionDirectory } from "../directory/session-directory.ts";
import type { SessionRecord } from "../session-record.ts";
import type { OAuthClient } from "./oauth-client.ts";
import {
  bindingOf,
  type EndedGrant,
  type Grant,
  isDue,
  type OAuthSecrets,
  type OAuthServer,
  REVOCATION_JOB,
  type Registration,
  statusOf,
} from "./oauth-grant.ts";
import type { TenantMcpServers } from "./tenant-mcp-servers.ts";

const WHERE = "in the console under Settings, MCP servers";
const DISCONNECTED: McpTokenProblem = {
  reason: `It needs a sign-in. The session's creator can connect it ${WHERE}.`,
  needsConnection: true,
};
const EXPIRED: McpTokenProblem = {
  reason: `Its sign-in has expired. The session's creator can connect it again ${WHERE}.`,
  needsConnection: true,
};
const CHANGED: McpTokenProblem = { reason: "It was changed or removed during this turn." };
const SHARED: McpTokenProblem = {
  reason: `It needs a personal sign-in, which is not used once another member, an API key or an automation has directed a session, or the work that it reviews or compares. Connect it ${WHERE}, and fork the session.`,
};

export interface McpConnectionsOptions extends OAuthSecrets, Pick<ModuleContext, "storage" | "gateways" | "logger" | "now"> {
  readonly servers: Pick<TenantMcpServers, "list" | "withOAuth">;
  readonly directory: Pick<SessionDirectory, "loaded">;
  readonly outdateAgents: OutdateAgents;
  /** Private addresses and ranges in which servers and their authorization servers may be. */
  readonly networks: readonly string[];
}

type Caller = Pick<Call, "membership" | "actor">;

/** A grant with the ID of its row, and the server that it is valid for. */
interface FoundGrant extends Grant {
  readonly id: string;
  readonly server: OAuthServer;
}

/** Connects members to the tenant's MCP servers by OAuth. No other code reads or renews their tokens. */
export class McpConnections {
  readonly #options: McpConnectionsOptions;
  /** Orders the changes of a connection on all gateways. Authorization servers revoke a grant whose refresh token is used twice. */
  readonly #queue: Queue;
  /** Running renewals by the ID of the grant, so that the requests which wait for one also share its failure. */
  readonly #renewals = new Map<string, Promise<McpToken>>();
  #isClosed = false;

  constructor(options: McpConnectionsOptions) {
    this.#options = options;
    this.#queue = options.gateways.queue("mcp-connections");
  }

  /** Revokes a grant of a removed member, and deletes it. */
  readonly revocationJob: JobDefinition<EndedGrant> = {
    type: REVOCATION_JOB,
    timeLimit: 60_000,
    waitsFor: "endpoints",
    removeWhenDone: true,
    run: async ({ userId, holder, name }, { tenantId }) => {
      if ((await this.#options.grants.read({ tenantId, userId: holder }, name)) === null) {
        throw new FinalError(`The connection to the MCP server ${name} was deleted without a revocation. Revoke it at the provider.`);
      }
      // A renewal that began before the removal may still replace the tokens.
      const grant = await this.#exclusively({ tenantId, userId }, name, () => this.#find({ tenantId, userId: holder }, name));
      const reason = await this.#revoke({ tenantId, userId }, name, grant);
      if (reason !== null) throw new JobError(`The connection to the MCP server ${name} is not revoked. ${reason}`);
      return [this.#options.grants.deletion(name, holder)];
    },
    givenUp: ({ holder, name }) => [this.#options.grants.deletion(name, holder)],
  };

  async list(person: Person): Promise<McpConnection[]> {
    const { servers, now } = this.#options;
    const withOAuth = (await servers.list(person.tenantId)).filter(({ oauth }) => oauth !== undefined);
    return Promise.all(
      withOAuth.map(async ({ name }) => {
        const grant = await this.#find(person, name);
        return { name, status: grant === null ? "disconnected" : statusOf(grant.tokens, now()) };
      }),
    );
  }

  /** Starts a sign-in. @throws GatewayError NOT_FOUND, CONFLICT */
  async authorize(caller: Caller, name: string, gatewayUrl: string): Promise<McpAuthorization> {
    const client = await this.#clientFor(await this.#server(caller.membership, name));
    // Each server has its own address, so that the code of one never goes to another.
    const { url, pending } = await client.begin(`${gatewayUrl}/settings/mcp-servers/${name}`).catch(failing(client, name));
    await this.#options.pending.write(caller.membership, name, pending, [entry(caller, "started", name)]);
    return { url, expiresAt: new Date(pending.expiresAt).toISOString() };
  }

  /** Completes a sign-in. @throws GatewayError NOT_FOUND, CONFLICT */
  async complete(caller: Caller, name: string, response: McpAuthorizationResponse): Promise<McpConnection> {
    const { pending, grants, now } = this.#options;
    const person = caller.membership;
    const replaced = await this.#exclusively(person, name, async () => {
      const begun = (await pending.read(person, name))?.value;
      const isOpen = begun && now() < begun.expiresAt && isSameSecret(response.state, begun.state);
      // The issuer is stored before it receives the client's secret, so that of two first connections only one can send it.
      const server = await this.#server(person, name, isOpen ? begun.registration : undefined);
      if (!isOpen || begun.registration.binding !== bindingOf(server)) {
        throw new GatewayError("NOT_FOUND", "The sign-in has ended, or you have not started it. Connect the server again.");
      }
      const client = await this.#clientFor(server);
      const tokens = await client.exchange(begun, response).catch(failing(client, name));
      const others = [entry(caller, "created", name), pending.deletion(name, person.userId)];
      const former = await this.#find(person, name);
      await grants.write(person, name, { registration: begun.registration, tokens }, others);
      // A provider may keep one grant for each user and client, so that the new tokens would end with the former ones.
      return former?.registration.client.client_id === begun.registration.client.client_id ? null : former;
    });
    await this.#outdate(person, name);
    await this.#revoke(person, name, replaced);
    return { name, status: "connected" };
  }

  /** @throws GatewayError NOT_FOUND */
  async disconnect(caller: Caller, name: string): Promise<void> {
    const { storage, pending, grants } = this.#options;
    const person = caller.membership;
    const { tenantId, userId } = person;
    const grant = await this.#exclusively(person, name, async () => {
      found(await grants.read(person, name), "connection");
      const usable = await this.#find(person, name);
      const statements = [grants.deletion(name, userId), entry(caller, "deleted", name), pending.deletion(name, userId)];
      await storage.transact({ kind: "registry", tenantId }, statements);
      return usable;
    });
    await this.#outdate(person, name);
    await this.#revoke(person, name, grant);
  }

  /** Revokes a grant. Logs a failure and returns its reason; otherwise returns null. */
  async #revoke({ tenantId }: Person, name: string, grant: FoundGrant | null): Promise<string | null> {
    if (!grant?.tokens) return null;
    const client = await this.#clientFor(grant.server);
    const reason = await client.revoke(grant.registration, grant.tokens).then(
      () => null,
      (error: unknown) => client.explain(error),
    );
    if (reason !== null) this.#options.logger.warn({ tenantId, name, reason }, "revoking an MCP token failed");
    return reason;
  }

  /** Returns the servers among `names` for which a session uses the connection of its creator. If there are any, it becomes personal. */
  async claim(tenantId: string, { id, createdBy: userId, credentialScope }: SessionRecord, names: readonly string[]): Promise<string[]> {
    if (credentialScope === "shared") return [];
    const grants = await Promise.all(names.map((name) => this.#find({ tenantId, userId }, name)));
    const connected = names.filter((_, index) => grants[index] !== null);
    if (connected.length === 0 || credentialScope === "personal") return connected;
    return (await (await this.#options.directory.loaded(tenantId, id))?.scope.claim()) ? connected : [];
  }

  /** See `AgentContext.mcpToken`. */
  async token(tenantId: string, session: SessionRecord, request: McpTokenRequest): Promise<McpToken> {
    const { name, url, rejected } = request;
    if (session.credentialScope === "shared") return SHARED;
    const person = { tenantId, userId: session.createdBy };
    const grant = session.credentialScope === "personal" ? await this.#find(person, name) : null;
    if (!grant?.tokens || grant.server.url !== url) return tokenOf(grant, url);
    const { id, tokens } = grant;
    const isRejected = tokens.access === rejected;
    if (!isRejected && (tokens.refresh === null || !isDue(tokens, this.#options.now()))) return { token: tokens.access };
    const renewal =
      this.#renewals.get(id) ??
      this.#exclusively(person, name, () => this.#renew(person, request, id)).finally(() => this.#renewals.delete(id));
    this.#renewals.set(id, renewal);
    const renewed = await renewal;
    // While the authorization server is down, the former token may still be valid.
    return "token" in renewed || renewed.needsConnection || isRejected ? renewed : { token: tokens.access };
  }

  /** Waits until renewed tokens are stored, because the former ones are no longer valid. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled(this.#renewals.values());
  }

  /** Renews the tokens of a grant, unless it has changed since it had an ID. */
  async #renew(person: Person, { name, url }: McpTokenRequest, id: string): Promise<McpToken> {
    if (this.#isClosed) return { reason: "The gateway is restarting. Try again." };
    const grant = await this.#find(person, name);
    if (grant?.id !== id || grant.tokens === null) return tokenOf(grant, url);
    const { registration, tokens: former } = grant;
    const client = await this.#clientFor(grant.server);
    let tokens: Grant["tokens"];
    try {
      tokens = former.refresh === null ? null : await client.refresh(registration, former.refresh);
    } catch (error) {
      return { reason: `Its token cannot be renewed at the moment. ${client.explain(error)}` };
    }
    const isStored = await this.#options.grants.replace(person.tenantId, id, { registration, tokens });
    return tokenOf(isStored ? { ...grant, tokens } : null, url);
  }

  /** Returns null unless a person has a grant for the server as it is now. */
  async #find(person: Person, name: string): Promise<FoundGrant | null> {
    const { servers, grants } = this.#options;
    const stored = await grants.read(person, name);
    if (!stored?.value) return null;
    const { registration } = stored.value;
    const server = await servers.withOAuth(person.tenantId, name, registration);
    if (server === null || registration.binding !== bindingOf(server) || registration.metadata.issuer !== server.oauth.issuer) return null;
    return { ...stored.value, id: stored.id, server };
  }

  async #server({ tenantId }: Person, name: string, used?: Registration): Promise<OAuthServer> {
    return found(await this.#options.servers.withOAuth(tenantId, name, used), "MCP server with OAuth");
  }

  async #clientFor(server: OAuthServer): Promise<OAuthClient> {
    // Loaded on demand, because most gateways have no such servers.
    const loaded = await import("./oauth-client.ts");
    return new loaded.OAuthClient(server, this.#options.networks, this.#options.now);
  }

  #exclusively<Result>({ tenantId, userId }: Person, name: string, change: () => Promise<Result>): Promise<Result> {
    return this.#queue.run(JSON.stringify([tenantId, userId, name]), change);
  }

  #outdate({ tenantId, userId }: Person, name: string): Promise<void> {
    return this.#options.outdateAgents({ tenantId, createdBy: userId, agentTypes: [], mcpServers: [name] });
  }
}

/** Returns the access token of a grant, if it may be sent to a URL. Pure. */
function tokenOf(grant: FoundGrant | null, url: string): McpToken {
  if (grant === null) return DISCONNECTED;
  if (grant.server.url !== url) return CHANGED;
  return grant.tokens === null ? EXPIRED : { token: grant.tokens.access };
}

function failing(client: OAuthClient, name: string): (error: unknown) => never {
  return (error) => {
    throw new GatewayError("CONFLICT", `The MCP server ${name} cannot be connected. ${client.explain(error)}`);
  };
}

function entry({ actor, membership }: Caller, change: "started" | "created" | "deleted", name: string): Statement {
  const states = change === "deleted" ? { before: { name }, after: null } : { before: null, after: { name } };
  return journalEntry(actor, { type: `mcp_connection.${change}`, subject: `members/${membership.userId}`, data: { name }, ...states });
}
