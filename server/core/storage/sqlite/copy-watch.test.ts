import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync, truncateSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Layout, segmentName } from "../data-folder/layout.ts";
import { LogApplier } from "../wal/log-applier.ts";
import { databaseCalls } from "../writer.ts";
import { type DatabaseName, DatabasePool } from "./database-pool.ts";

const REGISTRY = { kind: "registry", tenantId: "acme" } as const;
const PAGE = 4096;

/** A pool of copies whose registry has two rows, one of them only in the write-ahead log. `older` is its file without them. */
async function startCopies(capacity = 4) {
  const root = await temporaryFolder();
  const layout = new Layout({ root, shared: { root, gatewayId: "" } });
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity, readonly: false });
  onTestFinished(() => pool.close());
  const calls = databaseCalls(pool);
  const path = layout.registry("acme");
  const add = (id: string) =>
    calls.transact({
      changes: [{ database: REGISTRY, statements: [{ sql: "INSERT INTO journal_sources VALUES (?, 1)", params: [id] }] }],
    })[0];
  pool.get(REGISTRY);
  pool.release(REGISTRY);
  const older = `${root}/older.db`;
  copyFileSync(path, older);
  add("first");
  pool.get(REGISTRY).checkpoint();
  add("second");
  calls.verify({ databases: [REGISTRY] });
  return { pool, layout, calls, path, older, add };
}

function zeroPage(path: string): void {
  writeFileSync(path, readFileSync(path).fill(0, 2 * PAGE, 3 * PAGE));
}

/** Dates a write back, because the clock of a file system may not have advanced since the one before. */
function backdate(path: string): void {
  if (existsSync(path)) utimesSync(path, 1, 1);
}

const DAMAGES: Readonly<Record<string, (path: string, older: string) => void>> = {
  removed: (path) => rmSync(path),
  "removed with its folder": (path) => rmSync(dirname(path), { recursive: true }),
  emptied: (path) => truncateSync(path, 0),
  truncated: (path) => truncateSync(path, 2 * PAGE),
  "partly zeroed": zeroPage,
  "overwritten by an older file": (path, older) => copyFileSync(older, path),
  "replaced by an older file": (path, older) => renameSync(older, path),
};

test.each(Object.keys(DAMAGES).flatMap((damage) => [[damage, "open"] as const, [damage, "closed"] as const]))(
  "a copy that was %s while %s is neither changed nor created again",
  async (damage, state) => {
    const { pool, calls, path, older, add } = await startCopies();
    if (state === "closed") pool.release(REGISTRY);
    DAMAGES[damage]?.(path, older);
    backdate(path);
    const existed = existsSync(path);
    // It must not accept the file as it is now.
    pool.release(REGISTRY);
    expect(() => calls.verify({ databases: [REGISTRY] })).toThrow("local copy");
    expect(add("third")).toMatchObject({ failure: "corrupt", message: expect.stringContaining("the registry of the tenant acme") });
    expect(existsSync(path)).toBe(existed);
  },
);

test.each([
  ["removed", (log: string) => rmSync(log)],
  ["emptied", (log: string) => truncateSync(log, 0)],
])("a copy whose write-ahead log was %s is not used", async (_, damage) => {
  const { path, add } = await startCopies();
  damage(`${path}-wal`);
  expect(add("third")).toMatchObject({ failure: "corrupt", message: expect.stringContaining("has lost its write-ahead log") });
});

test("a closed copy has all its rows without a write-ahead log, and rejects an older one", async () => {
  const { pool, path, add } = await startCopies();
  const olderLog = readFileSync(`${path}-wal`);
  const reader = new Database(path, { readonly: true });
  reader.prepare("SELECT 1 FROM journal_sources").all();
  pool.release(REGISTRY);
  reader.close();
  rmSync(`${path}-wal`);
  expect(pool.get(REGISTRY).statement("SELECT id FROM journal_sources").all()).toEqual([{ id: "first" }, { id: "second" }]);
  pool.release(REGISTRY);
  writeFileSync(`${path}-wal`, olderLog);
  expect(add("third")).toMatchObject({ failure: "corrupt" });
});

test("a write-ahead log that is shorter than its commits is an error", async () => {
  const { pool, layout } = await startCopies();
  mkdirSync(layout.journal);
  writeFileSync(join(layout.journal, segmentName(0)), "");
  const applier = new LogApplier({ pool, layout, onFault: () => undefined });
  expect(() => applier.ingest({ segment: 0, offset: 100 })).toThrow("The local copy of the write-ahead log is truncated.");
});

test("checkpoints, a vacuum, a crowded pool and other connections of the gateway are not taken for damage", async () => {
  const { pool, calls, path, add } = await startCopies(1);
  const other: DatabaseName = { kind: "platform" };
  const indexer = new Database(path);
  indexer.exec("BEGIN; SELECT 1 FROM journal_sources");
  add("third");
  pool.get(other);
  expect([...pool.values()]).toHaveLength(2);
  indexer.close();
  pool.get(REGISTRY).vacuum();
  pool.get({ kind: "rooms", tenantId: "acme" });
  expect([...pool.values()]).toHaveLength(1);
  new Database(path).exec("SELECT 1 FROM journal_sources").close();
  expect(add("fourth")).toEqual([1]);
  calls.remove({ databases: [REGISTRY] });
  expect(pool.find(REGISTRY)).toBeUndefined();
});
