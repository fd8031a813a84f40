import { setTimeout as sleep } from "node:timers/promises";
import { GatewayError } from "../../../../core/request/gateway-error.ts";
import { GithubClient, GithubRejection, type GithubRequest } from "../github-client.ts";
import type { RejectedRequest } from "../github-login.ts";
import { PER_PAGE } from "../github-pages.ts";
import type { FoundRepository } from "../github-views.ts";
import type { AppClient, AppOptions } from "./app-client.ts";
import { notInstalledAnywhere, suspended } from "./app-errors.ts";

/** A token is renewed this long before it expires, so that it lasts for a clone or a push. In ms. */
const RENEWAL_MS = 10 * 60_000;
/** Waits before the retries after the first one, in ms. A new token can take seconds to reach all servers of GitHub. */
const WAITS_MS = [1000, 3000];

/** Number of installations that are read at the same time. */
const CONCURRENT_INSTALLATIONS = 8;

/** An installation as GitHub describes it. */
export interface FoundInstallation {
  readonly id: number;
  /** An enterprise has a `slug`. */
  readonly account: { readonly login?: string; readonly slug?: string } | null;
  readonly permissions: Readonly<Record<string, string | undefined>>;
  readonly updated_at: string;
  readonly suspended_at: string | null;
}

/**
 * The installation of an App for one owner, with its token. `@octokit/auth-app` does not fit: it keeps a token for 59 minutes whatever its
 * expiry, so that it may hand git one that ends during a push, and it has no token when a renewal fails during an outage.
 */
export class Installation {
  /** Asks with the latest result of `token`. It outlives tokens, because rate limits belong to the installation. */
  readonly #client: GithubClient;
  readonly #app: AppClient;
  readonly #now: () => number;
  #found: FoundInstallation;
  /** Times are those of the gateway's clock. */
  #issued = { token: "", renewAt: 0, expiresAt: 0 };
  #issuing: Promise<string> | undefined;

  constructor(found: FoundInstallation, app: AppClient, { apiUrl, networks, now }: AppOptions) {
    this.#found = found;
    this.#app = app;
    this.#now = now;
    this.#client = new GithubClient({ apiUrl, token: async () => this.#issued.token }, networks);
  }

  get permissions(): FoundInstallation["permissions"] {
    return this.#found.permissions;
  }

  /** Takes note of GitHub's latest description. A token keeps the rights that it was issued with, so a change needs a new one. */
  update(found: FoundInstallation): void {
    const rightsOf = (each: FoundInstallation) => JSON.stringify([each.permissions, each.updated_at, each.suspended_at]);
    if (rightsOf(found) !== rightsOf(this.#found)) this.#discard(this.#issued.token);
    this.#found = found;
  }

  /** Returns a valid token. @throws GatewayError INTEGRATION_REFUSED if it is suspended, NOT_FOUND if it was removed */
  async token(): Promise<string> {
    if (this.#now() < this.#issued.renewAt) return this.#issued.token;
    this.#issuing ??= this.#issue().finally(() => {
      this.#issuing = undefined;
    });
    return this.#issuing;
  }

  /** Like `GithubClient.ask`. Repeats a request whose token is rejected. */
  async ask<Answer>(request: GithubRequest<Answer>): Promise<Answer> {
    for (let retries = 0; ; retries++) {
      const token = await this.token();
      try {
        return await this.#client.ask(request);
      } catch (error) {
        if (!(error instanceof GithubRejection) || error.status !== 401) throw error;
        if (await this.mayRetry({ status: error.status, token, retries })) continue;
        throw new GatewayError("INTEGRATION_REFUSED", "GitHub rejects the tokens that it issues for the App. Retry later.");
      }
    }
  }

  /** Prepares the repetition of a request: first by a new token, then by waiting. Returns false if it is of no use. */
  async mayRetry({ status, token, retries }: RejectedRequest): Promise<boolean> {
    if (status !== 401 || retries > WAITS_MS.length) return false;
    if (retries === 0) this.#discard(token);
    else await sleep(WAITS_MS[retries - 1]);
    return true;
  }

  /** Stops using a token, unless it has been replaced already. */
  #discard(token: string | null): void {
    if (token === this.#issued.token) this.#issued = { token, renewAt: 0, expiresAt: 0 };
  }

  async #issue(): Promise<string> {
    const { id, account } = this.#found;
    const start = this.#now();
    try {
      const { data, headers } = await this.#app.ask(async (octokit) => ({
        data: await octokit.request("POST /app/installations/{installation_id}/access_tokens", { installation_id: id }),
      }));
      // Both times are GitHub's, whose clock may differ.
      const lifetime = Date.parse(data.expires_at) - (Date.parse(headers.date ?? "") || start);
      this.#issued = { token: data.token, renewAt: start + Math.max(lifetime - RENEWAL_MS, lifetime / 2), expiresAt: start + lifetime };
    } catch (error) {
      if (error instanceof GithubRejection && /suspended/i.test(error.reason))
        throw suspended(account?.login ?? account?.slug ?? "an owner");
      const isOutage = error instanceof GatewayError && error.code === "INTEGRATION_UNAVAILABLE";
      if (!isOutage || this.#now() >= this.#issued.expiresAt) throw error;
    }
    return this.#issued.token;
  }
}

type PushedRepository = FoundRepository & { readonly pushed_at: string | null };

/**
 * Returns the repositories of installations, those with the latest pushes first. GitHub cannot sort them, so all are read. An installation
 * that GitHub rejects, for example a suspended one, fails the list only if all do.
 */
export async function installedRepositories(installations: readonly Installation[]): Promise<FoundRepository[]> {
  const rejections: GatewayError[] = [];
  const withoutRejection = (error: unknown) => {
    if (!(error instanceof GatewayError) || error.code === "INTEGRATION_UNAVAILABLE") throw error;
    rejections.push(error.code === "INTEGRATION_REFUSED" ? error : notInstalledAnywhere());
    return [];
  };
  const lists: PushedRepository[][] = [];
  for (let start = 0; start < installations.length; start += CONCURRENT_INSTALLATIONS) {
    lists.push(
      ...(await Promise.all(
        installations.slice(start, start + CONCURRENT_INSTALLATIONS).map((each) => readRepositories(each).catch(withoutRejection)),
      )),
    );
  }
  if (rejections.length === installations.length) throw rejections[0] ?? notInstalledAnywhere();
  return lists.flat().sort((one, other) => (other.pushed_at ?? "").localeCompare(one.pushed_at ?? ""));
}

async function readRepositories(installation: Installation): Promise<PushedRepository[]> {
  const read = async (page: number) => {
    const { total_count: total, repositories } = await installation.ask((octokit) =>
      octokit.request("GET /installation/repositories", { page, per_page: PER_PAGE }),
    );
    return { total, items: repositories.map(essentialsOf) };
  };
  const { total, items } = await read(1);
  const rest = await Promise.all(Array.from({ length: Math.ceil(total / PER_PAGE) - 1 }, (_, index) => read(index + 2)));
  return [...items, ...rest.flatMap((page) => page.items)];
}

/** GitHub describes a repository in kilobytes, and long lists are kept. */
function essentialsOf({ owner, name, description, default_branch, html_url, pushed_at, ...found }: PushedRepository): PushedRepository {
  return { owner: { login: owner.login }, name, description, private: found.private, default_branch, html_url, pushed_at };
}
