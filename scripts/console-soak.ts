import { setTimeout as delay } from "node:timers/promises";
import { MeasuredPage, startBrowser } from "./bench/browser.ts";
import { ConsoleScenes } from "./bench/console-scenes.ts";
import { inTemporaryFolder } from "./bench/processes.ts";
import { Relay } from "./bench/relay.ts";

/*
 * Keeps two pages of the web console open while agents work and connections drop: one shows a session, the other goes from page to page.
 * Prints what they need, and exits with 1 if it grows: `node scripts/console-soak.ts [MINUTES]`, 30 by default.
 */

/** Sessions whose status changes all the time. */
const OTHERS = 5;
/** Number of measurements. The first ones belong to the time in which the pages load what they keep. */
const SAMPLES = 30;
const WARM_SAMPLES = 8;
/** Largest growth from the first to the last third. */
const LIMITS = { MiB: 3, nodes: 1000, listeners: 50 };

interface Sample {
  readonly MiB: number;
  readonly nodes: number;
  readonly listeners: number;
}

const minutes = Number(process.argv[2] ?? 30);
const end = performance.now() + minutes * 60_000;
const counts = { turns: 0, drops: 0, pages: 0 };

const grown = await inTemporaryFolder(soak, (minutes + 10) * 60_000);
console.log(grown.length === 0 ? "Nothing has grown." : `Grown: ${grown.join(", ")}`);
process.exit(grown.length === 0 ? 0 : 1);

async function soak(folder: string): Promise<string[]> {
  const scenes = await ConsoleScenes.start(folder);
  const relay = await Relay.start(scenes.url);
  const browser = await startBrowser();
  const shown = await scenes.createSession();
  const others = await Promise.all(Array.from({ length: OTHERS }, () => scenes.createSession()));
  const open = async (path: string) => {
    const page = await MeasuredPage.open(browser);
    await page.load(relay.url + path, ".composer");
    return page;
  };
  const pages = { session: await open(`/s/${shown}`), walk: await open("/") };
  const addresses = ["/", `/s/${shown}`, `/s/${shown}/changes`, "/settings", "/operations", ...others.map((id) => `/s/${id}`)];
  const samples = { session: [] as Sample[], walk: [] as Sample[] };
  await Promise.all([
    repeat(1000, async () => {
      await scenes.run(shown, { calls: 40 });
      await scenes.run(others[counts.turns % OTHERS] ?? shown, { tokens: 50 });
      counts.turns += 2;
    }),
    repeat(20_000, async () => {
      relay.cut();
      counts.drops++;
    }),
    repeat(1000, async () => {
      await visit(pages.walk, addresses[counts.pages % addresses.length] ?? "/");
      counts.pages++;
    }),
    repeat((minutes * 60_000) / SAMPLES, async () => {
      for (const name of ["session", "walk"] as const) {
        const sample = await sampleOf(pages[name]);
        samples[name].push(sample);
        console.log(name.padEnd(8), JSON.stringify(sample), JSON.stringify(counts));
      }
    }),
  ]);
  await browser.close();
  relay.end();
  await scenes.end();
  return Object.entries(samples).flatMap(([name, taken]) => growthOf(taken).map((what) => `${what} of the page "${name}"`));
}

/** Repeats something until the end, with a pause in between. */
async function repeat(pauseMs: number, run: () => Promise<void>): Promise<void> {
  while (performance.now() < end) {
    await run();
    await delay(pauseMs);
  }
}

/** Goes to another page of the console without loading it again. */
async function visit({ page }: MeasuredPage, path: string): Promise<void> {
  await page.evaluate((address) => {
    history.pushState(null, "", address);
    dispatchEvent(new PopStateEvent("popstate"));
  }, path);
}

async function sampleOf(page: MeasuredPage): Promise<Sample> {
  const MiB = Math.round(((await page.heapBytes()) / 2 ** 20) * 10) / 10;
  return { MiB, nodes: await page.nodes(), listeners: await page.listeners() };
}

/** Returns what has grown. The least of several samples counts, because a page drops old turns only now and then. Pure. */
function growthOf(samples: readonly Sample[]): string[] {
  const warm = samples.slice(Math.min(WARM_SAMPLES, Math.floor(samples.length / 3)));
  const third = Math.ceil(warm.length / 3);
  const least = (part: readonly Sample[], name: keyof Sample) => Math.min(...part.map((sample) => sample[name]));
  return (Object.keys(LIMITS) as (keyof Sample)[]).filter(
    (name) => least(warm.slice(-third), name) > least(warm.slice(0, third), name) + LIMITS[name],
  );
}
