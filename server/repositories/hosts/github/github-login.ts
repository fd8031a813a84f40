import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { type GithubAccess, GithubClient, type GithubRequest } from "./github-client.ts";
import type { FoundRepository } from "./github-views.ts";

/** A repository at GitHub. */
export interface Repository {
  readonly owner: string;
  readonly name: string;
}

/** Reads a page of a list. The first page has the number 1. */
export type ReadPage<Item> = (paging: { page: number; per_page: number }) => Promise<readonly Item[]>;

/** A request that GitHub has answered with 401, 403 or 404. */
export interface RejectedRequest {
  readonly status: number;
  /** Null if it was sent without one. */
  readonly token: string | null;
  /** Number of repetitions so far. */
  readonly retries: number;
}

/** A request of git that GitHub has rejected. */
export interface RejectedGitRequest extends RejectedRequest {
  readonly isPush: boolean;
}

/** The way in which a tenant logs in to GitHub: with a token or as an App. Its methods throw like `GithubClient.ask`. */
export interface GithubLogin {
  /** Returns the name under which the gateway writes at GitHub. @throws GatewayError INVALID_MESSAGE with the field that is wrong */
  account(): Promise<string>;
  /** Sends a request that concerns a repository. */
  ask<Answer>(repository: Repository, request: GithubRequest<Answer>): Promise<Answer>;
  /** Returns the repositories that it has access to, those with the latest pushes first. */
  repositories(): Promise<ReadPage<FoundRepository>>;
  /** Returns the token by which git reaches a repository now. */
  gitToken(repository: Repository): Promise<string>;
  /** Returns the token with which to repeat a request; null if that is of no use. Throws the reason if it knows it. */
  nextGitToken(repository: Repository, rejected: RejectedGitRequest): Promise<string | null>;
}

/** Logs in with a personal access token. */
export class TokenLogin implements GithubLogin {
  readonly #token: string;
  readonly #client: GithubClient;

  /** @param networks private networks in which GitHub may be */
  constructor(access: GithubAccess & { readonly token: string }, networks: readonly string[]) {
    this.#token = access.token;
    this.#client = new GithubClient(access, networks);
  }

  async account(): Promise<string> {
    const invalid = (message: string) => invalidField("/token", "must be a valid token of GitHub", message);
    if (this.#token.includes("PRIVATE KEY")) throw invalid("This is the key of a GitHub App. Give it as private key, with the App's ID.");
    try {
      return (await this.#client.ask((octokit) => octokit.request("GET /user"))).login;
    } catch (error) {
      throw error instanceof GatewayError && error.code === "INTEGRATION_REFUSED" ? invalid(error.message) : error;
    }
  }

  ask<Answer>(_repository: Repository, request: GithubRequest<Answer>): Promise<Answer> {
    return this.#client.ask(request);
  }

  async repositories(): Promise<ReadPage<FoundRepository>> {
    return (paging) => this.#client.ask((octokit) => octokit.request("GET /user/repos", { ...paging, sort: "pushed" }));
  }

  async gitToken(): Promise<string> {
    return this.#token;
  }

  async nextGitToken(): Promise<null> {
    return null;
  }
}
