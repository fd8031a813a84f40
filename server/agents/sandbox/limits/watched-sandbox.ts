import type { SandboxLimits } from "../../process/isolation.ts";
import { signalProcesses } from "../../process/stray-processes.ts";
import { chooseOffender, type Offender } from "./choose-offender.ts";
import type { LimitOutcome } from "./exceeded-limit.ts";
import { readTree, type TreeProcess } from "./process-tree.ts";

/** A sandbox that exceeds a limit more often within this time in ms is killed as a whole. */
const MAX_INCIDENTS = { count: 3, withinMs: 10_000 };
/** Smallest distance between the limit of processes and `maxThreads`. */
const MIN_THREAD_MARGIN = 512;

/**
 * Returns the number of threads at which the kernel rejects more. It lies above the limit: the kernel reports a rejection to nobody else, so
 * the watcher has to notice first for the session to learn the reason.
 */
export function maxThreadsOf({ processes }: SandboxLimits): number {
  return processes + Math.max(processes, MIN_THREAD_MARGIN);
}

export interface WatchedSandboxOptions {
  /** The processes that it had before its first program, parents first. */
  readonly own: readonly TreeProcess[];
  readonly limits: SandboxLimits;
  /** Kills every process from outside. */
  readonly kill: () => Promise<void>;
  readonly report: (limit: keyof SandboxLimits, outcome: LimitOutcome, share?: number) => void;
  readonly warn: (error: unknown) => void;
}

/** The processes of one open sandbox, as the checks of its limits see and kill them. */
export class WatchedSandbox {
  readonly limits: SandboxLimits;
  readonly maxThreads: number;
  readonly #options: WatchedSandboxOptions;
  readonly #own: number[];
  #incidents: number[] = [];
  #isClosed = false;

  constructor(options: WatchedSandboxOptions) {
    const { own, limits } = options;
    this.#options = options;
    this.limits = limits;
    this.maxThreads = maxThreadsOf(limits);
    this.#own = own.map(({ pid }) => pid);
  }

  /** Returns its processes. The list is incomplete if `isOverrun` holds for it. */
  tree(): Promise<TreeProcess[]> {
    return readTree(this.#own[0] ?? 0, this.maxThreads + MIN_THREAD_MARGIN);
  }

  /** Whether a sandbox has more threads than are worth reading. Only root can start that many. */
  isOverrun(threads: number): boolean {
    return threads > this.maxThreads + MIN_THREAD_MARGIN;
  }

  /** Returns the command to blame for a use by process ID; null for the sandbox itself. */
  offender(tree: readonly TreeProcess[], uses: ReadonlyMap<number, number>): Offender | null {
    return chooseOffender(tree, this.#own, uses);
  }

  /**
   * Reports an exceeded limit, and kills the offender. Kills the whole sandbox for null, or if earlier kills have not helped.
   *
   * @param share its bytes of the container's memory, if it has exceeded only those
   */
  async stop(limit: keyof SandboxLimits, offender: Pick<Offender, "name" | "pids"> | null, share?: number): Promise<void> {
    if (this.#isClosed) return;
    const now = performance.now();
    this.#incidents = [...this.#incidents.filter((at) => now - at < MAX_INCIDENTS.withinMs), now];
    // Report first, so that the event precedes the end of the turn.
    if (offender === null || this.#incidents.length > MAX_INCIDENTS.count) {
      this.#options.report(limit, { killed: "sandbox" }, share);
      this.#isClosed = true;
      await this.#options.kill();
    } else {
      const outcome: LimitOutcome = offender.pids.length === 0 ? { killed: "nothing" } : { killed: "program", program: offender.name };
      this.#options.report(limit, outcome, share);
      await signalProcesses(offender.pids, "SIGKILL");
    }
  }

  /** Runs a check in the background. */
  run(check: Promise<void>): void {
    check.catch(this.#options.warn);
  }

  /** Ignores the results of checks that still run: the system may reuse the process IDs. */
  close(): void {
    this.#isClosed = true;
  }
}
