import { expect, onTestFinished, test, vi } from "vitest";
import { SyncTimer } from "./data-sync.ts";
import { epochAfterLoss } from "./epoch.ts";
import { planReplay } from "./replay.ts";
import { decodeBatches, encodeBatch, SECTION } from "./wal-format.ts";

test("continuous writes are synced within a second, and no timer remains", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const sync = vi.fn();
  const timer = new SyncTimer(sync);
  for (let write = 0; write < 9; write++) {
    timer.start();
    vi.advanceTimersByTime(100);
  }
  expect(sync).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(1000);
  expect([sync.mock.calls.length, vi.getTimerCount()]).toEqual([2, 0]);
});

test("a cursor without an epoch continues only up to the first loss", () => {
  const log = { epoch: epochAfterLoss(epochAfterLoss("first", 5), 9), lastSeq: 20 };
  expect([5, 6].map((afterSeq) => planReplay({ afterSeq }, log).resume)).toEqual(["continued", "reset"]);
});

test("a batch that has not reached the disk ends the log", () => {
  const { bytes } = encodeBatch([{ kind: SECTION.events, tenantId: "acme", logId: crypto.randomUUID(), firstSeq: 1, texts: ["{}"] }]);
  expect(decodeBatches(Buffer.concat([bytes, Buffer.alloc(64), bytes]))).toMatchObject({ bytes: bytes.length, damaged: true });
});

test("a cancelled sync does not run, and the next write starts another", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const sync = vi.fn();
  const timer = new SyncTimer(sync);
  timer.start();
  timer.cancel();
  vi.advanceTimersByTime(1000);
  expect(sync).not.toHaveBeenCalled();
  timer.start();
  vi.advanceTimersByTime(1000);
  expect(sync).toHaveBeenCalledTimes(1);
});
