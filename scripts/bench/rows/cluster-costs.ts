import { randomUUID } from "node:crypto";
import type { StoredChange } from "../../../server/cluster/change-log.ts";
import { READ_CHANGES } from "../../../server/cluster/change-log.ts";
import type { Cluster } from "../../../server/cluster/cluster.ts";
import { Database } from "../../../server/cluster/database/database.ts";
import { HEARTBEAT, JOIN } from "../../../server/cluster/membership/membership.ts";
import { cpuTime } from "../cpu-time.ts";
import { type Figure, report } from "../result.ts";
import { appendTick, runningSessions, withPostgres, withStorage } from "../with-cluster.ts";

/*
 * Measures the CPU time of the statements of a cluster, which `npm run simulate:cluster -- --scale` computes with.
 */

const TIMES = 3000;
const NO_USAGE = { inputTokens: 0, outputTokens: 0 };
const REPEATS = 200;
/** Adds the rows after a number again, as those of another gateway. */
const REPEAT_CHANGES = `
  INSERT INTO changes (gateway, serial, body) SELECT $1, serial, body FROM changes, generate_series(1, ${REPEATS}) WHERE number > $2`;

const figures = await withPostgres((stage) => withStorage(stage, measure));
report({ row: "cluster-costs", figures });
process.exit(0);

async function measure(cluster: Cluster): Promise<Figure[]> {
  const figure = (name: string, value: number) => ({ name, value, unit: "µs" });
  const database = new Database({ url: cluster.config.databaseUrl, name: "bench", connections: 1 });
  const { query } = database;
  /** Returns the CPU time of PostgreSQL's connections for each of some repetitions. */
  const costOf = async (times: number, run: () => Promise<unknown>) => {
    const pids = (await query<{ pid: number }>("SELECT pid FROM pg_stat_activity WHERE backend_type = 'client backend'")).map(
      ({ pid }) => pid,
    );
    // A pool closes connections that were idle.
    const before = pids.map(cpuTime);
    for (let time = 0; time < times; time++) await run();
    return pids.map(cpuTime).reduce((sum, time, index) => sum + Math.max(0, time - (before[index] ?? 0)), 0) / times;
  };

  const logs = await runningSessions(cluster, 101);
  const tick = await costOf(TIMES, () => appendTick(logs.slice(0, 1)));
  const tickRow = ((await costOf(TIMES / 5, () => appendTick(logs))) - tick) / 100;

  const runTurn = async () => {
    const [log, turnId] = [logs[0] as (typeof logs)[number], randomUUID()];
    await log.whenCommitted(log.append({ type: "turn_started", turnId, text: "Hello", userId: "bench" }).seq);
    await log.whenCommitted(log.append({ type: "turn_complete", turnId, finalText: "Hello", stopReason: "end_turn", usage: NO_USAGE }).seq);
  };
  const turn = (await costOf(TIMES / 5, runTurn)) - 2 * tick;

  await cluster.sync();
  const first = cluster.changes.position;
  for (let count = 0; count < 100; count++) await runTurn();
  await cluster.sync();
  const rows = (await query<StoredChange>(READ_CHANGES, [cluster.id, first])).slice(1);
  const read = await costOf(TIMES, () => query(READ_CHANGES, [cluster.id, cluster.changes.position]));
  const beforeSyncs = cpuTime(process.pid);
  for (let time = 0; time < TIMES; time++) await cluster.sync();
  const sync = (cpuTime(process.pid) - beforeSyncs) / TIMES;
  const readRow = ((await costOf(TIMES / 5, () => query(READ_CHANGES, [cluster.id, first]))) - read) / rows.length;
  const used = cpuTime(process.pid);
  await query(REPEAT_CHANGES, [randomUUID(), first]);
  await cluster.sync();
  const apply = (cpuTime(process.pid) - used) / (REPEATS * rows.length);

  const heartbeat = await costOf(TIMES, () => query(HEARTBEAT, [cluster.id, 0, null]));
  for (let count = 0; count < 1000; count++) await query(JOIN, [randomUUID(), "http://10.0.0.7:8081", "bench", 3_600_000]);
  await query("ANALYZE");
  const heartbeatRow = ((await costOf(TIMES / 5, () => query(HEARTBEAT, [cluster.id, 0, null]))) - heartbeat) / 1000;
  database.close();
  return [
    figure("PostgreSQL: a commit of events", tick),
    figure("PostgreSQL: each further session in it", tickRow),
    figure("PostgreSQL: status, journal entries and usage of a turn", turn),
    figure("PostgreSQL: a read of changes", read),
    figure("PostgreSQL: each row that it returns", readRow),
    figure("gateway: a read of changes", sync),
    figure("gateway: applying a row of changes", apply),
    figure("PostgreSQL: a heartbeat", heartbeat),
    figure("PostgreSQL: each gateway that it returns", heartbeatRow),
  ];
}
