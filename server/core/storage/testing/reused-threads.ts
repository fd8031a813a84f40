import { EventEmitter } from "node:events";
import type { Worker } from "node:worker_threads";
import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import type { CallMessage, ThreadMessage, ThreadOptions } from "../requests.ts";
import { type StartThread, startWorker, type Thread } from "../thread-client.ts";

const MODULE = new URL("./reusable-thread.ts", import.meta.url);
/** IDs of the calls that begin and end a use. Those of other calls are positive. */
const ATTACH = -1;
const DETACH = -2;

/** Threads that no storage uses, by the module that they ran. They end with the process. */
const idle = new Map<string, Worker[]>();

/** Gives a storage the threads of one that was closed. New threads would double the CPU time of a gateway's start. */
export const reuseThread: StartThread = (options) => new ReusedThread(options);

/** One use of a thread. Unless its storage was closed in order, the thread really ends. */
class ReusedThread extends EventEmitter implements Thread {
  readonly #idle: Worker[];
  readonly #worker: Worker;
  readonly #ended = Promise.withResolvers<number>();
  #closeId: number | null = null;
  #state: "open" | "closed" | "ending" = "open";

  constructor(options: ThreadOptions) {
    super();
    this.#idle = idle.get(options.module) ?? [];
    idle.set(options.module, this.#idle);
    this.#worker = this.#idle.pop() ?? startWorker({ module: MODULE.href });
    this.#worker.on("message", (message: ThreadMessage) => this.#receive(message));
    this.#worker.on("error", (error) => this.emit("error", error));
    this.#worker.on("exit", (code) => this.#end(code));
    this.#worker.ref();
    this.postMessage({ id: ATTACH, call: "attach", request: options });
  }

  postMessage(message: CallMessage): void {
    if (this.#state === "ending") return;
    if (message.call === "close") this.#closeId = message.id;
    this.#worker.postMessage(message);
  }

  terminate(): Promise<number> {
    if (this.#state === "open") void this.#worker.terminate();
    if (this.#state === "closed") this.postMessage({ id: DETACH, call: "detach", request: null });
    this.#state = "ending";
    return this.#ended.promise;
  }

  #receive(message: ThreadMessage): void {
    if (!("id" in message) || message.id > 0) {
      if ("result" in message && message.id === this.#closeId && this.#state === "open") this.#state = "closed";
      this.emit("message", message);
    } else if ("error" in message) {
      this.emit("error", new StorageError(message.error.failure, message.error.message));
      void this.#worker.terminate();
    } else if (message.id === DETACH) {
      this.#release();
    }
  }

  #release(): void {
    // `Worker` needs its own listeners for `newListener` and `removeListener`.
    for (const event of ["message", "error", "exit"]) this.#worker.removeAllListeners(event);
    this.#worker.unref();
    this.#idle.push(this.#worker);
    this.#end(0);
  }

  #end(code: number): void {
    this.emit("exit", code);
    this.#ended.resolve(code);
  }
}
