import { cpuTime } from "../cpu-time.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, report } from "../result.ts";
import { restLoad } from "../stores/rest-load.ts";
import { type Competitor, compared, inTurn, sideBySide } from "../stores/side-by-side.ts";

/*
 * Puts and linearizable gets over REST with 64 connections, beside the JSON gateway of etcd. All requests go to the first node.
 */

const CONNECTIONS = 64;
const WARM_SECONDS = 3;
const PUT_SECONDS = 4;
const GET_SECONDS = 2;
const ROUNDS = 3;

await inTemporaryFolder(async (folder) => {
  const figures = [...(await measured(3, 2, folder)), ...(await measured(1, 3, folder))];
  report({ row: "Concordance over REST", figures });
});
process.exit(0);

/**
 * @param times minimum number of puts, as a factor of etcd's
 * @param folder for temporary files
 */
function measured(nodes: number, times: number, folder: string): Promise<Figure[]> {
  return sideBySide(nodes, async (competitors) => {
    const rateOf = async ({ store, addresses: [address = ""], pids }: Competitor, operation: "put" | "get", seconds: number) => {
      const before = await cpuTime(pids);
      const perSecond = await restLoad({ store, address, connections: CONNECTIONS, folder }, operation, seconds);
      return { perSecond, cost: ((await cpuTime(pids)) - before) / (perSecond * seconds) };
    };
    for (const competitor of competitors) await rateOf(competitor, "put", WARM_SECONDS);
    const samples = await inTurn(competitors, ROUNDS, async (competitor) => {
      const put = await rateOf(competitor, "put", PUT_SECONDS);
      const get = await rateOf(competitor, "get", GET_SECONDS);
      return { put: put.perSecond, "cost of a put": put.cost, get: get.perSecond, "cost of a get": get.cost };
    });
    const size = nodes === 1 ? "one node" : `${nodes} nodes`;
    const line = (name: string, of: string, unit: string) => ({ name: `${name}, ${size}`, of, unit });
    return [
      compared(samples, { ...line(`puts, ${CONNECTIONS} connections`, "put", "/s"), target: { at: "least", times } }),
      compared(samples, line("CPU time of all nodes per put", "cost of a put", "µs")),
      compared(samples, line(`linearizable gets, ${CONNECTIONS} connections`, "get", "/s")),
      compared(samples, line("CPU time of all nodes per get", "cost of a get", "µs")),
    ];
  });
}
