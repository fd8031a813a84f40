import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ON_DISK } from "../../core/util/small-files.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { InstanceRecords } from "./instance-records.ts";

test("an instance that cannot be deleted does not keep the others running", async () => {
  const folder = await temporaryFolder();
  const deleted = Promise.withResolvers<string>();
  const records = new InstanceRecords({
    folder,
    hasSession: () => false,
    client: {
      deleteInstance: async (instanceId) => {
        if (instanceId === "stuck") throw new Error("HTTP status 500");
        deleted.resolve(instanceId);
      },
    },
  });
  await records.add("first", "stuck");
  await records.add("second", "other");
  await records.releaseSession("first");
  await records.releaseSession("second");
  expect(await deleted.promise).toBe("other");
  await records.close();
});

test("gateways that share the folder delete each other's instances, and only those that no session needs", async () => {
  const folder = await temporaryFolder();
  const deleted: string[] = [];
  const gateway = (isPodiumUp: boolean) =>
    new InstanceRecords({
      folder: join(folder, "podium"),
      hasSession: (sessionId) => sessionId !== "deleted",
      client: {
        deleteInstance: async (instanceId) => {
          if (!isPodiumUp) throw new Error("HTTP status 500");
          deleted.push(instanceId);
        },
      },
    });
  const [lost, other] = [gateway(false), gateway(true)];
  for (const records of [lost, other]) records.share(ON_DISK);
  await other.open();
  for (const name of ["kept", "moved", "released", "deleted", "ended"]) await lost.add(name, `of ${name}`);

  await expect(lost.deleteFormer("moved")).rejects.toThrow("500");
  await other.deleteFormer("moved");
  expect(deleted).toEqual(["of moved"]);

  // The other gateway has read this record before its release.
  await lost.release("of released");
  await lost.close();
  await other.releaseSession("ended");
  await other.open();
  await expect.poll(() => readdir(join(folder, "podium"))).toHaveLength(1);
  await other.close();
  expect([...new Set(deleted)].sort()).toEqual(["of deleted", "of ended", "of moved", "of released"]);
});
