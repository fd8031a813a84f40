import { expect, onTestFinished, test, vi } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { eventually } from "../../../scripts/test/eventually.ts";
import { announcesSteering, type GuidanceDelivery, Steering } from "./steering.ts";

/** Creates a running turn whose agent answers `_session/steering` with `answer`. */
function running(answer: () => Promise<unknown>, delivery: GuidanceDelivery = { isHeld: false, isInjected: true }) {
  const tool = Promise.withResolvers<void>();
  const requests = new AbortController();
  const kept: string[] = [];
  const turn = {
    isCancelled: false,
    get isGuided() {
      return kept.length > 0;
    },
    withdrawn: requests.signal,
    guide: (content: string) => void kept.push(content),
    cancelRequests: () => requests.abort(),
    whileToolRuns: () => tool.promise,
  };
  const prompts = { isPrompted: true, steer: vi.fn((_content: string) => answer()), cancel: vi.fn() };
  const steering = new Steering(prompts);
  for (const content of ["first", "second"]) steering.steer(turn, content, delivery);
  return { turn, kept, prompts, steering, endTool: tool.resolve };
}

const HELD: GuidanceDelivery = { isHeld: true, isInjected: false };
const never = () => new Promise<never>(() => undefined);

test.each([
  [{ steering: { supported: true } }, true],
  [{ steering: { supported: "yes" } }, false],
  [{ steering: null }, false],
  [null, false],
])("an agent with the metadata %j announces steering: %s", (meta, isAnnounced) => {
  expect(announcesSteering({ protocolVersion: 1, _meta: meta })).toBe(isAnnounced);
});

test.each(["injected", "startedNewTurn"])("guidance with the outcome %s cancels nothing", async (outcome) => {
  const { turn, kept, prompts, steering } = running(async () => ({ outcome }));
  await steering.delivered;
  expect(prompts.steer.mock.calls).toEqual([["first"], ["second"]]);
  expect(steering.wasAccepted(turn)).toBe(true);
  expect(prompts.cancel).not.toHaveBeenCalled();
  expect([kept, turn.withdrawn.aborted]).toEqual([[], false]);
});

test.each([
  ["requires a prompt", async () => ({ outcome: "promptRequired" })],
  ["answers without an outcome", async () => null],
  ["fails", () => Promise.reject(new Error("Method not found"))],
  ["does not answer", never],
])("if the agent %s, the guidance becomes the next prompt, in order", async (_, answer) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { kept, prompts, steering } = running(answer);
  await vi.advanceTimersByTimeAsync(60_000);
  await steering.delivered;
  expect(kept).toEqual(["first", "second"]);
  expect(prompts.steer).toHaveBeenCalledOnce();
  expect(prompts.cancel).toHaveBeenCalled();
});

test("a stop does not wait for the agent to accept guidance", async () => {
  const { turn, kept, prompts, steering } = running(never);
  await eventually(() => expect(prompts.steer).toHaveBeenCalled());
  turn.isCancelled = true;
  turn.cancelRequests();
  await steering.delivered;
  expect(kept).toEqual([]);
});

test.each<[string, (held: ReturnType<typeof running>) => unknown]>([
  ["the tool call ends", ({ endTool }) => endTool()],
  ["the prompt ends", ({ steering }) => steering.promptEnded()],
  ["the limit is reached", () => vi.advanceTimersByTimeAsync(2000)],
])("held guidance interrupts the agent when %s", async (_, release) => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const held = running(never, HELD);
  await vi.advanceTimersByTimeAsync(LIMITS.guidanceHold - 1000);
  expect(held.prompts.cancel).not.toHaveBeenCalled();
  await release(held);
  await held.steering.delivered;
  expect(held.kept).toEqual(["first", "second"]);
});

test("held guidance is injected when the tool call ends, and cancels nothing", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { prompts, steering, endTool } = running(async () => ({ outcome: "injected" }), { isHeld: true, isInjected: true });
  await vi.advanceTimersByTimeAsync(LIMITS.guidanceHold - 1000);
  expect(prompts.steer).not.toHaveBeenCalled();
  endTool();
  await steering.delivered;
  expect(prompts.steer.mock.calls).toEqual([["first"], ["second"]]);
  expect(prompts.cancel).not.toHaveBeenCalled();
});

test("a stop discards held guidance", async () => {
  const { turn, kept, steering } = running(never, HELD);
  await Promise.resolve();
  turn.isCancelled = true;
  turn.cancelRequests();
  await steering.delivered;
  expect(kept).toEqual([]);
});
