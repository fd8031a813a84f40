import { StorageError } from "../../../event-log/storage-error.ts";
import { type ErrorHandler, RoomError } from "../core/room-error.ts";
import type { Failure } from "../protocol.ts";

/** The part of the hosting program that each connection uses. */
export interface ConnectionHost {
  /** Receives errors that clients learn nothing about. */
  readonly onError: ErrorHandler;
  /** Converts errors of the host to what clients receive. Returns undefined for unexpected ones. */
  describeError?(error: unknown): Failure | undefined;
  /** Maximum size of the data that a client has not read, in bytes. Default: 8 MiB. */
  readonly sendBufferBytes?: number;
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
export function failureOf(error: unknown, where: string, host: ConnectionHost): Failure {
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
