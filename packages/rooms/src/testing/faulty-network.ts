import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { onTestFinished } from "vitest";

const EVENT = "dialogue:event";

/** A TCP proxy on loopback that breaks connections at a chosen point. It ends with the test. */
export class FaultyNetwork {
  url = "";
  /** Number of breaks so far. */
  breaks = 0;
  readonly #links = new Set<{ readonly client: Socket; readonly server: Socket }>();
  readonly #sockets = new Set<Socket>();
  /** Events that pass before each of the next breaks. */
  #plan: number[] = [];
  #isUp: Promise<void> = Promise.resolve();

  /** @param target returns the address of the server, which may change */
  static async to(target: () => string): Promise<FaultyNetwork> {
    const network = new FaultyNetwork();
    const proxy = createServer({ noDelay: true }, (client) => void network.#link(client, target));
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    network.url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    onTestFinished(() => {
      proxy.close();
      for (const socket of network.#sockets) socket.destroy();
    });
    return network;
  }

  /** Lets a number of events pass and breaks the connection within the next; then the same for each further number. */
  breakAfter(...events: number[]): void {
    this.#plan = events;
  }

  /**
   * Breaks all connections, and holds new ones. Returns a function that lets them pass.
   *
   * @param options `isSilent` if the server does not notice the break
   */
  down({ isSilent = false } = {}): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#isUp = promise;
    this.#break(isSilent);
    return resolve;
  }

  /** Stops reading from the server. Returns a function that continues. */
  stall(): () => void {
    const links = [...this.#links];
    for (const { server } of links) server.pause();
    return () => {
      for (const { server } of links) server.resume();
    };
  }

  #break(isSilent: boolean): void {
    this.breaks++;
    for (const { client, server } of this.#links) {
      client.end();
      if (!isSilent) server.destroy();
    }
    this.#links.clear();
  }

  async #link(client: Socket, target: () => string): Promise<void> {
    this.#track(client);
    await this.#isUp;
    if (client.destroyed) return;
    const { hostname, port } = new URL(target());
    const server = this.#track(connect({ host: hostname, port: Number(port), noDelay: true }));
    const link = { client, server };
    this.#links.add(link);
    client.on("data", (bytes) => this.#links.has(link) && server.write(bytes));
    client.on("close", () => this.#links.delete(link) && server.end());
    server.on("close", () => this.#links.delete(link) && client.end());
    server.on("data", (bytes: Buffer) => {
      if (!this.#links.has(link)) return;
      const end = this.#breakIn(bytes);
      client.write(bytes.subarray(0, end ?? bytes.length));
      if (end !== null) this.#break(false);
    });
  }

  /** Counts the events in bytes. Returns the offset of a break, if one is due. */
  #breakIn(bytes: Buffer): number | null {
    if (this.#plan.length === 0) return null;
    for (let at = bytes.indexOf(EVENT); at >= 0; at = bytes.indexOf(EVENT, at + 1)) {
      const events = this.#plan.shift() ?? 0;
      if (events === 0) return at;
      this.#plan.unshift(events - 1);
    }
    return null;
  }

  #track(socket: Socket): Socket {
    this.#sockets.add(socket);
    return socket.on("error", () => socket.destroy()).on("close", () => this.#sockets.delete(socket));
  }
}
