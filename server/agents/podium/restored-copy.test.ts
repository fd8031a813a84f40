import { expect, test } from "vitest";
import { backupOf, restored } from "../../app/commands/backup/testing/backup-commands.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { InstanceRecords } from "./instance-records.ts";

test("a restored copy deletes no instance of its original, but a folder that is restored in place does", async () => {
  const gateway = await startTestGateway();
  await gateway.close();
  const deleted: string[] = [];
  const client = { deleteInstance: async (instanceId: string) => void deleted.push(instanceId) };
  const recordsOf = (dataDir: string) =>
    new InstanceRecords({ folder: new Layout(dataDir).podiumInstances, hasSession: () => true, client });
  await recordsOf(gateway.dataDir).add("session", "live");
  const { file } = await backupOf(gateway.dataDir);
  const deletedAfterRestore = async (into?: string) => {
    const records = recordsOf((await restored(file, into)).dataDir);
    await records.releaseSession("session");
    await records.close();
    return [...deleted];
  };
  expect([await deletedAfterRestore(), await deletedAfterRestore(gateway.dataDir)]).toEqual([[], ["live"]]);
});
