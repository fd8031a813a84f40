import type { KeyObject } from "node:crypto";
import { SignJWT } from "jose";
import type { ModuleContext } from "../../../../core/modules/module.ts";
import { GithubClient, GithubRejection, type GithubRequest } from "../github-client.ts";
import { appRejection } from "./app-errors.ts";

/** A JWT is valid from a minute ago, and for a minute less than the 10 that GitHub permits, so that clocks may differ. In s. */
const VALIDITY = { before: 60, after: 540 };
/** Difference between the clocks from which it may be the reason of a rejection, in ms. */
const NOTABLE_DRIFT_MS = 30_000;

export interface AppOptions extends Pick<ModuleContext, "now"> {
  /** App ID or client ID. */
  readonly appId: string;
  readonly key: KeyObject;
  readonly apiUrl: string;
  /** Private networks in which GitHub may be. */
  readonly networks: readonly string[];
}

/** Asks GitHub as the App itself, which can only find its installations and get their tokens. */
export class AppClient {
  readonly #options: AppOptions;
  readonly #client: GithubClient;
  /** Lead of GitHub's clock over the gateway's, in ms. */
  #drift = 0;

  constructor(options: AppOptions) {
    this.#options = options;
    this.#client = new GithubClient({ apiUrl: options.apiUrl, token: () => this.#jwt() }, options.networks);
  }

  /** Like `GithubClient.ask`. Adopts GitHub's time if the clocks differ. @throws AppRejectedError */
  async ask<Answer>(request: GithubRequest<Answer>): Promise<Answer> {
    const { appId, now } = this.#options;
    const usedDrift = this.#drift;
    try {
      return await this.#client.ask(request).catch((error: unknown) => {
        if (!(error instanceof GithubRejection) || error.status !== 401) throw error;
        const drift = error.time - now();
        if (Number.isNaN(drift) || Math.abs(drift - usedDrift) < NOTABLE_DRIFT_MS) throw error;
        this.#drift = drift;
        return this.#client.ask(request);
      });
    } catch (error) {
      throw (error instanceof GithubRejection && appRejection(appId, error)) || error;
    }
  }

  async #jwt(): Promise<string> {
    const { appId, key, now } = this.#options;
    const seconds = Math.floor((now() + this.#drift) / 1000);
    // Older versions of GitHub Enterprise Server take an App ID only as a number.
    const issuer: Record<string, unknown> = { iss: /^\d+$/.test(appId) ? Number(appId) : appId };
    return new SignJWT({ ...issuer, iat: seconds - VALIDITY.before, exp: seconds + VALIDITY.after })
      .setProtectedHeader({ alg: "RS256", typ: "JWT" })
      .sign(key);
  }
}
