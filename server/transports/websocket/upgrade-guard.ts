import type { IncomingMessage } from "node:http";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import type { Authenticator } from "../../identity/people/auth/authenticator.ts";
import type { OriginPolicy } from "../http/origin-policy.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";

export interface UpgradeGuardOptions extends Pick<ModuleContext, "gateways"> {
  authenticator: Authenticator;
  lifecycle: Lifecycle;
  /** Whether every client is accepted as the developer. */
  devMode: boolean;
  origins: OriginPolicy;
  proxies: ReverseProxies;
}

/** Authorizes and authenticates an upgrade by its headers. */
export class UpgradeGuard {
  readonly #options: UpgradeGuardOptions;

  constructor(options: UpgradeGuardOptions) {
    this.#options = options;
  }

  /** @throws GatewayError SHUTTING_DOWN, FORBIDDEN */
  check(request: IncomingMessage): void {
    this.checkLifecycle();
    const error = this.#options.origins.originError(request);
    if (error !== null) throw error;
  }

  /** @throws GatewayError SHUTTING_DOWN */
  checkLifecycle(): void {
    this.#options.lifecycle.check();
  }

  /** Returns the client's IP address. */
  callerOf(request: IncomingMessage): string {
    return this.#options.proxies.callerOf(request);
  }

  /**
   * @param token token that was sent elsewhere than in the `Authorization` header
   * @returns null if the client has to authenticate later
   * @throws GatewayError AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN
   */
  async authenticate({ headers }: IncomingMessage, token: string | null, address: string): Promise<Authenticated | null> {
    const bearer = /^Bearer (.+)$/i.exec(headers.authorization ?? "")?.[1] ?? token;
    if (bearer === null && !this.#options.devMode) return null;
    if (this.#options.gateways.isCluster) await this.#options.gateways.sync();
    return this.#options.authenticator.authenticate(bearer ?? "", address);
  }
}
