import type { Duplex } from "node:stream";
import type { OpenSandbox, SandboxPart } from "./sandbox-part.ts";

interface Acceptor {
  readonly part: SandboxPart;
  readonly accept: (connection: Duplex) => void;
}

/** The ports on which the parts of an open sandbox listen. A runner never closes a port, so those of a closed part are used again. */
export class Listeners {
  readonly #listen: OpenSandbox["listen"];
  /** By port. The last acceptor receives the connections. */
  readonly #ports = new Map<number, { readonly isFixed: boolean; acceptors: Acceptor[] }>();

  constructor(listen: OpenSandbox["listen"]) {
    this.#listen = listen;
  }

  /** See `OpenSandbox.listen`. Several parts can ask for the same port. */
  async add(part: SandboxPart, wanted: number, accept: Acceptor["accept"]): Promise<number> {
    for (const [port, { isFixed, acceptors }] of this.#ports) {
      if (wanted === 0 ? isFixed || acceptors.length > 0 : port !== wanted) continue;
      acceptors.push({ part, accept });
      return port;
    }
    const listener = { isFixed: wanted !== 0, acceptors: [{ part, accept }] };
    const port = await this.#listen(wanted, (connection) => {
      const acceptor = listener.acceptors.at(-1);
      if (acceptor === undefined) connection.destroy();
      else acceptor.accept(connection);
    });
    this.#ports.set(port, listener);
    return port;
  }

  /** Passes no further connections to a part. */
  remove(part: SandboxPart): void {
    for (const listener of this.#ports.values()) listener.acceptors = listener.acceptors.filter((acceptor) => acceptor.part !== part);
  }
}
