import { isMarkedDroppable } from "../generated/drop-gate.ts";
import type { ExtendedJoinReply, NumberedMessage, TriggerReply } from "../protocol.ts";
import type { DialogueError } from "./dialogue-error.ts";
import { Handlers } from "./handlers.ts";
import { JoinedRoom } from "./joined-room.ts";
import type { Requests } from "./requests.ts";
import { MAX_DELAY_MS } from "./retries.ts";
import { RoomContext, type RoomLink } from "./room-context.ts";
import { RoomHandlers } from "./room-handlers.ts";

/** Time for which an event is sent again, in ms. The server recognizes it for two minutes. */
const TRIGGER_MS = 90_000;

interface Membership {
  readonly state: JoinedRoom;
  /** Context that lasts as long as the client is in the room. Its `leave` ends all joins. */
  readonly context: RoomContext;
  /** Contexts of the joins that were not left, oldest first. */
  readonly joins: Map<RoomHandlers, RoomContext>;
  /** False if only the server has put the client into the room. */
  wasJoined: boolean;
}

/** The rooms that a client is in. */
export class Memberships implements RoomLink {
  readonly onJoined = new Handlers<[RoomContext]>();
  readonly onHistory = new Handlers<[string, NumberedMessage[]]>();
  readonly #requests: Requests;
  readonly #onError: (error: DialogueError) => void;
  readonly #rooms = new Map<string, Membership>();
  /** Handlers of the joins that wait for their reply, by room. */
  readonly #joining = new Map<string, Set<RoomHandlers>>();
  /** Distinguishes its events from those of other clients of the user. */
  readonly #eventPrefix = crypto.getRandomValues(new Uint32Array(3)).join("");
  #events = 0;

  constructor(requests: Requests, onError: (error: DialogueError) => void) {
    this.#requests = requests;
    this.#onError = onError;
  }

  state(roomId: string): JoinedRoom | undefined {
    return this.#rooms.get(roomId)?.state;
  }

  context(roomId: string): RoomContext | undefined {
    const room = this.#rooms.get(roomId);
    return room?.joins.values().next().value ?? room?.context;
  }

  async join(roomId: string, limitMs: number | undefined): Promise<RoomContext> {
    const known = this.#rooms.get(roomId);
    const handlers = new RoomHandlers();
    // A further join needs the server only for the current history.
    if (known?.state.sendsHistory === false) return this.#addJoin(known, handlers, { seq: 0 });
    const joining = this.#joining.get(roomId) ?? new Set();
    this.#joining.set(roomId, joining.add(handlers));
    known?.state.handlers.add(handlers);
    const settle = () => joining.delete(handlers) && joining.size === 0 && this.#joining.delete(roomId);
    let context: RoomContext | undefined;
    const onReply = (reply: ExtendedJoinReply) => {
      settle();
      context = this.#addJoin(this.entered(reply), handlers.hasEnded ? new RoomHandlers() : handlers, reply);
    };
    try {
      await this.#requests.send("join", { roomId }, { limitMs, onReply });
    } catch (error) {
      settle();
      const room = this.#rooms.get(roomId);
      room?.state.handlers.delete(handlers);
      // After a timeout, the server may still enter the room.
      const isUnwanted = room === undefined ? (error as DialogueError).code === "TIMEOUT" : room.wasJoined;
      if (isUnwanted && !this.#hasJoins(roomId)) this.#leave(roomId).catch(ignore);
      throw error;
    }
    return context as RoomContext;
  }

  /** Adds a room that the client has entered, unless it knows it. */
  entered(reply: ExtendedJoinReply): Membership {
    const known = this.#rooms.get(reply.roomId);
    if (known !== undefined) return known;
    const state = new JoinedRoom(reply);
    const handlers = new RoomHandlers();
    const room: Membership = { state, context: new RoomContext(state, handlers, this), joins: new Map(), wasJoined: false };
    // Events may precede the replies to the other joins.
    for (const each of [handlers, ...(this.#joining.get(state.id) ?? [])]) state.handlers.add(each);
    handlers.start(reply);
    this.#rooms.set(state.id, room);
    this.onJoined.call(room.context);
    if (reply.history?.length) this.onHistory.call(state.id, reply.history);
    return room;
  }

  /** Enters all rooms again, on a new connection. */
  rejoin(): void {
    for (const { state } of this.#rooms.values()) this.#rejoin(state, 0);
  }

  /** Enters a room again whose events the server could not read. */
  rejoinLater(roomId: string): void {
    const state = this.state(roomId);
    if (state?.isEntered) this.#rejoin(state, MAX_DELAY_MS);
  }

  remove(roomId: string): void {
    const state = this.state(roomId);
    this.#rooms.delete(roomId);
    this.#requests.cancelRejoin(roomId);
    state?.end();
  }

  removeAll(): void {
    for (const roomId of [...this.#rooms.keys()]) this.remove(roomId);
  }

  trigger(roomId: string, event: string, data: unknown, meta: object | undefined): Promise<{ seq: number }> {
    if (isMarkedDroppable(event, this.state(roomId)?.droppable)) {
      const sent = this.#requests.sendDroppable<TriggerReply>({ roomId, event, data, meta });
      return this.#reported(sent.then((reply) => ({ seq: reply?.seq ?? 0 })));
    }
    const request = { roomId, event, data, meta, clientEventId: `${this.#eventPrefix}-${++this.#events}` };
    return this.#reported(this.#requests.send<TriggerReply>("trigger", request, { limitMs: TRIGGER_MS }).then(({ seq }) => ({ seq })));
  }

  subscribe(room: JoinedRoom, request: string, eventName?: string): Promise<void> {
    const onReply = ({ events }: { events: string[] }) => {
      room.subscriptions = events;
    };
    return this.#reported(this.#requests.send(request, { roomId: room.id, eventName }, { limitMs: TRIGGER_MS, onReply }).then(ignore));
  }

  async history(request: object): Promise<NumberedMessage[]> {
    return (await this.#requests.send<{ events: NumberedMessage[] }>("getHistory", request)).events;
  }

  leave(room: JoinedRoom, handlers: RoomHandlers): Promise<void> {
    if (handlers.hasEnded || room.hasEnded) return Promise.resolve();
    const isJoin = this.#rooms.get(room.id)?.joins.delete(handlers);
    if (!isJoin || !this.#hasJoins(room.id)) return this.#reported(this.#leave(room.id));
    room.handlers.delete(handlers);
    handlers.end();
    return Promise.resolve();
  }

  /** Retries temporary failures without end. */
  #rejoin(state: JoinedRoom, delayMs: number): void {
    state.isEntered = false;
    const onReply = (reply: ExtendedJoinReply) => state.rejoined(reply);
    const options = { limitMs: Number.POSITIVE_INFINITY, isRejoin: true, delayMs, onReply };
    this.#requests.send("join", state.rejoinRequest(), options).catch((error: DialogueError) => {
      // The next connection tries again.
      if (error.code === "DISCONNECTED" || state.hasEnded) return;
      this.remove(state.id);
      this.#onError(error);
    });
  }

  #addJoin(room: Membership, handlers: RoomHandlers, reply: Pick<ExtendedJoinReply, "seq" | "history">): RoomContext {
    const context = new RoomContext(room.state, handlers, this);
    room.wasJoined = true;
    room.joins.set(handlers, context);
    room.state.handlers.add(handlers);
    handlers.start(reply);
    return context;
  }

  #hasJoins(roomId: string): boolean {
    return this.#joining.has(roomId) || (this.#rooms.get(roomId)?.joins.size ?? 0) > 0;
  }

  #leave(roomId: string): Promise<void> {
    // On an open connection, it may wait behind events that are retried.
    const options = this.#requests.isOpen ? { limitMs: TRIGGER_MS } : {};
    const left = this.#requests.send("leave", { roomId }, options).then(ignore, (error: DialogueError) => {
      // A later connection does not enter the room.
      if (error.code !== "TIMEOUT" && error.code !== "DISCONNECTED") throw error;
    });
    this.remove(roomId);
    return left;
  }

  /** Passes the error of a promise to the application, so that the promise need not be awaited. */
  #reported<Value>(promise: Promise<Value>): Promise<Value> {
    promise.catch(this.#onError);
    return promise;
  }
}

function ignore(): void {}
