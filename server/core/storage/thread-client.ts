import type { EventEmitter } from "node:events";
import { type MessagePort, type ResourceLimits, Worker } from "node:worker_threads";
import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { TransferredError } from "./fault.ts";
import type { CallMessage, ThreadMessage, ThreadOptions } from "./requests.ts";

const ENTRY = new URL("./thread-entry.js", import.meta.url);
/** The size that `HEAP_FLAGS` sets, for a gateway that was started without them. */
const SMALL_HEAP = { maxYoungGenerationSizeMb: 12 };

/** Receives errors that occurred in the background. */
export type FaultListener = (fault: { sessionId: string; tenantId: string; error: TransferredError }) => void;

/** Request and result types of the functions of a thread. */
export type Calls<T> = { [Name in keyof T]: { request: unknown; result: unknown } };

/** The part of a `Worker` that a `ThreadClient` uses. */
export type Thread = Pick<EventEmitter, "on"> & Pick<Worker, "postMessage" | "terminate">;

/** Starts a thread that runs a module. */
export type StartThread = (options: ThreadOptions) => Thread;

/** Starts a new worker thread. */
export function startWorker(options: Pick<ThreadOptions, "module">, resourceLimits: ResourceLimits = SMALL_HEAP): Worker {
  // Diagnostic reports have a part for each thread, with the keys in the environment. The flag also covers a thread that is starting.
  return new Worker(ENTRY, { workerData: options, resourceLimits, execArgv: ["--report-exclude-env"] });
}

/** Calls functions in a worker thread. */
export class ThreadClient<C extends Calls<C>> {
  readonly #worker: Thread;
  readonly #pending = new PendingCalls();
  #ended: Error | undefined;

  /**
   * @param onRecorded receives the tenants whose journals have new entries
   * @param onError receives the error of each call that fails, and of each fault
   */
  constructor(
    module: URL,
    options: Omit<ThreadOptions, "module">,
    onFault: FaultListener,
    onRecorded: (tenantIds: readonly string[]) => void = () => undefined,
    start: StartThread = startWorker,
    onError?: (error: TransferredError) => void,
  ) {
    this.#worker = start({ ...options, module: module.href });
    this.#worker.on("message", (message: ThreadMessage) => {
      if ("error" in message) onError?.(message.error);
      if ("fault" in message) {
        onError?.(message.fault.error);
        onFault(message.fault);
      } else if ("recorded" in message) onRecorded(message.recorded);
      else if ("error" in message) this.#pending.take(message.id)?.reject(new StorageError(message.error.failure, message.error.message));
      else this.#pending.take(message.id)?.resolve(message.result);
    });
    this.#worker.on("error", (error: Error) => this.#end(error));
    this.#worker.on("exit", (code: number) => this.#end(new StorageError("failed", `A storage thread exited with code ${code}.`)));
  }

  /** Whether the thread has exited or failed. */
  get hasEnded(): boolean {
    return this.#ended !== undefined;
  }

  /**
   * Calls a function in the thread.
   *
   * @param ports the ports in the request, which move to the thread
   * @throws StorageError as thrown there, or `failed` if the thread has exited
   */
  call<Name extends keyof C & string>(call: Name, request: C[Name]["request"], ports?: readonly MessagePort[]): Promise<C[Name]["result"]> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended);
    return this.#pending.call(null, (id) => this.#worker.postMessage({ id, call, request } satisfies CallMessage, ports));
  }

  /** Stops the thread. */
  async terminate(): Promise<void> {
    await this.#worker.terminate();
  }

  #end(error: Error): void {
    this.#ended ??= error;
    this.#pending.rejectAll(() => error);
  }
}
