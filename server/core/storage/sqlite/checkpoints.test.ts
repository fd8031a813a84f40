import { stat } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../../../scripts/test/needs.ts";
import { limitFiles } from "../../../test/fixtures/file-limit.ts";
import { openTestStorage } from "../testing/test-storage.ts";

const registry = { kind: "registry", tenantId: "acme" } as const;
const MB = 1024 * 1024;

testWith("prlimit")("changes take effect, and say so, while their write-ahead log cannot be emptied because the disk is full", async () => {
  const { storage, faults } = await openTestStorage();
  const text = "x".repeat(MB);
  const add = (userId: string) =>
    storage.transact(registry, [
      {
        sql: "INSERT INTO members (user_id, email, role, created_at, updated_at) VALUES (?, ?, 'member', 1, 1)",
        params: [userId, text],
      },
    ]);
  for (let index = 0; index < 17; index++) await add(`first-${index}`);
  // The database has 17 MB then. Its log, which is empty, may still grow.
  await expect.poll(async () => (await stat(storage.layout.registry("acme"))).size).toBeGreaterThan(16 * MB);
  // A write beyond the limit raises this signal, which must not end the process.
  process.on("SIGXFSZ", () => undefined);
  limitFiles(process.pid, 20 * MB);
  onTestFinished(() => limitFiles(process.pid, "unlimited"));
  for (let index = 0; index < 17; index++) expect(await add(`second-${index}`)).toEqual([1]);
  await expect.poll(() => faults).toHaveLength(1);
  expect(faults[0]?.error).toMatchObject({ failure: "full", message: expect.stringMatching(/^Emptying a write-ahead log failed/) });
  // The attempt that follows a pause fails, too.
  await add("before the pause");
  await delay(1500);
  limitFiles(process.pid, "unlimited");
  expect(await add("last")).toEqual([1]);
  expect(await storage.query(registry, "SELECT count(*) AS count FROM members", [])).toEqual([{ count: 36 }]);
});
