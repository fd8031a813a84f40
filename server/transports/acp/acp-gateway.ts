import type { ServerInfo } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Denials } from "../../features/audit/denials.ts";
import type { ConfigurationService } from "../../features/settings/configuration-service.ts";
import type { Authenticated, OpenAccess } from "../../identity/people/access/open-access.ts";
import type { Authenticator } from "../../identity/people/auth/authenticator.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";
import { AcpAdmission } from "./acp-admission.ts";
import { AcpCalls } from "./acp-calls.ts";
import type { AcpChannel } from "./acp-channel.ts";
import { AcpConnection } from "./acp-connection.ts";
import type { AcpRouting } from "./acp-routing.ts";
import { AgentMethods } from "./agent-methods.ts";
import type { RpcMessage } from "./json-rpc.ts";
import { PromptMethods } from "./prompt-methods.ts";
import { SessionMethods, type SessionMethodsOptions } from "./session-methods.ts";

/** Dependencies of `AcpGateway`. */
export interface AcpGatewayOptions extends SessionMethodsOptions, Pick<ModuleContext, "metrics" | "now"> {
  readonly authenticator: Authenticator;
  readonly access: OpenAccess;
  readonly configuration: ConfigurationService;
  readonly lifecycle: Lifecycle;
  readonly server: ServerInfo;
  readonly devMode: boolean;
  readonly denials: Pick<Denials, "add">;
  /** Creates the routing for a client of this gateway. Absent if the gateway is alone. */
  readonly routingFor?: ((connection: AcpConnection) => AcpRouting) | undefined;
}

/** Serves the Agent Client Protocol (ACP) to clients, with the gateway in the role of the agent. Independent of the transport. */
export class AcpGateway {
  readonly #admission: AcpAdmission;
  readonly #calls: AcpCalls;
  readonly #routingFor: AcpGatewayOptions["routingFor"];

  constructor(options: AcpGatewayOptions) {
    const { authenticator, server, devMode } = options;
    const sessions = new SessionMethods(options);
    this.#routingFor = options.routingFor;
    this.#admission = new AcpAdmission(options);
    this.#calls = new AcpCalls({
      ...options,
      config: { config: options.configuration },
      agent: new AgentMethods({ authenticator, admission: this.#admission, server, devMode }),
      sessions,
      prompts: new PromptMethods(sessions),
    });
  }

  /**
   * Adds a client.
   *
   * @param authenticated identity of the client; null if it has to authenticate first
   * @param routingFor creates the routing for a client of another gateway
   */
  connect(clientId: string, channel: AcpChannel, authenticated: Authenticated | null, routingFor = this.#routingFor): AcpConnection {
    const connection = new AcpConnection(clientId, channel, routingFor);
    this.#admission.add(connection, authenticated);
    return connection;
  }

  /** Assigns a connection to a member whom another gateway has authenticated. */
  admit(connection: AcpConnection, authenticated: Authenticated): void {
    this.#admission.admit(connection, authenticated);
  }

  /** Extends the lifetime of a connection after its client has sent another token of the same user. */
  renew(connection: AcpConnection, authenticated: Authenticated): void {
    this.#admission.renew(connection, authenticated);
  }

  /** Processes a message. Resolves when it has been handled; never rejects. */
  receive(connection: AcpConnection, message: RpcMessage): Promise<void> {
    return this.#calls.receive(connection, message);
  }

  /** Removes a client that has disconnected. Its turns continue. */
  disconnected(connection: AcpConnection): void {
    this.#admission.remove(connection);
  }

  /** Closes all connections. Resolves when they have closed. */
  closeAll(): Promise<void> {
    return this.#admission.closeAll();
  }

  closeSession(sessionId: string): void {
    this.#admission.closeSession(sessionId);
  }
}
