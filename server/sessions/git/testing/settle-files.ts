import { setTimeout as sleep } from "node:timers/promises";
import { CLOCK_LAG_MS } from "../../../files/workspace/open-file.ts";

/** Waits until the files that have been written are old enough for their times to be trusted. See `isSettled`. */
export function settleFiles(): Promise<void> {
  return sleep(2 * CLOCK_LAG_MS);
}
