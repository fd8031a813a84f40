import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { SUPPORTED_VERSIONS } from "../../../generated/gateway/versions.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import type { Authenticated } from "../../identity/people/access/open-access.ts";
import type { Authenticator } from "../../identity/people/auth/authenticator.ts";
import type { DeviceGate } from "../http/device-gate.ts";
import { requestIdOf } from "../http/headers.ts";
import type { OriginPolicy } from "../http/origin-policy.ts";
import { endWithProblem, toProblem } from "../http/problem.ts";
import type { ReverseProxies } from "../http/reverse-proxies.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";

export interface UpgradeGuardOptions extends Pick<ModuleContext, "gateways"> {
  authenticator: Authenticator;
  lifecycle: Lifecycle;
  /** Whether every client is accepted as the developer. */
  devMode: boolean;
  origins: OriginPolicy;
  proxies: ReverseProxies;
  devices: DeviceGate;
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
  async authenticate(request: IncomingMessage, token: string | null, address: string): Promise<Authenticated | null> {
    const { authenticator, devices } = this.#options;
    const caller = await this.#verify(bearerOf(request.headers) ?? token, (bearer) => authenticator.authenticate(bearer, address));
    return devices.withDevice(request, caller);
  }

  /** Returns the ID of the paired device that has sent a request; undefined for other clients. */
  deviceOf(request: IncomingMessage): string | undefined {
    return this.#options.devices.deviceOf(request)?.id;
  }

  /** Like `authenticate`, but also accepts a room token. @param owner current owner of the connection */
  roomClient(token: string | null, address: string, owner: Membership | null = null): Promise<Authenticated | null> {
    return this.#verify(token, (bearer) => this.#options.authenticator.roomClient(bearer, address, owner));
  }

  async #verify(token: string | null, verify: (token: string) => Promise<Authenticated>): Promise<Authenticated | null> {
    if (token === null && !this.#options.devMode) return null;
    if (this.#options.gateways.isCluster) await this.#options.gateways.sync();
    return verify(token ?? "");
  }
}

/** Responds to an upgrade with an HTTP error and closes the connection. */
export function rejectUpgrade(request: IncomingMessage, socket: Socket, rejection: GatewayError, requestId = requestIdOf(request)): void {
  const problem = toProblem(rejection, requestId);
  const isOfOtherVersion = rejection.code === "PROTOCOL_VERSION_MISMATCH";
  endWithProblem(socket, isOfOtherVersion ? { ...problem, supportedVersions: SUPPORTED_VERSIONS } : problem);
}

/**
 * Responds to an upgrade whose headers violate RFC 6455.
 *
 * @param reason the invalid header
 */
export function rejectHandshake(request: IncomingMessage, socket: Socket, reason: string): void {
  socket.on("error", () => socket.destroy());
  const problem = toProblem(new GatewayError("INVALID_MESSAGE", `The WebSocket handshake is invalid: ${reason}.`), requestIdOf(request));
  // Section 4.4: name the supported version if the requested one is not supported.
  endWithProblem(socket, problem, { "sec-websocket-version": "13" });
}
