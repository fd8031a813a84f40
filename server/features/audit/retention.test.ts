import { expect, test } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { unavailable } from "../settings/config-errors.ts";
import type { TenantConfiguration } from "../settings/tenant-configuration.ts";
import { Retention } from "./retention.ts";

const DAY = 24 * 60 * 60 * 1000;
const NOW = 10_000 * DAY;
const registry = { kind: "registry", tenantId: "acme" } as const;

/** A journal with one entry for each age in days, oldest first. */
async function journalOf(ages: readonly number[], setting?: unknown, readers: Readonly<Record<string, number>> = {}) {
  const { storage } = await openTestStorage();
  const values = JSON.stringify(ages.map((age) => NOW - age * DAY));
  await storage.transact(registry, [
    {
      sql: `INSERT INTO journal (id, type, subject, time, actor, data) SELECT '', '', '', CAST(value AS BIGINT), '', '{}' FROM json_each(?)`,
      params: [values],
    },
    ...Object.entries(readers)
      .filter(([, sequence]) => sequence > 0)
      .map((params) => ({ sql: "INSERT INTO journal_readers (name, sequence) VALUES (?, ?)", params })),
  ]);
  const faults: unknown[] = [];
  const configuration = { read: async () => ({ entry: setting === undefined ? null : { value: setting }, isStale: false }) };
  const retention = new Retention({
    storage,
    store: {
      mayHaveEntries: async () => setting !== undefined,
      tenant: async () => {
        if (setting === "unreachable") throw unavailable();
        return configuration as unknown as TenantConfiguration;
      },
    },
    modules: [stub({ readers: Object.keys(readers).map((name) => ({ name })) })],
    now: () => NOW,
    logger: testLog((line) => faults.push(line)),
  });
  await retention.sweepAll(["acme"]);
  const rows = await storage.query<{ time: number }>(registry, "SELECT time FROM journal ORDER BY sequence", []);
  return { ages: rows.map(({ time }) => (NOW - time) / DAY), faults };
}

test.each([
  [undefined, [399, 1]],
  [30, [1]],
  [3650, [3000, 401, 399, 1]],
  [29, [399, 1]],
  ["unreachable", [4000, 3000, 401, 399, 1]],
])("with the setting %j, entries of these ages stay: %j", async (setting, expected) => {
  expect((await journalOf([4000, 3000, 401, 399, 1], setting)).ages).toEqual(expected);
});

test("the newest entry stays however old it is, and numbers continue after it", async () => {
  expect((await journalOf([900, 800, 700])).ages).toEqual([700]);
});

test("entries that a reader has not read stay however old they are", async () => {
  expect((await journalOf([900, 800, 700, 600, 1], undefined, { quick: 5, slow: 2 })).ages).toEqual([700, 600, 1]);
  expect((await journalOf([900, 800, 1], undefined, { quick: 3, new: 0 })).ages).toEqual([900, 800, 1]);
});

test("thousands of old entries are removed", async () => {
  const old = Array.from({ length: 5500 }, () => 500);
  expect((await journalOf([...old, 2, 1])).ages).toEqual([2, 1]);
});
