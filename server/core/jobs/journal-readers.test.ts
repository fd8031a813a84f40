import { expect, onTestFinished, test, vi } from "vitest";
import { testLog } from "../observability/testing/test-log.ts";
import { BY_GATEWAY, eventEntry, type StoredEntry } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import { openTestStorage } from "../storage/testing/test-storage.ts";
import { JournalReaders, type ReaderDefinition } from "./journal-readers.ts";
import { ACME } from "./testing/test-jobs.ts";

async function openReaders(readers: readonly ReaderDefinition[], root?: string) {
  const test = await openTestStorage(root);
  const warnings: string[] = [];
  const journalReaders = new JournalReaders({
    storage: test.storage,
    logger: testLog(({ msg, reader }) => warnings.push(`${reader}: ${msg}`)),
    retryMs: 1,
  });
  for (const reader of readers) journalReaders.defineReader(reader);
  const close = async () => {
    await journalReaders.close();
    await test.close();
  };
  onTestFinished(close);
  return {
    ...test,
    close,
    warnings,
    readers: journalReaders,
    record: (...names: string[]) => test.storage.transact(ACME, names.map(entry)),
    /** Names of the entries that had an effect, in their order. */
    effects: async () =>
      (await test.storage.query<{ id: string }>(ACME, "SELECT id FROM journal_sources ORDER BY position", [])).map(({ id }) => id),
  };
}

const entry = (name: string) => eventEntry(BY_GATEWAY, { type: "session.deleted", subject: name, data: {} });
const effectOf = ({ subject }: StoredEntry): Statement => ({
  sql: "INSERT INTO journal_sources (id, position) SELECT ?, count(*) + 1 FROM journal_sources",
  params: [subject],
});
const names = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => `entry ${from + index}`);

test("a reader gets each entry once, in order, at most 200 at a time, also over a restart", async () => {
  const sizes: number[] = [];
  const reader: ReaderDefinition = {
    name: "test",
    read(_tenantId, entries) {
      sizes.push(entries.length);
      return entries.map(effectOf);
    },
  };
  const first = await openReaders([reader]);
  await first.record(...names(0, 450));
  await expect.poll(first.effects).toHaveLength(450);
  await first.close();
  const before = await openTestStorage(first.root);
  await before.storage.transact(ACME, names(450, 460).map(entry));
  await before.close();
  const second = await openReaders([reader], first.root);
  second.readers.openTenant("acme");
  await expect.poll(second.effects).toEqual(names(0, 460));
  expect(Math.max(...sizes)).toBe(200);
});

test("a reader that fails gets the same entries again, and delays no other", async () => {
  let failures = 0;
  const { record, effects, warnings } = await openReaders([
    {
      name: "fails",
      read(_tenantId, entries) {
        if (failures++ < 3) throw new Error("not now");
        return entries.map((stored) => effectOf({ ...stored, subject: `late ${stored.subject}` }));
      },
    },
    { name: "works", read: async (_tenantId, entries) => entries.map(effectOf) },
  ]);
  await record("one", "two");
  await expect.poll(effects).toEqual(["one", "two", "late one", "late two"]);
  expect(warnings).toEqual(Array.from({ length: 3 }, () => "fails: reading the journal failed"));
});

test("statements that fail do not move the reader", async () => {
  let calls = 0;
  const { record, effects } = await openReaders([
    {
      name: "test",
      read: (_tenantId, entries) =>
        calls++ === 0 ? [...entries.map(effectOf), { sql: "DELETE FROM jobs", params: [], expectChanges: 1 }] : entries.map(effectOf),
    },
  ]);
  await record("one");
  await expect.poll(effects).toEqual(["one"]);
});

test("routine entries cost all readers one query, and no commit until one has an effect or the readers stop", async () => {
  let hasRead = Promise.withResolvers<void>();
  const read: ReaderDefinition["read"] = (_tenantId, entries) => {
    hasRead.resolve();
    return entries.filter(({ subject }) => subject === "wanted").map(effectOf);
  };
  const { storage, readers, effects, warnings } = await openReaders([
    { name: "idle", read: () => [] },
    { name: "test", read },
  ]);
  vi.useFakeTimers({ toFake: ["setTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const transact = storage.transact.bind(storage);
  const startTurn = async (subject: string) => {
    hasRead = Promise.withResolvers();
    await transact(ACME, [eventEntry(BY_GATEWAY, { type: "turn.started", subject, data: { turnId: subject, textLength: 1 } })]);
    await hasRead.promise;
  };
  await startTurn("first");
  const [queries, commits] = [vi.spyOn(storage, "query"), vi.spyOn(storage, "transact")];
  for (const name of names(0, 3)) await startTurn(name);
  expect(queries).toHaveBeenCalledTimes(3);
  expect(commits).not.toHaveBeenCalled();
  await startTurn("wanted");
  await readers.stopTenant("acme");
  expect(await effects()).toEqual(["wanted"]);
  const positions = await storage.query(ACME, "SELECT sequence FROM journal_readers WHERE name IN ('idle', 'test')", []);
  expect(positions).toEqual([{ sequence: 5 }, { sequence: 5 }]);
  expect(warnings).toEqual([]);
});

test("the readers of a stopped tenant continue at the positions that its registry has then", async () => {
  const { storage, readers, record, effects } = await openReaders([{ name: "test", read: (_tenantId, entries) => entries.map(effectOf) }]);
  await record("one");
  await expect.poll(effects).toEqual(["one"]);
  await readers.stopTenant("acme");
  await storage.transact(
    ACME,
    ["journal_readers", "journal_sources"].map((table) => ({ sql: `DELETE FROM ${table}`, params: [] })),
  );
  readers.openTenant("acme");
  await expect.poll(effects).toEqual(["one"]);
});
