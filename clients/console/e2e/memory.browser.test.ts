import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { MeasuredPage } from "../../../scripts/bench/browser.ts";
import { ConsoleScenes } from "../../../scripts/bench/console-scenes.ts";
import { useBrowser } from "../../testing/browser.ts";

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
