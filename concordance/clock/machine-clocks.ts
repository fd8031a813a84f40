import { uptime } from "node:os";
import type { MachineClocks } from "./store-clock.ts";

/** Interval after which the uptime is read again, and the deviation from which it is taken over, in ms. It is measured in seconds on some systems. */
const UPTIME_READ_INTERVAL_MS = 1_000;
const MAX_UPTIME_DEVIATION_MS = 2_000;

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
