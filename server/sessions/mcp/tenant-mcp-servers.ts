import { LIMITS } from "../../../generated/gateway/limits.ts";
import type {
  McpOAuth,
  McpOAuthConfig,
  McpServerConfig,
  TenantMcpServer,
  TenantMcpServerConfig,
} from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { checkMcpUrls } from "../../agents/mcp/mcp-addresses.ts";
import { problemsOfServer, problemsOfTenantServer, withCredentials } from "../../agents/mcp/mcp-config.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkFields, checkServerFields } from "../../core/request/known-fields.ts";
import { checkPreconditions, found, type Preconditions, retryOnConflict } from "../../core/request/resource.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { OutdateAgents } from "../directory/outdate-agents.ts";
import { deleteServer, expectVersion, type McpServerStore, putServer, type SealedServer, TENANT } from "./mcp-server-store.ts";
import { bindingOf, type OAuthSecrets, type OAuthServer, type Registration } from "./oauth-grant.ts";

const OAUTH_FIELDS: Record<keyof McpOAuthConfig, true> = { clientId: true, clientSecret: true, scope: true, issuer: true };

export interface TenantMcpServersOptions extends OAuthSecrets {
  readonly store: McpServerStore;
  readonly outdateAgents: OutdateAgents;
  /** Returns the value of a tenant's credential; null if there is none. */
  readonly credential: (tenantId: string, name: string) => Promise<string | null>;
  /** Whether the gateway has a working sandbox, or is in development mode. */
  readonly permitsCommands: () => Promise<boolean>;
  /** Private addresses and ranges in which servers may be. */
  readonly networks: readonly string[];
}

type Caller = Pick<Call, "membership" | "actor">;

/** A server with the ID of its row, which every write replaces. */
interface VersionedServer {
  readonly version: string;
  readonly view: TenantMcpServer;
}

/** Checks, stores and opens the MCP servers that the sessions of a tenant can choose by name. */
export class TenantMcpServers {
  readonly #options: TenantMcpServersOptions;

  constructor(options: TenantMcpServersOptions) {
    this.#options = options;
  }

  async list(tenantId: string): Promise<TenantMcpServer[]> {
    return (await this.#options.store.list(tenantId, TENANT)).map(toView);
  }

  /** @throws GatewayError NOT_FOUND */
  async read(tenantId: string, name: string): Promise<VersionedServer> {
    const all = await this.#options.store.list(tenantId, TENANT);
    const server = found(
      all.find((one) => one.name === name),
      "MCP server",
    );
    return { version: server.id, view: toView(server) };
  }

  /** Adds or replaces a server. @throws GatewayError FORBIDDEN, INVALID_MESSAGE, VERSION_CONFLICT, PRECONDITION_FAILED */
  async write(
    { membership: { tenantId, userId }, actor }: Caller,
    name: string,
    body: TenantMcpServerConfig,
    preconditions: Preconditions,
  ): Promise<VersionedServer & { isNew: boolean }> {
    const { store, networks, permitsCommands } = this.#options;
    const { credentials: _credentials, oauth, ...config } = body;
    checkServerFields(config, "");
    checkFields(oauth ?? {}, OAUTH_FIELDS, "/oauth");
    const [problem] = problemsOfTenantServer(body);
    if (problem !== undefined) throw invalidField(problem.path, problem.message, "The configuration of the MCP server is invalid.");
    if (jsonBytes(body) > LIMITS.mcpServersBytes) throw invalidField("", `must not exceed ${LIMITS.mcpServersBytes} bytes as JSON`);
    if (config.url !== undefined) await checkMcpUrls([{ url: config.url, path: "/url" }], networks);
    else if (!(await permitsCommands())) {
      throw new GatewayError(
        "FORBIDDEN",
        "An MCP server with a command requires a working sandbox. Use a URL, or ask the operator to set up bubblewrap.",
      );
    }
    return retryOnConflict(async () => {
      const all = await store.list(tenantId, TENANT);
      const stored = all.find((one) => one.name === name);
      const version = stored?.id ?? null;
      checkPreconditions(preconditions, version, "MCP server");
      if (version === null && all.length >= LIMITS.mcpServers) {
        throw new GatewayError("INVALID_MESSAGE", `The maximum of ${LIMITS.mcpServers} MCP servers is reached. Remove one first.`);
      }
      const former = await this.#openOAuth(tenantId, stored);
      const pinned = former?.oauth.issuer ?? stored?.summary.oauth?.issuer;
      const issuer = oauth?.issuer ?? (stored && keepsIssuer(stored, body) ? pinned : undefined);
      const server = await this.#seal(tenantId, name, body, issuer);
      const isSame = former && oauth && bindingOf(former) === bindingOf({ url: config.url ?? "", oauth }) && issuer === pinned;
      const statements = [expectVersion(TENANT, name, version), ...putServer(actor, TENANT, { ...server, addedBy: userId })];
      await store.change(tenantId, isSame ? statements : [...statements, ...this.disconnectAll(name)], conflict());
      await this.#changed(tenantId, name);
      return { version: server.id, view: toView(server), isNew: version === null };
    });
  }

  /** @throws GatewayError NOT_FOUND, VERSION_CONFLICT, PRECONDITION_FAILED */
  delete({ membership: { tenantId }, actor }: Caller, name: string, preconditions: Preconditions): Promise<void> {
    return retryOnConflict(async () => {
      const { version } = await this.read(tenantId, name);
      checkPreconditions(preconditions, version, "MCP server");
      await this.#options.store.change(tenantId, [...deleteServer(actor, TENANT, name, version), ...this.disconnectAll(name)], conflict());
      await this.#changed(tenantId, name);
    });
  }

  /**
   * Returns the configuration of a server with the values of its credentials, and these values.
   *
   * @throws AgentError if a credential cannot be used
   * @throws SealedSecretError
   */
  async open(tenantId: string, server: SealedServer): Promise<{ config: McpServerConfig; secrets: string[] }> {
    const fail = (cause: string): never => {
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message: `The MCP server ${server.name} ${cause}` }, { isSafe: true });
    };
    const values = await Promise.all(
      Object.entries(server.summary.credentials ?? {}).map(async ([target, name]) => {
        const value = await this.#options.credential(tenantId, name).catch((error: unknown) => {
          if (!(error instanceof GatewayError || error instanceof SealedSecretError)) throw error;
          return fail(`needs the credential ${name}, which cannot be read. ${error.message}`);
        });
        return [target, value ?? fail(`needs the credential ${name}, which does not exist. Store it, and try again.`)] as const;
      }),
    );
    const config = withCredentials(await this.#options.store.open(tenantId, server), values);
    if (problemsOfServer(config).length > 0) fail("has a credential with a character that its variable or header does not allow.");
    return { config, secrets: values.map(([, value]) => value) };
  }

  /**
   * Returns null unless a server exists, has OAuth and can be decrypted. Stores the issuer of its first connection, if it has none.
   *
   * @param used registration that is about to be used, and so may be the first connection
   */
  withOAuth(tenantId: string, name: string, used?: Registration): Promise<OAuthServer | null> {
    const { store } = this.#options;
    return retryOnConflict(async () => {
      const stored = (await store.list(tenantId, TENANT)).find((one) => one.name === name);
      const server = await this.#openOAuth(tenantId, stored, used);
      if (stored && server && server.oauth.issuer !== stored.summary.oauth?.issuer) {
        const pinned = await this.#seal(tenantId, name, { ...server, credentials: toView(stored).credentials }, server.oauth.issuer);
        const put = putServer(BY_GATEWAY, TENANT, { ...pinned, addedBy: stored.addedBy });
        await store.change(tenantId, [expectVersion(TENANT, name, stored.id), ...put], conflict());
      }
      return server;
    });
  }

  /** Decrypts a server with OAuth. If it has no issuer, it gets that of its oldest grant, which an earlier version has stored, or of `used`. */
  async #openOAuth(
    tenantId: string,
    stored: SealedServer | undefined,
    used?: Registration,
  ): Promise<(OAuthServer & McpServerConfig) | null> {
    const { store, grants } = this.#options;
    if (stored?.summary.oauth === undefined) return null;
    const server = await store.open(tenantId, stored).then(
      ({ url = "", oauth = {}, ...others }) => ({ ...others, url, oauth }),
      (error: unknown) => (error instanceof SealedSecretError ? null : Promise.reject(error)),
    );
    if (server === null || server.oauth.issuer !== undefined) return server;
    const registrations = [...(await grants.readAll(tenantId, stored.name)).map(({ registration }) => registration), used];
    const first = registrations.find((one) => one?.binding === bindingOf(server));
    return first === undefined ? server : { ...server, oauth: { ...server.oauth, issuer: first.metadata.issuer } };
  }

  async #seal(tenantId: string, name: string, body: TenantMcpServerConfig, issuer: string | undefined): Promise<SealedServer> {
    const { credentials = {}, ...config } = body;
    const oauth = config.oauth && { ...config.oauth, ...(issuer !== undefined && { issuer }) };
    const sealed = await this.#options.store.seal(tenantId, name, { ...config, ...(oauth && { oauth }) });
    return { ...sealed, summary: { ...sealed.summary, credentials, ...(oauth && { oauth: oauthView(oauth) }) } };
  }

  /** Returns the statements that delete the connections of all members to a server. */
  disconnectAll(name: string): Statement[] {
    return [this.#options.grants.deletion(name), this.#options.pending.deletion(name)];
  }

  /** Makes the sessions that have chosen a server use its current state from their next turn. */
  #changed(tenantId: string, name: string): Promise<void> {
    return this.#options.outdateAgents({ tenantId, agentTypes: [], mcpServers: [name] });
  }
}

function conflict(): GatewayError {
  return new GatewayError("VERSION_CONFLICT", "The MCP server changed in the meantime.");
}

/** Whether a new configuration has the origin or the entered client of a stored server. Pure. */
function keepsIssuer({ summary }: SealedServer, { url = "", oauth }: TenantMcpServerConfig): boolean {
  return summary.origin === URL.parse(url)?.origin || (oauth?.clientId !== undefined && oauth.clientId === summary.oauth?.clientId);
}

function oauthView({ clientSecret, ...others }: McpOAuthConfig): McpOAuth {
  return { ...others, hasClientSecret: clientSecret !== undefined };
}

function toView({ name, summary }: SealedServer): TenantMcpServer {
  return { name, credentials: {}, ...summary };
}
