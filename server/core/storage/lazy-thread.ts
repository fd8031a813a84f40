import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Folders } from "./data-folder/layout.ts";
import type { ThreadOptions } from "./requests.ts";
import { type Calls, type FaultListener, ThreadClient } from "./thread-client.ts";

/** Time without calls after which a thread ends, in ms. */
const IDLE_MS = 60_000;

/** A worker thread that runs only while it is used. */
export class LazyThread<C extends Calls<C>> {
  readonly #start: () => ThreadClient<C>;
  readonly #calls = new Set<Promise<unknown>>();
  #thread: ThreadClient<C> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(module: URL, root: Folders, onFault: FaultListener, options: Pick<ThreadOptions, "settings"> = {}) {
    this.#start = () => new ThreadClient<C>(module, { root, databases: 0, ...options }, onFault);
  }

  get isRunning(): boolean {
    return this.#thread !== null;
  }

  /**
   * Calls a function in the thread. Starts the thread if necessary.
   *
   * @throws StorageError as thrown there
   */
  async call<Name extends keyof C & string>(name: Name, request: C[Name]["request"]): Promise<C[Name]["result"]> {
    if (this.#isClosed) throw new StorageError("failed", "The thread was closed.");
    clearTimeout(this.#timer);
    if (this.#thread === null || this.#thread.hasEnded) this.#thread = this.#start();
    const call = this.#thread.call(name, request);
    this.#calls.add(call);
    try {
      return await call;
    } finally {
      this.#calls.delete(call);
      if (this.#calls.size === 0) this.#timer = setTimeout(() => void this.#end(), IDLE_MS).unref();
    }
  }

  /** Waits for the calls that were made so far. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#calls);
  }

  /** Waits for all calls, and ends the thread. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.settled();
    await this.#end();
  }

  async #end(): Promise<void> {
    const thread = this.#thread;
    clearTimeout(this.#timer);
    this.#thread = null;
    await thread?.terminate();
  }
}
