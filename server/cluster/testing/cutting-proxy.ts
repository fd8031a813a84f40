import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

/** A TCP proxy on loopback that fails on demand. Each fault lasts until `restore`. */
export interface CuttingProxy {
  readonly port: number;
  /** URL of the target, with the address of the proxy. */
  readonly url: string;
  /** Resets all connections, and each new one. */
  cut(): void;
  /** Passes nothing on and closes nothing, like a network that drops packets. `restore` delivers the data that has waited. */
  stall(): void;
  /**
   * Passes requests on, and discards their answers. Resolves when the first answer was discarded.
   *
   * @param from text of the request with which the fault begins; by default it begins now
   */
  swallowAnswers(from?: string): Promise<void>;
  /** Delays each answer, as a distant server does. */
  delay(ms: number): void;
  /** Ends the fault. Resets the connections that have lost an answer. */
  restore(): void;
  /** Sends new connections to another port, as the proxy of a database does after a failover. */
  follow(port: number): void;
  close(): Promise<void>;
}

interface Pair {
  readonly client: Socket;
  readonly target: Socket;
  hasLostData: boolean;
}

/** Starts a proxy for a URL with a port, for example that of a database. */
export async function startCuttingProxy(targetUrl: string): Promise<CuttingProxy> {
  const url = new URL(targetUrl);
  const address = { host: url.hostname, port: Number(url.port), noDelay: true };
  const pairs = new Set<Pair>();
  let state: "open" | "cut" | "stalled" | "swallowing" = "open";
  let swallowed = Promise.withResolvers<void>();
  let delayMs = 0;
  let swallowFrom: string | undefined;
  /** Actions that wait for the end of a stall, in order. */
  const waiting: (() => void)[] = [];
  const pass = (action: () => void) => (state === "stalled" ? waiting.push(action) : action());
  const reset = ({ client, target }: Pair) => {
    client.destroy();
    target.destroy();
  };
  const enter = (next: typeof state) => {
    state = next;
    swallowFrom = undefined;
    if (next === "cut") for (const pair of pairs) reset(pair);
    if (next !== "stalled") for (const action of waiting.splice(0)) action();
  };

  const server = createServer({ noDelay: true }, (client) => {
    if (state === "cut") return void client.destroy();
    const target = connect(address);
    const pair: Pair = { client, target, hasLostData: false };
    pairs.add(pair);
    client.on("data", (data) => {
      if (swallowFrom !== undefined && data.includes(swallowFrom)) enter("swallowing");
      pass(() => target.write(data));
    });
    target.on("data", (data) => {
      if (state === "swallowing") {
        pair.hasLostData = true;
        swallowed.resolve();
      }
      if (pair.hasLostData) return;
      const answer = () => pass(() => client.write(data));
      if (delayMs === 0) answer();
      else setTimeout(answer, delayMs);
    });
    const closeWith = (one: Socket, other: Socket) => {
      // `close` follows each error.
      one.on("error", () => undefined);
      one.on("close", () => {
        pass(() => other.end());
        if (other.destroyed) pairs.delete(pair);
      });
    };
    closeWith(client, target);
    closeWith(target, client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  url.host = `127.0.0.1:${port}`;

  return {
    port,
    url: url.href,
    cut: () => enter("cut"),
    stall: () => enter("stalled"),
    swallowAnswers(from) {
      swallowed = Promise.withResolvers();
      if (from === undefined) enter("swallowing");
      else swallowFrom = from;
      return swallowed.promise;
    },
    delay(ms) {
      delayMs = ms;
    },
    follow(port) {
      address.port = port;
    },
    restore() {
      for (const pair of pairs) if (pair.hasLostData) reset(pair);
      enter("open");
    },
    async close() {
      enter("cut");
      await new Promise((closed) => server.close(closed));
    },
  };
}
