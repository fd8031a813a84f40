import { MeasuredPage, startBrowser } from "../browser.ts";
import { ConsoleScenes } from "../console-scenes.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Measures the web console in Chromium: its size, how soon its pages can be used, and the CPU time of frames while an agent writes.
 */

const ROUNDS = 5;
const SIZES = [10_000, 100_000];
const TOKENS_PER_SECOND = 1000;
const SECONDS = 15;

await inTemporaryFolder(async (folder) => {
  const scenes = await ConsoleScenes.start(folder);
  const browser = await startBrowser();
  const figures: Figure[] = [];

  /** Returns the median time until a page can be used, each time in a new browser profile. */
  const opening = async (path: string, selector: string) => {
    const times: number[] = [];
    for (let round = 0; round <= ROUNDS; round++) {
      const page = await MeasuredPage.open(browser);
      const ms = await page.load(scenes.url + path, selector);
      if (round > 0) times.push(ms);
      await page.close();
    }
    return percentile(times, 0.5);
  };

  const histories: [events: number, sessionId: string][] = [];
  for (const events of SIZES) histories.push([events, await scenes.history(events)]);
  const first = await MeasuredPage.open(browser);
  await first.load(`${scenes.url}/`, ".group .row");
  const size = (await first.scriptBytes()) / 1024;
  await first.close();
  figures.push(
    { name: "JavaScript of the first page, compressed", value: size, unit: "KiB", target: { at: "most", value: 80 } },
    {
      name: "first page, until it can be used",
      value: await opening("/", ".group .row"),
      unit: "ms",
      target: { at: "most", value: 1000 },
      note: "from the start of the navigation, without a cache",
    },
  );
  for (const [events, sessionId] of histories) {
    figures.push({
      name: `a session of ${events.toLocaleString("en")} events, until its end is shown`,
      value: await opening(`/s/${sessionId}`, ".turn:last-child.finished"),
      unit: "ms",
      target: { at: "most", value: 1000 },
    });
  }

  const page = await MeasuredPage.open(browser);
  const sessionId = await scenes.createSession();
  await page.load(`${scenes.url}/s/${sessionId}`, ".composer");
  const frames = await page.frames(() => scenes.run(sessionId, { tokens: TOKENS_PER_SECOND * SECONDS, perSecond: TOKENS_PER_SECOND }));
  figures.push(
    { name: "a frame at 1,000 tokens/s, p50", value: percentile(frames, 0.5), unit: "ms", note: `CPU time; ${frames.length} frames` },
    { name: "the longest frame", value: percentile(frames, 1), unit: "ms", target: { at: "most", value: 50 } },
  );
  await browser.close();
  await scenes.end();
  report({ row: "web console", figures });
});
process.exit(0);
