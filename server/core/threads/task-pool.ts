import { FairQueue } from "./fair-queue.ts";
import type { Tasks } from "./messages.ts";
import { TaskThread } from "./task-thread.ts";

export interface TaskLimits {
  /** Maximum CPU time of a task, in ms. */
  readonly timeMs: number;
  /** Heap that a task may use, in MiB. With garbage, it can reach twice that size. Buffers are outside of the heap. */
  readonly heapMib: number;
  /** Maximum number of unfinished tasks of a tenant. Default: 256. */
  readonly tasksPerTenant?: number;
  /** Time without tasks after which a thread ends, in ms. Default: one minute. */
  readonly idleMs?: number;
}

/** A tenant uses one thread at a time, so its slow task leaves the other one free. */
const THREADS = 2;

/**
 * Processes input of users in threads with low priority and limited time and memory. Tenants take turns. Threads start when they are
 * needed, and idle ones do not keep the process alive, so a pool may be a constant of a module.
 */
export class TaskPool<T extends Tasks<T>> {
  readonly #module: URL;
  readonly #limits: Required<TaskLimits>;
  readonly #queue: FairQueue;
  readonly #busy = new Set<TaskThread>();
  /** Idle threads with the timers that end them. The last one is used first, so that the others can end. */
  readonly #idle = new Map<TaskThread, NodeJS.Timeout>();
  #isClosed = false;

  /** @param module a `*.worker.ts` that calls `serveTasks` */
  constructor(module: URL, limits: TaskLimits) {
    this.#module = module;
    this.#limits = { tasksPerTenant: 256, idleMs: 60_000, ...limits };
    this.#queue = new FairQueue(THREADS, this.#limits.tasksPerTenant);
  }

  get threadCount(): number {
    return this.#busy.size + this.#idle.size;
  }

  /**
   * Runs a function of the module. The tasks of a tenant run in order.
   *
   * @throws TaskLimitError if it needs too much time or memory
   * @throws GatewayError RATE_LIMITED if the queue of the tenant is full
   * @throws what the function throws. Only `GatewayError` and the built-in errors keep their class
   */
  run<Name extends keyof T & string>(tenantId: string, name: Name, request: T[Name]["request"]): Promise<T[Name]["result"]> {
    return this.#queue.run(tenantId, async () => {
      if (this.#isClosed) throw new Error("The pool is closed.");
      const thread = this.#take();
      this.#busy.add(thread);
      try {
        return await thread.run({ name, request }, this.#limits.timeMs);
      } finally {
        this.#busy.delete(thread);
        if (!thread.hasEnded) this.#idle.set(thread, setTimeout(() => void this.#end(thread), this.#limits.idleMs).unref());
      }
    });
  }

  /** Ends the threads. Unfinished tasks fail. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#busy, ...this.#idle.keys()].map((thread) => this.#end(thread)));
  }

  #take(): TaskThread {
    const thread = [...this.#idle.keys()].findLast(({ hasEnded }) => !hasEnded);
    if (thread === undefined) return new TaskThread(this.#module, this.#limits.heapMib);
    this.#removeIdle(thread);
    return thread;
  }

  #end(thread: TaskThread): Promise<void> {
    this.#removeIdle(thread);
    return thread.end();
  }

  #removeIdle(thread: TaskThread): void {
    clearTimeout(this.#idle.get(thread));
    this.#idle.delete(thread);
  }
}
