import type { Participant } from "../core/participant.ts";
import type { InputOf, NameOf, OutputOf, RoomConfig } from "../event-types.ts";
import type { NumberedMessage, Presence } from "../protocol.ts";
import type { JoinedRoom } from "./joined-room.ts";
import type { RoomHandlers } from "./room-handlers.ts";

/** The client, as its rooms use it. */
export interface RoomLink {
  trigger(roomId: string, event: string, data: unknown, meta: object | undefined): Promise<{ seq: number }>;
  subscribe(room: JoinedRoom, request: string, eventName?: string): Promise<void>;
  history(request: object): Promise<NumberedMessage[]>;
  leave(room: JoinedRoom, handlers: RoomHandlers): Promise<void>;
}

/** Any event of a room. Its name determines the type of its data. */
export type MessageOf<Config extends RoomConfig> = {
  [Name in NameOf<Config>]: NumberedMessage<OutputOf<Config, Name>, Name>;
}[NameOf<Config>];

/** Any name if the compiler does not know the events of a room. */
type UnknownName<Config extends RoomConfig> = string extends Config["events"][number]["name"] ? string : never;

/**
 * A room that the client is in. It stays valid when the connection breaks: each event arrives once and in order.
 *
 * The promises of `trigger`, `subscribe`, `unsubscribe` and `leave` need not be awaited. Their errors also go to `onError` of the client.
 */
export class RoomContext<Config extends RoomConfig = RoomConfig> {
  readonly roomId: string;
  readonly #room: JoinedRoom;
  readonly #handlers: RoomHandlers;
  readonly #link: RoomLink;

  constructor(room: JoinedRoom, handlers: RoomHandlers, link: RoomLink) {
    this.roomId = room.id;
    this.#room = room;
    this.#handlers = handlers;
    this.#link = link;
  }

  get roomName(): string {
    return this.#room.name;
  }

  /** Events from before the client has entered, newest first, if the room has `syncHistoryOnJoin`. */
  get history(): readonly MessageOf<Config>[] {
    return this.#handlers.history as readonly MessageOf<Config>[];
  }

  /** Number of people in it. */
  get size(): number {
    return this.#room.size;
  }

  /** The people in it; null once there were more than 200. */
  get participants(): Participant[] | null {
    return this.#room.people && [...this.#room.people.values()];
  }

  /**
   * Sends an event. Resolves when the server has stored it. The client receives its own event if it has subscribed to it. If the connection
   * breaks, the event is sent again for up to 90 s, and takes effect once.
   *
   * @throws DialogueError INVALID_REQUEST, without sending, if `data` or `meta` is too large or is not JSON
   * A droppable event is sent at once or never; `seq` is 0 if it is dropped.
   */
  trigger<const Name extends NameOf<Config>>(
    event: Name,
    data: InputOf<Config, Name>,
    meta?: Record<string, unknown>,
  ): Promise<{ seq: number }> {
    return this.#link.trigger(this.roomId, event, data, meta);
  }

  /** Calls a function for each event of a name. Returns a function that ends it. */
  on<const Name extends NameOf<Config>>(
    event: Name,
    handler: (message: NumberedMessage<OutputOf<Config, Name>, Name>) => unknown,
  ): () => void;
  on<Data>(event: UnknownName<Config>, handler: (message: NumberedMessage<Data>) => unknown): () => void;
  on(event: string, handler: (message: never) => unknown): () => void {
    return this.#handlers.onEvent.add((message) => (message.event === event || event === "*") && handler(message as never));
  }

  /** Calls a function for each event. Returns a function that ends it. */
  onAny(handler: (eventName: NameOf<Config>, message: MessageOf<Config>) => unknown): () => void {
    return this.#handlers.onEvent.add((message) => handler(message.event as NameOf<Config>, message as MessageOf<Config>));
  }

  /** Calls a function when people have entered or left. */
  onPresence(handler: (change: Presence) => unknown): () => void {
    return this.#handlers.onPresence.add(handler);
  }

  /** Calls a function when missed events are no longer stored. Discard all events that you have: all that the room stores follow. */
  onReset(handler: () => unknown): () => void {
    return this.#handlers.onReset.add(handler);
  }

  /** Calls a function when the client is no longer in the room: it has left, the server has removed it, or the room was deleted. */
  onLeft(handler: () => unknown): () => void {
    return this.#handlers.onLeft.add(handler);
  }

  /** Adds an event to those that the server sends. */
  subscribe(event: NameOf<Config>): Promise<void> {
    return this.#link.subscribe(this.#room, "subscribe", event);
  }

  subscribeAll(): Promise<void> {
    return this.#link.subscribe(this.#room, "subscribeAll");
  }

  /** Removes an event from those that the server sends. While the client has subscribed to all, remove `*` first. */
  unsubscribe(event: NameOf<Config> | "*"): Promise<void> {
    return this.#link.subscribe(this.#room, "unsubscribe", event);
  }

  /** Reads stored events of a name. The newest has number 0; `end` is exclusive. */
  getHistory<const Name extends NameOf<Config>>(
    eventName: Name,
    start = 0,
    end = 50,
  ): Promise<NumberedMessage<OutputOf<Config, Name>, Name>[]> {
    return this.#link.history({ roomId: this.roomId, eventName, start, end }) as Promise<never>;
  }

  /** Ends this join: none of its handlers is called any more. The client leaves the room with its last join. */
  leave(): Promise<void> {
    return this.#link.leave(this.#room, this.#handlers);
  }
}
