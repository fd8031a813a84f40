import type { NewIntegration, Integration as VisibleIntegration } from "../../../generated/gateway/types.ts";
import type { Membership } from "../request/membership.ts";
import type { SignedRequest } from "../security/signature-schemes.ts";

/** Name of a field of `NewIntegration` that is a secret: it is not part of any response. */
export type SecretName = Exclude<keyof NewIntegration, keyof VisibleIntegration>;

/** Fields of `NewIntegration` that people see. */
export type IntegrationSettings = Omit<NewIntegration, SecretName>;

/** Settings and secrets by which a tenant is connected to a service. */
export interface Connection {
  readonly settings: Readonly<IntegrationSettings>;
  readonly secrets: Readonly<Partial<Record<SecretName, string>>>;
}

/** Response to the request of a service. */
export interface HookResponse {
  readonly status: number;
  readonly body?: string;
}

/** A service that tenants can connect. */
export interface Integration {
  readonly name: string;
  /** Secrets that the service uses. */
  readonly secrets: readonly SecretName[];
  /** Settings that the service uses. */
  readonly settings: readonly (keyof IntegrationSettings)[];
  /**
   * Returns the secrets to store, for a service with several ways to log in. By default, stored secrets that a request omits are kept, and
   * `token` is required.
   *
   * @throws GatewayError INVALID_MESSAGE
   */
  mergeSecrets?(given: Connection, stored: Connection["secrets"]): Connection["secrets"];
  /**
   * Checks a connection at the service before it is stored. Returns the account of the gateway there, as people know it.
   *
   * @throws GatewayError INVALID_MESSAGE with the field that is wrong, INTEGRATION_UNAVAILABLE
   */
  check(connection: Connection, tenantId: string, caller: Membership): Promise<string>;
  /**
   * Called after a tenant has connected the service, changed or removed the connection, and for each connected tenant when the gateway
   * starts. Must not throw. In a cluster, a service with `receive` is open on one gateway only.
   *
   * @param connection null if there is none, or if it cannot be read
   * @returns a promise that resolves when the earlier connection is closed, if that takes time
   */
  changed?(tenantId: string, connection: Connection | null): Promise<void> | void;
  /** Handles a request of the service to a tenant, which has no token of the gateway. The integration checks its signature. */
  receive?(tenantId: string, request: SignedRequest): Promise<HookResponse>;
  /** Called before the sessions close when the gateway shuts down. */
  close?(): Promise<void>;
}
