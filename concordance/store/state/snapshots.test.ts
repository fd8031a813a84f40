import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import type { SnapshotMeta } from "../../raft/entry.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { chunksOf, flip, receive, stateAt, writes } from "./testing/test-snapshots.ts";
import { openTestState, placeAt } from "./testing/test-state.ts";

test("an installed snapshot equals the sender's state and accepts further commands", async () => {
  const sender = await stateAt(50);
  const folder = await temporaryFolder();
  const receiver = await stateAt(20, folder);
  receiver.apply(...writes(21, 30));
  const chunks = await chunksOf(sender, 50);
  expect(chunks.length).toBeGreaterThan(3);
  expect(await receive(receiver, placeAt(50), chunks)).toEqual({ nextOffset: Buffer.concat(chunks).length, valid: true });
  receiver.machine = await receiver.file.install(placeAt(50));
  receiver.index = 50;
  expect(receiver.machine.digest()).toBe(sender.machine.digest());
  for (const state of [sender, receiver]) {
    state.apply(...writes(51, 90));
    await state.checkpoint();
  }
  await receiver.close();
  const again = await openTestState(folder);
  expect(again.saved?.index).toBe(90);
  expect(again.machine.digest()).toBe(sender.machine.digest());
});

test("a snapshot has the state of its index, without later changes", async () => {
  const sender = await stateAt(10);
  const digest = sender.machine.digest();
  sender.apply(...writes(11, 3000));
  const receiver = await openTestState(await temporaryFolder());
  await receive(receiver, placeAt(10), await chunksOf(sender, 10));
  expect((await receiver.file.install(placeAt(10))).digest()).toBe(digest);
});

test("a snapshot that is being read survives later checkpoints until it is released", async () => {
  const folder = await temporaryFolder();
  const sender = await stateAt(10, folder);
  const first = await sender.file.readChunk(10, 0, 5000);
  sender.apply(...writes(11, 20));
  await sender.checkpoint();
  expect(await sender.file.readChunk(10, 0, 5000)).toEqual(first);
  sender.file.keep([10]);
  expect(await sender.file.readChunk(10, 0, 5000)).toEqual(first);
  await sender.file.readChunk(20, 0, 1);
  sender.file.keep([]);
  expect(await sender.file.readChunk(10, 0, 5000)).toBeNull();
  expect(await sender.file.readChunk(20, 0, 5000)).not.toBeNull();
  expect((await readdir(folder)).filter((name) => name.includes("snapshot"))).toEqual(["state-snapshot-20.db"]);
});

test.each<[string, (chunks: Buffer[]) => Buffer[], SnapshotMeta]>([
  ["a byte of a record was changed", (chunks) => flip(chunks, '47"'), placeAt(50)],
  ["its header is damaged", (chunks) => flip(chunks, 0), placeAt(50)],
  ["its last chunk is missing", (chunks) => chunks.slice(0, -1), placeAt(50)],
  ["it has additional data", (chunks) => [...chunks, Buffer.from("more")], placeAt(50)],
  ["it is empty", () => [Buffer.alloc(0)], placeAt(50)],
  ["it has another index", (chunks) => chunks, placeAt(51)],
  ["it has another term", (chunks) => chunks, placeAt(50, 4)],
  ["it has another membership", (chunks) => chunks, { ...placeAt(50), membership: [] }],
])("a snapshot is not valid when %s", async (_, spoil, at) => {
  const sender = await stateAt(50);
  const folder = await temporaryFolder();
  const receiver = await stateAt(20, folder);
  const chunks = await chunksOf(sender, 50);
  expect(await receive(receiver, at, spoil(chunks))).toEqual({ nextOffset: 0, valid: false });
  await expect(receiver.file.install(at)).rejects.toThrow("was not received");
  expect((await readdir(folder)).filter((name) => name.includes("rece"))).toEqual([]);
});
