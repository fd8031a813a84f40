import type { ManagerOptions } from "socket.io-client";
import { Peer } from "./peer.ts";

/** A server with `ACCEPTANCE_ROOMS`. All tests share it. */
export interface ServerUnderTest {
  /** Read for each connection: it may change with a restart. */
  readonly url: string;
  /**
   * Returns the credentials of a user. `viewer` may only read. `ada`, `ben`, `cleo` and `mallory` also write and create rooms, but do not
   * manage those of others.
   */
  auth(name: string): { token: string } | Promise<{ token: string }>;
  /** Sends an event without Socket.IO. */
  trigger(roomId: string, event: string, data: unknown): Promise<void>;
  /** Ends the access of a user, or of all. Resolves to a function that restores it, if that is needed for later tests. */
  expel(name: string): Promise<() => unknown>;
  /** Ends the server, if possible by SIGKILL, and starts it again with its data. */
  restart(): Promise<void>;
  stop(): Promise<void>;
}

/** The server of a suite, with ways to connect to it. */
export interface Stage {
  readonly server: ServerUnderTest;
  /** Connects a user. @param options `url` of a proxy */
  connect(name: string, options?: Partial<ManagerOptions> & { url?: string }): Promise<Peer>;
  /** Returns an ID that no room has had. */
  newId(): string;
}

export function stageOf(server: () => ServerUnderTest): Stage {
  let rooms = 0;
  return {
    get server() {
      return server();
    },
    connect: async (name, { url, ...options } = {}) => Peer.connect(url ?? server().url, await server().auth(name), options),
    newId: () => `room-${++rooms}`,
  };
}
