import { setImmediate as nextTick } from "node:timers/promises";
import { numberAfter, readProc } from "../../process/process-table.ts";
import type { Space } from "./disk-account.ts";
import { freeSpace } from "./disk-use.ts";

/** Interval of rounds in ms while a sandbox is active, that while all are idle, and the factor by which it grows from one to the other. */
const INTERVAL = { active: 50, idle: 500, growth: 1.2 };

/** Counters of the whole machine. No sandbox can grow by more than they do. NaN if the kernel lacks them. */
export interface MachineCounters {
  /** Processes and threads that were started since the boot. */
  readonly started: number;
  /** Bytes of memory that were allocated since the boot. */
  readonly allocated: number;
}

let pageSize: number | undefined;

function readMachineCounters(): MachineCounters {
  pageSize ??= 2 ** Math.round(Math.log2(process.memoryUsage.rss() / Number(readProc("self/statm").split(" ")[1])));
  const memory = readProc("vmstat");
  const zones = [...memory.matchAll(/^pgalloc_\w+ (\d+)/gm)];
  return {
    started: numberAfter(readProc("stat"), "processes") || Number.NaN,
    allocated: (zones.reduce((sum, [, pages]) => sum + Number(pages), 0) || Number.NaN) * pageSize,
  };
}

/** A check of one sandbox. */
export interface LimitCheck {
  /** File system that the check is about. */
  readonly disk?: { readonly device: number; readonly folder: string };
  /**
   * Begins a measurement in the background if one is due, and then returns true. Never throws.
   *
   * @param free space of `disk`
   */
  poll(counters: MachineCounters, free: Space | undefined): boolean;
}

/**
 * Polls the checks of all sandboxes of this process with one timer. A round reads only counters of the whole machine. From them, each check
 * knows whether its sandbox can have reached a limit, so that idle sandboxes cost nothing.
 */
class LimitWatcher {
  readonly #checks = new Set<LimitCheck>();
  /** Undefined without checks. */
  #timer: NodeJS.Timeout | undefined;
  #isPolling = false;
  #intervalMs = INTERVAL.active;

  add(check: LimitCheck): void {
    this.#checks.add(check);
    this.hurry();
  }

  delete(check: LimitCheck): void {
    this.#checks.delete(check);
  }

  /** Shortens the interval, because a sandbox is active. */
  hurry(): void {
    const isLate = this.#timer === undefined || this.#intervalMs > 2 * INTERVAL.active;
    this.#intervalMs = INTERVAL.active;
    if (isLate && !this.#isPolling) this.#schedule();
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = this.#checks.size === 0 ? undefined : setTimeout(() => void this.#poll(), this.#intervalMs).unref();
  }

  async #poll(): Promise<void> {
    this.#isPolling = true;
    this.#intervalMs = Math.min(INTERVAL.idle, this.#intervalMs * INTERVAL.growth);
    const counters = readMachineCounters();
    const spaces = new Map<number, Space>();
    for (const check of this.#checks) {
      const { disk } = check;
      if (disk !== undefined && !spaces.has(disk.device)) {
        const free = await freeSpace(disk.folder);
        if (free !== null) spaces.set(disk.device, free);
      }
      if (check.poll(counters, disk && spaces.get(disk.device))) await nextTick();
    }
    this.#isPolling = false;
    this.#schedule();
  }
}

export const limitWatcher = new LimitWatcher();
