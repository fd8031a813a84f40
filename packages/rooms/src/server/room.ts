import type { EventListener } from "../core/channel.ts";
import { checkRoom, type RoomDefinition } from "../core/definitions.ts";
import { HOOK_MS } from "../core/limits.ts";
import type { Room as CoreRoom } from "../core/room.ts";
import type { ErrorHandler } from "../core/room-error.ts";
import type { Rooms } from "../core/rooms.ts";
import { withTimeLimit } from "../core/time-limit.ts";
import type { RoomClient } from "../core/wire.ts";
import {
  type EventRef,
  eventNameOf,
  type InputOf,
  type NameIn,
  type NameOf,
  type OutputOf,
  type PredefinedRooms,
  type RoomConfig,
  type RoomConfigs,
} from "../event-types.ts";
import type { EventMessage, NumberedMessage } from "../protocol.ts";
import { failureOf } from "../socket-io/host.ts";
import { numberedMessageOf } from "../socket-io/packets.ts";
import { checkOptions, ROOM_OPTIONS } from "./check-options.ts";
import type { ConnectedClient } from "./connected-client.ts";
import { checkEvent } from "./define-event.ts";
import { Err, Ok, type Result } from "./result.ts";

/**
 * Result of sending an event. Read at once, it shows whether the event was rejected without waiting for an asynchronous schema or hook.
 * Awaited, it gives the final result, when the event is stored and sent. It never rejects.
 */
export type TriggerResult = Result<undefined> & Promise<Result<{ readonly seq: number }>>;

/** Receives events on the server. */
export type EventHandler<Config extends RoomConfig, Ref> = (message: NumberedMessage<OutputOf<Config, Ref>, NameIn<Ref>>) => unknown;

/** The part of `Handles` that a room uses. */
interface RoomHandles {
  readonly rooms: Rooms;
  readonly onError: ErrorHandler;
  client(client: RoomClient): ConnectedClient;
}

/** A room on the server. */
export class Room<Config extends RoomConfig = RoomConfig> {
  readonly id: string;
  readonly #room: CoreRoom;
  readonly #handles: RoomHandles;

  constructor(room: CoreRoom, handles: RoomHandles) {
    this.id = room.id;
    this.#room = room;
    this.#handles = handles;
  }

  get name(): string {
    return this.#room.definition.name;
  }

  get description(): string | undefined {
    return this.#room.definition.description;
  }

  get maxSize(): number | undefined {
    return this.#room.definition.maxSize;
  }

  get events(): Config["events"] {
    return this.#room.definition.events;
  }

  get defaultSubscriptions(): readonly string[] {
    return this.#room.definition.defaultSubscriptions ?? ["*"];
  }

  get createdById(): string | undefined {
    return this.#room.definition.createdBy;
  }

  /** Sends an event to the clients that have subscribed to it. @param from ID of the sender */
  trigger<const Ref extends EventRef<Config>>(
    event: Ref,
    data: InputOf<Config, Ref>,
    from = "system",
    meta?: Record<string, unknown>,
  ): TriggerResult {
    const describe = (error: unknown) => failureOf(error, "trigger", this.#handles).message;
    try {
      const sent = this.#room.intake.submit({ event: eventNameOf(event), from, data, ...(meta !== undefined && { meta }) });
      const settled = sent.then(
        ({ seq }) => Ok({ seq }),
        (error: unknown) => Err(describe(error)),
      );
      return Object.assign(settled, Ok());
    } catch (error) {
      return rejected(describe(error));
    }
  }

  /** Calls a function for each event of a name once it is stored; `*` for all. Returns a function that ends it. */
  on<const Ref extends EventRef<Config>>(event: Ref, handler: EventHandler<Config, Ref>): () => void;
  on(event: "*", handler: (message: NumberedMessage) => unknown): () => void;
  on(event: EventRef<RoomConfig>, handler: (message: never) => unknown): () => void {
    const { listeners } = this.#room.channel;
    const { onError } = this.#handles;
    const listener: EventListener = {
      event: eventNameOf(event),
      handler: (event) =>
        void withTimeLimit(handler(numberedMessageOf(event) as never), HOOK_MS.others).catch((error) => onError(error, "on")),
    };
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  /** Returns the number of people in it. Somebody whose connection is lost counts for 10 more seconds. */
  size(): number {
    return this.#room.size;
  }

  isFull(): boolean {
    return this.#room.isFull;
  }

  /** Returns the connections that are in it. */
  participants(): ConnectedClient[] {
    return Array.from(this.#room.clients, (client) => this.#handles.client(client));
  }

  /** Reads stored events of a name, and older ones from the hook `onLoad`. The newest has number 0; `end` is exclusive. */
  async history<const Name extends NameOf<Config>>(
    eventName: Name,
    start = 0,
    end = 50,
  ): Promise<EventMessage<OutputOf<Config, Name>, Name>[]> {
    const events = await this.#handles.rooms.history(this.id, { event: eventName, start, end });
    return events.map(numberedMessageOf) as EventMessage[] as never;
  }
}

export function rejected(error: string): TriggerResult {
  return Object.assign(Promise.resolve(Err(error)), Err(error));
}

/** Returns predefined rooms by their ID. @throws TypeError if one has no unique ID, or an invalid option */
export function roomsById(rooms: PredefinedRooms): RoomConfigs {
  if (typeof rooms !== "object" || rooms === null)
    throw new TypeError("rooms must be an array of rooms, or an object of rooms by their ID.");
  const entries: [string, RoomConfig][] = Array.isArray(rooms) ? rooms.map((room) => [room?.id, room]) : Object.entries(rooms);
  const ids = new Set<string>();
  for (const [id, room] of entries) {
    checkRoomOptions(id, room);
    if (ids.has(id)) throw new TypeError(`Room '${id}' is defined twice.`);
    ids.add(id);
  }
  return Object.fromEntries(entries);
}

/** @throws TypeError if a room has no ID, two different ones, or an invalid option */
export function checkRoomOptions(id: string, options: Partial<RoomConfig>): void {
  if (typeof id !== "string" || id === "") throw new TypeError("A room needs an id, which must be a string that is not empty.");
  checkOptions(options, { id: "string", ...ROOM_OPTIONS }, `room '${id}'`, true);
  if ("id" in options && options.id !== id) throw new TypeError(`Room '${id}' cannot have the id '${options.id}'.`);
  if (![undefined, "public", "private"].includes(options.visibility))
    throw new TypeError(`visibility of room '${id}' must be "public" or "private".`);
}

/** Converts the configuration of a room. The application's IDs may have any characters. @throws Error if it is invalid */
export function toRoomDefinition(id: string, { createdById, ...config }: RoomConfig): RoomDefinition {
  if (!Array.isArray(config.events)) throw new TypeError(`Room '${id}' needs a list of events.`);
  const definition = { ...config, id, ...(createdById !== undefined && { createdBy: createdById }) };
  checkRoom(definition);
  for (const event of config.events) checkEvent(event);
  return definition;
}
