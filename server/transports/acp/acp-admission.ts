import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { onDevice } from "../../core/request/membership.ts";
import type { ConfigurationService } from "../../features/settings/configuration-service.ts";
import { Expiry } from "../../identity/people/access/expiry.ts";
import type { Authenticated, OpenAccess } from "../../identity/people/access/open-access.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import type { AcpConnection } from "./acp-connection.ts";

export interface AcpAdmissionOptions extends Pick<ModuleContext, "now"> {
  readonly broadcaster: Broadcaster;
  readonly access: OpenAccess;
  readonly configuration: Pick<ConfigurationService, "leave">;
}

/** Keeps track of all ACP connections: enforces the authentication timeout, assigns connections to members, and closes them. */
export class AcpAdmission {
  readonly #options: AcpAdmissionOptions;
  /** Connections with the timers of their authentication. */
  readonly #connections = new Map<AcpConnection, Expiry>();
  readonly #whenEmpty: (() => void)[] = [];

  constructor(options: AcpAdmissionOptions) {
    this.#options = options;
  }

  get count(): number {
    return this.#connections.size;
  }

  /** Adds a connection. If it is not authenticated, it is closed after the authentication timeout. */
  add(connection: AcpConnection, authenticated: Authenticated | null): void {
    this.#connections.set(connection, new Expiry(this.#options.now));
    if (authenticated === null) this.#expect(connection);
    else this.admit(connection, authenticated);
  }

  /** Assigns a connection to a member until the access ends. */
  admit(connection: AcpConnection, caller: Authenticated): void {
    const timeout = this.#connections.get(connection);
    // The connection has closed in the meantime.
    if (timeout === undefined) return;
    const { broadcaster, access } = this.#options;
    // A paired device stays one if it authenticates again. It cannot log out, because its gateway is in dev mode.
    const membership = onDevice(caller.membership, connection.membership?.pairedDeviceId);
    timeout.stop();
    // The client may have authenticated before, with a credential of the same user that had more permissions.
    if (!membership.may("session:read")) this.#leave(connection);
    // Messages to a tenant are about its sessions.
    else broadcaster.joinTenant(membership.tenantId, connection);
    connection.membership = membership;
    access.hold(connection, caller, "session:read");
  }

  /** Extends the lifetime of a connection if the new token expires later. */
  renew(connection: AcpConnection, caller: Authenticated): void {
    const until = this.#options.access.expiryOf(connection);
    if (until !== null && (caller.expiresAt === null || caller.expiresAt > until)) this.admit(connection, caller);
  }

  /** Logs a connection out. It can authenticate again. */
  logOut(connection: AcpConnection): void {
    this.#leave(connection);
    this.#expect(connection);
  }

  /** Removes a closed connection. */
  remove(connection: AcpConnection): void {
    this.#connections.get(connection)?.stop();
    if (!this.#connections.delete(connection)) return;
    this.#leave(connection);
    connection.dispose();
    if (this.#connections.size === 0) for (const resolve of this.#whenEmpty.splice(0)) resolve();
  }

  /** Closes the connections that have opened a session which has moved. */
  closeSession(sessionId: string): void {
    for (const connection of this.#connections.keys()) {
      const close = () => connection.channel.close(CLOSE_CODES.SHUTDOWN, "A session moves to another gateway. Reconnect and resume it.");
      if (connection.sessions.has(sessionId)) void connection.answered().then(close);
    }
  }

  /** Closes all connections once their open calls are answered. Resolves when they have closed. */
  async closeAll(): Promise<void> {
    const connections = [...this.#connections.keys()];
    // All turns have ended at this point, so open prompts are about to be answered.
    await Promise.all(connections.map((connection) => connection.answered()));
    for (const { channel } of connections) channel.close(CLOSE_CODES.SHUTDOWN, "The gateway shuts down.");
    if (this.#connections.size > 0) await new Promise<void>((resolve) => this.#whenEmpty.push(resolve));
  }

  #expect(connection: AcpConnection): void {
    this.#connections
      .get(connection)
      ?.at(this.#options.now() + LIMITS.authenticateTimeout, () =>
        connection.channel.close(CLOSE_CODES.NOT_AUTHENTICATED, "Not authenticated in time."),
      );
  }

  #leave(connection: AcpConnection): void {
    const { broadcaster, access, configuration } = this.#options;
    access.release(connection);
    if (connection.membership !== null) broadcaster.leaveTenant(connection.membership.tenantId, connection);
    configuration.leave(connection.subscriber);
    connection.leaveAll();
    connection.membership = null;
  }
}
