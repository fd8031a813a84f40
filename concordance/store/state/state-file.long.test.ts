import { copyFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { KvMachine } from "../kv-machine.ts";
import { commandAt, remove, set } from "../testing/commands.ts";
import { MEMBERSHIP, openTestState, placeAt, SMALL_BOUNDS } from "./testing/test-state.ts";

const numbers = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
const writes = (from: number, to: number) => numbers(from, to).map((at) => commandAt(at, set(`k${at % 7}`, `"${at}"`)));

test("a new folder has no state, and its machine is empty", async () => {
  const { saved, machine, failures } = await openTestState(await temporaryFolder());
  expect(saved).toBeNull();
  expect(machine.digest()).toBe(new KvMachine({ bounds: SMALL_BOUNDS }).digest());
  expect(failures).toEqual([]);
});

test("the state of a checkpoint is restored with its log position", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder);
  before.apply(...writes(1, 40), commandAt(41, set("kept", '"\u{1F600} é"', { expiresAt: 99 })));
  await before.checkpoint();
  await before.close();
  const after = await openTestState(folder);
  expect(after.saved).toEqual({ index: 41, term: 3, membership: MEMBERSHIP });
  expect(after.machine.digest()).toBe(before.machine.digest());
  expect(after.machine.nextExpiry()).toBe(99);
});

test("a checkpoint that ends during a shutdown is durable, and its clean-up does not fail", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder);
  before.apply(...writes(1, 20));
  await Promise.all([before.checkpoint().then(() => before.file.keep([])), before.close()]);
  expect((await openTestState(folder)).saved?.index).toBe(20);
});

test("a checkpoint of an empty machine creates a state", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder);
  await before.file.checkpoint({ index: 0, term: 0, membership: MEMBERSHIP });
  await before.close();
  const { saved, machine } = await openTestState(folder);
  expect(saved).toEqual({ index: 0, term: 0, membership: MEMBERSHIP });
  expect(machine.revision).toBe(0);
});

test("large values and many changes are stored completely", async () => {
  const folder = await temporaryFolder();
  const before = await openTestState(folder, { bounds: { changes: 1000, valueLength: 20_000_000 } });
  const large = (at: number) => JSON.stringify(`${at} ${"x".repeat(1_048_000)}`);
  for (const at of numbers(1, 12)) before.apply(commandAt(at, set(`large${at % 5}`, large(at))));
  before.apply(...writes(13, 3000));
  await before.checkpoint();
  await before.close();
  expect((await openTestState(folder, { bounds: { changes: 1000, valueLength: 20_000_000 } })).machine.digest()).toBe(
    before.machine.digest(),
  );
});

test("the file can be read with plain SQL", async () => {
  const folder = await temporaryFolder();
  const state = await openTestState(folder);
  state.apply(commandAt(5, set("b", '{"a":1}'), set("a", "1"), set("a", "2"), set("gone", "1"), set("over", "1", { expiresAt: 3 })));
  state.apply(commandAt(4, remove("gone"), set("c", "3", { namespace: "tenant:a/x", expiresAt: 50 })));
  await state.checkpoint();
  const database = new Database(join(folder, "state.db"), { readonly: true });
  const entry = { revision: 1, updated_by: "api", updated_at: 5, expires_at: null };
  expect(database.prepare("SELECT * FROM entries").all()).toEqual([
    { ...entry, namespace: "tenant:a", key: "a", value: "2", version: 2 },
    { ...entry, namespace: "tenant:a", key: "b", value: '{"a":1}', version: 1 },
    { ...entry, namespace: "tenant:a/x", key: "c", value: "3", version: 1, revision: 3, expires_at: 50 },
  ]);
  database.close();
});

test("a reader of the file does not prevent checkpoints from becoming durable", async () => {
  const folder = await temporaryFolder();
  const state = await openTestState(folder);
  state.apply(...writes(1, 10));
  await state.checkpoint();
  const reader = new Database(join(folder, "state.db"), { readonly: true });
  reader.exec("BEGIN");
  reader.prepare("SELECT count(*) FROM records").get();
  for (const index of numbers(1, 3)) {
    state.apply(...writes(10 * index + 1, 10 * index + 10));
    await state.checkpoint();
  }
  const image = await temporaryFolder();
  for (const name of await readdir(folder)) await copyFile(join(folder, name), join(image, name));
  expect((await openTestState(image)).machine.digest()).toBe(state.machine.digest());
  reader.close();
  expect(state.failures).toEqual([]);
});

test("a closed state leaves only its file", async () => {
  const folder = await temporaryFolder();
  const state = await openTestState(folder);
  state.apply(...writes(1, 10));
  await state.checkpoint();
  await state.file.readChunk(10, 0, 100);
  await state.file.backup(() => placeAt(10));
  await state.close();
  expect(await readdir(folder)).toEqual(["state.db"]);
});
