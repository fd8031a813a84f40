import { hash } from "node:crypto";
import type { CounterIncrement, WindowCount } from "../core/util/gateways.ts";
import { CoalescedTask } from "../core/util/queues.ts";
import type { Database, Prepared } from "./database/database.ts";

/** A window that ends later than a new one has begun before the clock was set back. */
const IS_OVER = "counters.ends_at <= now() OR counters.ends_at > excluded.ends_at + interval '10 s'";
/** Locks rows in the order of their keys, so that gateways cannot deadlock. */
const ADD: Prepared = {
  name: "add to counters",
  text: `
    INSERT INTO counters (key, count, ends_at)
    SELECT key, amount, now() + window_ms * interval '1 ms'
    FROM unnest($1::text[], $2::integer[], $3::integer[]) AS added (key, amount, window_ms) ORDER BY key
    ON CONFLICT (key) DO UPDATE SET
      count = excluded.count + CASE WHEN ${IS_OVER} THEN 0 ELSE greatest(counters.count, 0) END,
      ends_at = CASE WHEN ${IS_OVER} THEN excluded.ends_at ELSE counters.ends_at END
    RETURNING key, count, ceil(extract(epoch FROM ends_at - now()) * 1000)::integer AS "leftMs"`,
};
const REMOVE_OVER = "DELETE FROM counters WHERE key IN (SELECT key FROM counters WHERE ends_at <= now() FOR UPDATE SKIP LOCKED)";

interface Waiter extends Required<CounterIncrement> {
  readonly resolve: (counted: WindowCount | null) => void;
}

/** Counts of rate limits for all gateways. A gateway sends one statement at a time, so a flood of requests takes one connection. */
export class Counters {
  readonly #database: Database;
  readonly #onFailure: (error: unknown) => void;
  readonly #sending = new CoalescedTask(() => this.#send());
  #unsent: Waiter[] = [];

  constructor(database: Database, onFailure: (error: unknown) => void) {
    this.#database = database;
    this.#onFailure = onFailure;
  }

  /** See `Gateways.count`. */
  count({ key, windowMs, amount = 1 }: CounterIncrement): Promise<WindowCount | null> {
    if (this.#database.isUnreachable) return Promise.resolve(null);
    return new Promise((resolve) => {
      this.#unsent.push({ key: hash("sha256", key, "base64url"), windowMs, amount, resolve });
      void this.#sending.run();
    });
  }

  /** Removes the counts of windows that have ended. */
  async tidy(): Promise<void> {
    await this.#database.query(REMOVE_OVER);
  }

  async #send(): Promise<void> {
    const waiters = this.#unsent;
    this.#unsent = [];
    const byKey = Map.groupBy(waiters, ({ key }) => key);
    const groups = [...byKey.values()];
    try {
      // Once only: a repeated statement might count twice.
      const params = [[...byKey.keys()], groups.map(sumOf), groups.map(([first]) => first?.windowMs)];
      for (const { key, count: total, leftMs } of await this.#database.once<WindowCount & { key: string }>(ADD, params)) {
        const group = byKey.get(key) ?? [];
        let count = total - sumOf(group);
        for (const { amount, windowMs, resolve } of group) {
          count += amount;
          resolve({ count, leftMs: Math.min(leftMs, windowMs) });
        }
      }
    } catch (error) {
      this.#onFailure(error);
      for (const { resolve } of waiters) resolve(null);
    }
  }
}

function sumOf(waiters: readonly Waiter[]): number {
  return waiters.reduce((sum, { amount }) => sum + amount, 0);
}
