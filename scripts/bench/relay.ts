import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import { resetSocket } from "../test/reset-socket.ts";

/** A relay to a server whose connections can be terminated. */
export class Relay {
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  private constructor(target: string) {
    const { hostname, port } = new URL(target);
    this.#server = createServer((client) => {
      const upstream = connect(Number(port), hostname);
      this.#join(client, upstream);
      this.#join(upstream, client);
    });
  }

  /** @param target URL of the server */
  static async start(target: string): Promise<Relay> {
    const relay = new Relay(target);
    await once(relay.#server.listen(0, "127.0.0.1"), "listening");
    return relay;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Stops relaying on all connections, and leaves them open. New ones work. */
  silence(): void {
    for (const socket of this.#sockets) socket.unpipe().pause();
  }

  /** Terminates all connections. New ones are accepted. */
  cut(): void {
    for (const socket of this.#sockets) resetSocket(socket);
  }

  end(): void {
    this.cut();
    this.#server.close();
  }

  #join(socket: Socket, other: Socket): void {
    this.#sockets.add(socket);
    socket.on("error", () => other.destroy()).on("close", () => this.#sockets.delete(socket));
    socket.pipe(other);
  }
}
