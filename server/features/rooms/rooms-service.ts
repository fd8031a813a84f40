import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import type * as messages from "../../../generated/gateway/handlers.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Client } from "../../../packages/rooms/src/core/client.ts";
import type { Restriction } from "../../../packages/rooms/src/core/participant.ts";
import { wireFor } from "../../../packages/rooms/src/core/restriction.ts";
import type { Transport, Wire } from "../../../packages/rooms/src/core/wire.ts";
import type { Call, SessionRef } from "../../core/request/call.ts";
import type { Membership } from "../../core/request/membership.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { ACCESS_ENDS, type AccessEnd, type AccessHolder, type OpenAccess } from "../../identity/people/access/open-access.ts";
import type { RoomDirectory } from "./room-directory.ts";
import { withGatewayErrors } from "./room-errors.ts";
import { joinedMessage, noticeMessage } from "./room-messages.ts";
import { holdRoomAccess, isWeaker, type MemberUser } from "./room-user.ts";
import { restrictionOf } from "./visitor-view.ts";

/** A connection to `/ws`, as rooms use it. */
export interface RoomConnection extends AccessHolder {
  /** Its part in rooms; null until it sends a message about one. */
  rooms: RoomSeat | null;
  deliverMessage(frame: Buffer): void;
  flush(): void;
  drained(): Promise<void>;
  confirmRead(): Promise<void>;
  /** Selects the rate limit for further events of a name. Returns whether that is a change. */
  noteDroppable(roomId: string, event: string, isDroppable: boolean): boolean;
}

type RoomCall = Call<SessionRef, RoomConnection>;

/** Clients of `/ws` receive the frames of the log as they are. */
const NATIVE: Wire = { encode: null, notice: (notice) => textFrame(noticeMessage(notice)) };

const MOVED: AccessEnd = { closeCode: CLOSE_CODES.SHUTDOWN, reason: "The rooms have moved to another gateway.", error: null };

/** The part of a connection in rooms: its user, and the transport of their events. */
export class RoomSeat implements Transport, MemberUser {
  readonly wire: Wire;
  readonly client: Client;
  auth: Membership;
  readonly #connection: RoomConnection;
  readonly #access: OpenAccess;
  #release: (() => void) | undefined;

  constructor(connection: RoomConnection, membership: Membership, access: OpenAccess, connect: (seat: RoomSeat) => Client) {
    this.#connection = connection;
    this.#access = access;
    this.auth = membership;
    this.wire = wireFor(this, NATIVE);
    this.client = connect(this);
    this.renew(membership);
  }

  get id(): string {
    return this.auth.userId;
  }

  get restriction(): Restriction | undefined {
    return restrictionOf(this.auth);
  }

  /** Continues with another token or key of the same user. Closes the connection if it has lost a permission that it depends on. */
  renew(membership: Membership): void {
    if (isWeaker(membership, this.auth)) this.#connection.accessEnded(ACCESS_ENDS.changed);
    this.auth = membership;
    this.client.applyRestriction();
    this.#release?.();
    // The connection itself ends with its token.
    this.#release = holdRoomAccess(this.#access, { membership, expiresAt: null }, (end) => this.#connection.accessEnded(end));
  }

  roomsMoved(): void {
    this.#connection.accessEnded(MOVED);
  }

  /** Leaves all rooms. Call it once the connection has closed, and its messages are handled. */
  close(end: { isLost: boolean }): void {
    this.#release?.();
    this.client.close(end);
  }

  write(bytes: Buffer): void {
    this.#connection.deliverMessage(bytes);
  }

  flush(): void {
    this.#connection.flush();
  }

  drained(): Promise<void> {
    return this.#connection.drained();
  }

  confirmRead(): Promise<void> {
    return this.#connection.confirmRead();
  }
}

/** Handles the messages about rooms on `/ws`. */
export class RoomsService implements messages.RoomsHandlers<RoomCall> {
  readonly #directory: RoomDirectory;
  readonly #access: OpenAccess;

  constructor(directory: RoomDirectory, access: OpenAccess) {
    this.#directory = directory;
    this.#access = access;
  }

  joinRoom({ roomId, afterSeq, epoch, events }: messages.JoinRoomReceived, call: RoomCall) {
    return this.#asClient(call, roomId, async (client) => {
      const joined = await client.join({ roomId, ...omitUndefined({ afterSeq, epoch, events }) });
      call.afterReply(() => void joined.start());
      return joinedMessage(joined, client.user);
    });
  }

  async leaveRoom({ type, roomId }: messages.LeaveRoomReceived, { connection, membership }: RoomCall) {
    // The connection may have joined the room at another gateway, which then has to get the message.
    if (connection?.rooms === null && this.#directory.isShared) await this.#directory.of(membership.tenantId);
    connection?.rooms?.client.leave(roomId);
    return { messageType: type };
  }

  subscribeRoom({ type, roomId, events }: messages.SubscribeRoomReceived, call: RoomCall) {
    return this.#asClient(call, roomId, async (client) => {
      client.setSubscriptions(roomId, events);
      return { messageType: type };
    });
  }

  trigger({ roomId, event, data = null, meta, clientEventId }: messages.TriggerEventReceived, call: RoomCall) {
    return this.#asClient(call, roomId, async (client) => {
      call.connection?.noteDroppable(roomId, event, client.isDroppable(roomId, event));
      return { roomId, ...(await client.trigger({ roomId, event, data, ...omitUndefined({ meta, clientEventId }) })) };
    });
  }

  #asClient<Result>({ connection, membership }: RoomCall, roomId: string, run: (client: Client) => Promise<Result>): Promise<Result> {
    if (connection === null) throw new Error("The call has no connection.");
    return withGatewayErrors(async () => {
      // The messages of a connection are handled one after the other, so it gets only one seat.
      connection.rooms ??= await this.#seat(connection, membership);
      return run(connection.rooms.client);
    }, roomId);
  }

  async #seat(connection: RoomConnection, membership: Membership): Promise<RoomSeat> {
    const tenant = await this.#directory.of(membership.tenantId);
    return new RoomSeat(connection, membership, this.#access, (seat) => tenant.connect(seat, seat));
  }
}
