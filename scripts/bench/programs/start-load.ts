import { setTimeout as sleep } from "node:timers/promises";
import { MeasuredPage, startBrowser } from "../browser.ts";
import { cpuTimeOfChildren } from "../cpu-time.ts";
import { residentKiB } from "../processes.ts";
import { OTHER_PRODUCTS as beside, isClaude, withProducts } from "../products/lineup.ts";
import type { Product } from "../products/product.ts";
import { progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, forEachSystem, type Sample } from "../whole/compare.ts";
import { rounds, size } from "../whole/settings.ts";
import { settle, usageOf } from "../whole/usage.ts";

/*
 * Measures products from their command to a page on which a task can be typed, and while that page is idle. Prints the result of the row.
 */

/** Time in ms after which a product is idle. V8 shrinks its heaps half a minute after a start. */
const IDLE_MS = size(45_000, 0);

const figures = await withProducts(async (products) => {
  await using browser = await startBrowser();
  /** Starts a product in a new profile of the browser. Returns its costs, and a function that ends both. */
  const open = async (product: Product) => {
    const { page } = await MeasuredPage.open(browser);
    const [began, ofCommands] = [performance.now(), cpuTimeOfChildren()];
    const server = await product.start();
    await server.show(page);
    const wall = performance.now() - began;
    // `diminuendo` exits, and leaves the gateway running.
    const cpu = (await usageOf(server.pid, isClaude)).cpuMs + cpuTimeOfChildren() - ofCommands;
    return { pid: server.pid, wall, cpu, close: () => page.context().close().then(server.stop) };
  };
  const start = async (product: Product): Promise<Sample<"wall" | "cpu">> => {
    const { wall, cpu, close } = await open(product);
    await close();
    return { wall, cpu };
  };
  progress("warming up");
  await forAllSystems(products, async (product) => {
    const { pid, close } = await open(product);
    // Let the first start finish its background work, and fill its caches.
    await settle(pid);
    await close();
  });
  progress("starts");
  const starts = await alternate(rounds(), products, start);
  progress("idle memory");
  const running = await forAllSystems(products, open);
  await sleep(IDLE_MS);
  const idles = await forEachSystem(running, async ({ pid }) => ({ all: (await usageOf(pid)).residentMiB, main: residentKiB(pid) / 1024 }));
  return [
    ...compare(starts, [
      { key: "cpu", name: "from the command to a usable page, CPU time", unit: "ms", beside },
      { key: "wall", name: "the same, wall time", unit: "ms", beside },
    ]),
    ...compare(idles, [
      { key: "all", name: "idle memory", unit: "MiB", beside },
      { key: "main", name: "of this, the gateway's own process", unit: "MiB" },
    ]),
  ];
});
report({ row: "start", figures });
process.exit(0);
