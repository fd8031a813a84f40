import type { Socket } from "socket.io";
import type { Client } from "../core/client.ts";
import { ANY_EVENT } from "../core/definitions.ts";
import type { ErrorHandler } from "../core/room-error.ts";
import type { RoomClient } from "../core/wire.ts";
import type { Failure } from "../protocol.ts";
import type { Connection } from "../socket-io/connection.ts";
import { failureOf } from "../socket-io/host.ts";
import { type AuthData, identityOf } from "./identity.ts";
import { Err, Ok, type Result } from "./result.ts";

/** A connection of a user. */
export class ConnectedClient {
  readonly id: string;
  readonly userId: string;
  /** The `meta` that `authenticate` has returned. Without that hook: the client's `auth` except `token`, which nothing has checked. */
  readonly meta: Record<string, unknown>;
  /** Result of the hook `authenticate`. */
  readonly auth: AuthData | undefined;
  readonly #connection: Connection;
  readonly #onError: ErrorHandler;
  /** Changes that wait for `join`; null if there are none. */
  #changes: Promise<unknown> | null = null;

  constructor(client: RoomClient, onError: ErrorHandler) {
    const { userId, meta, auth } = identityOf(client.user);
    this.id = client.id;
    this.userId = userId;
    this.meta = meta;
    this.auth = auth;
    this.#connection = client.transport as Connection;
    this.#onError = onError;
  }

  get socket(): Socket {
    return this.#connection.socket;
  }

  /** Puts it into a room, also a private one, without asking `beforeJoin`. Later changes wait for it; the result need not be awaited. */
  join(roomId: string): Promise<Result<undefined>> {
    const joined = this.#join(roomId, this.#changes);
    this.#wait(joined);
    return joined;
  }

  leave(roomId: string): void {
    this.#change(roomId, () => this.#connection.leave(roomId));
  }

  /** Adds an event to those that it receives in a room. Does nothing if it is not there. */
  subscribe(roomId: string, eventName: string): void {
    this.#change(roomId, (client) => this.#connection.subscribed(roomId, client.subscribe(roomId, [eventName])));
  }

  subscribeAll(roomId: string): void {
    this.subscribe(roomId, ANY_EVENT);
  }

  unsubscribe(roomId: string, eventName: string): void {
    this.#change(roomId, (client) => this.#connection.subscribed(roomId, client.unsubscribe(roomId, [eventName])));
  }

  /** Returns the IDs of the rooms that it is in. */
  rooms(): string[] {
    return this.#connection.client.rooms();
  }

  subscriptions(roomId: string): string[] {
    return this.#connection.client.subscriptions(roomId);
  }

  /** Sends an event of Socket.IO to it alone. It is not stored, and is lost if the connection breaks. */
  send(event: string, data: unknown): void {
    // The client library would take a last argument that is a string for its cursor.
    this.socket.emit(event, ...(typeof data === "string" ? [data, null] : [data]));
  }

  /** Ends the connection. The client leaves its rooms, and does not reconnect by itself. @param reason sent as an error */
  disconnect(reason?: Failure): void {
    this.#connection.close(reason);
  }

  async #join(roomId: string, earlier: Promise<unknown> | null): Promise<Result<undefined>> {
    try {
      if (earlier !== null) await earlier;
      this.#connection.welcome(await this.#connection.client.join({ roomId }, { trusted: true }));
      return Ok();
    } catch (error) {
      const { code, message } = failureOf(error, "join", { onError: this.#onError });
      this.socket.emit("dialogue:error", { code, message });
      return Err(message);
    }
  }

  #change(roomId: string, change: (client: Client) => void): void {
    const { client } = this.#connection;
    const run = () => client.isIn(roomId) && change(client);
    if (this.#changes === null) run();
    else this.#wait(this.#changes.then(run).catch((error: unknown) => this.#onError(error, "client")));
  }

  #wait(change: Promise<unknown>): void {
    this.#changes = change;
    void change.then(() => {
      if (this.#changes === change) this.#changes = null;
    });
  }
}
