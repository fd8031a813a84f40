import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Page } from "playwright-core";
import type { Session } from "../../../generated/gateway/types.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { MeasuredPage, startBrowser } from "../browser.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/* Measures how soon the web console shows a large diff of a repository, from the click on Changes, each time in a new browser profile. */

const ROUNDS = Number(process.env["BENCH_ROUNDS"] ?? 5);
/** Number of lines of the file. All are replaced, so the diff has twice as many. */
const LINES = 2500;
const GIT_ENV = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" };

const source = (factor: string) =>
  Array.from({ length: LINES }, (_, line) => `export const total${line} = sum(items, "price") * ${factor}; // Line ${line}\n`).join("");

await inTemporaryFolder(async (folder) => {
  const [origin, dataDir] = [join(folder, "origin"), join(folder, "data")];
  mkdirSync(origin);
  writeFileSync(join(origin, "totals.ts"), source("1"));
  const commit = "git init -q -b main && git add . && git -c user.name=Bench -c user.email=bench@example.com commit -qm Begin";
  execFileSync("sh", ["-c", commit], { cwd: origin, env: GIT_ENV });
  const gateway = await startGateway(dataDir, 0, { SANDBOX: "off" });
  const url = `http://127.0.0.1:${gateway.port}`;
  const call = async (path: string, body?: object): Promise<Session> => {
    const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`${url}/api/v1${path}`, body === undefined ? {} : post);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return (await response.json()) as Session;
  };
  const browser = await startBrowser();
  try {
    const { id: repositoryId } = await call("/repositories", { kind: "folder", location: origin });
    const { id } = await call("/sessions", { agentType: "echo", source: { repositoryId } });
    while ((await call(`/sessions/${id}`)).source?.state === "cloning") await delay(25);
    writeFileSync(join(new Layout(dataDir).workspace(id), "totals.ts"), source("quantity"));
    await call(`/sessions/${id}/changes`);

    const rounds: Timing[] = [];
    for (let round = 0; round <= ROUNDS; round++) {
      const measured = await MeasuredPage.open(browser);
      // At this width the pane stays closed until the click.
      await measured.page.setViewportSize({ width: 1080, height: 900 });
      await measured.load(`${url}/s/${id}`, ".scroller");
      const timing = await openChanges(measured.page);
      if (round > 0) rounds.push(timing);
      await measured.close();
    }
    const median = (name: keyof Timing) => ({
      value: percentile(
        rounds.map((timing) => timing[name]),
        0.5,
      ),
      unit: "ms",
    });
    const figures: Figure[] = [
      {
        name: "a diff of 5,000 lines, until it is shown",
        ...median("shown"),
        target: { at: "most", value: 500 },
        note: "from the click, with the checkpoint, without a cache",
      },
      { name: "until it has syntax colours", ...median("coloured") },
    ];
    report({ row: "diff in the console", figures });
  } finally {
    await browser.close();
    gateway.child.kill("SIGTERM");
    await once(gateway.child, "exit");
  }
});
process.exit(0);

/** Times from the click to the end of the first frame with the lines, and with their colours, in ms. */
interface Timing {
  readonly shown: number;
  readonly coloured: number;
}

function openChanges(page: Page): Promise<Timing> {
  return page.locator(".panel-button").evaluate(async (button: HTMLElement) => {
    const began = performance.now();
    const drawn = async (selector: string) => {
      do await new Promise(requestAnimationFrame);
      while (document.querySelector(selector) === null);
      await new Promise((resolve) => setTimeout(resolve));
      return performance.now() - began;
    };
    button.click();
    return { shown: await drawn(".diff-row mark"), coloured: await drawn(".diff-row .hljs-keyword") };
  });
}
