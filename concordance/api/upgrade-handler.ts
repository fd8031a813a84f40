import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { SOCKETS } from "../../generated/concordance/sockets.ts";
import type { ConcordanceError } from "../errors.ts";
import type { PeerServer } from "../peers/peer-server.ts";
import { endWithError, pathNotFound } from "./http-errors.ts";
import { localTarget, splitTarget } from "./http-request.ts";
import type { Keys } from "./keys.ts";
import { unauthorized } from "./keys.ts";
import type { StreamServer } from "./stream-server.ts";

export interface UpgradeHandlerOptions {
  readonly keys: Keys;
  readonly streams: StreamServer;
  readonly peers: PeerServer;
  /** Returns the reason why the node rejects connections, or null. */
  readonly unavailableError: () => ConcordanceError | null;
}

/** Handles WebSocket upgrades: `/stream` for clients, `/raft` for peers. */
export class UpgradeHandler {
  readonly #options: UpgradeHandlerOptions;

  constructor(options: UpgradeHandlerOptions) {
    this.#options = options;
  }

  handle(request: IncomingMessage, duplex: Duplex, head: Buffer): void {
    const { keys, streams, peers, unavailableError } = this.#options;
    const socket = duplex as Socket;
    const { authorization } = request.headers;
    const [path] = splitTarget(localTarget(request.url));
    if (path === SOCKETS.stream) {
      const grant = keys.grantOf(authorization, socket);
      const problem = grant === null ? unauthorized() : unavailableError();
      if (grant === null || problem !== null) endWithError(problem ?? unauthorized(), socket);
      else streams.upgrade(request, socket, head, grant);
    } else if (path === SOCKETS.raft) {
      const problem = keys.isPeer(authorization, socket) ? unavailableError() : unauthorized();
      if (problem === null) peers.upgrade(request, socket, head);
      else endWithError(problem, socket);
    } else {
      endWithError(pathNotFound(), socket);
    }
  }
}
