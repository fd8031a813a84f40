import { type Browser, type CDPSession, chromium, type Page } from "playwright-core";
import { onPath } from "../test/find-programs.ts";

/** Viewport of a desk. */
const VIEWPORT = { width: 1440, height: 900 };

/** Starts Debian's Chromium without a window. */
export async function startBrowser(): Promise<Browser> {
  const executablePath = onPath("chromium");
  if (executablePath === null) throw new Error("No browser found on PATH. Install Debian's package chromium.");
  return chromium.launch({ executablePath, args: process.getuid?.() === 0 ? ["--no-sandbox"] : [] });
}

/** A page of the console that is being measured. */
export class MeasuredPage {
  readonly page: Page;
  readonly #browser: Browser;
  readonly #devtools: CDPSession;

  private constructor(page: Page, browser: Browser, devtools: CDPSession) {
    this.page = page;
    this.#browser = browser;
    this.#devtools = devtools;
  }

  /** Opens an empty page in its own browser profile. */
  static async open(browser: Browser): Promise<MeasuredPage> {
    const context = await browser.newContext({ viewport: VIEWPORT });
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send("Performance.enable");
    return new MeasuredPage(page, browser, devtools);
  }

  /** Opens an address. Returns the time until an element with a text is there, from the start of the navigation, in ms. */
  async load(url: string, selector: string): Promise<number> {
    await this.page.goto(url, { waitUntil: "commit" });
    const ready = await this.page.waitForFunction((wanted) => document.querySelector(wanted) !== null && performance.now(), selector, {
      timeout: 120_000,
    });
    return Number(await ready.jsonValue());
  }

  /** Returns the size of all scripts that the page has loaded so far, as they were transferred, in bytes. */
  async scriptBytes(): Promise<number> {
    return this.page.evaluate(() => {
      const files = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
      return files.filter(({ name }) => name.endsWith(".js")).reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0);
    });
  }

  /** Returns the number of nodes of the document, including those that scripts keep after their removal. */
  nodes(): Promise<number> {
    return this.#metric("Nodes");
  }

  /** Returns the number of event listeners. */
  listeners(): Promise<number> {
    return this.#metric("JSEventListeners");
  }

  /** Returns the memory that scripts use after a garbage collection, in bytes. */
  async heapBytes(): Promise<number> {
    // Some objects are released only by the second collection.
    for (let count = 0; count < 2; count++) await this.#devtools.send("HeapProfiler.collectGarbage");
    const { usedSize } = await this.#devtools.send("Runtime.getHeapUsage");
    return usedSize;
  }

  /** Returns the CPU time of each frame that is drawn while a function runs, in ms. */
  async frames(run: () => Promise<unknown>): Promise<number[]> {
    await this.#browser.startTracing(this.page, { categories: ["devtools.timeline", "disabled-by-default-devtools.timeline"] });
    await run();
    const { traceEvents } = JSON.parse((await this.#browser.stopTracing()).toString()) as { traceEvents: TraceEvent[] };
    return frameTimes(traceEvents);
  }

  async close(): Promise<void> {
    await this.page.context().close();
  }

  async #metric(name: string): Promise<number> {
    const { metrics } = await this.#devtools.send("Performance.getMetrics");
    return metrics.find((metric) => metric.name === name)?.value ?? Number.NaN;
  }
}

/** An event of Chromium's trace format. Times are in µs. */
export interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly ts: number;
  readonly dur?: number;
  /** CPU time. */
  readonly tdur?: number;
  readonly args: { readonly name?: string };
}

/** Returns the CPU time of each frame in ms: of all tasks of the page's main thread from one frame to the next. Pure. */
export function frameTimes(events: readonly TraceEvent[]): number[] {
  const commits = events.filter(({ name }) => name === "Commit").sort((one, other) => one.ts - other.ts);
  const main = commits[0];
  if (main === undefined) return [];
  const tasks = events.filter(({ name, pid, tid }) => name === "RunTask" && pid === main.pid && tid === main.tid);
  const frames: number[] = [];
  let [spent, next] = [0, 0];
  for (const { ts, dur = 0, tdur = 0 } of tasks.sort((one, other) => one.ts - other.ts)) {
    spent += tdur / 1000;
    if ((commits[next]?.ts ?? Number.POSITIVE_INFINITY) > ts + dur) continue;
    frames.push(spent);
    spent = 0;
    while ((commits[next]?.ts ?? Number.POSITIVE_INFINITY) <= ts + dur) next++;
  }
  return frames;
}
