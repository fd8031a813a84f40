import { setImmediate as nextTick } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { EventLog } from "./event-log.ts";
import { Log } from "./log.ts";
import { StorageError } from "./storage-error.ts";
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
  for (const publishMs of [2, 10]) expect(await commitsOfBurst({ publishMs })).toEqual([1, 99]);
});

test("a burst that continues is gathered for at most 2 ms", async () => {
  expect(await commitsOfBurst({ publishMs: 10, tickMs: 1 / 16 })).toEqual([1, 32, 32, 32, 3]);
});

class TurnLog extends Log {
  turn(text: string, hasEvents = false): Promise<void> {
    return this.record(SECTION.turn, text, hasEvents);
  }

  answer(text: string): void {
    this.attach(SECTION.answer, text);
  }
}

/** Two logs on a target whose commits the test ends. The log `a` has 5 events already. */
function stage({ isRemote = false } = {}) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const commits: string[][] = [];
  const published: string[] = [];
  const stalls: unknown[][] = [];
  let ending = Promise.withResolvers<void>();
  const events = new EventLog({
    target: {
      isRemote,
      checkRoom: () => Promise.reject(new StorageError("full", "No room.")),
      async commit(drafts) {
        commits.push(drafts.map(({ logId, firstSeq, texts }) => `${logId} ${firstSeq} ${texts.join("")}`));
        ending = Promise.withResolvers();
        await ending.promise;
        return drafts.map(({ texts }) => Buffer.from(texts.join("")));
      },
    },
    publish: (runs) =>
      void published.push(...runs.map(({ logId, firstSeq, lastSeq, frames }) => `${logId} ${firstSeq}-${lastSeq} ${frames}`)),
    onStall: (...stall) => void stalls.push(stall),
    now: () => 7,
  });
  const [a, b] = [new TurnLog(events, SECTION.events, "acme", "a", 5), new TurnLog(events, SECTION.events, "acme", "b", 0)];
  const succeed = () => {
    ending.resolve();
    return ticks();
  };
  const fail = () => {
    ending.reject(new StorageError("full", "No space."));
    return ticks();
  };
  const retry = () => {
    vi.advanceTimersByTime(500);
    return ticks();
  };
  return { events, a, b, commits, published, stalls, succeed, fail, retry };
}

async function ticks(): Promise<void> {
  for (let tick = 0; tick < 3; tick++) await nextTick();
}

/** Returns a function that tells what has become of each promise: `waits`, `done`, or the failure. */
function watch(...promises: Promise<unknown>[]): () => string[] {
  const states = promises.map(() => "waits");
  for (const [index, promise] of promises.entries()) {
    promise.then(
      () => states.splice(index, 1, "done"),
      (error: StorageError) => states.splice(index, 1, error.failure),
    );
  }
  return () => states;
}

test("the sections of a tick are one commit, and only its events are published, each log with its own frames", async () => {
  const { a, b, commits, published, stalls, succeed } = stage();
  a.appendJson("x");
  a.answer("answer");
  b.appendJson("y");
  a.appendJson("z");
  const states = watch(b.turn("turn"), a.whenCommitted(5), a.whenPersisted(5), a.whenCommitted(6), a.whenPersisted());
  await ticks();
  expect(commits).toEqual([["b 0 turn", "a 6 xz", "b 1 y", "a 0 answer"]]);
  expect(states()).toEqual(["waits", "done", "done", "waits", "waits"]);
  expect([a.lastSeq, a.committedSeq, a.now(), published]).toEqual([7, 5, 7, []]);
  await succeed();
  expect(published).toEqual(["a 6-7 xz", "b 1-1 y"]);
  expect(states()).toEqual(Array(5).fill("done"));
  expect([a.committedSeq, b.committedSeq, commits.length, stalls]).toEqual([7, 1, 1, []]);
});

test("commits do not overlap, and each waiter is told by the commit that has its event", async () => {
  const { events, a, commits, succeed } = stage();
  a.appendJson("x");
  await ticks();
  const flushing = events.flush();
  a.appendJson("y");
  const states = watch(a.whenCommitted(6), a.whenPersisted(6), a.whenCommitted(7), a.whenPersisted(), flushing);
  await ticks();
  expect(commits).toHaveLength(1);
  await succeed();
  expect(commits).toEqual([["a 6 x"], ["a 7 y"]]);
  expect(states()).toEqual(["done", "done", "waits", "waits", "waits"]);
  await succeed();
  expect(states()).toEqual(Array(5).fill("done"));
});

test.each(["turn", "answer"] as const)("a section without events is committed, and flush waits for it: %s", async (kind) => {
  const { events, a, commits, succeed } = stage();
  void a[kind]("alone");
  const states = watch(events.flush());
  await ticks();
  expect([commits, states()]).toEqual([[["a 0 alone"]], ["waits"]]);
  await succeed();
  expect(states()).toEqual(["done"]);
});

test("a failed commit without events is rejected, stalls nothing, and is not repeated", async () => {
  const { events, a, commits, stalls, fail, retry } = stage();
  const states = watch(a.turn("turn"));
  await ticks();
  await fail();
  await retry();
  expect([states(), events.stalled, stalls, commits.length]).toEqual([["full"], false, [], 1]);
});

test("events of a failed commit are repeated with later ones in order, and the log is stalled until then", async () => {
  const { events, a, b, commits, published, stalls, succeed, fail, retry } = stage();
  a.appendJson("x");
  a.answer("first");
  const states = watch(a.turn("started", true), b.turn("queued"), a.whenPersisted(), a.whenCommitted(6));
  await ticks();
  await fail();
  expect(states()).toEqual(["waits", "full", "delayed", "waits"]);
  expect([events.stalled, stalls]).toEqual([true, [[true, "No space.", ["a"]]]]);
  expect(() => b.assertNotStalled()).toThrow(expect.objectContaining({ failure: "full" }));
  await expect(a.whenPersisted()).rejects.toMatchObject({ failure: "delayed" });
  await a.whenPersisted(5);
  b.appendJson("y");
  a.appendJson("z");
  b.answer("second");
  const later = watch(b.turn("later", true));
  await ticks();
  expect(commits).toHaveLength(1);
  await retry();
  await fail();
  await retry();
  expect(commits.slice(1)).toEqual(Array(2).fill(["a 0 started", "b 0 later", "a 6 xz", "b 1 y", "a 0 first", "b 0 second"]));
  expect(published).toEqual([]);
  await succeed();
  expect(published).toEqual(["a 6-7 xz", "b 1-1 y"]);
  expect([...states(), ...later()]).toEqual(["done", "full", "delayed", "done", "done"]);
  expect([events.stalled, stalls.slice(1)]).toEqual([false, [[false, "", []]]]);
  b.assertNotStalled();
});

test("a turn is answered before its events are published, whatever else is in its commit", async () => {
  const { a, b, published, succeed } = stage();
  const answered = a.turn("started", true).then(() => published.length);
  void b.turn("queued");
  a.appendJson("x");
  await ticks();
  await succeed();
  expect([await answered, published.length]).toEqual([0, 1]);
});

test("a closed log takes nothing more, and waits for its events and its last section", async () => {
  const { a, b, succeed } = stage();
  a.appendJson("x");
  void b.turn("turn");
  const states = watch(a.close(), b.close());
  for (const change of [() => a.appendJson("y"), () => a.turn("more"), () => a.answer("more"), () => a.assertNotStalled()]) {
    expect(change).toThrow(expect.objectContaining({ failure: "failed" }));
  }
  await ticks();
  expect([a.lastSeq, states()]).toEqual([6, ["waits", "waits"]]);
  await succeed();
  expect(states()).toEqual(["done", "done"]);
});

test.each(["resolve", "reject"] as const)("on a remote target, deferred events wait for those that follow: %s", async (settle) => {
  const { a, commits } = stage({ isRemote: true });
  const work = Promise.withResolvers<void>();
  a.appendJson("x");
  a.deferCommit(work.promise);
  await ticks();
  expect(commits).toEqual([]);
  a.appendJson("y");
  work[settle](undefined);
  await ticks();
  expect(commits).toEqual([["a 6 xy"]]);
  await expect(a.checkRoom()).rejects.toThrow("No room.");
});

test("a deferral concerns only the events that are waiting, and ends with their commit", async () => {
  const { a, b, commits, succeed } = stage({ isRemote: true });
  const never = new Promise(() => undefined);
  a.deferCommit(never);
  b.appendJson("x");
  await ticks();
  await succeed();
  a.appendJson("y");
  a.deferCommit(never);
  void b.turn("turn");
  await ticks();
  await succeed();
  a.appendJson("z");
  await ticks();
  expect(commits).toEqual([["b 1 x"], ["b 0 turn", "a 6 y"], ["a 7 z"]]);
});

test("a local target defers nothing, and is not asked for room", async () => {
  const { a, commits } = stage();
  a.appendJson("x");
  a.deferCommit(new Promise(() => undefined));
  await ticks();
  expect([commits, a.checkRoom()]).toEqual([[["a 6 x"]], undefined]);
});
