import type { Duplex } from "node:stream";
import type { Endpoint } from "../../../../packages/network/endpoint.ts";
import type { Connection } from "../../../../packages/network/tcp-sockets.ts";
import type { RunnerClient } from "../runner/runner-client.ts";
import { TERMINAL_MARKER } from "../sandbox-sharing.ts";
import { type Lookup, NameServer } from "./name-server.ts";
import { INTERCEPT_PORT, originalDestination } from "./packet-rules.ts";

/** Not a random port, which could be one that a relay needs later. */
const DNS_PORT = INTERCEPT_PORT + 1;

/** The way out for the programs of one user of a sandbox. */
export interface Egress {
  readonly isForTerminals: boolean;
  readonly lookup: Lookup;
  accept(connection: Duplex, destination: Endpoint): void;
}

/** Receives what the packet rules of a sandbox intercept, so that its programs need no proxy. */
export class TransparentNetwork {
  /** The agent and the terminals that share a sandbox have one each. */
  readonly egresses = new Set<Egress>();
  readonly #runner: RunnerClient;
  readonly #names = new NameServer(async (name) => [...this.egresses].at(-1)?.lookup(name));

  private constructor(runner: RunnerClient) {
    this.#runner = runner;
  }

  static async open(runner: RunnerClient): Promise<TransparentNetwork> {
    const network = new TransparentNetwork(runner);
    // Its own port, so that queries do not wait at the limit of connections.
    await runner.listen(DNS_PORT, (inner) => void network.#names.serve(inner).catch(() => inner.destroy()));
    await runner.listen(INTERCEPT_PORT, (inner, ends) => void network.#accept(inner, ends).catch(() => inner.destroy()), DNS_PORT);
    return network;
  }

  async #accept(inner: Duplex, ends: Partial<Connection>): Promise<void> {
    const destination = originalDestination(ends);
    if (destination === null) return this.#names.serve(inner);
    const isOfTerminal = this.egresses.size > 1 && (await this.#runner.hasSocket(TERMINAL_MARKER, ends.remotePort ?? 0));
    const all = [...this.egresses];
    const egress = all.findLast(({ isForTerminals }) => isForTerminals === isOfTerminal) ?? all[0];
    if (egress === undefined) inner.destroy();
    else egress.accept(inner, { ...destination, host: this.#names.nameOf(destination.host) ?? destination.host });
  }
}
