import { expect, onTestFinished, test, vi } from "vitest";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Layout } from "../data-folder/layout.ts";
import { DatabasePool } from "./database-pool.ts";

test("idle databases are closed and opened again on demand, and no timer remains", async () => {
  const layout = new Layout(await temporaryFolder());
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  let isNeeded = false;
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 9, readonly: false, idleMs: 1000, isNeeded: () => isNeeded });
  onTestFinished(() => {
    pool.close();
    vi.useRealTimers();
  });
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const openAfter = (ms: number) => {
    vi.advanceTimersByTime(ms);
    return [...pool.values()].map(({ path }) => path);
  };
  pool.get(registry);
  pool.get({ kind: "rooms", tenantId: "acme" });
  pool.get({ kind: "session", sessionId: crypto.randomUUID() });
  expect(openAfter(900)).toHaveLength(3);
  pool.get(registry).execute("INSERT INTO objects VALUES ('a', 1)");
  expect(openAfter(900)).toEqual([layout.registry("acme")]);
  expect(openAfter(200)).toEqual([]);
  expect(vi.getTimerCount()).toBe(0);
  expect(pool.read(registry, (database) => database.statement("SELECT hash FROM objects").all())).toEqual([{ hash: "a" }]);
  isNeeded = true;
  expect(openAfter(1100)).toHaveLength(1);
  isNeeded = false;
  expect(openAfter(1100)).toEqual([]);
});
