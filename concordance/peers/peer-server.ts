import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { WebSocketServer } from "ws";
import { CLOSE_CODES } from "../../generated/concordance/close-codes.ts";
import { LIMITS } from "../../generated/concordance/limits.ts";
import type { Logger } from "../observability/logger.ts";
import { RepeatFilter } from "../observability/repeat-filter.ts";
import { CorkedSocket } from "../wire/corked-socket.ts";
import { MisdirectedMessageError, type PeerNetwork } from "./peer-network.ts";

/** Accepts connections of peers on `GET /raft`. Their peer key has been checked. */
export class PeerServer {
  readonly #network: PeerNetwork;
  readonly #logger: Logger;
  readonly #repeats = new RepeatFilter();
  readonly #webSockets = new WebSocketServer({ noServer: true, perMessageDeflate: false, maxPayload: LIMITS.peerFrameBytes });

  constructor(network: PeerNetwork, logger: Logger) {
    this.#network = network;
    this.#logger = logger;
  }

  upgrade(request: IncomingMessage, socket: Socket, head: Buffer): void {
    socket.setNoDelay(true);
    this.#webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      const wire = new CorkedSocket(webSocket, socket);
      webSocket.on("message", (data, isBinary) => {
        try {
          if (isBinary) throw new Error("Received a binary frame from a peer.");
          this.#network.receive(data.toString(), wire);
        } catch (error) {
          const { message } = error as Error;
          if (this.#repeats.isDue(message))
            this.#logger.warn({ address: socket.remoteAddress, reason: message }, "closed a peer connection");
          webSocket.close(error instanceof MisdirectedMessageError ? CLOSE_CODES.OTHER_CLUSTER : CLOSE_CODES.PROTOCOL_ERROR);
        }
      });
      // The `close` event follows and is handled.
      webSocket.on("error", () => undefined);
      webSocket.on("close", () => this.#network.removeConnection(wire));
    });
  }

  /** Closes all connections. */
  close(): void {
    for (const webSocket of this.#webSockets.clients) webSocket.terminate();
  }
}
