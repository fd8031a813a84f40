import type { Client, Joined } from "../core/client.ts";
import { ANY_EVENT } from "../core/definitions.ts";
import { RoomError } from "../core/room-error.ts";
import type { RequestName, TokenLifetime, TriggerReply } from "../generated/types.ts";
import { infoOf, messageOf, numberedMessageOf } from "./packets.ts";

/** Fields of a request, as a client has sent them. */
export type Payload = Readonly<Record<string, unknown>>;

/** The connection that has sent a request. */
interface Requester {
  readonly client: Client;
  readonly admission: { renew?(token: string): Promise<TokenLifetime> };
  welcome(joined: Joined, reply: (fields: object) => void): void;
  leave(roomId: string, options: { isRequested: boolean }): void;
  emitReply(event: string, payload: object): void;
}

/** A kind of request. */
export interface RequestKind {
  readonly ordering: Ordering;
  /** Field with the ID of its room. Absent if it concerns all rooms. */
  readonly room?: "roomId" | "id";
  /** Failures that are dropped if the client wants no acknowledgement: existing clients take any error for that of a pending call. */
  readonly unreported?: "malformed" | "all";
  /** Handles a request, and passes the fields of its acknowledgement to `reply`. @throws RoomError */
  handle(connection: Requester, payload: Payload, reply: (fields?: object) => void): void | Promise<void>;
}

/** A request with a field that is missing or has another type. */
export class MalformedRequest extends RoomError {
  constructor(field: string, expected: string) {
    super("INVALID_REQUEST", `${field} must be ${expected}.`);
  }
}

/** Maximum length of the ID of a room in requests, which errors repeat. */
const ID_LENGTH = 300;
const DEFAULT_END = 50;

/** Requests, by their name without `dialogue:`. */
export const REQUESTS: Readonly<Record<string, RequestKind>> = {
  join: {
    ordering: "exclusive",
    room: "roomId",
    unreported: "malformed",
    async handle(connection, payload, reply) {
      const request = {
        roomId: roomIdOf(payload),
        ...optional(payload, "afterSeq", COUNT),
        ...optional(payload, "epoch", TEXT),
        ...optional(payload, "events", TEXTS),
      };
      connection.welcome(await connection.client.join(request), reply);
    },
  },
  leave: {
    ordering: "exclusive",
    room: "roomId",
    unreported: "malformed",
    handle(connection, payload, reply) {
      connection.leave(roomIdOf(payload), { isRequested: true });
      reply();
    },
  },
  subscribe: subscription("subscribe", (payload) => required(payload, "eventName", TEXT)),
  subscribeAll: subscription("subscribe", () => ANY_EVENT),
  unsubscribe: subscription("unsubscribe", (payload) => required(payload, "eventName", TEXT)),
  trigger: {
    ordering: "pipelined",
    room: "roomId",
    unreported: "malformed",
    async handle({ client }, payload, reply) {
      const { meta } = payload;
      const request = { roomId: roomIdOf(payload), event: required(payload, "event", TEXT), data: payload["data"] };
      if (meta !== undefined && meta !== null && !isPayload(meta)) throw new RoomError("INVALID_REQUEST", "meta must be an object.");
      const sent = await client.trigger({ ...request, ...(isPayload(meta) && { meta }), ...optional(payload, "clientEventId", TEXT) });
      reply({ seq: sent.seq, duplicate: sent.duplicate } satisfies TriggerReply);
    },
  },
  listRooms: {
    ordering: "exclusive",
    handle(connection, _payload, reply) {
      const rooms = connection.client.listRooms().map((room) => infoOf(room, connection.client.user));
      connection.emitReply("dialogue:rooms", rooms);
      reply({ rooms });
    },
  },
  createRoom: {
    ordering: "exclusive",
    room: "id",
    async handle({ client }, payload, reply) {
      const room = await client.createRoom({
        id: required(payload, "id", TEXT),
        name: required(payload, "name", TEXT),
        ...optional(payload, "description", TEXT),
        ...optional(payload, "maxSize", COUNT),
      });
      reply({ room: infoOf(room) });
    },
  },
  deleteRoom: {
    ordering: "exclusive",
    room: "roomId",
    unreported: "malformed",
    async handle({ client }, payload, reply) {
      await client.deleteRoom(roomIdOf(payload));
      reply();
    },
  },
  getHistory: {
    ordering: "exclusive",
    room: "roomId",
    async handle(connection, payload, reply) {
      const roomId = roomIdOf(payload);
      const eventName = optional(payload, "eventName", TEXT).eventName || null;
      const { start = 0 } = optional(payload, "start", COUNT);
      const { end = DEFAULT_END } = optional(payload, "end", COUNT);
      const events = await connection.client.history({ roomId, start, end, ...(eventName !== null && { event: eventName }) });
      connection.emitReply("dialogue:historyResponse", { roomId, eventName, events: events.map(messageOf), start, end });
      reply({ events: events.map(numberedMessageOf) });
    },
  },
  authenticate: {
    ordering: "exclusive",
    async handle({ admission }, payload, reply) {
      if (admission.renew === undefined)
        throw new RoomError("INVALID_REQUEST", "This server renews no tokens. Reconnect with the new one.");
      reply(await admission.renew(required(payload, "token", TEXT)));
    },
  },
} satisfies Record<RequestName, RequestKind>;

export function isPayload(value: unknown): value is Payload {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function subscription(change: "subscribe" | "unsubscribe", nameOf: (payload: Payload) => string): RequestKind {
  return {
    ordering: "exclusive",
    room: "roomId",
    unreported: "all",
    handle: ({ client }, payload, reply) => reply({ events: client[change](roomIdOf(payload), [nameOf(payload)]) }),
  };
}

interface FieldType<T> {
  readonly expected: string;
  matches(value: unknown): value is T;
}

const TEXT: FieldType<string> = { expected: "a string", matches: (value) => typeof value === "string" };
const TEXTS: FieldType<string[]> = {
  expected: "an array of strings",
  matches: (value): value is string[] => Array.isArray(value) && value.every(TEXT.matches),
};
const COUNT: FieldType<number> = {
  expected: "an integer that is not negative",
  matches: (value): value is number => Number.isSafeInteger(value) && (value as number) >= 0,
};

function required<T>(payload: Payload, field: string, type: FieldType<T>): T {
  const value = payload[field];
  if (!type.matches(value)) throw new MalformedRequest(field, type.expected);
  return value;
}

/** Returns an object with a field, or an empty one if the field is absent or null. */
function optional<Field extends string, T>(payload: Payload, field: Field, type: FieldType<T>): { [Key in Field]?: T } {
  const value = payload[field];
  return value === undefined || value === null ? {} : ({ [field]: required(payload, field, type) } as Record<Field, T>);
}

function roomIdOf(payload: Payload): string {
  const roomId = required(payload, "roomId", TEXT);
  if (roomId.length > ID_LENGTH) throw new RoomError("INVALID_REQUEST", `roomId must have at most ${ID_LENGTH} characters.`);
  return roomId;
}

/** Relation of a request to the others for the same room. */
type Ordering =
  /** Waits for earlier requests, and later ones wait for it. */
  | "exclusive"
  /** Runs together with neighbours of its kind, which the room keeps in order. */
  | "pipelined";

interface QueuedRequest {
  readonly ordering: Ordering;
  /** Must not reject. */
  readonly run: () => Promise<void>;
}

interface Lane {
  readonly waiting: QueuedRequest[];
  running: number;
  isPipelined: boolean;
}

/**
 * Runs the requests of a connection so that each sees the effects of earlier ones for the same room: clients send `join` and `trigger`
 * without waiting in between. Rooms do not wait for each other.
 */
export class RequestQueue {
  /** Number of requests that have not ended. */
  size = 0;
  /** Null while nothing waits, to save memory. */
  #lanes: Map<string, Lane> | null = null;

  /** @param roomId null if the request reads all rooms */
  add(roomId: string | null, ordering: Ordering, run: () => Promise<void>): void {
    this.size++;
    const counted = async () => {
      await run();
      this.size--;
    };
    if (roomId !== null) {
      this.#add(roomId, { ordering, run: counted });
      return;
    }
    const ends = Array.from(
      this.#lanes?.keys() ?? [],
      (id) => new Promise<void>((resolve) => this.#add(id, { ordering: "exclusive", run: async () => resolve() })),
    );
    void Promise.all(ends).then(counted);
  }

  #add(roomId: string, request: QueuedRequest): void {
    this.#lanes ??= new Map();
    const lane = this.#lanes.get(roomId) ?? { waiting: [], running: 0, isPipelined: false };
    this.#lanes.set(roomId, lane);
    lane.waiting.push(request);
    this.#advance(roomId, lane);
  }

  #advance(roomId: string, lane: Lane): void {
    for (let next = lane.waiting[0]; next !== undefined; next = lane.waiting[0]) {
      const isPipelined = next.ordering === "pipelined";
      if (lane.running > 0 && !(isPipelined && lane.isPipelined)) return;
      lane.waiting.shift();
      lane.running++;
      lane.isPipelined = isPipelined;
      void next.run().then(() => {
        lane.running--;
        this.#advance(roomId, lane);
      });
    }
    if (lane.running > 0) return;
    this.#lanes?.delete(roomId);
    if (this.#lanes?.size === 0) this.#lanes = null;
  }
}
