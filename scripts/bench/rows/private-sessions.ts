import { setTimeout as delay } from "node:timers/promises";
import type { SearchPage } from "../../../generated/gateway/types.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { DatabasePool } from "../../../server/core/storage/sqlite/database-pool.ts";
import { MIGRATIONS } from "../../../server/features/migrations.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";
import { QUERIES, writeConversations } from "../sample-conversations.ts";

/*
 * Lists and searches over REST in two gateways with 10,000 sessions each, or as many as `PRIVATE_SESSIONS` says. In one of them every second
 * session is the private one of somebody else. Requests alternate between the two, so that both see the same load of the machine.
 */

const SESSIONS = Number(process.env["PRIVATE_SESSIONS"] ?? 10_000);
const MESSAGES_PER_SESSION = 2;
const ROUNDS = 15;
const TENANT = "dev";
const LISTS = ["sessions?limit=50", "sessions?limit=100", "sessions?limit=50&query=the"];

async function start(folder: string, hasPrivate: boolean) {
  const first = await startGateway(folder);
  (await GatewayClient.connect(first.port)).close();
  await first.end();
  const layout = new Layout(folder);
  writeConversations(layout, TENANT, SESSIONS, MESSAGES_PER_SESSION);
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 1, readonly: false });
  const registry = pool.get({ kind: "registry", tenantId: TENANT });
  if (hasPrivate) registry.statement(`UPDATE sessions SET visibility = 'private', members = '["user1"]' WHERE rowid % 2 = 0`).run();
  pool.close();
  const gateway = await startGateway(folder);
  const get = async (path: string) => {
    const response = await fetch(`http://127.0.0.1:${gateway.port}/api/v1/${path}`);
    if (!response.ok) throw new Error(`${path} answers with ${response.status}.`);
    return response.json();
  };
  while (!((await get("search?q=start")) as SearchPage).complete) await delay(500);
  return { get, end: () => gateway.end() };
}

await inTemporaryFolder((one) =>
  inTemporaryFolder(async (other) => {
    const gateways = [await start(one, false), await start(other, true)];
    const compare = async (name: string, paths: readonly string[]): Promise<Figure> => {
      const totals = [0, 0];
      for (const path of paths) {
        const samples: number[][] = [[], []];
        for (let round = 0; round < ROUNDS; round++) {
          for (const [index, { get }] of gateways.entries()) {
            const begin = performance.now();
            await get(path);
            samples[index]?.push(performance.now() - begin);
          }
        }
        for (const [index, times] of samples.entries()) totals[index] = (totals[index] ?? 0) + percentile(times, 0.5) / paths.length;
      }
      const [none = 0, half = 0] = totals;
      const note = `${half.toFixed(1)} ms against ${none.toFixed(1)} ms`;
      const title = `${name} ${SESSIONS.toLocaleString("en")} sessions, half of them private, against none`;
      return { name: title, value: half / none, unit: "×", target: { at: "most", value: 1.2 }, note };
    };
    const searches = QUERIES.map((query) => `search?limit=20&${query}`);
    const figures = [await compare("listing", LISTS), await compare("searching", searches)];
    for (const gateway of gateways) await gateway.end();
    report({ row: "private-sessions", figures });
  }),
);
process.exit(0);
