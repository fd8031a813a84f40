import { beforeEach, expect, test, vi } from "vitest";
import { IdleWatch } from "./idle-watch.ts";

const MINUTE = 60_000;

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  return () => void vi.useRealTimers();
});

test.each([
  ["no background work", 0, 60, 10],
  ["work that ends", 20, 60, 20.5],
  ["work that exceeds the limit", 1000, 60, 70],
  ["work and a limit of 0", 1000, 0, 10],
])("an agent with %s becomes idle", async (_, workMinutes, limitMinutes, idleMinutes) => {
  const idleAt: number[] = [];
  new IdleWatch({
    idleMs: 10 * MINUTE,
    backgroundMs: limitMinutes * MINUTE,
    hasBackgroundWork: async () => Date.now() < workMinutes * MINUTE,
    onIdle: () => idleAt.push(Date.now() / MINUTE),
  });
  await vi.runAllTimersAsync();
  expect(idleAt).toEqual([idleMinutes]);
});

test("a turn that begins during a check keeps the agent", async () => {
  const onIdle = vi.fn();
  const hasBackgroundWork = async () => {
    watch.stop();
    return false;
  };
  const watch = new IdleWatch({ idleMs: MINUTE, backgroundMs: MINUTE, hasBackgroundWork, onIdle });
  await vi.runAllTimersAsync();
  expect(onIdle).not.toHaveBeenCalled();
});
