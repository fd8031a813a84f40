import { setTimeout as sleep } from "node:timers/promises";
import { cpuTimeOfChildren } from "../cpu-time.ts";
import { OTHER_PRODUCTS as beside, isClaude, withProducts } from "../products/lineup.ts";
import { ANSWER, type Product } from "../products/product.ts";
import { progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, type Sample } from "../whole/compare.ts";
import { rounds, size } from "../whole/settings.ts";
import { BRIEFLY, costBetween, settle, usageOf } from "../whole/usage.ts";

/*
 * Measures a session of each product, whose model answers at once: its later turns, the time between them, and the command that lists it.
 * Prints the result of the row.
 */

const WARM_UP_TURNS = size(3, 1);
/** Turns and listings in a round. Several make up for the steps of 10 ms in which Linux counts the time of a process that has exited. */
const REPEATS = size(4, 1);
/** Time after a turn, in ms. */
const READING_MS = size(500, 0);
/** Duration of the measurement of an idle session, in ms. The gateway's slowest regular check of a session falls into it. */
const IDLE_MS = size(15_000, 100);

interface Session {
  readonly pid: number;
  turns(count: number): Promise<void>;
}

const figures = await withProducts(async (products) => {
  progress("first turns");
  const sessions = await forAllSystems(products, open);
  progress("later turns");
  const turns = await alternate(rounds(), sessions, (session) => cpuTimeOf(session.pid, REPEATS, () => session.turns(REPEATS)));
  // Meanwhile, the servers collect the garbage of the turns.
  progress("listing sessions");
  const lists = await alternate(
    rounds(),
    products.map((product) => product?.listSessions),
    list,
  );
  progress("idle sessions");
  const idles = await forAllSystems(sessions, ({ pid }) => cpuTimeOf(pid, IDLE_MS / 1000, () => sleep(IDLE_MS)));
  const withAndWithout = (name: string) =>
    [
      { key: "all", name: `${name}, CPU time`, unit: "ms", beside },
      { key: "own", name: "the same, without agent and adapter", unit: "ms" },
    ] as const;
  return [
    ...compare(turns, withAndWithout("later turn")),
    ...compare(idles, withAndWithout("a second of an open, idle session")),
    ...compare(lists, [{ key: "cpu", name: "`diminuendo sessions list`, CPU time", unit: "ms", beside }]),
  ];
});
report({ row: "session", figures });
process.exit(0);

async function open(product: Product): Promise<Session> {
  const server = await product.start();
  const turn = await server.openSession();
  const turns = async (count: number) => {
    for (let done = 0; done < count; done++) {
      const answer = await turn();
      if (answer !== ANSWER) throw new Error(`The agent answered "${answer}" instead of "${ANSWER}"`);
      await sleep(READING_MS);
    }
  };
  await turns(WARM_UP_TURNS);
  await product.listSessions?.();
  await settle(server.pid, BRIEFLY);
  return { pid: server.pid, turns };
}

/** Returns the CPU time of a load, divided by its parts: that of all processes of a product, and that without the adapter and its agent. */
async function cpuTimeOf(pid: number, parts: number, load: () => Promise<unknown>): Promise<Sample<"all" | "own">> {
  const read = async () => ({ all: await usageOf(pid, () => false), own: await usageOf(pid, isClaude) });
  const before = await read();
  await load();
  const after = await read();
  return { all: costBetween(before.all, after.all).cpuMs / parts, own: costBetween(before.own, after.own).cpuMs / parts };
}

async function list(run: () => Promise<unknown>): Promise<Sample<"cpu">> {
  const before = cpuTimeOfChildren();
  for (let count = 0; count < REPEATS; count++) await run();
  return { cpu: (cpuTimeOfChildren() - before) / REPEATS };
}
