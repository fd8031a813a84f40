import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { commandAt, remove, set } from "../testing/commands.ts";
import { chunksOf, flip, receive, stateAt, writes } from "./testing/test-snapshots.ts";
import { openTestState, placeAt } from "./testing/test-state.ts";

test("a node without a state installs a snapshot", async () => {
  const sender = await stateAt(10);
  const receiver = await openTestState(await temporaryFolder());
  expect(await receive(receiver, placeAt(10), await chunksOf(sender, 10))).toMatchObject({ valid: true });
  expect((await receiver.file.install(placeAt(10))).digest()).toBe(sender.machine.digest());
});

test.each([9, 11])("there is no snapshot at another index than that of a checkpoint: %i", async (index) => {
  const sender = await stateAt(10);
  expect(await sender.file.readChunk(index, 0, 100)).toBeNull();
});

test("there is no snapshot before the first checkpoint", async () => {
  expect(await (await openTestState(await temporaryFolder())).file.readChunk(0, 0, 100)).toBeNull();
});

test("a read at or after the end returns nothing and is done", async () => {
  const sender = await stateAt(10);
  const size = Buffer.concat(await chunksOf(sender, 10)).length;
  for (const offset of [size, size + 1])
    expect(await sender.file.readChunk(10, offset, 100)).toEqual({ data: Buffer.alloc(0), done: true });
  expect(await sender.file.readChunk(10, size - 100, 100)).toMatchObject({ done: true });
  expect(await sender.file.readChunk(10, size - 101, 100)).toMatchObject({ done: false });
});

test("an invalid snapshot can be sent again", async () => {
  const sender = await stateAt(50);
  const receiver = await stateAt(20);
  const chunks = await chunksOf(sender, 50);
  await receive(receiver, placeAt(50), flip(chunks, 0));
  expect(await receive(receiver, placeAt(50), chunks)).toMatchObject({ valid: true });
  expect((await receiver.file.install(placeAt(50))).digest()).toBe(sender.machine.digest());
  expect(receiver.failures).toEqual([]);
});

test("an unexpected chunk, or one of another snapshot, invalidates the snapshot", async () => {
  const sender = await stateAt(50);
  const receiver = await stateAt(20);
  const [first = Buffer.alloc(0), second = Buffer.alloc(0)] = await chunksOf(sender, 50);
  const begin = () => receiver.file.receiveChunk(placeAt(50), 0, first, false);
  for (const [at, offset] of [
    [placeAt(50), first.length + 1],
    [placeAt(50), first.length - 1],
    [placeAt(51), first.length],
  ] as const) {
    expect(await begin()).toEqual({ nextOffset: first.length, valid: true });
    expect(await receiver.file.receiveChunk(at, offset, second, false)).toEqual({ nextOffset: 0, valid: false });
  }
  expect(await receiver.file.receiveChunk(placeAt(50), first.length, second, false)).toEqual({ nextOffset: 0, valid: false });
});

test("two nodes that applied the same log write identical snapshots and backups, whatever their checkpoints", async () => {
  const log = [
    ...writes(1, 300),
    commandAt(300, set("expiring", "1", { expiresAt: 301 })),
    commandAt(302, remove("k1")),
    ...writes(303, 400),
  ];
  const often = await openTestState(await temporaryFolder());
  const once = await openTestState(await temporaryFolder());
  const folder = await temporaryFolder();
  let restarted = await openTestState(folder);
  for (const [at, command] of log.entries()) {
    often.apply(command);
    once.apply(command);
    restarted.apply(command);
    if (at % 50 === 7) await often.checkpoint();
    if (at !== 200) continue;
    await restarted.checkpoint();
    await restarted.close();
    restarted = await openTestState(folder);
  }
  const backups: Buffer[] = [];
  for (const state of [often, once, restarted]) backups.push(await readFile((await state.file.backup(() => placeAt(log.length))).file));
  for (const state of [often, once, restarted]) await state.checkpoint();
  for (const state of [often, once, restarted]) backups.push(Buffer.concat(await chunksOf(state, log.length)));
  expect(backups.map((backup) => backup.equals(backups[0] as Buffer))).toEqual(Array(6).fill(true));
});

test("a backup includes changes since the last checkpoint and does not affect checkpoints", async () => {
  const folder = await temporaryFolder();
  const state = await stateAt(10, folder);
  state.apply(...writes(11, 20));
  const { file, remove } = await state.file.backup(() => placeAt(20));
  const other = await temporaryFolder();
  await writeFile(join(other, "state.db"), await readFile(file));
  const copy = await openTestState(other);
  expect(copy.saved).toEqual(placeAt(20));
  expect(copy.machine.digest()).toBe(state.machine.digest());
  await remove();
  await remove();
  expect(await readdir(folder)).not.toContain("state-backup-1.db");
  state.apply(...writes(21, 30));
  await state.close();
  expect((await openTestState(folder)).saved).toEqual(placeAt(10));
});

test("a backup requested during an installation has the state of the new snapshot", async () => {
  const sender = await stateAt(50);
  const receiver = await stateAt(20);
  await receive(receiver, placeAt(50), await chunksOf(sender, 50));
  const installed = receiver.file.install(placeAt(50)).then((machine) => {
    receiver.machine = machine;
    receiver.index = 50;
  });
  const backup = receiver.file.backup(() => receiver.here());
  await installed;
  const expected = await sender.file.backup(() => placeAt(50));
  expect((await readFile((await backup).file)).equals(await readFile(expected.file))).toBe(true);
});
