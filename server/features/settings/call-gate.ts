import type { ConnectStore, StoreClient } from "./store-connection.ts";

/** Holds back the calls to a store while it restarts. A write that the restart cut off would have an unknown outcome. */
export class CallGate {
  readonly #running = new Set<Promise<unknown>>();
  #pause: Promise<unknown> | null = null;

  /** Resolves when calls continue; null if they are not held back. */
  get pause(): Promise<unknown> | null {
    return this.#pause;
  }

  /** Runs work after the calls in progress, and holds back others until it has ended. Pauses must not overlap. */
  whilePaused<Result>(work: () => Promise<Result>): Promise<Result> {
    const done = Promise.allSettled(this.#running)
      .then(work)
      .finally(() => {
        this.#pause = null;
      });
    this.#pause = done.catch(() => undefined);
    return done;
  }

  /** Leads the reads and writes of a connection through the gate. Watches resume by themselves. */
  guard(connect: ConnectStore): ConnectStore {
    return (onState) => {
      const { client, ...connection } = connect(onState);
      const guarded: StoreClient = {
        mget: (...args) => this.#call(() => client.mget(...args)),
        list: (...args) => this.#call(() => client.list(...args)),
        set: (...args) => this.#call(() => client.set(...args)),
        delete: (...args) => this.#call(() => client.delete(...args)),
        batch: (...args) => this.#call(() => client.batch(...args)),
        watch: (...args) => client.watch(...args),
      };
      return { ...connection, client: guarded, namespaces: (root) => this.#call(() => connection.namespaces(root)) };
    };
  }

  async #call<Result>(send: () => Promise<Result>): Promise<Result> {
    while (this.#pause !== null) await this.#pause;
    const call = send();
    this.#running.add(call);
    return call.finally(() => this.#running.delete(call));
  }
}
