import { type ResourceLimits, Worker } from "node:worker_threads";
import { PendingCalls } from "../../packages/async/pending-calls.ts";
import { type Inbound, type Outbound, type ThreadContract, ThreadError } from "./contract.ts";

const ENTRY = new URL("./entry.js", import.meta.url);

export interface ThreadOptions<C extends ThreadContract> {
  /** Name of the thread, used in error messages. */
  readonly name: string;
  /** Passed to the thread, which reads it by `threadData()`. */
  readonly data?: unknown;
  readonly resourceLimits?: ResourceLimits;
  /** Called with reports of the thread, in order. */
  readonly onReport?: (report: C["report"]) => void;
  /** Called at most once, when the thread has failed. Pending calls reject with the same error. */
  readonly onFailure: (error: Error) => void;
}

/** A worker thread whose module calls `serveThread`. Handles messages and calls one at a time, in order. */
export class Thread<C extends ThreadContract> {
  readonly #worker: Worker;
  readonly #options: ThreadOptions<C>;
  readonly #pending = new PendingCalls();
  readonly #exited: Promise<void>;
  #closing = false;
  #failure: Error | undefined;

  constructor(module: URL, options: ThreadOptions<C>) {
    this.#options = options;
    this.#worker = new Worker(ENTRY, {
      name: options.name,
      // Diagnostic reports have a part for each thread, with the keys in the environment.
      execArgv: ["--report-exclude-env"],
      workerData: { module: module.href, data: options.data },
      ...(options.resourceLimits === undefined ? {} : { resourceLimits: options.resourceLimits }),
    });
    this.#worker.on("message", (outbound: Outbound) => this.#receive(outbound));
    this.#worker.on("error", (error) => this.#fail(error instanceof Error ? error : new Error(String(error))));
    this.#exited = new Promise((resolve) => {
      this.#worker.once("exit", (code) => {
        if (!this.#closing) this.#fail(new Error(`The ${options.name} thread ended unexpectedly with code ${code}.`));
        this.#pending.rejectAll(() => new Error(`The ${options.name} thread has ended.`));
        resolve();
      });
    });
  }

  /** Whether `close` was called. Earlier calls are still answered afterwards. */
  get isClosing(): boolean {
    return this.#closing;
  }

  /** Sends a message. No-op after a failure of the thread. */
  send(message: C["message"]): void {
    this.#post(["message", message]);
  }

  /** Calls a handler of the thread. Rejects with its error, or with the failure of the thread. */
  call<Name extends keyof C["calls"] & string>(name: Name, request: C["calls"][Name]["request"]): Promise<C["calls"][Name]["answer"]> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return this.#pending.call(null, (id) => this.#post(["call", id, name, request]));
  }

  /** Handles all earlier messages and ends the thread. Also resolves after a failure, which is reported separately. */
  close(): Promise<void> {
    if (!this.#closing) {
      this.#worker.postMessage(["close"] satisfies Inbound);
      this.#closing = true;
    }
    return this.#exited;
  }

  #post(inbound: Inbound): void {
    if (this.#closing) throw new Error(`The ${this.#options.name} thread is closed.`);
    if (this.#failure === undefined) this.#worker.postMessage(inbound);
  }

  #receive(outbound: Outbound): void {
    switch (outbound[0]) {
      case "report":
        if (this.#failure === undefined) this.#options.onReport?.(outbound[1]);
        break;
      case "answer":
        this.#pending.take(outbound[1])?.resolve(outbound[2]);
        break;
      case "refusal":
        this.#pending.take(outbound[1])?.reject(new ThreadError(outbound[2]));
        break;
      case "failure":
        this.#fail(new ThreadError(outbound[1]));
        break;
    }
  }

  #fail(error: Error): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#pending.rejectAll(() => error);
    this.#options.onFailure(error);
  }
}
