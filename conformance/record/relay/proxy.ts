import { once } from "node:events";
import { createServer, type IncomingMessage, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { prefixOf } from "../../wire/prefix.ts";
import { HttpRelay } from "./http-relay.ts";
import type { Recording } from "./recording.ts";
import { SocketRelay } from "./socket-relay.ts";

export interface ProxyOptions {
  /** Address of the server, without a trailing slash. */
  to: string;
  /** Port to listen on; 0 for any free port. */
  port: number;
  recording: Recording;
}

/** A proxy on a loopback port that records all traffic between clients and a server. */
export class RecordingProxy {
  readonly url: string;
  readonly #server: Server;
  readonly #sockets: SocketRelay;

  private constructor(server: Server, sockets: SocketRelay, prefix: string) {
    this.#server = server;
    this.#sockets = sockets;
    this.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`;
  }

  static async start({ to, port, recording }: ProxyOptions): Promise<RecordingProxy> {
    const http = new HttpRelay(to, recording);
    const sockets = new SocketRelay(to, recording);
    // The links of the server have its prefix, so the proxy has the same one. Traces have none.
    const prefix = prefixOf(to);
    const unprefixed = (request: IncomingMessage) => {
      if (`${request.url}/`.startsWith(`${prefix}/`)) request.url = request.url?.slice(prefix.length) || "/";
      return request;
    };
    const server = createServer((request, response) => void http.pass(unprefixed(request), response));
    server.on("upgrade", (request: IncomingMessage, socket, head) => sockets.pass(unprefixed(request), socket, head));
    server.listen(port, "127.0.0.1");
    await once(server, "listening");
    return new RecordingProxy(server, sockets, prefix);
  }

  /** Destroys open connections and stops listening. */
  async end(): Promise<void> {
    this.#sockets.end();
    const closed = once(this.#server, "close");
    this.#server.close();
    this.#server.closeAllConnections();
    await closed;
  }
}
