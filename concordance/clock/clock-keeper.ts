import { uptime } from "node:os";
import type { Logger } from "../observability/logger.ts";
import { ClockFile } from "./clock-file.ts";
import { type MachineClocks, StoreClock, TOLERANCE_MS } from "./store-clock.ts";

const CHECK_INTERVAL_MS = 1_000;

/** Interval after which the uptime is read again, and the deviation from which it is taken over, in ms. It is measured in seconds on some systems. */
const UPTIME_READ_INTERVAL_MS = 1_000;
const MAX_UPTIME_DEVIATION_MS = 2_000;

/** State of the node that decides how the time of the store is kept. */
export interface ClockDuty {
  readonly leads: boolean;
  /** Whether an entry is going to expire. */
  readonly expires: boolean;
}

/** Keeps the time of the store on this node: corrects it while the node leads, stores it, and reports a wrong clock. */
export class ClockKeeper {
  readonly clock: StoreClock;
  readonly #clocks: MachineClocks;
  readonly #file: ClockFile;
  readonly #logger: Logger;
  #timer: NodeJS.Timeout | undefined;
  /** Store time minus elapsed time, as stored last. */
  #stored = Number.NaN;
  #isStoring = false;
  /** Difference that was reported last. */
  #reported = 0;

  constructor(folder: string, clocks: MachineClocks, logger: Logger) {
    this.#clocks = clocks;
    this.#file = new ClockFile(folder, clocks);
    this.clock = new StoreClock(clocks, this.#file.read());
    this.#logger = logger;
  }

  start(duty: () => ClockDuty): void {
    this.#check(duty());
    this.#timer = setInterval(() => this.#check(duty()), CHECK_INTERVAL_MS).unref();
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #check({ leads, expires }: ClockDuty): void {
    if (leads) this.clock.correct(expires);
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
    const now = this.clock.now();
    const offset = now - this.#clocks.elapsed();
    if (Math.abs(offset - this.#stored) <= TOLERANCE_MS / 10) return;
    if (this.#isStoring) return;
    this.#isStoring = true;
    this.#stored = offset;
    const failed = (error: unknown) =>
      this.#logger.warn({ error }, "time of the store could not be saved, the clock counts after a restart");
    const over = () => {
      this.#isStoring = false;
    };
    this.#file.write(now).catch(failed).then(over);
  }
}

/**
 * Returns the clocks of this machine. The elapsed time is the time since the machine was started, which unlike `performance.now`
 * includes the time in which it was suspended.
 */
export function machineClocks(): MachineClocks {
  let read = performance.now();
  /** Uptime minus `performance.now()`. */
  let offset = uptime() * 1000 - read;
  return {
    elapsed: () => {
      const now = performance.now();
      if (now - read > UPTIME_READ_INTERVAL_MS) {
        read = now;
        const measured = uptime() * 1000 - now;
        if (Math.abs(measured - offset) > MAX_UPTIME_DEVIATION_MS) offset = measured;
      }
      return now + offset;
    },
    wall: () => Date.now(),
  };
}
