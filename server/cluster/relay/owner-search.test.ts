import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { outcomeUnknown } from "../../core/request/gateway-error.ts";
import { OwnedElsewhereError, type Peer, Unreachable } from "../../core/util/gateways.ts";
import { MIN_TIMEOUT_MS, OwnerSearch } from "./owner-search.ts";

const peer = (id: string): Peer => ({ id, address: `http://${id}.example` });
const at = (id: string) => Promise.reject(new OwnedElsewhereError("session/1", peer(id)));

function start(takeoverMs = 6000) {
  const listeners: ((id: string) => void)[] = [];
  const search = new OwnerSearch({ onGone: (listener) => listeners.push(listener) }, takeoverMs);
  return { search, declareGone: (id: string) => listeners.map((listener) => listener(id)) };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("gateways that name each other as the owner are asked a few times, and the request fails after the time limit", async () => {
  // Without jitter.
  const random = vi.spyOn(Math, "random").mockReturnValue(0.999);
  onTestFinished(() => random.mockRestore());
  const there = vi.fn(() => at("other"));
  const settled = vi.fn();
  start()
    .search.follow(() => at("first"), there)
    .catch(settled);
  await vi.advanceTimersByTimeAsync(MIN_TIMEOUT_MS - 1);
  expect(settled).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(2);
  expect(settled).toHaveBeenCalledWith(expect.objectContaining({ code: "OWNER_UNAVAILABLE" }));
  expect(there.mock.calls.length).toBeLessThan(20);
});

test.each([6000, 15_000])("a request goes to the next owner as soon as the former one is gone, after %i ms", async (takeoverMs) => {
  const { search, declareGone } = start(takeoverMs);
  let owner = "first";
  const settled = vi.fn();
  const there = async ({ id }: Peer) => (id === "first" ? Promise.reject(new Unreachable()) : id);
  void search.follow(() => at(owner), there).then(settled);
  await vi.advanceTimersByTimeAsync(takeoverMs);
  owner = "second";
  declareGone("first");
  await vi.advanceTimersByTimeAsync(0);
  expect(settled).toHaveBeenCalledWith("second");
});

test("a request waits at least 10 s, and fails before the SDKs give up", () => {
  expect([1000, 600_000].map((takeoverMs) => start(takeoverMs).search.timeoutMs)).toEqual([10_000, 25_000]);
});

test("a request that may have had an effect is not repeated", async () => {
  const there = vi.fn(() => Promise.reject(outcomeUnknown()));
  await expect(start().search.follow(() => at("first"), there)).rejects.toMatchObject({ code: "OUTCOME_UNKNOWN" });
  expect(there).toHaveBeenCalledOnce();
});
