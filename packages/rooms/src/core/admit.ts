import type { RateWindow } from "../../../async/rate-window.ts";
import { RoomError } from "./room-error.ts";

/**
 * Counts a request against a rate limit.
 *
 * @param what plural of what is counted, for the message
 * @throws RoomError RATE_LIMITED
 */
export function admit(window: RateWindow, what: string): void {
  const { count, windowMs } = window.limit;
  const wait = window.count();
  if (wait > 0) throw new RoomError("RATE_LIMITED", `Only ${count} ${what} are allowed in ${windowMs / 1000} seconds.`, wait);
}
