import { uptime } from "node:os";
import type { Logger } from "../observability/logger.ts";
import { ClockFile } from "./clock-file.ts";
import { type ClockOffsets, type ClockRaft, type MachineClocks, StoreClock, TOLERANCE_MS } from "./store-clock.ts";

const CHECK_INTERVAL_MS = 1_000;

/** Interval after which the uptime is read again, and the deviation from which it is taken over, in ms. It is measured in seconds on some systems. */
const UPTIME_READ_INTERVAL_MS = 1_000;
const MAX_UPTIME_DEVIATION_MS = 2_000;

/** Keeps the time of the store on this node: stores it, and reports a wrong clock. */
export class ClockKeeper {
  readonly clock: StoreClock;
  readonly #file: ClockFile;
  readonly #logger: Logger;
  #timer: NodeJS.Timeout | undefined;
  #stored: Required<ClockOffsets> | null = null;
  #isStoring = false;
  /** Difference that was reported last. */
  #reported = 0;

  constructor(folder: string, clocks: MachineClocks, raft: ClockRaft, logger: Logger) {
    this.#file = new ClockFile(folder);
    this.clock = new StoreClock(clocks, raft, this.#file.read());
    this.#logger = logger;
  }

  start(): void {
    this.#check();
    this.#timer = setInterval(() => this.#check(), CHECK_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    this.#report(this.clock.difference);
    this.#store();
  }

  #report(differenceMs: number): void {
    const reported = Math.abs(differenceMs) > TOLERANCE_MS ? differenceMs : 0;
    if (Math.abs(reported - this.#reported) <= TOLERANCE_MS) return;
    this.#reported = reported;
    if (reported === 0) this.#logger.info({ differenceMs }, "clock agrees with the time of the store again");
    else this.#logger.warn({ differenceMs }, "clock differs from the time of the store, set the clock of this machine");
  }

  #store(): void {
    const [{ offsets }, stored] = [this.clock, this.#stored];
    if (offsets === null || this.#isStoring) return;
    const isSame = (key: keyof ClockOffsets) => Math.abs((offsets[key] ?? 0) - (stored?.[key] ?? 0)) <= TOLERANCE_MS / 10;
    if (isSame("offset") && isSame("trusted")) return;
    this.#isStoring = true;
    this.#stored = offsets;
    const failed = (error: unknown) =>
      this.#logger.warn({ error }, "time of the store could not be saved, the clock counts after a restart");
    const over = () => {
      this.#isStoring = false;
    };
    this.#file.write(offsets).catch(failed).then(over);
  }
}

/**
 * Returns the clocks of this machine. The elapsed time is the time since the machine was started, which unlike `performance.now`
 * includes the time in which it was suspended.
 */
export function machineClocks(): MachineClocks {
  // By the settable clock, so that the uptime is read right after a suspension.
  let read = Date.now();
  /** Uptime minus `performance.now()`. */
  let offset = uptime() * 1000 - performance.now();
  return {
    elapsed: () => {
      if (Math.abs(Date.now() - read) > UPTIME_READ_INTERVAL_MS) {
        read = Date.now();
        const measured = uptime() * 1000 - performance.now();
        if (Math.abs(measured - offset) > MAX_UPTIME_DEVIATION_MS) offset = measured;
      }
      return performance.now() + offset;
    },
    wall: () => Date.now(),
  };
}
