import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { onTestFinished } from "vitest";
import { resetSocket } from "../../../scripts/test/reset-socket.ts";

/** A proxy between a client and a server that can simulate network failures. */
export class TcpProxy {
  /** Number of connections so far. */
  connections = 0;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  /** Sockets of the clients. */
  readonly #clients = new Set<Socket>();
  #isDown = false;

  private constructor(server: Server) {
    this.#server = server;
  }

  /** @param target URL of the server */
  static async start(target: string): Promise<TcpProxy> {
    const { hostname, port } = new URL(target);
    const server = createServer();
    const proxy = new TcpProxy(server);
    server.on("connection", (near) => {
      if (proxy.#isDown) resetSocket(near);
      else proxy.#join(near, connect(Number(port), hostname));
    });
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    onTestFinished(() => {
      proxy.cut();
      server.close();
    });
    return proxy;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Terminates all connections, and rejects new ones until `mend` is called. */
  cut(): void {
    this.#isDown = true;
    for (const socket of this.#sockets) resetSocket(socket);
  }

  mend(): void {
    this.#isDown = false;
  }

  /** Silently drops all data from clients. Resolves when data was dropped. */
  async swallow(): Promise<void> {
    const lost = Promise.withResolvers<void>();
    for (const client of this.#clients) {
      client.unpipe();
      client.on("data", () => lost.resolve());
      client.resume();
    }
    await lost.promise;
  }

  #join(near: Socket, far: Socket): void {
    this.connections += 1;
    this.#clients.add(near);
    near.once("close", () => this.#clients.delete(near));
    for (const [from, to] of [[near, far] as const, [far, near] as const]) {
      this.#sockets.add(from);
      from.on("error", () => undefined);
      from.once("close", () => {
        this.#sockets.delete(from);
        to.destroy();
      });
      from.pipe(to);
    }
  }
}
