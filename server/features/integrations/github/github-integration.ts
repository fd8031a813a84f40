import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Connection, Integration } from "../integration.ts";
import type { IntegrationsService } from "../integrations-service.ts";
import { GITHUB_API, type GithubAccess, GithubClient, type GithubRequest } from "./github-client.ts";

/** Connects tenants to GitHub, by a personal access token. */
export class GithubIntegration implements Integration {
  readonly name = "github";
  readonly secrets = ["token"] as const;
  readonly settings = ["url"] as const;
  readonly #integrations: Pick<IntegrationsService, "connection" | "failed" | "worked">;
  readonly #networks: readonly string[];
  /** Clients by tenant. They remember answers and rate limits. */
  readonly #clients = new Map<string, GithubClient>();

  /** @param networks private networks in which GitHub may be */
  constructor(integrations: Pick<IntegrationsService, "connection" | "failed" | "worked">, networks: readonly string[]) {
    this.#integrations = integrations;
    this.#networks = networks;
  }

  async check(connection: Connection): Promise<string> {
    const client = new GithubClient(accessOf(connection), this.#networks);
    try {
      return (await client.ask((octokit) => octokit.request("GET /user"))).login;
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      if (error.code === "INTEGRATION_REFUSED") throw invalidField("/token", "must be a valid token of GitHub", error.message);
      const isNotGithub = error.code === "NOT_FOUND" || (error.code === "INTEGRATION_UNAVAILABLE" && error.data.retryAfterMs === undefined);
      if (!isNotGithub || connection.settings.url === undefined) throw error;
      throw invalidField("/url", "must be the URL of GitHub's API", `GitHub does not answer at this URL. ${error.message}`);
    }
  }

  changed(tenantId: string): void {
    this.#clients.delete(tenantId);
  }

  /**
   * Returns the token of a tenant.
   *
   * @throws GatewayError INTEGRATION_NOT_CONNECTED, INTEGRATION_REFUSED
   */
  async access(tenantId: string): Promise<GithubAccess> {
    const connection = await this.#integrations.connection(tenantId, this.name);
    if (connection !== null) return accessOf(connection);
    throw new GatewayError("INTEGRATION_NOT_CONNECTED", "GitHub is not connected. An administrator can connect it under Integrations.");
  }

  /** Asks GitHub with the token of a tenant. Otherwise like `GithubClient.ask`. */
  async ask<Answer>(tenantId: string, request: GithubRequest<Answer>): Promise<Answer> {
    const client = await this.#client(tenantId);
    try {
      const answer = await client.ask(request);
      await this.#integrations.worked(tenantId, this.name);
      return answer;
    } catch (error) {
      if (error instanceof GatewayError && error.code === "INTEGRATION_REFUSED") {
        await this.#integrations.failed(tenantId, this.name, error.message);
      }
      throw error;
    }
  }

  async #client(tenantId: string): Promise<GithubClient> {
    const access = await this.access(tenantId);
    const known = this.#clients.get(tenantId);
    if (known?.isFor(access)) return known;
    const client = new GithubClient(access, this.#networks);
    this.#clients.set(tenantId, client);
    return client;
  }
}

function accessOf({ settings: { url = GITHUB_API }, secrets: { token = "" } }: Connection): GithubAccess {
  return { token, apiUrl: url.replace(/\/+$/, "") };
}
