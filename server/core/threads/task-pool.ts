import type { Worker } from "node:worker_threads";
import { GatewayError } from "../request/gateway-error.ts";
import { startWorker } from "../storage/thread-client.ts";
import { FairQueue } from "./fair-queue.ts";
import { TaskLimitError, type TaskReply, type TaskRequest, type Tasks, toCpuMs } from "./task-protocol.ts";

/** Interval at which the time and memory of a running task are checked, in ms. */
const TASK_CHECK_MS = 50;
/** Time that a task may spend without a CPU, in ms. It ends a task that awaits something forever. */
const MAX_TASK_WAIT_MS = 60_000;
/** V8 aborts the whole process if one allocation goes far beyond a thread's limit. That limit therefore lies well above the checked one. */
const HEAP_RESERVE_MIB = 1024;
const YOUNG_GENERATION_MIB = 12;
/** The measured size of a heap includes garbage. */
const GARBAGE_FACTOR = 2;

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

/** A thread of a `TaskPool`. It runs one task at a time, and ends if that exceeds a limit. */
class TaskThread {
  readonly #worker: Worker;
  readonly #heapMib: number;
  #reply = Promise.withResolvers<TaskReply>();
  #hasEnded = false;

  constructor(module: URL, heapMib: number) {
    const resourceLimits = {
      maxOldGenerationSizeMb: heapMib * GARBAGE_FACTOR + HEAP_RESERVE_MIB,
      maxYoungGenerationSizeMb: YOUNG_GENERATION_MIB,
    };
    this.#heapMib = heapMib;
    this.#worker = startWorker({ module: module.href }, resourceLimits);
    this.#worker.on("message", (reply: TaskReply) => this.#reply.resolve(reply));
    this.#worker.on("messageerror", (error) => void this.end(error));
    this.#worker.on("exit", () => void this.end());
    this.#worker.on("error", (error: NodeJS.ErrnoException) => {
      void this.end(error.code === "ERR_WORKER_OUT_OF_MEMORY" ? new TaskLimitError("memory", heapMib) : error);
    });
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  async run(task: TaskRequest, timeMs: number): Promise<unknown> {
    const previous = await this.#reply.promise;
    this.#worker.postMessage(task);
    this.#reply = Promise.withResolvers();
    const stopWatching = this.#watch(previous.cpuMs, timeMs);
    // An idle thread does not keep the process alive. During a task, the timer does.
    this.#worker.unref();
    const reply = await this.#reply.promise.finally(stopWatching);
    if ("result" in reply) return reply.result;
    throw "error" in reply ? reply.error : new GatewayError(reply.rejection.code, reply.rejection.message, reply.rejection.data);
  }

  /** Stops the thread, also inside of a regular expression. A running task fails with `reason`. */
  async end(reason = new Error("The thread has ended.")): Promise<void> {
    this.#hasEnded = true;
    this.#reply.reject(reason);
    await this.#worker.terminate();
  }

  async #isHeapFull(): Promise<boolean> {
    const heap = await this.#worker.getHeapStatistics().catch(() => null);
    return heap !== null && heap.used_heap_size > this.#heapMib * GARBAGE_FACTOR * 2 ** 20;
  }

  /** Counts CPU time, because a thread with low priority waits long on a busy machine, which is not the fault of its input. */
  #watch(startCpuMs: number, timeMs: number): () => void {
    let elapsed = 0;
    let isRunning = true;
    const timer = setInterval(async () => {
      elapsed += TASK_CHECK_MS;
      void this.#isHeapFull().then(async (isFull) => {
        if (isFull && isRunning) await this.end(new TaskLimitError("memory", this.#heapMib));
      });
      if (elapsed < timeMs) return;
      // Node.js has `cpuUsage` since version 24.6.
      const isMeasured = elapsed < timeMs + MAX_TASK_WAIT_MS && typeof this.#worker.cpuUsage === "function";
      const used = isMeasured ? (await this.#worker.cpuUsage().then(toCpuMs, () => 0)) - startCpuMs : elapsed;
      if (isRunning && used >= timeMs) await this.end(new TaskLimitError("time", timeMs));
    }, TASK_CHECK_MS);
    return () => {
      isRunning = false;
      clearInterval(timer);
    };
  }
}
