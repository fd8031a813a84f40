import { setImmediate as nextTick } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { epochAfterLoss } from "./epoch.ts";
import { type Committed, EventLog } from "./event-log.ts";
import { Log } from "./log.ts";
import { type EventSource, planReplay, Replay } from "./replay.ts";
import { StorageError } from "./storage-error.ts";
import { payloads, textFrame, textFrames } from "./text-frame.ts";
import { SECTION } from "./wal-format.ts";

const LOG_ID = "11111111-1111-4111-8111-111111111111";
const LOG = { epoch: "first", lastSeq: 10 };

test.each([
  ["no cursor", {}, { resume: "live", afterSeq: 10 }],
  ["an epoch without a place", { epoch: "first" }, { resume: "live", afterSeq: 10 }],
  ["a place", { afterSeq: 4 }, { resume: "continued", afterSeq: 4 }],
  ["a place of this epoch", { afterSeq: 4, epoch: "first" }, { resume: "continued", afterSeq: 4 }],
  ["the beginning", { afterSeq: 0 }, { resume: "continued", afterSeq: 0 }],
  ["the end", { afterSeq: 10 }, { resume: "continued", afterSeq: 10 }],
  ["a place past the end", { afterSeq: 11 }, { resume: "reset", afterSeq: 0 }],
  ["a place of another epoch", { afterSeq: 4, epoch: "second" }, { resume: "reset", afterSeq: 0 }],
  ["the beginning of another epoch", { afterSeq: 0, epoch: "second" }, { resume: "reset", afterSeq: 0 }],
])("planReplay: %s", (_name, cursor, expected) => {
  expect(planReplay(cursor, LOG)).toEqual(expected);
});

function append(log: Log, text: string): void {
  log.appendJson(JSON.stringify({ seq: log.lastSeq + 1, text }));
}

/** A log in memory with delays of commits and reads chosen by the property test. */
function slowLog(scheduler: fc.Scheduler) {
  const stored: string[] = [];
  const listeners = new Set<Replay>();
  const log = new EventLog({
    target: {
      async commit(drafts) {
        await scheduler.schedule(Promise.resolve(), "commit");
        return drafts.map(({ texts }) => {
          stored.push(...texts);
          return Buffer.concat(texts.map(textFrame));
        });
      },
    },
    publish: (committed) => {
      for (const run of committed) for (const listener of listeners) listener.deliver(run);
    },
    onStall: () => undefined,
    now: () => 0,
  });
  const source: EventSource = {
    applyWal: () => scheduler.schedule(Promise.resolve(), "settle"),
    async events({ afterSeq, untilSeq }) {
      await scheduler.schedule(Promise.resolve(), "read");
      const page = stored.slice(afterSeq, Math.min(untilSeq, afterSeq + 3));
      return { frames: Buffer.concat(page.map(textFrame)), count: page.length, lastSeq: afterSeq + page.length };
    },
  };
  return { session: new Log(log, SECTION.events, "acme", LOG_ID, 0), listeners, source };
}

interface View {
  from: number;
  seen: number[];
  syncedAt: number | null;
  replay: Replay;
  joined: Promise<void>;
}

async function join(
  session: Log,
  source: EventSource,
  listeners: Set<Replay>,
  scheduler: fc.Scheduler,
  afterSeq: number | undefined,
): Promise<View> {
  const plan = planReplay(afterSeq === undefined ? {} : { afterSeq }, { epoch: "first", lastSeq: session.lastSeq });
  const until = session.lastSeq;
  const view: View = { from: plan.afterSeq, seen: [], syncedAt: null, replay: undefined as never, joined: Promise.resolve() };
  view.replay = new Replay(
    source,
    {
      write: (frames) => view.seen.push(...[...payloads(frames)].map((json) => (JSON.parse(json) as { seq: number }).seq)),
      drained: () => scheduler.schedule(Promise.resolve(), "drain"),
      synced: (seq) => (view.syncedAt = seq),
    },
    session,
    plan.afterSeq,
  );
  listeners.add(view.replay);
  view.joined = session.whenCommitted(until).then(() => view.replay.run(until));
  return view;
}

test("for any timing of joins, disconnects and commits, every subscriber gets consecutive events without duplicates", async () => {
  const action = fc.oneof(
    fc.record({ do: fc.constant("append" as const), count: fc.integer({ min: 1, max: 7 }) }),
    fc.record({ do: fc.constant("join" as const), afterSeq: fc.option(fc.nat({ max: 60 }), { nil: undefined }) }),
    fc.record({ do: fc.constant("drop" as const), which: fc.nat() }),
    fc.record({ do: fc.constant("wait" as const), steps: fc.integer({ min: 1, max: 5 }) }),
  );
  await fc.assert(
    fc.property(fc.scheduler(), fc.array(action, { minLength: 1, maxLength: 40 }), async (scheduler, actions) => {
      const { session, listeners, source } = slowLog(scheduler);
      const views: View[] = [];
      const dropped = new Set<View>();
      for (const step of actions) {
        if (step.do === "append") {
          for (let count = 0; count < step.count; count++) append(session, "x");
          await new Promise((resolve) => setImmediate(resolve));
        } else if (step.do === "join") {
          views.push(await join(session, source, listeners, scheduler, step.afterSeq));
        } else if (step.do === "drop") {
          const view = views[step.which % Math.max(views.length, 1)];
          if (view !== undefined) {
            view.replay.cancel();
            listeners.delete(view.replay);
            dropped.add(view);
          }
        } else {
          for (let count = 0; count < step.steps && scheduler.count() > 0; count++) await scheduler.waitOne();
        }
      }
      const all = Promise.all([session.whenCommitted(session.lastSeq), ...views.map(({ joined }) => joined)]);
      let done = false;
      void all.then(() => (done = true));
      while (!done) {
        if (scheduler.count() > 0) await scheduler.waitOne();
        else await new Promise((resolve) => setImmediate(resolve));
      }
      for (const view of views) {
        const expected = view.seen.map((_, index) => view.from + index + 1);
        expect(view.seen).toEqual(expected);
        if (dropped.has(view)) continue;
        expect(view.from + view.seen.length).toBe(session.lastSeq);
        expect(view.syncedAt).not.toBeNull();
      }
    }),
    { numRuns: 300 },
  );
});

test("a replay whose buffer overflows continues from the log without missing an event", async () => {
  const big = "x".repeat(300_000);
  const stored: string[] = [];
  const replays: Replay[] = [];
  const log = new EventLog({
    target: {
      async commit(drafts) {
        return drafts.map(({ texts }) => {
          stored.push(...texts);
          return Buffer.concat(texts.map(textFrame));
        });
      },
    },
    publish: (committed) => {
      for (const run of committed) for (const replay of replays) replay.deliver(run);
    },
    onStall: () => undefined,
    now: () => 0,
  });
  const session = new Log(log, SECTION.events, "acme", LOG_ID, 0);
  for (let count = 0; count < 5; count++) append(session, "x");
  await session.whenCommitted(5);
  const seen: number[] = [];
  let reads = 0;
  const replay = new Replay(
    {
      applyWal: async () => undefined,
      async events({ afterSeq, untilSeq }) {
        // While the first page is read, more is committed than the buffer can hold.
        if (reads++ === 0) {
          for (let count = 0; count < 30; count++) append(session, big);
          await session.whenCommitted(session.lastSeq);
        }
        const page = stored.slice(afterSeq, untilSeq);
        return { frames: Buffer.concat(page.map(textFrame)), count: page.length, lastSeq: untilSeq };
      },
    },
    {
      write: (frames) => seen.push(...[...payloads(frames)].map((json) => (JSON.parse(json) as { seq: number }).seq)),
      drained: async () => undefined,
      synced: () => undefined,
    },
    session,
    0,
  );
  replays.push(replay);
  await replay.run(5);
  expect(reads).toBe(2);
  append(session, "live");
  await session.whenCommitted(36);
  expect(seen).toEqual(Array.from({ length: 36 }, (_, index) => index + 1));
});

test("after a loss, a cursor continues with the new epoch, or without one up to the last event that was kept", () => {
  const previous = epochAfterLoss("first", 120);
  const log = { epoch: epochAfterLoss(previous, 110), lastSeq: 200 };
  const cursors = [{ afterSeq: 110 }, { afterSeq: 111 }, { afterSeq: 200, epoch: log.epoch }, { afterSeq: 201, epoch: log.epoch }];
  expect(cursors.map((cursor) => planReplay(cursor, log).resume)).toEqual(["continued", "reset", "continued", "reset"]);
  expect(planReplay({ afterSeq: 1, epoch: previous }, log).resume).toBe("reset");
  expect(epochAfterLoss(log.epoch, 110)).not.toBe(log.epoch);
});

/** Events whose text is their number, padded so that all frames together have a size. */
function run(firstSeq: number, lastSeq: number, bytes = 0): Committed {
  const texts = Array.from({ length: lastSeq - firstSeq + 1 }, (_, index) => String(firstSeq + index));
  return { logId: LOG_ID, firstSeq, lastSeq, frames: textFrames(texts.map((text) => text.padEnd(bytes / texts.length - 10))) };
}

/** A replay from a source with pages of two events. `story` has what it has asked of the source and written to the client. */
function stage(afterSeq: number, changes: Partial<EventSource> = {}, drained: () => Promise<void> = async () => undefined) {
  const story: string[] = [];
  const log = { id: LOG_ID, committedSeq: 0 };
  const source: EventSource = {
    applyWal: async ({ logId }) => void story.push(logId === LOG_ID ? "apply" : "apply another"),
    async events({ afterSeq, untilSeq }) {
      const { frames, lastSeq } = run(afterSeq + 1, Math.min(afterSeq + 2, untilSeq));
      story.push("read");
      // Pages may be views of a larger buffer.
      return { frames: Buffer.concat([Buffer.alloc(3), frames, Buffer.alloc(3)]).subarray(3, -3), count: lastSeq - afterSeq, lastSeq };
    },
    ...changes,
  };
  const write = (frames: Buffer, lastSeq: number) => void story.push(`${[...payloads(frames)].map(Number).join()} to ${lastSeq}`);
  const replay = new Replay(source, { write, drained, synced: (seq) => void story.push(`synced ${seq}`) }, log, afterSeq);
  return { replay, story, log };
}

test("a replay writes the missed events, the buffered ones that are new, synced, and then live ones", async () => {
  const { replay, story } = stage(1);
  for (const committed of [run(2, 3), run(4, 4), run(4, 6)]) replay.deliver(committed);
  await replay.run(4);
  for (const committed of [run(6, 6), run(7, 8)]) replay.deliver(committed);
  expect(story).toEqual(["apply", "read", "2,3 to 3", "read", "4 to 4", "5,6 to 6", "synced 6", "7,8 to 8"]);
});

test("a client that has missed nothing is synced without reading the log", async () => {
  const { replay, story } = stage(4);
  await replay.run(4);
  expect(story).toEqual(["synced 4"]);
});

test("the next page is read when the client has taken the last one, and not after it has left", async () => {
  let taken = Promise.withResolvers<void>();
  const { replay, story } = stage(0, {}, () => {
    taken = Promise.withResolvers();
    return taken.promise;
  });
  const running = replay.run(6);
  await nextTick();
  expect(story.splice(0)).toEqual(["apply", "read", "1,2 to 2"]);
  taken.resolve();
  await nextTick();
  expect(story.splice(0)).toEqual(["read", "3,4 to 4"]);
  replay.cancel();
  replay.deliver(run(5, 7));
  taken.resolve();
  await running;
  expect(story).toEqual([]);
});

test.each([
  ["succeeds", async () => ({ ...run(1, 2), count: 2 })],
  ["fails", () => Promise.reject(new Error("Deleted."))],
])("a replay that is cancelled during a read that %s ends silently", async (_name, read) => {
  const { replay, story } = stage(0, {
    events() {
      replay.cancel();
      return read();
    },
  });
  await replay.run(2);
  expect(story).toEqual(["apply"]);
});

test("events that were removed are passed over, and a log that ends too early is an error", async () => {
  const endingAt = (lastSeq: number) => stage(2, { events: async () => ({ frames: new Uint8Array(), count: 0, lastSeq }) });
  const removed = endingAt(5);
  await removed.replay.run(5);
  expect(removed.story).toEqual(["apply", "synced 5"]);
  const short = endingAt(2);
  await expect(short.replay.run(5)).rejects.toThrow("ends at 2, before 5");
  expect(short.story).toEqual(["apply"]);
});

test("a replay waits while the disk is full, and fails for any other error", async () => {
  const failingOnce = (error: Error) => {
    const errors = [error];
    return stage(0, { applyWal: () => (errors.length > 0 ? Promise.reject(errors.pop()) : Promise.resolve()) });
  };
  for (const error of [new StorageError("corrupt", "No."), new Error("No.")]) {
    await expect(failingOnce(error).replay.run(1)).rejects.toBe(error);
  }
  const { replay, story } = failingOnce(new StorageError("full", "No space."));
  await replay.run(1);
  expect(story).toEqual(["read", "1 to 1", "synced 1"]);
});

test.each([
  [0, ["1 to 1", "2 to 2", "synced 2"]],
  [1, ["apply", "read", "1,2 to 2", "synced 2"]],
])("4 MiB of live events are buffered, and more are read from the log: %i beyond", async (excess, expected) => {
  const { replay, story, log } = stage(0);
  replay.deliver(run(1, 1, 2 * 2 ** 20));
  replay.deliver(run(2, 2, 2 * 2 ** 20 + excess));
  log.committedSeq = 2;
  await replay.run(0);
  expect(story).toEqual(expected);
});

test("after an overflow, live events are buffered again", async () => {
  const { replay, story, log } = stage(0, {
    async applyWal() {
      log.committedSeq = 2;
      replay.deliver(run(2, 2));
    },
  });
  replay.deliver(run(1, 1, 4 * 2 ** 20 + 1));
  log.committedSeq = 1;
  await replay.run(0);
  expect(story).toEqual(["read", "1 to 1", "2 to 2", "synced 2"]);
});
