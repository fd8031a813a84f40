import type { LRUCache } from "lru-cache";

/**
 * Returns the value of a key, and adds it if it is missing. Calls that overlap get the value that is created first. Unlike
 * `LRUCache.fetch`, it shares no failure with other callers, and does not fail if the key is evicted meanwhile.
 */
export async function cached<Value extends {}>(
  cache: LRUCache<string, Value>,
  key: string,
  create: () => Value | Promise<Value>,
): Promise<Value> {
  const created = cache.get(key) ?? (await create());
  const value = cache.get(key) ?? created;
  cache.set(key, value);
  return value;
}
