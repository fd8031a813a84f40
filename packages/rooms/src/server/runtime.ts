import type { Server as HttpServer } from "node:http";
import type { Server } from "socket.io";
import { type Address, type FetchApp, listen, serverFor } from "./http.ts";

export type Runtime = "bun" | "node";

export interface RuntimeStartOptions extends Address {
  readonly app: FetchApp;
  /** Default: the one passed to `bind`. */
  readonly io?: Server;
}

/** Serves a Hono app and a Socket.IO server of the application's own on one port. Rooms do not need it. */
export interface RuntimeAdapter {
  readonly runtime: Runtime;
  bind(io: Server): void;
  start(options: RuntimeStartOptions): Promise<void>;
  stop(): Promise<void>;
}

export function detectRuntime(): Runtime {
  return process.versions["bun"] === undefined ? "node" : "bun";
}

/** Returns an adapter. It uses `node:http`, which both runtimes have. */
export function createRuntimeAdapter(runtime: Runtime = detectRuntime()): RuntimeAdapter {
  let bound: Server | undefined;
  let server: HttpServer | undefined;
  return {
    runtime,
    bind(io) {
      bound = io;
    },
    async start({ app, io = bound, port, host }) {
      server = serverFor(app);
      bound = io?.attach(server);
      await listen(server, { port, ...(host !== undefined && { host }) });
    },
    async stop() {
      if (server === undefined) return;
      server.close().closeAllConnections();
      server = undefined;
      await bound?.close();
    },
  };
}
