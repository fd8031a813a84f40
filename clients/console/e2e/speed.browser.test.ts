import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MeasuredPage } from "../../../scripts/bench/browser.ts";
import { ConsoleScenes } from "../../../scripts/bench/console-scenes.ts";
import { useBrowser } from "../../testing/browser.ts";

/*
 * Budgets of CPU time. `npm run bench -- console` measures the time that passes. On a busy machine, the same work takes up to
 * twice as much CPU time.
 */

let folder: string;
let scenes: ConsoleScenes;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "diminuendo-console-"));
  scenes = await ConsoleScenes.start(folder);
});

afterAll(async () => {
  await scenes?.end();
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

test("a session of 10,000 events opens within two seconds of CPU time", async () => {
  const sessionId = await scenes.history(10_000);
  const page = await MeasuredPage.open(await useBrowser());
  await page.load(`${scenes.url}/s/${sessionId}`, ".turn:last-child.finished");
  expect(await page.cpuMs()).toBeLessThan(2000);
});

test("while an agent writes 1,000 tokens a second, the page needs less than half of a processor", async () => {
  const sessionId = await scenes.createSession();
  const page = await MeasuredPage.open(await useBrowser());
  await page.load(`${scenes.url}/s/${sessionId}`, ".composer");
  // The browser compiles the code for texts first. On a busy machine, this frame also has the text of a second.
  await scenes.run(sessionId, { tokens: 500, perSecond: 1000 });
  const frames = await page.frames(() => scenes.run(sessionId, { tokens: 5000, perSecond: 1000 }));
  await page.page.locator(".turn.finished").nth(1).waitFor();
  expect(frames.length).toBeGreaterThan(10);
  // A frame that had to wait for a processor draws all the text that arrived meanwhile, so only the benchmark reports the longest.
  expect(frames.reduce((sum, ms) => sum + ms)).toBeLessThan(2500);
});

test("a page that stays open while its session grows does not need more and more memory", async () => {
  const sessionId = await scenes.createSession();
  const page = await MeasuredPage.open(await useBrowser());
  await page.load(`${scenes.url}/s/${sessionId}`, ".composer");
  let calls = 0;
  /** Runs turns with 1,000 events each, until the page shows the last one. */
  const run = async (turns: number) => {
    for (let turn = 0; turn < turns; turn++) await scenes.run(sessionId, { calls: 200 });
    calls += 200 * turns;
    await page.page.getByText(`Test ${calls} fails`).waitFor({ state: "attached" });
  };
  /** Returns the least memory during four turns in MiB. The page drops old turns once there are five, and then needs less. */
  const least = async () => {
    const sizes: number[] = [];
    for (let turn = 0; turn < 4; turn++) {
      await run(1);
      sizes.push((await page.heapBytes()) / 2 ** 20);
    }
    return Math.min(...sizes);
  };
  await run(2);
  const first = await least();
  await run(4);
  // Eight turns more take 10 MiB if they stay.
  expect(await least()).toBeLessThan(first + 5);
});
