import { copyFile, readdir, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { commandAt, set } from "../testing/commands.ts";
import { writes } from "./testing/test-snapshots.ts";
import { openTestState, placeAt } from "./testing/test-state.ts";

const RECEIVED_AT = 50;

/** Files of a process with a checkpoint at 20, later changes in the write-ahead log, and a received snapshot at 50. */
async function receivedFolder(): Promise<{ folder: string; old: string; received: string }> {
  const sender = await openTestState(await temporaryFolder());
  sender.apply(...writes(1, RECEIVED_AT));
  await sender.checkpoint();
  const running = await temporaryFolder();
  const receiver = await openTestState(running);
  receiver.apply(...writes(1, 10));
  await receiver.checkpoint();
  // An open reader keeps the next checkpoint in the write-ahead log, like a crash during the checkpoint.
  const reader = new Database(join(running, "state.db"), { readonly: true });
  reader.exec("BEGIN");
  reader.prepare("SELECT * FROM meta").all();
  receiver.apply(...writes(11, 20));
  await receiver.checkpoint();
  const old = receiver.machine.digest();
  receiver.apply(...Array.from({ length: 300 }, (_, at) => commandAt(at, set("large", JSON.stringify("x".repeat(50_000))))));
  const chunk = await sender.file.readChunk(RECEIVED_AT, 0, 1_000_000);
  await receiver.file.receiveChunk(placeAt(RECEIVED_AT), 0, chunk?.data ?? Buffer.alloc(0), true);
  const folder = await temporaryFolder();
  for (const name of await readdir(running)) await copyFile(join(running, name), join(folder, name));
  reader.close();
  expect((await readdir(folder)).sort()).toEqual(["state-received.db", "state.db", "state.db-shm", "state.db-wal"]);
  return { folder, old, received: sender.machine.digest() };
}

test("after a crash, a snapshot that the log refers to is installed", async () => {
  const { folder, received } = await receivedFolder();
  const state = await openTestState(folder, { logBase: { index: RECEIVED_AT, term: 3 } });
  expect(state.saved).toEqual(placeAt(RECEIVED_AT));
  expect(state.machine.digest()).toBe(received);
  expect(await readdir(folder)).not.toContain("state-received.db");
});

test.each([
  ["does not refer to the snapshot", { index: 0, term: 0 }],
  ["begins before it", { index: 19, term: 3 }],
  ["begins after another entry of its index", { index: RECEIVED_AT, term: 4 }],
])("a crash when the log %s leaves the old state, or reports that it does not match the log", async (_, logBase) => {
  const { folder, old } = await receivedFolder();
  const opening = openTestState(folder, { logBase });
  if (logBase.index > 20) await expect(opening).rejects.toMatchObject({ code: "damaged" });
  else expect((await opening).machine.digest()).toBe(old);
  expect(await readdir(folder)).not.toContain("state-received.db");
});

test("a crash at any point of an installation leaves the snapshot to install, or installed", async () => {
  const logBase = { index: RECEIVED_AT, term: 3 };
  const { folder, received } = await receivedFolder();
  const steps = [
    () => rm(join(folder, "state.db-wal")),
    () => rm(join(folder, "state.db-shm")),
    () => rename(join(folder, "state-received.db"), join(folder, "state.db")),
  ];
  for (const step of [null, ...steps]) {
    await step?.();
    const image = await temporaryFolder();
    for (const name of await readdir(folder)) await copyFile(join(folder, name), join(image, name));
    const state = await openTestState(image, { logBase });
    expect(state.machine.digest()).toBe(received);
    await state.close();
  }
});

test("an incomplete snapshot is deleted after a crash", async () => {
  const folder = await temporaryFolder();
  const state = await openTestState(folder);
  await state.file.receiveChunk(placeAt(50), 0, Buffer.from("the beginning"), false);
  const image = await temporaryFolder();
  for (const name of await readdir(folder)) await copyFile(join(folder, name), join(image, name));
  const again = await openTestState(image);
  expect(again.saved).toBeNull();
  expect(await readdir(image)).toEqual([]);
});
