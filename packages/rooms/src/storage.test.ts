import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { readBootId } from "../../event-log/boot-id.ts";
import { ABSENCE_MS, PRUNE_INTERVAL_MS, RETENTION_MS } from "./core/limits.ts";
import { connect, enter, testRooms } from "./core/testing/test-rooms.ts";
import { folderStorage, openDatabase } from "./folder.ts";
import { memoryStorage } from "./memory.ts";

const stored = (name: string, limit: number) => ({ name, history: { enabled: true, limit } });
const ROOM = { id: "lobby", name: "Lobby", events: [stored("message", 2), { name: "typing" }, stored("*", 1)] };

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "diminuendo-rooms-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

afterEach(() => void vi.useRealTimers());
const controlTime = () =>
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"] });

describe.each([
  ["memory", memoryStorage],
  ["a folder", () => folderStorage(newFolder())],
])("in %s", (_name, storage) => {
  test("after two minutes only the history stays, and cursors before what was removed are reset", async () => {
    controlTime();
    const rooms = testRooms({ storage: storage() });
    rooms.define(ROOM);
    const names = ["message", "message", "other", "message", "another", "typing"];
    for (const [index, event] of names.entries()) await rooms.trigger("lobby", { event, data: index + 1 });
    const replay = async (afterSeq: number, events: string[]) => {
      const { client, transport } = connect(rooms, "ada");
      const { resume } = await enter(client, "lobby", { afterSeq, events });
      client.close();
      return [resume, ...transport.events.map(({ data }) => data)];
    };
    await vi.advanceTimersByTimeAsync(RETENTION_MS - 1);
    expect(await replay(0, ["*"])).toEqual(["continued", 1, 2, 3, 4, 5, 6]);
    await vi.advanceTimersByTimeAsync(1 + RETENTION_MS + PRUNE_INTERVAL_MS);
    expect(await replay(5, ["*"])).toEqual(["reset", 2, 4, 5]);
    expect(await replay(6, ["*"])).toEqual(["continued"]);
    expect(await replay(1, ["message"])).toEqual(["continued", 2, 4]);
    expect(await replay(0, ["message"])).toEqual(["reset", 2, 4]);
    expect((await rooms.history("lobby")).map(({ data }) => data)).toEqual([5, 4, 2]);
    // The log is closed when nobody uses it, and continues afterwards.
    await vi.advanceTimersByTimeAsync(10 * 60_000);
    expect(await rooms.trigger("lobby", { event: "typing", data: 7 })).toMatchObject({ seq: 7 });
  });

  test("a replay of many pages has every event once", async () => {
    const rooms = testRooms({ storage: storage() });
    rooms.define(ROOM);
    const sent = Array.from({ length: 700 }, (_, index) => `${index}`.padEnd(index < 20 ? 60_000 : 5));
    await Promise.all(sent.map((data) => rooms.trigger("lobby", { event: "typing", data })));
    const { client, transport } = connect(rooms, "ada");
    await enter(client, "lobby", { afterSeq: 0 });
    expect(transport.events.map(({ data }) => data)).toEqual(sent);
  });
});

test("somebody whose connection is lost keeps the place for 10 s", async () => {
  controlTime();
  const rooms = testRooms();
  const room = rooms.define(ROOM);
  const { client } = connect(rooms, "ada");
  await enter(client, "lobby");
  client.close();
  await vi.advanceTimersByTimeAsync(ABSENCE_MS - 1);
  expect(room.size).toBe(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(room.size).toBe(0);
});

test("in a folder, an event is acknowledged and delivered only after its sync, and once if the first sync fails", async () => {
  const folder = newFolder();
  const rooms = testRooms({ storage: folderStorage(join(folder, "new", "rooms")) });
  rooms.define(ROOM);
  const { client, transport } = connect(rooms, "ada");
  await enter(client, "lobby");
  const file = await open(join(folder, "file"), "w");
  await file.close();
  const synced = Promise.withResolvers<void>();
  const datasync = vi.spyOn(Object.getPrototypeOf(file) as FileHandle, "datasync").mockReturnValueOnce(synced.promise);
  const onSettled = vi.fn();
  const sending = rooms.trigger("lobby", { event: "message", data: 1 }).then(onSettled, onSettled);
  await expect.poll(() => datasync.mock.calls.length).toBe(1);
  expect(onSettled).not.toHaveBeenCalled();
  expect(transport.events).toEqual([]);
  synced.reject(new Error("EIO"));
  await sending;
  expect(onSettled).toHaveBeenCalledWith(expect.any(Error));
  await expect.poll(() => transport.events.map(({ data }) => data)).toEqual([1]);
  expect((await rooms.history("lobby")).map(({ data }) => data)).toEqual([1]);
});

test("a folder is rejected while another server uses it, if it is no database, and if it is newer", async () => {
  const [folder, damaged] = [newFolder(), newFolder()];
  const storage = folderStorage(folder);
  expect(() => folderStorage(folder)).toThrow("another server uses it");
  await storage.close?.();
  const database = openDatabase(join(folder, "rooms.db"));
  database.exec("PRAGMA user_version = 2");
  database.close();
  expect(() => folderStorage(folder)).toThrow("a newer version");
  writeFileSync(join(damaged, "rooms.db"), "text ".repeat(1000));
  expect(() => folderStorage(damaged)).toThrow(/^Cannot open .*rooms\.db: file is not a database\.$/);
});

test("a folder gets new epochs only if a server of 0.4.0 was using it when the machine stopped", async () => {
  const folder = newFolder();
  const epochAfter = async (bootId?: string) => {
    const database = openDatabase(join(folder, "rooms.db"));
    if (bootId !== undefined) database.prepare("INSERT INTO in_use VALUES (?)").run(bootId);
    database.close();
    const storage = folderStorage(folder);
    const { epoch } = await storage.open("log", "lobby");
    await storage.close?.();
    return epoch;
  };
  const epoch = await epochAfter();
  expect(await epochAfter(readBootId())).toBe(epoch);
  const renewed = await epochAfter("earlier-boot");
  expect(renewed).not.toBe(epoch);
  expect(await epochAfter()).toBe(renewed);
});
