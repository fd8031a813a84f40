import { setImmediate } from "node:timers/promises";

/** Time that a tenant gets in one iteration of the event loop, in ms. */
const SLICE_MS = 5;

const spent = new Map<string, number>();
let nextIteration: Promise<void> = Promise.resolve();

/**
 * Runs a short function on this thread: at once, or later if the tenant has used its time. Unlike `yieldIfBusy`, it counts only the time of
 * these functions, so cheap calls stay synchronous on a busy gateway and never queue behind those of another tenant.
 */
export function inTenantSlice<T>(tenantId: string, run: () => T | Promise<T>): T | Promise<T> {
  const before = spent.get(tenantId) ?? 0;
  if (before >= SLICE_MS) return nextIteration.then(() => inTenantSlice(tenantId, run));
  if (spent.size === 0) nextIteration = setImmediate().then(() => spent.clear());
  const start = performance.now();
  try {
    return run();
  } finally {
    spent.set(tenantId, before + performance.now() - start);
  }
}
