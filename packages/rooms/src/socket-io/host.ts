import type { ServerOptions, Socket } from "socket.io";
import { StorageError } from "../../../event-log/storage-error.ts";
import type { RoomUser } from "../core/client.ts";
import type { ErrorHandler } from "../core/hook-runner.ts";
import { RoomError } from "../core/room-error.ts";
import type { Rooms } from "../core/rooms.ts";
import type { Failure } from "../protocol.ts";
import type { Connection } from "./connection.ts";

/** Result of authenticating a client. */
export interface Admission {
  /** A client resumes its rooms only if it is admitted to the same object as the same user. */
  readonly rooms: Rooms;
  readonly user: RoomUser;
  /** Called when the client is connected. May close the connection. */
  onOpen?(connection: Connection): void;
  /** Called once after `onOpen`, when the connection has ended. */
  onClose?(connection: Connection): void;
  /** Called before each request, with its name without `dialogue:`. Throw to reject it. Promises must settle in the order of the calls. */
  onRequest?(name: string): Promise<void> | void;
}

/** Options of `SocketIoBinding`: the part of the program that hosts it. */
export interface SocketIoHost {
  /**
   * Decides who a client is. Called for each connection, also for those that resume another. Time limit: 5 s.
   *
   * @param earlier user of the connection that the client resumes, of which it has shown the secret ID
   * @throws ConnectionRejected
   * @throws ConnectionTaken
   */
  authenticate(socket: Socket, earlier: RoomUser | undefined): Admission | Promise<Admission>;
  /** Another time limit of `authenticate`, in ms. After 10 s the connection is closed in any case, and its client tries again. */
  readonly authenticateMs?: number;
  /** Receives errors that clients learn nothing about. */
  readonly onError: ErrorHandler;
  /** Converts errors of the host to what clients receive. Returns undefined for unexpected ones. */
  describeError?(error: unknown): Failure | undefined;
  /** Maximum size of the data that a client has not read, in bytes. Default: 8 MiB. */
  readonly sendBufferBytes?: number;
  /** Default: browsers can poll only from the same origin. */
  readonly cors?: ServerOptions["cors"];
  /** Whether the `handshake` of a socket, with its credentials, stays after `onOpen`. Default: false. */
  readonly keepsHandshake?: boolean;
}

/** Rejects a connection. The client gets `connect_error` with the message, and the code in its `data`. */
export class ConnectionRejected extends Error {
  override readonly name = "ConnectionRejected";
  readonly data: { readonly code: string };

  constructor(code: string, message: string) {
    super(message);
    this.data = { code };
  }
}

/** Takes a connection away from Socket.IO, so that the host can pass its packets to another server. */
export class ConnectionTaken extends Error {
  override readonly name = "ConnectionTaken";
  /** Serves the connection, and resolves when it is closed. Gets the payload of the client's request to connect. */
  readonly serve: (auth: object) => Promise<void>;

  constructor(serve: (auth: object) => Promise<void>) {
    super("The host has taken the connection.");
    this.serve = serve;
  }
}

/** Converts an error to what a client receives. Reports unexpected ones to the host. */
export function failureOf(error: unknown, where: string, host: Pick<SocketIoHost, "onError" | "describeError">): Failure {
  if (error instanceof RoomError) {
    const { code, message, retryAfterMs } = error;
    return retryAfterMs === undefined ? { code, message } : { code, message, retryAfterMs };
  }
  const described = host.describeError?.(error);
  if (described !== undefined) return described;
  if (error instanceof StorageError && (error.failure === "full" || error.failure === "delayed")) {
    const effect = error.failure === "full" ? "Try again later." : "The event is sent when there is space.";
    return { code: "INTERNAL", message: `The disk of the server is full. ${effect}` };
  }
  host.onError(error, where);
  return { code: "INTERNAL", message: "The request has failed on the server." };
}
