import { inspect } from "node:util";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";
import { testLog } from "../../observability/testing/test-log.ts";
import { BY_GATEWAY, journalEntry } from "../../storage/journal-entry.ts";
import { Storage } from "../../storage/storage.ts";
import { addJob } from "../add-job.ts";
import { JobError, LaterError } from "../job.ts";
import { JobRunner } from "../job-runner.ts";
import { JournalReaders } from "../journal-readers.ts";

/*
 * Changes that lead to journal entries, which lead to jobs, which have effects: `node server/core/jobs/testing/load.ts FOLDER SEED`. Some
 * attempts fail. Prints the name of each change once it is committed. Makes none if SEED is 0, and exits once all jobs are done.
 */

const LANES = 5;
const [root = "", seed = "0"] = process.argv.slice(2);
const random = seededRandom(Number(seed));
const registry = { kind: "registry", tenantId: "acme" } as const;
// Ends with the test that has started it.
process.stdin.once("end", () => process.kill(process.pid, "SIGKILL")).resume();

const fail = (fault: unknown) => {
  process.stderr.write(`${inspect(fault)}\n`);
  process.exit(1);
};
const { storage } = await Storage.open({ root, migrations: MIGRATIONS, openDatabases: 10, onFault: fail });
await storage.transact(registry, [
  { sql: "CREATE TABLE IF NOT EXISTS changes (number INTEGER PRIMARY KEY, name TEXT, lane TEXT)", params: [] },
  { sql: "CREATE TABLE IF NOT EXISTS effects (number INTEGER PRIMARY KEY, name TEXT, lane TEXT)", params: [] },
]);
const logger = testLog(fail);
const jobs = new JobRunner({ storage, logger, now: Date.now, delayAfter: () => 5 });
jobs.defineJob({
  type: "test.effect",
  timeLimit: 60_000,
  removeWhenDone: true,
  async run({ name, lane }: { name: string; lane: string }) {
    await new Promise((resolve) => setTimeout(resolve, random(4)));
    if (random(10) === 0) throw new LaterError(Date.now() + random(10));
    if (random(10) === 0) throw new JobError("Not this time.");
    return [{ sql: "INSERT INTO effects (name, lane) VALUES (?, ?)", params: [name, lane] }];
  },
});
const readers = new JournalReaders({ storage, logger });
readers.defineReader({
  name: "test",
  read: (_tenantId, entries) =>
    entries.flatMap(({ subject }) => {
      const [lane = "", name = ""] = subject.split("/");
      return addJob({ type: "test.effect", input: { name, lane }, lane });
    }),
});
readers.openTenant(registry.tenantId);
await jobs.openTenant(registry.tenantId);

async function change(name: string): Promise<void> {
  const lane = `lane ${random(LANES)}`;
  await storage.transact(registry, [
    { sql: "INSERT INTO changes (name, lane) VALUES (?, ?)", params: [name, lane] },
    journalEntry(BY_GATEWAY, { type: "session.deleted", subject: `${lane}/${name}`, data: {} }),
  ]);
  process.stdout.write(`${name}\n`);
}

if (seed === "0") {
  const open =
    "SELECT (SELECT max(sequence) FROM journal) - (SELECT sequence FROM journal_readers WHERE name = 'test') + count(*) AS open FROM jobs";
  while ((await storage.query<{ open: number | null }>(registry, open, []))[0]?.open !== 0)
    await new Promise((resolve) => setTimeout(resolve, 20));
  await readers.close();
  await jobs.close();
  await storage.close();
  process.exit(0);
}
const clients = Array.from({ length: 8 }, async (_, client) => {
  for (let count = 0; ; count++) await change(`${seed} ${client} ${count}`);
});
await Promise.all(clients);
