import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withDatabase } from "../../server/app/commands/backup/database-copies.ts";
import { checkUpgrade, UPGRADE_NOTES } from "../../server/app/commands/doctor/check-upgrade.ts";
import { migrateFolder } from "../../server/app/versions/trial-data.ts";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { clockOffset, recordedValues, unpackFolder } from "./releases.ts";

const DAY = 24 * 3_600_000;
const BACK_UP = expect.stringContaining("will migrate");

async function installationOf(version: string) {
  const dataDir = await temporaryFolder();
  unpackFolder(version, "folder", dataDir);
  const recordedAt = Date.now() + clockOffset(await recordedValues(version));
  const registry = new Layout(dataDir).registry("dev");
  const notes = async (days = 0) => (await checkUpgrade({ dataDir, cluster: null }, recordedAt + days * DAY)).map(({ message }) => message);
  return { dataDir, registry, notes };
}

test("the latest release has at most ten upgrade notes, among them those of the doctor, and no other release has any", () => {
  const [, notes = "", ...others] = readFileSync(new URL("../../CHANGELOG.md", import.meta.url), "utf8").split("### Upgrade notes");
  const titles = [...(notes.split("\n#")[0] ?? "").matchAll(/^\d+\. \*\*(.+?)\*\*/gm)].map(([, title]) => title);
  expect(titles.length).toBeLessThanOrEqual(10);
  expect(titles.slice(1, 1 + UPGRADE_NOTES.length)).toEqual(UPGRADE_NOTES.map(({ title }) => title));
  expect(others).toEqual([]);
});

test("the doctor names the notes that concern the data of 0.3.0, before the upgrade and for 30 days after it", async () => {
  const { dataDir, registry, notes } = await installationOf("0.3.0");
  const before = await notes();
  expect(before[0]).toEqual(BACK_UP);
  expect(before.join()).not.toMatch(/pull requests|Linear|visitors|bucket/);

  withDatabase(registry, (database) =>
    database.exec(`
      UPDATE sessions SET source = '{"pullRequest":7}';
      INSERT INTO personal_credentials VALUES ('id', 'ada', 'KEY', '', 0, NULL);
      INSERT INTO integrations VALUES ('linear', '{"doneState":"Done"}', '', '', 'ada', 0, NULL, NULL, 1);
      INSERT INTO room_agents (log_id, agent_type, epoch, read_seq, names, backlog, visitor_use) VALUES ('', '', '', 0, '["*"]', '[]', '{}');`),
  );
  const [, ...concerning] = await notes();
  for (const title of ["Sessions from pull requests", "Reviews and comparisons", "A room's agent", "An issue in Linear"]) {
    expect(concerning).toContainEqual(expect.stringMatching(`"${title}.*" concerns dev\\.$`));
  }

  await migrateFolder(dataDir);
  expect(await notes(29)).toEqual(concerning);
  expect(await notes(31)).toEqual([]);
});

test("the doctor names no note for an installation that this version has created", async () => {
  expect(await checkUpgrade({ dataDir: await temporaryFolder(), cluster: null })).toEqual([]);
  expect(await (await installationOf("registry-34")).notes()).toEqual([]);
  expect(await (await installationOf("registry-33")).notes()).toEqual([BACK_UP]);
});

test("the doctor refers to the earlier notes for older data, and says so if it cannot read the data", async () => {
  const { registry, notes } = await installationOf("0.1.0");
  expect(await notes()).toEqual([BACK_UP, "The data is older than the previous release."]);
  for (const suffix of ["", "-wal"]) writeFileSync(registry + suffix, "This is no database. ".repeat(100));
  expect(await notes()).toEqual([expect.stringContaining("could not be checked")]);
});
