import { once } from "node:events";
import { Server } from "node:http";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import type { Readiness } from "../../../generated/gateway/types.ts";
import { directFetch } from "../../../packages/network/fetch.ts";
import type { HeldSockets } from "../../transports/http/http-listener.ts";

/** Maximum time for which requests wait until tokens can be verified, in ms. */
const READY_MS = 30_000;
const PAUSE_MS = 500;

/** Gives held sockets to the next HTTP server that listens, once it is ready. Version 0.2.0 would otherwise find its port in use. */
export function lendSockets(held: HeldSockets): void {
  function listen(this: Server, address: object, onListening: () => void): Server {
    Reflect.deleteProperty(Server.prototype, "listen");
    this.address = () => held.address;
    process.nextTick(onListening);
    void untilReady(this)
      .catch(() => undefined)
      .then(() => held.take(this))
      .then(() => this.listening || this.listen(address));
    return this;
  }
  Object.assign(Server.prototype, { listen });
}

async function untilReady(server: Server): Promise<void> {
  const probes = createServer((socket) => server.emit("connection", socket));
  await once(probes.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(probes.address() as AddressInfo).port}/ready`;
  const signal = AbortSignal.timeout(READY_MS);
  const read = async () => (await (await directFetch(url, { signal })).json()) as Readiness;
  try {
    while ((await read()).checks.some(({ name, status }) => name === "token issuer" && status !== "ok")) await delay(PAUSE_MS);
  } finally {
    probes.close();
  }
}
