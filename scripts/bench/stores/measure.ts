import { percentile } from "../result.ts";
import type { Store } from "./store.ts";

/** A value of 100 bytes. */
export const VALUE = "x".repeat(100);
/** Number of keys per client, so that the store neither grows nor has a hot key. */
const KEYS_PER_CLIENT = 100;

/** Returns the operations per second of parallel clients that each run one after the other. */
export async function rate(clients: number, seconds: number, operation: (key: string) => Promise<unknown>): Promise<number> {
  const began = performance.now();
  let total = 0;
  const client = async (_: unknown, number: number): Promise<void> => {
    for (let count = 0; performance.now() < began + seconds * 1000; count += 1) {
      await operation(`${number}-${count % KEYS_PER_CLIENT}`);
      total += 1;
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  return total / ((performance.now() - began) / 1000);
}

/** Measures the time from a put to its arrival at each watcher, one put at a time. Times are in ms. */
export async function putToWatcher(store: Store, watchers: number, puts: number): Promise<{ p50: number; p99: number }> {
  const times: number[] = [];
  let start = 0;
  let missing = 0;
  let arrived = Promise.withResolvers<void>();
  const onChange = () => {
    times.push(performance.now() - start);
    missing -= 1;
    if (missing === 0) arrived.resolve();
  };
  for (let count = 0; count < watchers; count += 1) await store.watch(onChange);
  for (let count = 0; count < puts; count += 1) {
    arrived = Promise.withResolvers();
    missing = watchers;
    start = performance.now();
    await Promise.all([store.put(`w${count}`, VALUE), arrived.promise]);
  }
  await store.unwatch();
  return { p50: percentile(times, 0.5), p99: percentile(times, 0.99) };
}
