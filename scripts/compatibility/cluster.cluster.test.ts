import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { test } from "vitest";
import { importFolder } from "../../server/cluster/move/import-folder.ts";
import { startTestCluster } from "../../server/cluster/testing/test-cluster.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { postgresPrograms } from "../cluster/postgres.ts";
import { expectData } from "./expect-data.ts";
import { clockOffset, RELEASED, recordedValues, releasesWith, unpackFolder } from "./releases.ts";

test("the data folder of the first release moves into a cluster whole, and its sessions continue", async () => {
  const dataDir = await temporaryFolder();
  unpackFolder("0.1.0", "folder", dataDir);
  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir, report: () => undefined });
  await expectData((await cluster.start()).url, await recordedValues("0.1.0"));
});

test.each(await releasesWith("database.sql.gz"))("the database of %s opens whole, and its sessions continue", async (version) => {
  const cluster = await startTestCluster({ hasTables: false });
  unpackFolder(version, "files", cluster.filesDir);
  const input = gunzipSync(await readFile(new URL(`${version}/database.sql.gz`, RELEASED)));
  execFileSync(join(postgresPrograms(), "psql"), ["--quiet", "--no-psqlrc", "--set", "ON_ERROR_STOP=1", cluster.databaseUrl], { input });
  const expected = await recordedValues(version, "expected-values.json");
  const offset = clockOffset(expected);
  await expectData((await cluster.start({ now: () => Date.now() + offset })).url, expected);
});
