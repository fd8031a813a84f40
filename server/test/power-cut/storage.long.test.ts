import { cpSync, linkSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect } from "vitest";
import { readBootId } from "../../../packages/event-log/boot-id.ts";
import type { DataSync } from "../../../packages/event-log/data-sync.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { segmentName } from "../../core/storage/data-folder/layout.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { seededRandom } from "../fixtures/seeded-random.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { NOTHING, SimulatedDisk, type Survival } from "./testing/simulated-disk.ts";
import { type SeenLog, Workload } from "./testing/workload.ts";

const sample = useSample();
const CUTS = sample.size(2, 50, "CUTS");
/** Files that are synced once a second. */
const PRIMARY = /\.journal$|(registry|platform|rooms)\.db-wal$/;
const only =
  (paths: RegExp): Survival =>
  (path) =>
    paths.test(path);

async function start(sync: DataSync) {
  const disk = new SimulatedDisk(await temporaryFolder());
  const work = new Workload(disk, sync);
  await work.start();
  const [session, room] = [await work.create("acme"), await work.create("acme", true)];
  const write = async () => {
    for (const log of [session, room]) {
      await work.append(log);
      await work.apply(log);
    }
    await work.changePlatform();
  };
  return { disk, work, session, room, write };
}

describe("a power cut", () => {
  testWith("Linux", "cc")("with `commit` loses nothing, also after a segment was removed", async () => {
    const { work, write } = await start("commit");
    await write();
    await work.checkCut(NOTHING);
    await work.checkCut((_path, change) => change === "entry");
    await work.call("emptyWal");
    await work.checkCut(only(/^journal/));
    await write();
    await work.checkCut(NOTHING);
  });

  testWith("Linux", "cc")("with `commit` loses no streamed event, though applying them waits for no sync", async () => {
    const { disk, work, write } = await start("commit");
    await write();
    expect(disk.unsynced(/(registry|rooms|platform)\.db-wal$/).sort()).toEqual([
      "tenants/acme/registry.db-wal",
      "tenants/acme/rooms.db-wal",
    ]);
    await work.call("emptyWal");
    expect(disk.unsynced(PRIMARY)).toEqual([]);
    await work.checkCut(only(/^journal/));
  });

  testWith("Linux", "cc")("with `interval` keeps what was synced, and renews the epochs of the logs that were open", async () => {
    const { disk, work, session, room, write } = await start("interval");
    expect(disk.unsynced(/rooms\.db-wal$/)).toEqual([]);
    await work.append(session);
    expect(await work.checkCut(NOTHING)).toEqual([session, room]);
    const unused = await work.create("other");
    await write();
    await disk.whenSynced(PRIMARY);
    work.promise();
    await write();
    expect(await work.checkCut(only(/^sessions/))).toEqual([session, room]);
    await write();
    await work.checkCut(only(/^tenants/));
    await work.delete(unused);
    await work.checkCut(NOTHING);
    await write();
    // A second name shows what was synced of the segment before its removal.
    linkSync(join(disk.dataDir, "journal", segmentName(1)), join(disk.dataDir, "closed.journal"));
    await work.call("emptyWal");
    expect(disk.unsynced(PRIMARY)).toEqual([]);
    work.promise();
    await work.checkCut(only(/^journal/));
    await write();
    await work.call("close");
    work.promise();
    expect(await work.checkCut(NOTHING)).toEqual([]);
  });

  testWith("Linux", "cc")("after a restart keeps the commits of the killed process, and epochs that were renewed", async () => {
    const { disk, work, session, room, write } = await start("interval");
    const epochs = async () => [
      (await work.call("openRoomLog", "acme", { logId: room.logId, roomId: "", since: 0 })).epoch,
      (await work.call("hydrate", "acme", session.logId))?.row.epoch,
    ];
    const before = await epochs();
    await write();
    await work.kill();
    await work.start();
    work.promise();
    expect(await work.checkCut(NOTHING)).toEqual([]);
    expect(await epochs()).toEqual(before);

    await write();
    await work.kill();
    const list = join(disk.dataDir, "open-logs");
    writeFileSync(list, readFileSync(list, "utf8").replaceAll(readBootId(), "earlier-boot"));
    await work.start();
    const [ofRoom, ofSession] = await epochs();
    expect([ofRoom, ofSession]).toEqual([expect.stringMatching(/_2$/), expect.stringMatching(/_2$/)]);
    expect(await epochs()).toEqual([ofRoom, ofSession]);
    expect(disk.unsynced(/session\.db-wal$/)).toEqual([]);
  });

  testWith("Linux", "cc")("counts a turn once whose end has reached only the registry", async () => {
    const { disk, work, session } = await start("interval");
    const { tenantId, logId } = session;
    const usage = { inputTokens: 10, outputTokens: 1 };
    const batch = (seq: number, type: string, turnId: string, fields: object) => {
      const texts = [JSON.stringify({ type, seq, ts: 1, sessionId: logId, turnId, ...fields })];
      return [{ kind: SECTION.events, tenantId, logId, firstSeq: seq, texts }];
    };
    const [started, interrupted] = [
      { text: "", userId: "ada" },
      { code: "GATEWAY_RESTARTED", usage },
    ];
    await work.call("commit", batch(1, "turn_started", "first", started));
    await disk.whenSynced(PRIMARY);
    const root = disk.cut(NOTHING);
    await work.call("commit", batch(2, "turn_complete", "first", { usage }));
    await work.apply(session);
    await work.kill();
    cpSync(join(disk.dataDir, "tenants"), join(root, "tenants"), { recursive: true });

    const { storage } = await openTestStorage(root);
    expect((await storage.hydrate(tenantId, logId))?.row.lastSeq).toBe(1);
    const counted = async () => {
      await storage.applyWal({ sessionId: logId });
      return storage.query({ kind: "registry", tenantId }, "SELECT turns, input_tokens FROM usage", []);
    };
    expect(await counted()).toEqual([{ turns: 1, input_tokens: 10 }]);
    await storage.commit(batch(2, "turn_error", "first", interrupted));
    expect(await counted()).toEqual([{ turns: 1, input_tokens: 10 }]);
    await storage.commit([...batch(3, "turn_started", "second", started), ...batch(4, "turn_error", "second", interrupted)]);
    expect(await counted()).toEqual([{ turns: 2, input_tokens: 20 }]);
  });

  testWith("Linux", "cc").each(["interval", "commit"] as const)(
    "with `%s` may keep any part of what was not synced",
    { timeout: 60_000 + CUTS * 5000 },
    async (sync) => {
      const random = seededRandom(sample.seed);
      const { work } = await start(sync);
      const step = async () => {
        const logs = work.logs.filter(({ isDeleted }) => !isDeleted);
        const log = logs[random(logs.length)] as SeenLog;
        const choice = random(40);
        if (choice < 3) await work.create(`tenant-${random(2)}`, choice === 0);
        else if (choice < 5 && !log.isRoom) await work.delete(log);
        else if (choice === 5) await work.call("emptyWal");
        else if (choice < 8) await work.changePlatform();
        else if (choice < 18) await work.apply(log);
        else await work.append(log, random(6000));
      };
      for (let cut = 0; cut < CUTS; cut++) {
        for (let steps = 5 + random(30); steps > 0; steps--) await step();
        const [ofCut, share] = [seededRandom(random(2 ** 30)), 2 + random(8)];
        await work.checkCut(() => ofCut(10) < share);
      }
    },
  );
});
