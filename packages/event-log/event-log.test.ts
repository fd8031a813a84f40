import { setImmediate as nextTick } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { EventLog } from "./event-log.ts";
import { Log } from "./log.ts";
import { SECTION } from "./wal-format.ts";

/** Appends an event in each of 100 ticks, to a target that commits at once. Returns the number of events in each commit. */
async function commitsOfBurst({ publishMs = 0, tickMs = 0 }) {
  let time = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => time);
  onTestFinished(() => clock.mockRestore());
  const sizes: number[] = [];
  const events = new EventLog({
    target: { commit: async (drafts) => drafts.map(() => Buffer.alloc(0)) },
    publish: (committed) => {
      sizes.push(...committed.map(({ firstSeq, lastSeq }) => lastSeq - firstSeq + 1));
      time += publishMs;
    },
    onStall: () => undefined,
    now: Date.now,
  });
  const log = new Log(events, SECTION.events, "acme", "one", 0);
  while (log.lastSeq < 100) {
    log.appendJson("{}");
    time += tickMs;
    await nextTick();
  }
  await events.flush();
  return sizes;
}

test("each tick has its own commit while publishing is cheap", async () => {
  expect(await commitsOfBurst({ publishMs: 1 })).toHaveLength(100);
});

test("after an expensive commit, a burst is committed as a whole as soon as it ends", async () => {
  expect(await commitsOfBurst({ publishMs: 10 })).toEqual([1, 99]);
});

test("a burst that continues is gathered for at most 2 ms", async () => {
  expect(await commitsOfBurst({ publishMs: 10, tickMs: 1 / 16 })).toEqual([1, 32, 32, 32, 3]);
});
