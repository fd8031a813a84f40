import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeError } from "../../../generated/gateway/serializers.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { onDevice } from "../../core/request/membership.ts";
import { Expiry } from "../../identity/people/access/expiry.ts";
import type { Authenticated, OpenAccess } from "../../identity/people/access/open-access.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import type { ClientConnection } from "./client-connection.ts";

export interface AdmissionOptions extends Pick<ModuleContext, "now"> {
  readonly broadcaster: Broadcaster;
  readonly access: OpenAccess;
}

/** Closes connections that do not authenticate in time, and assigns the others to their members. */
export class Admission {
  readonly #options: AdmissionOptions;
  /** Timers of connections that are not authenticated yet. */
  readonly #timeouts = new WeakMap<ClientConnection, Expiry>();

  constructor(options: AdmissionOptions) {
    this.#options = options;
  }

  /** Closes a connection that is not authenticated within `authenticateTimeout`. */
  expect(connection: ClientConnection): void {
    const timeout = new Expiry(this.#options.now);
    this.#timeouts.set(connection, timeout);
    timeout.at(this.#options.now() + LIMITS.authenticateTimeout, () => {
      connection.send(
        serializeError({ code: "AUTH_TIMEOUT", message: `No token was received within ${LIMITS.authenticateTimeout / 1000} s.` }),
      );
      connection.close(CLOSE_CODES.NOT_AUTHENTICATED, "Not authenticated in time.");
    });
  }

  /**
   * Assigns a connection to a member until the access ends. Ignores a connection that is no longer open, as `dismiss` may have
   * run already.
   */
  admit(connection: ClientConnection, caller: Authenticated): void {
    if (!connection.isOpen) return;
    const { broadcaster, access } = this.#options;
    const membership = onDevice(caller.membership, connection.pairedDeviceId);
    connection.membership = membership;
    // Messages to a tenant are about its sessions.
    if (!membership.may("session:read")) this.#leave(connection);
    else if (!connection.isRelayed) broadcaster.joinTenant(membership.tenantId, connection);
    this.#expected(connection);
    if (!connection.isRelayed) access.hold(connection, caller, "session:read");
    connection.rooms?.renew(membership);
    connection.relays?.renew();
  }

  /** Takes a connection from its member, with its sessions and rooms. It has to authenticate again. */
  restart(connection: ClientConnection): void {
    if (connection.membership === null) return;
    this.#options.access.release(connection);
    this.#leave(connection);
    connection.rooms?.close({ isLost: false });
    connection.relays?.close({ isLost: false });
    connection.rooms = null;
    connection.membership = null;
    this.expect(connection);
  }

  /** Removes a closed connection from its tenant and its sessions. */
  dismiss(connection: ClientConnection): void {
    this.#expected(connection);
    this.#options.access.release(connection);
    this.#leave(connection);
    connection.dispose();
  }

  #leave(connection: ClientConnection): void {
    const { broadcaster } = this.#options;
    if (connection.membership !== null) broadcaster.leaveTenant(connection.membership.tenantId, connection);
    for (const sessionId of [...connection.joinedSessions]) {
      connection.leave(sessionId);
      broadcaster.leaveLog(sessionId, connection);
    }
  }

  #expected(connection: ClientConnection): void {
    this.#timeouts.get(connection)?.stop();
    this.#timeouts.delete(connection);
  }
}
