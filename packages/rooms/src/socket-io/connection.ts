import type { Socket } from "socket.io";
import { RateWindow } from "../../../async/rate-window.ts";
import { payloads, textFrames } from "../../../event-log/text-frame.ts";
import { admit } from "../core/admit.ts";
import type { Client, Joined, SuspendedClient } from "../core/client.ts";
import { cursorAt, NO_CURSOR } from "../core/cursor.ts";
import { droppableByName } from "../core/definitions.ts";
import { NAMED_PEOPLE, REQUEST_RATE, WAITING_REQUESTS } from "../core/limits.ts";
import type { RoomUser } from "../core/participant.ts";
import { eventNamesFor, wireFor } from "../core/restriction.ts";
import { RoomError } from "../core/room-error.ts";
import type { Rooms } from "../core/rooms.ts";
import type { Transport, Wire } from "../core/wire.ts";
import type { TokenLifetime } from "../generated/types.ts";
import type { Acknowledgement, ExtendedJoinReply, Failure, JoinReply } from "../protocol.ts";
import type { Dialect } from "./dialect.ts";
import { type ConnectionHost, failureOf } from "./host.ts";
import { PacketWriter } from "./packet-writer.ts";
import { EVENT_PACKET, messageOf, numberedMessageOf, wireOf } from "./packets.ts";
import { isPayload, MalformedRequest, type Payload, REQUESTS, type RequestKind, RequestQueue } from "./requests.ts";

const PREFIX = "dialogue:";
const SEND_BUFFER_BYTES = 8 * 1024 * 1024;
/** Time that a client has to read the reason for which its connection is closed, in ms. */
const CLOSE_MS = 2000;

/** Maximum number of rooms that a cursor names. Beyond it, events carry none: another break then repeats some, but loses none. */
const MAX_CURSOR_ROOMS = 32;

type Acknowledge = (acknowledgement: Acknowledgement) => void;

/** Result of authenticating a client. */
export interface Admission {
  /** A client resumes its rooms only if it is admitted to the same object as the same user. */
  readonly rooms: Rooms;
  readonly user: RoomUser;
  /** Remaining lifetime of the client's token, for its greeting. */
  readonly lifetime?: TokenLifetime;
  /** Continues with another token of the same user. Throw to reject it. */
  renew?(token: string): Promise<TokenLifetime>;
  /** Called when the client is connected. May close the connection. */
  onOpen?(connection: Connection): void;
  /** Called once after `onOpen`, when the connection has ended. */
  onClose?(connection: Connection): void;
  /** Called before each request, with its name without `dialogue:`. Throw to reject it. Promises must settle in the order of the calls. */
  onRequest?(name: string): Promise<void> | void;
}

/** An authenticated client that is about to connect. */
export interface IncomingClient extends Dialect {
  readonly admission: Admission;
  /** Secret with which the client resumes the connection. */
  readonly sessionId: string;
  /** Cursor of the last event that the client has received. */
  readonly cursor: string;
}

/** A Socket.IO client of rooms. */
export class Connection implements Transport {
  readonly socket: Socket;
  readonly sessionId: string;
  readonly wire: Wire;
  readonly admission: Admission;
  /** Available after `open`. */
  client!: Client;
  /** The host's check of the latest request, if that is asynchronous. For the binding. */
  declare checking?: Promise<void>;
  readonly #isExtended: boolean;
  /** Whether the client returns its last cursor when it reconnects, and is then put back into its rooms. */
  readonly #resumesByItself: boolean;
  readonly #host: ConnectionHost;
  readonly #outlet: PacketWriter;
  readonly #queue = new RequestQueue();
  #requests: RateWindow | null = null;
  /** Frames since the last flush. There is mostly one buffer, which needs no array. */
  #outbox: Buffer | Buffer[] | null = null;
  #catchUp: CatchUp | null = null;

  constructor(socket: Socket, { admission, sessionId, isExtended, hasCursors }: IncomingClient, host: ConnectionHost) {
    this.socket = socket;
    this.sessionId = sessionId;
    this.wire = wireFor(admission.user, wireOf({ isExtended, hasCursors }));
    this.#isExtended = isExtended;
    this.#resumesByItself = hasCursors && !isExtended;
    this.admission = admission;
    this.#host = host;
    this.#outlet = PacketWriter.of(socket.conn, host.sendBufferBytes ?? SEND_BUFFER_BYTES);
  }

  get rooms(): Rooms {
    return this.admission.rooms;
  }

  /** Ends it permanently: the client leaves its rooms and does not reconnect. @param reason sent as `dialogue:error` */
  close(reason?: Failure): void {
    if (!this.socket.connected) return;
    if (reason !== undefined) this.socket.emit("dialogue:error", reason);
    this.socket.disconnect(true);
    setTimeout(() => this.#outlet.cut(), CLOSE_MS).unref();
  }

  /** Ends it as if it were lost: the client reconnects, is authenticated again, and resumes its rooms. */
  drop(): void {
    this.#outlet.cut();
  }

  /** Greets the client. For the binding. @param suspended rooms of the connection that it resumes */
  open(client: Client, suspended: SuspendedClient | undefined, cursor: string): void {
    this.client = client;
    const connected = { clientId: client.id, userId: client.user.id, ...this.admission.lifetime };
    // When a Socket.IO client reconnects, it returns the last string that it has received as a last argument.
    if (suspended === undefined && this.#resumesByItself) this.socket.emit("dialogue:connected", connected, NO_CURSOR);
    else this.socket.emit("dialogue:connected", connected);
    if (suspended !== undefined && this.#resumesByItself) this.#resume(suspended, cursor);
  }

  /** Handles an event of the client. Events of the application's own are ignored. For the binding. */
  receive(event: unknown, args: readonly unknown[]): void {
    const name = typeof event === "string" && event.startsWith(PREFIX) ? event.slice(PREFIX.length) : null;
    if (name === null) return;
    const last = args.at(-1);
    const acknowledge = typeof last === "function" ? (last as Acknowledge) : null;
    const kind = Object.hasOwn(REQUESTS, name) ? REQUESTS[name] : undefined;
    if (kind === undefined) {
      acknowledge?.({ ok: false, code: "INVALID_REQUEST", message: "There is no request with this name." });
      return;
    }
    const payload = isPayload(args[0]) ? args[0] : {};
    try {
      this.#admit(kind, payload);
    } catch (error) {
      this.#reject(error, name, kind, acknowledge);
      return;
    }
    const roomId = kind.room === undefined ? null : payload[kind.room];
    const lane = roomId === null || typeof roomId === "string" ? roomId : "";
    this.#queue.add(lane, kind.ordering, () => this.#handle(name, kind, payload, acknowledge));
  }

  /** Sends the reply to entering a room, and then its events. @param reply sends the acknowledgement, if the client has asked to enter */
  welcome(joined: Joined, reply?: (fields: object) => void): void {
    const { room, seq, epoch, resume, history } = joined;
    const fields: JoinReply = { seq, epoch, resume };
    if (this.#isExtended) {
      const droppable = droppableByName(room.definition, eventNamesFor(this.client.user, room.definition));
      const extended: ExtendedJoinReply = {
        ...fields,
        roomId: room.id,
        roomName: room.definition.name,
        events: joined.events,
        size: room.size,
        ...(droppable && { droppable }),
        ...(room.size <= NAMED_PEOPLE && { participants: joined.participants }),
        ...(history !== null && { history: history.map(numberedMessageOf) }),
      };
      if (reply === undefined) this.socket.emit("dialogue:joined", extended);
      else reply(extended);
    } else {
      this.#emitJoined(joined);
      reply?.(fields);
    }
    // A client that sends a cursor reads those of the events.
    void (resume === "live" ? this.#start([joined]) : joined.start());
  }

  /** Leaves a room. @param options `isRequested` by the client */
  leave(roomId: string, { isRequested = false } = {}): void {
    if (!this.client.isIn(roomId)) return;
    if (isRequested) this.emitReply("dialogue:left", { roomId });
    else this.#emitRemoval("dialogue:left", roomId);
    this.client.leave(roomId);
  }

  /** Reports subscriptions that the server has changed, to a client that sends them when it joins again. */
  subscribed(roomId: string, events: readonly string[]): void {
    if (this.#isExtended) this.socket.emit("dialogue:subscribed", { roomId, events });
  }

  /** Sends an event that answers a request, unless the client reads acknowledgements only. */
  emitReply(event: string, payload: object): void {
    if (!this.#isExtended) this.socket.emit(event, payload);
  }

  write(bytes: Buffer): void {
    const frames = this.#catchUp === null ? bytes : this.#catchUp.rewrite(bytes);
    const outbox = this.#outbox;
    if (outbox === null) this.#outbox = frames;
    else if (Array.isArray(outbox)) outbox.push(frames);
    else this.#outbox = [outbox, frames];
  }

  flush(): void {
    const outbox = this.#outbox;
    this.#outbox = null;
    if (outbox !== null) this.#outlet.send(Array.isArray(outbox) ? Buffer.concat(outbox) : outbox);
  }

  drained(): Promise<void> {
    return this.#outlet.drained();
  }

  confirmRead(): Promise<void> {
    return this.#outlet.confirmRead();
  }

  /** @throws RoomError RATE_LIMITED */
  #admit({ ordering }: RequestKind, { roomId, event }: Payload): void {
    const isDroppable = typeof roomId === "string" && typeof event === "string" && this.client.isDroppable(roomId, event);
    // Droppable events leave room for other requests.
    const limit = isDroppable ? WAITING_REQUESTS / 2 : WAITING_REQUESTS;
    if (this.#queue.size >= limit) {
      throw new RoomError("RATE_LIMITED", `${limit} requests of the connection wait. Wait for their replies.`, 1000);
    }
    // The room counts events.
    if (ordering === "pipelined") return;
    this.#requests ??= new RateWindow(REQUEST_RATE);
    admit(this.#requests, "requests");
  }

  async #handle(name: string, kind: RequestKind, payload: Payload, acknowledge: Acknowledge | null): Promise<void> {
    try {
      const checking = this.admission.onRequest?.(name);
      if (checking instanceof Promise) {
        this.checking = checking;
        await checking;
      }
      await kind.handle(this, payload, (fields) => acknowledge?.({ ok: true, ...fields }));
    } catch (error) {
      this.#reject(error, name, kind, acknowledge);
    }
  }

  #reject(error: unknown, name: string, { unreported }: RequestKind, acknowledge: Acknowledge | null): void {
    const failure = failureOf(error, name, this.#host);
    if (acknowledge !== null) acknowledge({ ok: false, ...failure });
    else if (unreported !== "all" && !(unreported === "malformed" && error instanceof MalformedRequest)) {
      this.socket.emit("dialogue:error", { code: failure.code, message: failure.message });
    }
  }

  #emitJoined({ room, history }: Joined): void {
    this.socket.emit("dialogue:joined", { roomId: room.id, roomName: room.definition.name });
    if (history?.length) this.socket.emit("dialogue:history", { roomId: room.id, events: history.map(messageOf) });
  }

  /** Enters the rooms of an earlier connection. Requests for them wait until then. */
  #resume(suspended: SuspendedClient, cursor: string): void {
    const entered = this.client.resume(suspended, cursor).then(
      (joined) => {
        for (const each of joined) if (each.resume === "live") this.#emitJoined(each);
        for (const roomId of suspended.roomIds) if (!this.client.isIn(roomId)) this.#emitLost(roomId);
        void this.#start(joined);
      },
      (error: unknown) => {
        this.#host.onError(error, "resume");
        this.close({ code: "INTERNAL", message: "The rooms of the connection could not be resumed." });
      },
    );
    for (const roomId of suspended.roomIds) this.#queue.add(roomId, "exclusive", () => entered);
  }

  #emitLost(roomId: string): void {
    const room = this.rooms.get(roomId);
    const exists = room !== undefined && this.rooms.sees(this.client.user, room);
    this.#emitRemoval(exists ? "dialogue:left" : "dialogue:roomDeleted", roomId);
  }

  #emitRemoval(event: string, roomId: string): void {
    this.client.noteRemoval(roomId);
    this.socket.emit(event, { roomId });
  }

  /** Starts the events of rooms, one room after the other, so that their replays do not fill the send buffer together. */
  async #start(joined: readonly Joined[]): Promise<void> {
    if (this.#resumesByItself && this.client.rooms().length > 1) this.#catchUp ??= new CatchUp(this.rooms.clock.position);
    const catchUp = this.#catchUp;
    if (catchUp !== null) catchUp.replays++;
    for (const { start } of joined) await start();
    if (catchUp !== null && --catchUp.replays === 0) this.#catchUp = null;
  }
}

/**
 * Cursors for the time in which a client catches up in one of several rooms. Events then arrive in another order than they were published,
 * so that the last one does not show what the client has of other rooms. These cursors name the last event of each room instead.
 */
class CatchUp {
  /** Number of replays that have not ended. */
  replays = 0;
  readonly #position: number;
  /** Cursors of the last events, by epoch. */
  readonly #last = new Map<string, string>();

  /** @param position up to which the client has the events of its live rooms */
  constructor(position: number) {
    this.#position = position;
  }

  /** Replaces the cursors in frames. */
  rewrite(frames: Buffer): Buffer {
    return textFrames(Array.from(payloads(frames), (text) => (text.startsWith(EVENT_PACKET) ? this.#rewrite(text) : text)));
  }

  #rewrite(packet: string): string {
    const end = packet.lastIndexOf(',"');
    const cursor = packet.slice(end + 2, -2);
    this.#last.set(cursor.slice(0, cursor.lastIndexOf(".")), cursor);
    const event = packet.slice(0, end);
    return this.#last.size > MAX_CURSOR_ROOMS ? `${event}]` : `${event},"${cursorAt(this.#position, this.#last.values())}"]`;
  }
}
