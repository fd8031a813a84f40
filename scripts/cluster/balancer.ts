import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { admitOwner } from "../admit-owner.ts";

export interface BalancerOptions {
  /** Port on the loopback interface; 0 for any free one. */
  readonly port: number;
  /** URLs of the gateways. They count as ready until a probe fails. */
  readonly targets?: readonly string[];
  /** Interval at which `/ready` of each gateway is probed, in ms; null for targets that are not gateways. */
  readonly probeMs?: number | null;
  /** Whether to connect from the loopback address of the client, so that gateways see it. Linux only. */
  readonly keepsAddress?: boolean;
  /** Folder with the file `owner-key`. If given, only the own user is admitted, as by a gateway in dev mode. */
  readonly ownerFolder?: string;
  /** Returns the gateways for a new connection, also ones that were removed; null for the usual ones. */
  readonly targetsOf?: (client: Socket) => readonly string[] | null;
}

/** A load balancer for trials and tests. */
export interface Balancer {
  readonly url: string;
  add(target: string): void;
  /** Sends no further connections to a gateway. Open ones stay. */
  remove(target: string): void;
  close(): Promise<void>;
}

const PROBE_MS = 500;
/** Time limit of a probe, in ms. Longer than the checks of `/ready` take. */
const RESPONSE_MS = 3000;

/**
 * Passes each TCP connection to the next gateway that is ready, and to another one if that rejects it. If none is ready, it tries the
 * others, so that clients get the error of a gateway.
 */
export async function startBalancer(options: BalancerOptions): Promise<Balancer> {
  const { port, targets = [], probeMs = PROBE_MS, keepsAddress = false, targetsOf } = options;
  const isReady = new Map(targets.map((target) => [target, true]));
  const probing = new Set<string>();
  const sockets = new Set<Socket>();
  let turn = 0;

  const track = (socket: Socket) => {
    sockets.add(socket);
    // `close` follows each error, and ends the other side.
    return socket.on("error", () => socket.destroy()).on("close", () => sockets.delete(socket));
  };
  const mark = (target: string, ready: boolean) => {
    if (isReady.has(target)) isReady.set(target, ready);
  };
  const inTurn = (all: readonly string[]) => {
    const first = turn++ % Math.max(all.length, 1);
    return [...all.slice(first), ...all.slice(0, first)];
  };
  const candidates = (client: Socket) => {
    const own = targetsOf?.(client) ?? null;
    if (own !== null) return inTurn(own);
    const all = [...isReady.keys()];
    return [...inTurn(all.filter((target) => isReady.get(target))), ...all.filter((target) => !isReady.get(target))];
  };
  const pass = async (client: Socket) => {
    for (const target of candidates(client)) {
      const { hostname: host, port: targetPort } = new URL(target);
      const from = keepsAddress && client.remoteAddress !== undefined ? { localAddress: client.remoteAddress } : {};
      const gateway = track(connect({ host, port: Number(targetPort), noDelay: true, allowHalfOpen: true, ...from }));
      try {
        await once(gateway, "connect");
      } catch {
        mark(target, false);
        continue;
      }
      if (client.destroyed) gateway.destroy();
      else join(client, gateway);
      return;
    }
    client.destroy();
  };
  const probe = async (target: string) => {
    if (probing.has(target)) return;
    probing.add(target);
    mark(target, await answersReady(target));
    probing.delete(target);
  };

  const server = createServer({ noDelay: true, allowHalfOpen: true }, (client) => void pass(client));
  if (options.ownerFolder !== undefined) admitOwner(server, options.ownerFolder);
  server.on("connection", track);
  await once(server.listen(port, "127.0.0.1"), "listening");
  const probeAll = () => {
    for (const target of isReady.keys()) void probe(target);
  };
  const probes = probeMs === null ? undefined : setInterval(probeAll, probeMs).unref();
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    add: (target) => void isReady.set(target, true),
    remove: (target) => void isReady.delete(target),
    async close() {
      clearInterval(probes);
      const closed = once(server.close(), "close");
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

/** Connects two sockets. When one closes, the other one closes after its pending output. */
function join(client: Socket, gateway: Socket): void {
  client.on("close", () => gateway.destroySoon());
  gateway.on("close", () => client.destroySoon());
  client.pipe(gateway).pipe(client);
}

async function answersReady(target: string): Promise<boolean> {
  try {
    const response = await fetch(`${target}/ready`, { signal: AbortSignal.timeout(RESPONSE_MS) });
    await response.arrayBuffer();
    return response.ok;
  } catch {
    return false;
  }
}
