import type { Server, Socket } from "socket.io";
import type { RoomAction } from "../core/rooms.ts";
import type { PredefinedRooms, RoomConfigs } from "../event-types.ts";
import type { EventMessage, NumberedMessage } from "../protocol.ts";
import { checkOptions, type OptionChecks } from "./check-options.ts";
import type { ConnectedClient } from "./connected-client.ts";
import type { HostApp, HttpServer } from "./http.ts";
import type { AuthData, Identity } from "./identity.ts";
import type { Logger } from "./logger.ts";
import type { Result } from "./result.ts";
import type { Room } from "./room.ts";
import type { Runtime } from "./runtime.ts";

/** Options of `createDialogue`. */
export interface DialogueConfig<Rooms extends PredefinedRooms = RoomConfigs, App extends HostApp = HostApp> {
  /** Predefined rooms: by their ID, or as a list in which each has an `id`. */
  readonly rooms: Rooms;
  /** Port that `start` opens; 0 for any free one. Default: 3000. */
  readonly port?: number;
  /** Address that `start` listens on. Default: all; with Fastify `localhost`. */
  readonly host?: string;
  /** App of Hono, Fastify or Express that answers all other requests on the port. Default: a new one of Hono. */
  readonly app?: App;
  /** Server to attach to, in place of a port and an app. The application starts and stops it. */
  readonly server?: HttpServer;
  /** Folder that keeps events, and the rooms of clients, across restarts. On Node.js, install `better-sqlite3`. Default: memory. */
  readonly folder?: string;
  readonly hooks?: HooksConfig;
  /** Called for each connection, like `hooks.clients.onConnected`. It can put the client into rooms. */
  readonly onConnect?: (client: ConnectedClient) => unknown;
  /** Whether a user may do something. Called for each request. Default: everything but `manage`. */
  readonly permits?: (user: Identity, action: RoomAction) => boolean;
  /** Whether a user exists, so that clients can send to `inbox:<userId>`. Default: whether the user is connected. */
  readonly hasUser?: (userId: string) => boolean | Promise<boolean>;
  /** Default: `createDefaultLogger()`. */
  readonly logger?: Logger;
  /** Pages that may connect: true for all, false for those of the same origin. Default: true. */
  readonly cors?: CorsConfig | boolean;
  /** Maximum size of the data that a client has not read. A slower one is cut off, and resumes. Default: 8 MiB. */
  readonly sendBufferBytes?: number;
  /** Number of rooms that a user may create within an hour. Default: 100. */
  readonly roomsPerHour?: number;
  /** Has no effect: the same code serves both runtimes. */
  readonly runtime?: Runtime;
}

export interface CorsConfig {
  /** True or `*` for all. */
  readonly origin: string | readonly string[] | boolean;
  /** Default: GET and POST. */
  readonly methods?: readonly string[];
  /** Whether browsers send cookies. Default: true. */
  readonly credentials?: boolean;
}

/** Current state of the server. */
export interface DialogueContext {
  readonly io: Server;
  /** Newest connection of each user, by the ID of the user. */
  readonly clients: Readonly<Record<string, ConnectedClient>>;
  readonly rooms: Readonly<Record<string, Room>>;
}

type Awaitable<Value> = Value | Promise<Value>;
type Hook<Fields, Returned = unknown> = (fields: { readonly context: DialogueContext } & Fields) => Returned;

/**
 * Functions of the application that take part in what happens. The text of an `Err` goes to the client. A hook that decides rejects also by
 * throwing or by exceeding its time limit; that is logged, and the client gets a general text. Failures of other hooks are only logged.
 */
export interface HooksConfig {
  readonly socket?: {
    /** Decides who a client is, from what it has sent as `auth`. Called again when it reconnects. Time limit: 5 s. */
    readonly authenticate?: Hook<{ clientSocket: Socket; authData: Record<string, unknown> }, Awaitable<Result<AuthData>>>;
    readonly onConnect?: Hook<{ clientSocket: Socket }>;
    readonly onDisconnect?: Hook<{ clientSocket: Socket }>;
  };
  readonly clients?: {
    /** Decides whether a client may enter a room. Time limit: 2 s. */
    readonly beforeJoin?: Hook<{ client: ConnectedClient; roomId: string; room: Room }, Awaitable<Result<unknown>>>;
    readonly onConnected?: (client: ConnectedClient) => unknown;
    /** Called while the client is still in its rooms. */
    readonly onDisconnected?: (client: ConnectedClient) => unknown;
    readonly onJoined?: (client: ConnectedClient, roomId: string) => unknown;
    /** Not called when a connection ends or a room is deleted. */
    readonly onLeft?: (client: ConnectedClient, roomId: string) => unknown;
  };
  readonly rooms?: {
    readonly onCreated?: (room: Room) => unknown;
    readonly onUpdated?: (room: Room) => unknown;
    readonly onDeleted?: (roomId: string) => unknown;
  };
  readonly events?: {
    /** Rejects an event, or returns it with `data` and `meta` as they shall be sent. Later events wait. Time limit: 200 ms. */
    readonly beforeEach?: Hook<{ roomId: string; message: EventMessage; from: string }, Awaitable<Result<EventMessage>>>;
    readonly afterEach?: Hook<{ roomId: string; message: NumberedMessage; recipientCount: number }>;
    readonly onTriggered?: (roomId: string, event: NumberedMessage) => unknown;
    /** Called with events that leave the history, because there are newer ones or the room is deleted. Oldest first. */
    readonly onCleanup?: (roomId: string, eventName: string, events: NumberedMessage[]) => unknown;
    /** Returns events that are older than the history, newest first. Both numbers count from the newest of them. Time limit: 5 s. */
    readonly onLoad?: (roomId: string, eventName: string, start: number, end: number) => Awaitable<readonly EventMessage[]>;
  };
}

const HOOKS: OptionChecks<HooksConfig> = {
  socket: { authenticate: "function", onConnect: "function", onDisconnect: "function" } satisfies OptionChecks<HooksConfig["socket"]>,
  clients: {
    beforeJoin: "function",
    onConnected: "function",
    onDisconnected: "function",
    onJoined: "function",
    onLeft: "function",
  } satisfies OptionChecks<HooksConfig["clients"]>,
  rooms: { onCreated: "function", onUpdated: "function", onDeleted: "function" } satisfies OptionChecks<HooksConfig["rooms"]>,
  events: {
    beforeEach: "function",
    afterEach: "function",
    onTriggered: "function",
    onCleanup: "function",
    onLoad: "function",
  } satisfies OptionChecks<HooksConfig["events"]>,
};

const OPTIONS: OptionChecks<DialogueConfig> = {
  rooms: "any",
  port: "any",
  host: "string",
  app: "any",
  server: "any",
  folder: "string",
  hooks: HOOKS,
  onConnect: "function",
  permits: "function",
  hasUser: "function",
  logger: "any",
  cors: "any",
  sendBufferBytes: "any",
  roomsPerHour: "any",
  runtime: "string",
};

const CORS: OptionChecks<CorsConfig> = { origin: "any", methods: "any", credentials: "boolean" };

/** @throws TypeError if an option of `createDialogue` would be ignored */
export function checkConfig(config: DialogueConfig<PredefinedRooms>): void {
  checkOptions(config, OPTIONS, "createDialogue");
  const { roomsPerHour = 1 } = config;
  if (!Number.isInteger(roomsPerHour) || roomsPerHour < 1) throw new TypeError("roomsPerHour must be a whole number from 1.");
  if (config.cors !== undefined && typeof config.cors !== "boolean") checkOptions(config.cors, CORS, "cors");
}
