import { hash } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Socket } from "socket.io";
import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ErrorCode, Permission } from "../../../generated/gateway/types.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Restriction } from "../../../packages/rooms/src/core/participant.ts";
import type { Rooms } from "../../../packages/rooms/src/core/rooms.ts";
import type { TokenLifetime } from "../../../packages/rooms/src/generated/types.ts";
import type { Failure } from "../../../packages/rooms/src/protocol.ts";
import { type Admission, type Connection, ConnectionRejected, SocketIoBinding } from "../../../packages/rooms/src/socket-io/binding.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { closedTenant } from "../../core/platform/tenant-gate.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import { isVisitor } from "../../core/request/visitor.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { bearerOf } from "../../core/util/http-headers.ts";
import { omitUndefined, textField } from "../../core/util/objects.ts";
import type { Denials } from "../../features/audit/denials.ts";
import type { RoomDirectory } from "../../features/rooms/room-directory.ts";
import { GUEST, holdRoomAccess, isWeaker, type MemberUser } from "../../features/rooms/room-user.ts";
import { restrictionOf } from "../../features/rooms/visitor-view.ts";
import { ACCESS_ENDS, type AccessEnd, type Authenticated, type OpenAccess } from "../../identity/people/access/open-access.ts";
import { lifetimeOf } from "../../identity/people/visitors/room-tokens.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";
import type { UpgradeGuard } from "../websocket/upgrade-guard.ts";
import { EXACT_PARSER } from "./exact-parser.ts";
import type { SocketIoPeers } from "./socket-io-peers.ts";

export interface GatewayHostOptions extends Pick<ModuleContext, "gate" | "logger" | "now"> {
  readonly guard: UpgradeGuard;
  readonly rooms: RoomDirectory;
  readonly access: OpenAccess;
  readonly lifecycle: Lifecycle;
  /** Records requests that were rejected for lack of a permission. */
  readonly denials: Pick<Denials, "add">;
  readonly devMode: boolean;
  /** Null if the gateway is alone. */
  readonly peers: SocketIoPeers | null;
  /** Returns the IP address of the client that has opened a connection with a request. */
  readonly addressOf: (request: IncomingMessage) => string;
}

const BEARER = /^Bearer /i;

/** Permissions of the requests that do more than read. */
const PERMISSIONS: Readonly<Record<string, Permission>> = { trigger: "room:write", createRoom: "room:create", deleteRoom: "room:create" };

/** Errors after which a client is admitted later without any change on its side. */
const TEMPORARY = new Set<ErrorCode>(["SHUTTING_DOWN", "CONFIG_UNAVAILABLE", "UPSTREAM_TIMEOUT", "OWNER_UNAVAILABLE"]);
/** Time limit of admitting a client, in ms. The first one of a tenant may have to wait until the configuration store has started. */
const ADMISSION_MS = 60_000;

/** Creates the Socket.IO server of the gateway's rooms. */
export function bindRooms(options: GatewayHostOptions): SocketIoBinding {
  const binding = new SocketIoBinding({
    authenticate: (socket) =>
      admit(socket, options).catch((error: unknown) => {
        // A client that is rejected never reconnects by itself. One that loses its connection does.
        if (isTemporary(error)) socket.conn.close();
        const failure = describeError(error);
        throw failure === undefined ? error : new ConnectionRejected(failure.code, failure.message);
      }),
    authenticateMs: ADMISSION_MS,
    parser: EXACT_PARSER,
    describeError,
    onError: (error, where) => options.logger.error({ error, where }, "request by Socket.IO failed"),
    sendBufferBytes: LIMITS.sendBufferBytes,
  });
  const { peers } = options;
  if (peers !== null) binding.io.engine.generateId = () => peers.newConnectionId();
  return binding;
}

function isTemporary(error: unknown): boolean {
  return error instanceof GatewayError ? TEMPORARY.has(error.code) : error instanceof StorageError && error.failure === "away";
}

/**
 * @throws GatewayError
 * @throws ConnectionTaken if another gateway owns the rooms
 */
async function admit(socket: Socket, options: GatewayHostOptions): Promise<Admission> {
  const { guard, lifecycle, devMode, peers, addressOf } = options;
  const { request } = socket;
  const { auth } = socket.handshake;
  lifecycle.check();
  const address = addressOf(request);
  const token = textField(auth, "token");
  const caller = await guard.roomClient(bearerOf(request.headers) ?? token?.replace(BEARER, "") ?? null, address);
  if (caller === null) throw new GatewayError("UNAUTHENTICATED", "Pass an access token, a room token or an API key as auth.token.");
  const { membership } = caller;
  // A program may have a key that only sends direct messages.
  if (!membership.may("room:write")) requirePermission(membership, "room:read");
  const here = () => options.rooms.of(membership.tenantId);
  const { rooms } = await (peers === null ? here() : peers.atOwner(socket, address, here));
  const isDeveloper = devMode && membership.key === null && !isVisitor(membership.userId);
  const claimed = isDeveloper ? (textField(auth, "userId") ?? token) : undefined;
  return new AdmittedCaller(rooms, claimed === undefined ? membership.userId : guestId(claimed), caller, address, options);
}

/** A connection of an authenticated caller. It ends with their access. */
class AdmittedCaller implements Admission, MemberUser {
  readonly rooms: Rooms;
  readonly id: string;
  #caller: Authenticated;
  readonly #address: string;
  readonly #options: GatewayHostOptions;
  #clientId = "";
  #connection: Connection | undefined;
  /** Check of the latest request in a cluster. */
  #checked: Promise<void> | undefined;
  #release: (() => void) | undefined;
  /** The latest renewal. Renewals take effect in the order of their requests. */
  #renewal: Promise<TokenLifetime> | undefined;

  constructor(rooms: Rooms, id: string, caller: Authenticated, address: string, options: GatewayHostOptions) {
    this.rooms = rooms;
    this.id = id;
    this.#caller = caller;
    this.#address = address;
    this.#options = options;
  }

  get user(): MemberUser {
    return this;
  }

  get auth(): Membership {
    return this.#caller.membership;
  }

  get restriction(): Restriction | undefined {
    return restrictionOf(this.auth);
  }

  get lifetime(): TokenLifetime {
    return lifetimeOf(this.#caller, this.#options.now());
  }

  get actor(): Actor {
    return { actor: this.auth.actor, address: this.#address, correlationId: this.#clientId };
  }

  onOpen(connection: Connection): void {
    this.#clientId = connection.client.id;
    this.#connection = connection;
    this.#hold(connection);
  }

  renew(token: string): Promise<TokenLifetime> {
    this.#renewal = Promise.allSettled([this.#renewal]).then(() => this.#renew(token));
    return this.#renewal;
  }

  onClose(): void {
    this.#connection = undefined;
    this.#release?.();
  }

  roomsMoved(): void {
    this.#connection?.drop();
  }

  onRequest(name: string): Promise<void> | void {
    const { peers } = this.#options;
    if (peers === null) return this.#check(name);
    // Another gateway may have changed the permissions just now.
    const synced = peers.sync();
    this.#checked = Promise.allSettled([this.#checked, synced])
      .then(() => synced)
      .then(() => this.#check(name));
    return this.#checked;
  }

  /** @throws GatewayError AUTH_FAILED, INVALID_STATE */
  async #renew(token: string): Promise<TokenLifetime> {
    const caller = await this.#options.guard.roomClient(token.replace(BEARER, ""), this.#address, this.auth);
    const connection = this.#connection;
    if (connection === undefined || caller === null) throw new GatewayError("INVALID_STATE", "The connection is closed.");
    if (isWeaker(caller.membership, this.auth)) connection.drop();
    else {
      this.#caller = caller;
      connection.client.applyRestriction();
      this.#hold(connection);
    }
    return this.lifetime;
  }

  #hold(connection: Connection): void {
    this.#release?.();
    this.#release = holdRoomAccess(this.#options.access, this.#caller, (end) => this.#end(connection, end));
  }

  /** @throws GatewayError SHUTTING_DOWN, FORBIDDEN */
  #check(name: string): void {
    const { lifecycle, denials } = this.#options;
    const { membership } = this.#caller;
    const permission = PERMISSIONS[name] ?? "room:read";
    lifecycle.check();
    if (name === "authenticate" || membership.may(permission)) return;
    denials.add({ membership, address: this.#address, correlationId: this.#clientId, action: `dialogue:${name}` });
    requirePermission(membership, permission);
  }

  #end(connection: Connection, end: AccessEnd): void {
    // The client reconnects, is authenticated again, and resumes the rooms that it may still enter.
    if (end === ACCESS_ENDS.expired || end === ACCESS_ENDS.changed) {
      connection.drop();
      return;
    }
    const state = this.#options.gate.closedState(this.#caller.membership.tenantId);
    const code = end.closeCode === CLOSE_CODES.NOT_AUTHENTICATED ? "UNAUTHENTICATED" : "FORBIDDEN";
    connection.close(describeError(state === undefined ? new GatewayError(code, end.reason) : closedTenant(state)));
  }
}

/** Converts an error of the gateway to what a client of Socket.IO receives. */
function describeError(error: unknown): Failure | undefined {
  if (!(error instanceof GatewayError)) return undefined;
  const code = { FORBIDDEN: "PERMISSION_DENIED", INVALID_MESSAGE: "INVALID_REQUEST" }[error.code as string] ?? error.code;
  return { code, message: error.message, ...omitUndefined({ retryAfterMs: error.data.retryAfterMs }) };
}

/**
 * Returns the ID of somebody who names themselves in dev mode, where everybody is the same member. A chat needs several people, but nobody
 * may choose their ID, and a token must not reach others.
 */
function guestId(claimed: string): string {
  return `${GUEST}${hash("sha256", claimed).slice(0, 12)}`;
}
