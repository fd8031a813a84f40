import type { Connection, Integration } from "../../../core/modules/integration.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { AppLogin } from "./app/app-login.ts";
import { checkedPrivateKey } from "./app/private-key.ts";
import { storedPrivateKey } from "./app/stored-key.ts";
import { GITHUB_API, type GithubRequest } from "./github-client.ts";
import type { GithubLogin, ReadPage, RejectedGitRequest, Repository } from "./github-login.ts";
import { TokenLogin } from "./github-login.ts";
import type { FoundRepository } from "./github-views.ts";

/** The stored connections of tenants, with the result of their last use. */
interface Integrations {
  connection(tenantId: string, name: string): Promise<Connection | null>;
  failed(tenantId: string, name: string, message: string): Promise<void>;
  worked(tenantId: string, name: string): Promise<void>;
}

/**
 * Connects tenants to GitHub, by a personal access token or as a GitHub App. Methods for a tenant throw like `GithubClient.ask`, and
 * INTEGRATION_NOT_CONNECTED.
 */
export class GithubIntegration implements Integration {
  readonly name = "github";
  readonly secrets = ["token", "privateKey"] as const;
  readonly settings = ["url", "appId"] as const;
  readonly #integrations: Integrations;
  readonly #networks: readonly string[];
  readonly #now: () => number;
  /** By tenant, with the connection as JSON. They remember tokens, responses and rate limits. */
  readonly #logins = new Map<string, { readonly connection: string; readonly login: GithubLogin }>();

  /** @param networks private networks in which GitHub may be */
  constructor(integrations: Integrations, networks: readonly string[], now: () => number) {
    this.#integrations = integrations;
    this.#networks = networks;
    this.#now = now;
  }

  mergeSecrets({ settings: { appId }, secrets: given }: Connection, stored: Connection["secrets"]): Connection["secrets"] {
    if (appId === undefined && given.privateKey !== undefined) throw invalidField("/appId", "is required with privateKey");
    if (appId !== undefined && given.token !== undefined) throw invalidField("/token", "must be omitted with appId");
    if (given.privateKey !== undefined) return { privateKey: checkedPrivateKey(given.privateKey) };
    const field = appId === undefined ? "token" : "privateKey";
    const secret = given[field] ?? stored[field];
    if (secret !== undefined) return { [field]: secret };
    const isFormerApp = field === "token" && stored.privateKey !== undefined;
    throw invalidField(`/${field}`, isFormerApp ? "is required unless appId is given" : "is required for a new connection or another url");
  }

  async check(connection: Connection): Promise<string> {
    try {
      return await this.#open(connection).account();
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      const isNotGithub = error.code === "NOT_FOUND" || (error.code === "INTEGRATION_UNAVAILABLE" && error.data.retryAfterMs === undefined);
      if (!isNotGithub || connection.settings.url === undefined) throw error;
      throw invalidField("/url", "must be the URL of GitHub's API", `GitHub does not answer at this URL. ${error.message}`);
    }
  }

  changed(tenantId: string): void {
    this.#logins.delete(tenantId);
  }

  /** Returns the URL of the API that a tenant is connected to. */
  async apiUrl(tenantId: string): Promise<string> {
    return apiUrlOf(await this.#connection(tenantId));
  }

  /** Sends a request that concerns a repository, and records whether the connection works. It may be repeated if its token is rejected. */
  ask<Answer>(tenantId: string, repository: Repository, request: GithubRequest<Answer>): Promise<Answer> {
    return this.#recorded(tenantId, () => this.askQuietly(tenantId, repository, request));
  }

  /** Like `ask`, but records nothing. For requests whose permission is optional. */
  async askQuietly<Answer>(tenantId: string, repository: Repository, request: GithubRequest<Answer>): Promise<Answer> {
    return (await this.#login(tenantId)).ask(repository, request);
  }

  /** Returns the repositories that a tenant has access to, those with the latest pushes first. */
  repositories(tenantId: string): ReadPage<FoundRepository> {
    let list: ReadPage<FoundRepository> | undefined;
    return (paging) =>
      this.#recorded(tenantId, async () => {
        list ??= await (await this.#login(tenantId)).repositories();
        return list(paging);
      });
  }

  /** Returns the token by which git reaches a repository. Do not keep it, because it may expire. */
  async gitToken(tenantId: string, repository: Repository): Promise<string> {
    return (await this.#login(tenantId)).gitToken(repository).catch((error: unknown) => this.#fail(tenantId, error));
  }

  /** See `GithubLogin.nextGitToken`. */
  async nextGitToken(tenantId: string, repository: Repository, rejected: RejectedGitRequest): Promise<string | null> {
    const login = await this.#login(tenantId);
    const token = await login.nextGitToken(repository, rejected).catch((error: unknown) => this.#fail(tenantId, error));
    if (token === null && rejected.status === 401) {
      await this.#integrations.failed(tenantId, this.name, "GitHub has rejected the token for a repository.");
    }
    return token;
  }

  async #recorded<Answer>(tenantId: string, work: () => Promise<Answer>): Promise<Answer> {
    const answer = await work().catch((error: unknown) => this.#fail(tenantId, error));
    await this.#integrations.worked(tenantId, this.name);
    return answer;
  }

  async #fail(tenantId: string, error: unknown): Promise<never> {
    if (error instanceof GatewayError && error.code === "INTEGRATION_REFUSED") {
      await this.#integrations.failed(tenantId, this.name, error.message);
    }
    throw error;
  }

  async #connection(tenantId: string): Promise<Connection> {
    const connection = await this.#integrations.connection(tenantId, this.name);
    if (connection !== null) return connection;
    throw new GatewayError("INTEGRATION_NOT_CONNECTED", "GitHub is not connected. An administrator can connect it under Integrations.");
  }

  async #login(tenantId: string): Promise<GithubLogin> {
    const current = await this.#connection(tenantId);
    const [connection, known] = [JSON.stringify(current), this.#logins.get(tenantId)];
    if (known?.connection === connection) return known.login;
    const login = this.#open(current);
    this.#logins.set(tenantId, { connection, login });
    return login;
  }

  #open(connection: Connection): GithubLogin {
    const { appId } = connection.settings;
    const { token = "", privateKey = "" } = connection.secrets;
    const apiUrl = apiUrlOf(connection);
    if (appId === undefined) return new TokenLogin({ token, apiUrl }, this.#networks);
    return new AppLogin({ appId, key: storedPrivateKey(privateKey), apiUrl, networks: this.#networks, now: this.#now });
  }
}

function apiUrlOf({ settings: { url = GITHUB_API } }: Connection): string {
  return url.replace(/(?<!\/)\/+$/, "");
}
