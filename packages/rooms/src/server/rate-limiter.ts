import { RateWindow } from "../../../async/rate-window.ts";

export interface RateLimiterConfig {
  /** Maximum number of requests within any period of `windowMs`. */
  readonly maxRequests: number;
  readonly windowMs: number;
}

/** Limits requests by a key, for example the events of a user in `beforeEach`. */
export interface RateLimiter {
  /** Counts a request, unless the limit is reached. */
  isAllowed(key: string): boolean;
  remaining(key: string): number;
  /** Forgets all requests. */
  clear(): void;
}

export function createRateLimiter({ maxRequests, windowMs }: RateLimiterConfig): RateLimiter {
  /** In the order of their last request. */
  const windows = new Map<string, RateWindow>();
  return {
    isAllowed(key) {
      for (const [other, { isIdle }] of windows) {
        if (!isIdle) break;
        windows.delete(other);
      }
      const window = windows.get(key) ?? new RateWindow({ count: maxRequests, windowMs });
      if (window.count() > 0) return false;
      windows.delete(key);
      windows.set(key, window);
      return true;
    },
    remaining: (key) => windows.get(key)?.remaining ?? maxRequests,
    clear: () => windows.clear(),
  };
}
