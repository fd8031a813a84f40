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
  readonly #devtools: CDPSession;

  private constructor(page: Page, devtools: CDPSession) {
    this.page = page;
    this.#devtools = devtools;
  }

  /** Opens an empty page in its own browser profile. */
  static async open(browser: Browser): Promise<MeasuredPage> {
    const context = await browser.newContext({ viewport: VIEWPORT });
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send("Performance.enable");
    return new MeasuredPage(page, devtools);
  }

  /** Opens an address, and waits for an element. */
  async load(url: string, selector: string): Promise<void> {
    await this.page.goto(url, { waitUntil: "commit" });
    await this.page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, { timeout: 120_000 });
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

  async #metric(name: string): Promise<number> {
    const { metrics } = await this.#devtools.send("Performance.getMetrics");
    return metrics.find((metric) => metric.name === name)?.value ?? Number.NaN;
  }
}
