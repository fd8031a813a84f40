import { memoryShare, roomInShare } from "./container-memory.ts";
import type { MachineCounters } from "./limit-watcher.ts";
import { type LimitCheck, limitWatcher } from "./limit-watcher.ts";
import type { MemoryMeter, MemoryUse } from "./memory-meter.ts";
import { PacedTask, TimeBudget } from "./paced-task.ts";
import type { TreeProcess } from "./process-tree.ts";
import type { WatchedSandbox } from "./watched-sandbox.ts";

const BUDGET = new TimeBudget(2_000);
/** Growth of the memory between two measurements, as a share of the limit, from which on a sandbox is active. */
const ACTIVE_GROWTH = 0.01;

interface Usage {
  readonly tree: readonly TreeProcess[];
  readonly threads: number;
  /** Null if the sandbox has too many threads. */
  readonly memory: MemoryUse | null;
  /** Bytes that the sandbox may have: its limit, or its share of the container if that is less. */
  readonly maxBytes: number;
}

/** Enforces the limits of processes and memory. Measures only if the machine has handed out more than the sandbox had left. */
export class UsageCheck implements LimitCheck {
  readonly #sandbox: WatchedSandbox;
  readonly #meter: Pick<MemoryMeter, "measure">;
  readonly #freeMemory: () => number;
  readonly #task = new PacedTask(BUDGET);
  /** Values of the machine's counters up to which the sandbox is within its limits. */
  #safe = { started: 0, allocated: 0 };
  #last = { threads: 0, bytes: 0, free: 0 };
  #isStopping = false;

  /** @param freeMemory returns the bytes that are left in the container that the sandbox shares with others */
  constructor(sandbox: WatchedSandbox, meter: Pick<MemoryMeter, "measure">, freeMemory: () => number) {
    this.#freeMemory = freeMemory;
    this.#sandbox = sandbox;
    this.#meter = meter;
  }

  poll(counters: MachineCounters): boolean {
    const isSafe = counters.started <= this.#safe.started && counters.allocated <= this.#safe.allocated;
    if (isSafe || this.#isStopping || !this.#task.isReady) return false;
    this.#sandbox.run(this.#check(counters));
    return true;
  }

  async #check(counters: MachineCounters): Promise<void> {
    const { limits } = this.#sandbox;
    const usage = await this.#task.run(() => this.#measure());
    const { threads, memory, maxBytes } = usage;
    const bytes = memory?.total ?? 0;
    // Read again: another sandbox may have released its memory during the measurement.
    const free = this.#freeMemory();
    // The share of an idle sandbox shrinks while others grow, and another process may watch those.
    const hasGrown = [bytes - this.#last.bytes, this.#last.free - free].some((growth) => growth > limits.memory * ACTIVE_GROWTH);
    if (threads > this.#last.threads || hasGrown) limitWatcher.hurry();
    this.#last = { threads, bytes, free };
    const room = Math.min(limits.memory - bytes, roomInShare(free, bytes));
    this.#safe = { started: counters.started + limits.processes - threads, allocated: counters.allocated + room };
    if (memory !== null && (bytes <= maxBytes || room >= 0)) return;
    this.#isStopping = true;
    await this.#stop(usage).finally(() => {
      this.#isStopping = false;
    });
  }

  async #measure(): Promise<Usage> {
    const { limits } = this.#sandbox;
    const tree = await this.#sandbox.tree();
    const threads = tree.reduce((sum, process) => sum + process.threads, 0);
    const maxBytes = Math.min(limits.memory, memoryShare(this.#freeMemory()));
    return { tree, threads, maxBytes, memory: threads > limits.processes ? null : await this.#meter.measure(tree, maxBytes) };
  }

  async #stop({ tree, threads, memory, maxBytes }: Usage): Promise<void> {
    const sandbox = this.#sandbox;
    if (memory === null) {
      const uses = new Map(tree.map((process) => [process.pid, process.threads]));
      return sandbox.stop("processes", sandbox.isOverrun(threads) ? null : sandbox.offender(tree, uses));
    }
    const share = memory.total > sandbox.limits.memory ? undefined : maxBytes;
    // Measuring takes time. If the offender has exited meanwhile, the next largest process must not be blamed in its place.
    const blamed = sandbox.offender(tree, memory.byProcess);
    if (blamed === null || memory.files > blamed.use) return sandbox.stop("memory", null, share);
    const running = new Set((await sandbox.tree()).map(({ pid }) => pid));
    const pids = blamed.pids.filter((pid) => running.has(pid));
    if (pids.length > 0) await sandbox.stop("memory", { name: blamed.name, pids }, share);
  }
}
