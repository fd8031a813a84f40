import { type RateLimit, RateWindow } from "../../../async/rate-window.ts";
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

/** Returns the window of a key, and drops idle ones. @param windows least recently used first */
export function windowOf(windows: Map<string, RateWindow>, key: string, limit: RateLimit): RateWindow {
  const window = windows.get(key) ?? new RateWindow(limit);
  windows.delete(key);
  for (const [other, { isIdle }] of windows) {
    if (!isIdle) break;
    windows.delete(other);
  }
  windows.set(key, window);
  return window;
}
