import type { AuthenticateRequest, AuthMethod, InitializeRequest, InitializeResponse } from "@agentclientprotocol/sdk";
import type { ServerInfo } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { fieldsOf } from "../../core/util/objects.ts";
import type { Authenticator } from "../../identity/people/auth/authenticator.ts";
import type { AcpAdmission } from "./acp-admission.ts";
import type { AcpConnection } from "./acp-connection.ts";
import { authenticateMeta } from "./meta.ts";

/** The supported version of the Agent Client Protocol. Returned whatever version the client requests. */
const ACP_VERSION = 1;

/** Authentication method for clients that have connected without a token. */
const TOKEN_METHOD: AuthMethod = {
  id: "token",
  name: "Access token",
  description: "A token from the gateway's issuer, passed as `_meta.token`.",
};

export interface AgentMethodsOptions {
  readonly authenticator: Authenticator;
  readonly admission: AcpAdmission;
  readonly server: ServerInfo;
  /** Whether clients do not need a token. */
  readonly devMode: boolean;
}

/** Handles `initialize`, `authenticate` and `logout`. */
export class AgentMethods {
  readonly #options: AgentMethodsOptions;

  constructor(options: AgentMethodsOptions) {
    this.#options = options;
  }

  /** @throws GatewayError INVALID_REQUEST if the connection is already initialized */
  async initialize({ clientCapabilities }: InitializeRequest, client: AcpConnection): Promise<InitializeResponse> {
    if (client.capabilities !== null) throw new GatewayError("INVALID_REQUEST", "The connection is already initialized.");
    client.capabilities = fieldsOf(clientCapabilities);
    const { devMode, server } = this.#options;
    // Only announce deletion if the client is known to have the permission.
    const mayDelete = (client.membership?.may("session:delete") || client.membership?.may("session:delete_own")) ?? false;
    return {
      protocolVersion: ACP_VERSION,
      agentCapabilities: {
        loadSession: true,
        promptCapabilities: { image: true, audio: true, embeddedContext: true },
        mcpCapabilities: { http: true, sse: true },
        sessionCapabilities: { list: {}, resume: {}, close: {}, title: {}, ...(mayDelete ? { delete: {} } : {}) },
        ...(devMode ? {} : { auth: { logout: {} } }),
      },
      authMethods: client.membership === null ? [TOKEN_METHOD] : [],
      agentInfo: { name: server.name, title: "Diminuendo", version: server.version },
    };
  }

  /** @throws GatewayError INVALID_MESSAGE, AUTH_FAILED, AUTH_RATE_LIMITED, FORBIDDEN, INVALID_STATE */
  async authenticate({ methodId, _meta }: AuthenticateRequest, client: AcpConnection): Promise<object> {
    if (methodId !== TOKEN_METHOD.id) throw invalidField("/methodId", "is not one of the offered methods");
    const { token } = authenticateMeta(_meta);
    const { authenticator, admission } = this.#options;
    admission.admit(client, await authenticator.authenticate(token, client.channel.address, client.membership));
    return {};
  }

  /** @throws GatewayError METHOD_NOT_FOUND in dev mode */
  async logout(client: AcpConnection): Promise<object> {
    if (this.#options.devMode) throw new GatewayError("METHOD_NOT_FOUND", "Logging out is not supported in dev mode.");
    this.#options.admission.logOut(client);
    return {};
  }
}
