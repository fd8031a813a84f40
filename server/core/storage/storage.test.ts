import { randomUUID } from "node:crypto";
import { copyFile, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { encodeBatch, SECTION } from "../../../packages/event-log/wal-format.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import { SessionLog } from "../../sessions/log/session-log.ts";
import { Layout } from "./data-folder/layout.ts";
import { BY_GATEWAY } from "./journal-entry.ts";
import { Storage } from "./storage.ts";
import { openTestStorage, registerSession, storedEvents } from "./testing/test-storage.ts";

const state = { type: "session_state", status: "activating", previous: "inactive" } as const;
const delta = (text: string) => ({ type: "text_delta", turnId: "11111111-1111-4111-8111-111111111111", text }) as const;

test("applyWal writes committed events to the session database, in order and as published", async () => {
  const { storage, log, published } = await openTestStorage();
  const { id } = await registerSession(storage);
  const session = new SessionLog(log, "acme", id, 0);
  for (let count = 0; count < 1000; count++) session.append(delta(`piece ${count}`));
  await session.whenCommitted(1000);
  const stored = await storedEvents(storage, id);
  expect(stored.map(({ seq }) => seq)).toEqual(Array.from({ length: 1000 }, (_, index) => index + 1));
  expect(published.at(-1)?.lastSeq).toBe(1000);
});

test("a lone surrogate in a log of an earlier version is read as U+FFFD", async () => {
  const { storage, log } = await openTestStorage();
  const { id } = await registerSession(storage);
  const session = new SessionLog(log, "acme", id, 0);
  session.appendJson(JSON.stringify({ ...delta("half \ud83d"), sessionId: id, seq: 1, ts: 1 }));
  await session.whenCommitted(1);
  expect(await storedEvents(storage, id)).toEqual([expect.objectContaining({ text: "half \ufffd" })]);
});

test("the row in the registry is updated from the log", async () => {
  const { storage, log } = await openTestStorage();
  const { id } = await registerSession(storage);
  const session = new SessionLog(log, "acme", id, 0);
  session.append(state);
  session.append({
    type: "turn_complete",
    turnId: randomUUID(),
    finalText: "",
    stopReason: "end_turn",
    usage: { inputTokens: 3, outputTokens: 4, cost: { amount: "0.10", currency: "USD" } },
  });
  await session.whenCommitted(2);
  await storage.applyWal({ tenantId: "acme" });
  const [row] = await storage.query<Record<string, unknown>>({ kind: "registry", tenantId: "acme" }, "SELECT * FROM sessions", []);
  expect(row).toMatchObject({
    status: "activating",
    last_seq: 2,
    input_tokens: 3,
    output_tokens: 4,
    cost_amount: "0.10",
    cost_currency: "USD",
  });
});

test("events that were only in the write-ahead log are available after a restart", async () => {
  const first = await openTestStorage();
  const { id } = await registerSession(first.storage);
  const layout = new Layout(first.root);
  const session = new SessionLog(first.log, "acme", id, 0);
  session.append(state);
  await session.whenCommitted(1);
  // The write-ahead log as left by a killed process: the event was not applied.
  const [segment = ""] = await readdir(layout.journal);
  const journal = await readFile(join(layout.journal, segment));
  await first.close();
  await rm(layout.session(id), { recursive: true });
  await writeFile(join(layout.journal, "00000077.journal"), journal);
  const second = await openTestStorage(first.root);
  expect(await storedEvents(second.storage, id)).toEqual([expect.objectContaining({ seq: 1, type: "session_state" })]);
  expect((await readdir(layout.journal)).filter((name) => name < "00000078")).toEqual([]);
});

test("applying a write-ahead log twice has no further effect", async () => {
  const first = await openTestStorage();
  const { id } = await registerSession(first.storage);
  const layout = new Layout(first.root);
  const session = new SessionLog(first.log, "acme", id, 0);
  for (let count = 0; count < 10; count++) session.append(delta(String(count)));
  await session.whenCommitted(10);
  const [segment = ""] = await readdir(layout.journal);
  const journal = await readFile(join(layout.journal, segment));
  await first.close();
  await writeFile(join(layout.journal, "00000099.journal"), journal);
  const second = await openTestStorage(first.root);
  expect(await storedEvents(second.storage, id)).toHaveLength(10);
});

test("an incomplete batch at the end of a write-ahead log is skipped, and earlier ones are applied", async () => {
  const first = await openTestStorage();
  const { id } = await registerSession(first.storage);
  await first.close();
  const layout = new Layout(first.root);
  const draft = (firstSeq: number) => ({
    kind: SECTION.events,
    tenantId: "acme",
    logId: id,
    firstSeq,
    texts: [`{"type":"x","seq":${firstSeq},"ts":1}`],
  });
  const torn = encodeBatch([draft(2)]).bytes;
  await writeFile(
    join(layout.journal, "00000050.journal"),
    Buffer.concat([encodeBatch([draft(1)]).bytes, torn.subarray(0, torn.length - 3)]),
  );
  const { storage, unreadableBytes } = await Storage.open({
    root: first.root,
    migrations: MIGRATIONS,
    openDatabases: 20,
    onFault: () => undefined,
  });
  expect(unreadableBytes).toBe(torn.length - 3);
  expect(await storedEvents(storage, id)).toHaveLength(1);
  await storage.close();
});

test("deleting a session removes its row, its folder and its events in the write-ahead log, also after a restart", async () => {
  const first = await openTestStorage();
  const { id } = await registerSession(first.storage);
  const layout = new Layout(first.root);
  const session = new SessionLog(first.log, "acme", id, 0);
  session.append(state);
  await session.recordDeletion(BY_GATEWAY);
  const [segment = ""] = await readdir(layout.journal);
  const journal = await readFile(join(layout.journal, segment));
  await first.close();
  // A process that was killed before it had completed the deletion.
  await writeFile(join(layout.journal, "00000099.journal"), journal);
  await mkdir(layout.session(id), { recursive: true });
  const second = await openTestStorage(first.root);
  expect(await second.storage.query({ kind: "registry", tenantId: "acme" }, "SELECT id FROM sessions", [])).toEqual([]);
  expect(await readdir(join(first.root, "sessions"))).not.toContain(id);
});

test("a deleted session that cannot be removed from the registry does not affect others, also after a restart", async () => {
  const first = await openTestStorage();
  const [deleted, other, early] = [
    await registerSession(first.storage),
    await registerSession(first.storage),
    await registerSession(first.storage, "globex"),
  ];
  const registry = { kind: "registry", tenantId: "acme" } as const;
  const refusal = "CREATE TRIGGER refusal BEFORE DELETE ON sessions BEGIN SELECT RAISE(ABORT, 'not this one'); END";
  await first.storage.transact(registry, [{ sql: refusal, params: [] }]);
  const [deletedLog, otherLog, earlyLog] = [
    new SessionLog(first.log, "acme", deleted.id, 0),
    new SessionLog(first.log, "acme", other.id, 0),
    new SessionLog(first.log, "globex", early.id, 0),
  ];
  deletedLog.append(state);
  earlyLog.append(state);
  await earlyLog.whenCommitted(1);
  void deletedLog.recordDeletion(BY_GATEWAY);
  earlyLog.append(delta("after"));
  otherLog.append(state);
  await otherLog.whenCommitted(1);
  expect(await storedEvents(first.storage, early.id)).toHaveLength(2);
  expect(await storedEvents(first.storage, other.id)).toHaveLength(1);
  await expect(first.storage.applyWal({ sessionId: deleted.id })).rejects.toThrow("not this one");
  expect(await first.storage.hydrate("acme", deleted.id)).toBeNull();
  expect(first.faults).toMatchObject([
    { sessionId: deleted.id, tenantId: "acme", error: { message: expect.stringContaining("not this one") } },
  ]);
  await first.close();

  const second = await openTestStorage(first.root);
  expect(second.faults).toMatchObject([{ sessionId: deleted.id }]);
  expect(await second.storage.hydrate("acme", deleted.id)).toBeNull();
  for (const [tenantId, id] of [["acme", other.id] as const, ["globex", early.id] as const])
    expect((await second.storage.hydrate(tenantId, id))?.row.lastSeq).toBe(id === early.id ? 2 : 1);
  await second.storage.transact(registry, [{ sql: "DROP TRIGGER refusal", params: [] }]);
  const ids = () => second.storage.query(registry, "SELECT id FROM sessions", []);
  await expect.poll(ids).toEqual([{ id: other.id }]);
  await expect.poll(() => readdir(second.storage.layout.trash)).toEqual([]);
});

test("an unreadable write-ahead log is reported once, and its events are available once it is readable", async () => {
  const { storage, log, faults } = await openTestStorage();
  const { id } = await registerSession(storage);
  const { journal } = storage.layout;
  await rename(journal, `${journal}.aside`);
  const session = new SessionLog(log, "acme", id, 0);
  session.append(state);
  await session.whenCommitted(1);
  await expect.poll(() => faults).toHaveLength(1);
  session.append(delta("more"));
  await session.whenCommitted(2);
  await expect(storage.applyWal({ sessionId: id })).rejects.toThrow("ENOENT");
  await storage.check(false).catch(() => undefined);
  await rename(`${journal}.aside`, journal);
  expect(await storedEvents(storage, id)).toHaveLength(2);
  expect(faults).toMatchObject([
    { sessionId: "", tenantId: "", error: { message: expect.stringMatching(/Applying the write-ahead log failed: ENOENT/) } },
  ]);
});

test("more sessions than open databases can be used", async () => {
  const { storage, log } = await openTestStorage(undefined, 8);
  const sessions = await Promise.all(Array.from({ length: 40 }, () => registerSession(storage)));
  const logs = sessions.map(({ id }) => new SessionLog(log, "acme", id, 0));
  for (let round = 0; round < 5; round++) {
    for (const session of logs) session.append(delta(`round ${round}`));
    await Promise.all(logs.map((session) => session.whenCommitted(round + 1)));
  }
  for (const { id } of sessions) expect(await storedEvents(storage, id)).toHaveLength(5);
});

test("a corrupt session database is reported, its events are parked, and other sessions are not affected", async () => {
  const first = await openTestStorage();
  const [broken, healthy] = [await registerSession(first.storage), await registerSession(first.storage)];
  const layout = new Layout(first.root);
  await mkdir(layout.session(broken.id), { recursive: true });
  await writeFile(layout.sessionDatabase(broken.id), "this is no database".repeat(100));
  const [brokenLog, healthyLog] = [new SessionLog(first.log, "acme", broken.id, 0), new SessionLog(first.log, "acme", healthy.id, 0)];
  brokenLog.append(state);
  healthyLog.append(state);
  await brokenLog.whenCommitted(1);
  await expect(first.storage.applyWal({ sessionId: broken.id })).rejects.toMatchObject({ failure: "corrupt" });
  expect(await storedEvents(first.storage, healthy.id)).toHaveLength(1);
  await expect(first.storage.hydrate("acme", broken.id)).rejects.toMatchObject({ failure: "corrupt" });
  // After manual repair, the parked events are applied.
  await rm(layout.sessionDatabase(broken.id));
  const hydrated = await first.storage.hydrate("acme", broken.id);
  expect(hydrated?.row).toMatchObject({ lastSeq: 1, status: "activating" });
  expect(await storedEvents(first.storage, broken.id)).toHaveLength(1);
});

test("a corrupt registry is reported, and does not affect other tenants", async () => {
  const { root, storage } = await openTestStorage();
  const layout = new Layout(root);
  await mkdir(layout.tenant("broken"), { recursive: true });
  await writeFile(layout.registry("broken"), "this is no database".repeat(100));
  await expect(storage.transact({ kind: "registry", tenantId: "broken" }, [])).rejects.toMatchObject({ failure: "corrupt" });
  await expect(registerSession(storage, "healthy")).resolves.toBeDefined();
});

test("a database of a newer version is rejected", async () => {
  const first = await openTestStorage();
  await registerSession(first.storage);
  await first.storage
    .transact({ kind: "registry", tenantId: "acme" }, [{ sql: "PRAGMA user_version = 999", params: [] }])
    .catch(() => undefined);
  await first.close();
  const { default: Database } = await import("better-sqlite3");
  const database = new Database(new Layout(first.root).registry("acme"));
  database.pragma("user_version = 999");
  database.close();
  const second = await openTestStorage(first.root);
  await expect(second.storage.transact({ kind: "registry", tenantId: "acme" }, [])).rejects.toMatchObject({ failure: "corrupt" });
});

test("a session database restored from a backup starts a new epoch, and others keep theirs", async () => {
  const first = await openTestStorage();
  const { id, epoch } = await registerSession(first.storage);
  const layout = new Layout(first.root);
  const session = new SessionLog(first.log, "acme", id, 0);
  session.append(state);
  await session.whenCommitted(1);
  expect((await first.storage.hydrate("acme", id))?.row.epoch).toBe(epoch);
  await first.close();
  const again = await openTestStorage(first.root);
  expect((await again.storage.hydrate("acme", id))?.row.epoch).toBe(epoch);
  await again.close();
  await copyFile(layout.sessionDatabase(id), `${layout.sessionDatabase(id)}.backup`);
  await rename(`${layout.sessionDatabase(id)}.backup`, layout.sessionDatabase(id));
  const restored = await openTestStorage(first.root);
  const renewed = (await restored.storage.hydrate("acme", id))?.row.epoch;
  expect(renewed).not.toBe(epoch);
  expect((await restored.storage.hydrate("acme", id))?.row.epoch).toBe(renewed);
});

/** Opens the storage of a session with three events, in which a file is missing or as it was after the first event. */
async function withDamage(pathOf: (layout: Layout, id: string) => string, isOlder: boolean) {
  let opened = await openTestStorage();
  const { id, epoch } = await registerSession(opened.storage);
  const path = pathOf(new Layout(opened.root), id);
  const append = async (lastSeq: number, count: number) => {
    const session = new SessionLog(opened.log, "acme", id, lastSeq);
    for (let index = 0; index < count; index++) session.append(delta("text"));
    await opened.close();
  };
  await append(0, 1);
  const older = await readFile(path);
  opened = await openTestStorage(opened.root);
  await append(1, 2);
  await (isOlder ? writeFile(path, older) : rm(path));
  return { ...(await openTestStorage(opened.root)), id, epoch };
}

test.each([
  ["missing", 0],
  ["older", 1],
])("a session database that is %s starts a new epoch, and the loss is reported once", async (_, afterSeq) => {
  const { storage, faults, id, epoch } = await withDamage((layout, id) => layout.sessionDatabase(id), afterSeq > 0);
  // As in a fork, whose copied events need no entries in the journal.
  await storage.transact({ kind: "registry", tenantId: "acme" }, [{ sql: "UPDATE sessions SET copied_seq = 3", params: [] }]);
  const hydrated = await storage.hydrate("acme", id);
  expect(hydrated?.row.epoch).not.toBe(epoch);
  expect(await storage.hydrate("acme", id)).toEqual(hydrated);
  const loss = { afterSeq, lostEvents: 3 - afterSeq };
  expect((await storedEvents(storage, id)).slice(afterSeq)).toMatchObject([{ type: "files_lost", seq: afterSeq + 1, ...loss }]);
  expect(faults).toMatchObject([{ sessionId: id, error: { failure: "lost" } }]);
  const sql = "SELECT last_seq, copied_seq, data FROM sessions, journal WHERE type = 'session.files_lost'";
  const rows = await storage.query({ kind: "registry", tenantId: "acme" }, sql, []);
  expect(rows).toEqual([{ last_seq: afterSeq + 1, copied_seq: afterSeq + 1, data: JSON.stringify(loss) }]);
});

test("a registry that is older than a session database is reported once, and the log stays as it is", async () => {
  const { storage, faults, id, epoch } = await withDamage((layout) => layout.registry("acme"), true);
  for (let count = 0; count < 2; count++) expect((await storage.hydrate("acme", id))?.row).toMatchObject({ epoch, lastSeq: 3 });
  expect(faults).toMatchObject([{ sessionId: id, error: { failure: "lost", message: expect.stringContaining("registry of the tenant") } }]);
});

test("a second gateway with the same data folder is rejected", async () => {
  const { root } = await openTestStorage();
  await expect(Storage.open({ root, migrations: MIGRATIONS, openDatabases: 20, onFault: () => undefined })).rejects.toThrow(
    "Another gateway is using this data folder",
  );
});

test("a failed condition rolls back the transaction", async () => {
  const { storage } = await openTestStorage();
  const { id } = await registerSession(storage);
  const rename = { sql: "UPDATE sessions SET name = 'changed' WHERE id = ?", params: [id] };
  const impossible = { sql: "UPDATE sessions SET name = 'x' WHERE id = 'nobody'", params: [], expectChanges: 1 };
  await expect(storage.transact({ kind: "registry", tenantId: "acme" }, [rename, impossible])).rejects.toMatchObject({
    failure: "condition",
  });
  expect(await storage.query({ kind: "registry", tenantId: "acme" }, "SELECT name FROM sessions", [])).toEqual([{ name: "Test" }]);
});

test("corrupt parts of a write-ahead log are saved and reported, and earlier events are applied", async () => {
  const first = await openTestStorage();
  const { id } = await registerSession(first.storage);
  await first.close();
  const layout = new Layout(first.root);
  const draft = (seq: number) =>
    encodeBatch([{ kind: SECTION.events, tenantId: "acme", logId: id, firstSeq: seq, texts: ['{"type":"x","ts":1}'] }]).bytes;
  const damaged = draft(2);
  damaged[damaged.length - 1] = 0;
  await writeFile(join(layout.journal, "00000050.journal"), Buffer.concat([draft(1), damaged, draft(3)]));
  const { storage, unreadableBytes } = await Storage.open({
    root: first.root,
    migrations: MIGRATIONS,
    openDatabases: 20,
    onFault: () => undefined,
  });
  expect(unreadableBytes).toBe(damaged.length + draft(3).length);
  expect(await storedEvents(storage, id)).toHaveLength(1);
  await storage.close();
  expect(await readFile(join(layout.journal, "00000050.journal.damaged"))).toEqual(Buffer.concat([damaged, draft(3)]));
});
