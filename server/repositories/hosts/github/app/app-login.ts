import { LRUCache } from "lru-cache";
import { GatewayError, invalidField } from "../../../../core/request/gateway-error.ts";
import { GithubRejection, type GithubRequest } from "../github-client.ts";
import type { GithubLogin, ReadPage, RejectedGitRequest, Repository } from "../github-login.ts";
import { allPages, PER_PAGE } from "../github-pages.ts";
import type { FoundRepository } from "../github-views.ts";
import { AppClient, type AppOptions } from "./app-client.ts";
import { AppRejectedError, missingPermission, NotInstalledError } from "./app-errors.ts";
import { type FoundInstallation, Installation, installedRepositories } from "./installation.ts";

/** Number of repositories whose installation is remembered, and of installations. */
const MAX_REMEMBERED = 1000;
/** A list of repositories that takes more requests than this is kept for a while, because people search it with each key that they press. */
const LONG_LIST = { requests: 5, keptMs: 60_000 };

/** Logs in as a GitHub App, with the token of the installation that has the repository. */
export class AppLogin implements GithubLogin {
  readonly #options: AppOptions;
  readonly #app: AppClient;
  readonly #byId = new LRUCache<number, Installation>({ max: MAX_REMEMBERED });
  /** By `owner/name` in lower case. An entry is checked when GitHub rejects a request. */
  readonly #byRepository = new LRUCache<string, Promise<Installation>>({ max: MAX_REMEMBERED });
  #list: { readonly all: Promise<FoundRepository[]>; keptUntil: number } | undefined;

  constructor(options: AppOptions) {
    this.#options = options;
    this.#app = new AppClient(options);
  }

  async account(): Promise<string> {
    try {
      const slug = (await this.#app.ask((octokit) => octokit.request("GET /app")))?.slug;
      if (slug === undefined) throw new GatewayError("INTEGRATION_UNAVAILABLE", "The answer does not describe an App.");
      return `${slug}[bot]`;
    } catch (error) {
      if (!(error instanceof GatewayError) || error.code !== "INTEGRATION_REFUSED") throw error;
      const field = error instanceof AppRejectedError ? error.field : null;
      throw invalidField(field === null ? "" : `/${field}`, "must be accepted by GitHub", error.message);
    }
  }

  async ask<Answer>(repository: Repository, request: GithubRequest<Answer>): Promise<Answer> {
    try {
      const { installation, token } = await this.#accessTo(repository);
      return await installation.ask(request).catch(async (error: unknown) => {
        if (!(error instanceof GithubRejection)) throw error;
        const current = await this.#accessTo(repository, { isInDoubt: true });
        if (current.token === token) throw error;
        return current.installation.ask(request);
      });
    } catch (error) {
      const isForbidden = error instanceof GithubRejection && /not accessible by integration/i.test(error.reason);
      throw isForbidden ? missingPermission(repository, error.acceptedPermissions) : error;
    }
  }

  async repositories(): Promise<ReadPage<FoundRepository>> {
    const { now } = this.#options;
    if (this.#list === undefined || now() >= this.#list.keptUntil) {
      const read = async () => {
        let isLong = false;
        try {
          const installations = await this.#installations();
          const found = await installedRepositories(installations);
          isLong = installations.length + found.length / PER_PAGE > LONG_LIST.requests;
          return found;
        } finally {
          list.keptUntil = isLong ? now() + LONG_LIST.keptMs : 0;
        }
      };
      const list = { all: read(), keptUntil: Infinity };
      this.#list = list;
    }
    const all = await this.#list.all;
    return async ({ page, per_page: size }) => all.slice((page - 1) * size, page * size);
  }

  async gitToken(repository: Repository): Promise<string> {
    return (await this.#accessTo(repository)).token;
  }

  async nextGitToken(repository: Repository, rejected: RejectedGitRequest): Promise<string | null> {
    const { installation, token } = await this.#accessTo(repository, { isInDoubt: true });
    const { contents } = installation.permissions;
    if (rejected.isPush ? contents !== "write" : contents === undefined) {
      throw missingPermission(repository, `contents=${rejected.isPush ? "write" : "read"}`);
    }
    if (token !== rejected.token && rejected.retries === 0) return token;
    return (await installation.mayRetry(rejected)) ? installation.token() : null;
  }

  /** @param isInDoubt whether to ask GitHub again, because the App may have been removed, suspended or given other rights */
  async #accessTo(repository: Repository, { isInDoubt = false } = {}): Promise<{ installation: Installation; token: string }> {
    const key = `${repository.owner}/${repository.name}`.toLowerCase();
    const known = isInDoubt ? undefined : this.#byRepository.get(key);
    const finding = known ?? this.#find(repository);
    this.#byRepository.set(key, finding);
    const installation = await finding.catch((error: unknown) => {
      if (this.#byRepository.get(key) === finding) this.#byRepository.delete(key);
      throw error;
    });
    try {
      return { installation, token: await installation.token() };
    } catch (error) {
      // An App that is installed again has another installation.
      if (isInDoubt || !(error instanceof GithubRejection) || error.status !== 404) throw error;
      return this.#accessTo(repository, { isInDoubt: true });
    }
  }

  async #find(repository: Repository): Promise<Installation> {
    const path = { owner: repository.owner, repo: repository.name };
    try {
      return this.#remembered(await this.#app.ask((octokit) => octokit.request("GET /repos/{owner}/{repo}/installation", path)));
    } catch (error) {
      throw error instanceof GithubRejection && error.status === 404 ? new NotInstalledError(repository) : error;
    }
  }

  async #installations(): Promise<Installation[]> {
    const found = await allPages(Infinity, (paging) => this.#app.ask((octokit) => octokit.request("GET /app/installations", paging)));
    return found.map((each) => this.#remembered(each));
  }

  #remembered(found: FoundInstallation): Installation {
    const installation = this.#byId.get(found.id) ?? new Installation(found, this.#app, this.#options);
    installation.update(found);
    this.#byId.set(found.id, installation);
    return installation;
  }
}
