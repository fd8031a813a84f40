import { expect, test } from "vitest";
import { eventsOfWork } from "./work-events.ts";

const background = [{ kind: "command", title: "npm test" }];

/** Returns the turns of the events that a script gets, if another prompt ends in this way while its work is in the background. */
async function turnsAfter(otherEnd: object) {
  const [end, ...later] = [
    { type: "turn_complete", turnId: "mine", background },
    { type: "turn_started", turnId: "other" },
    { ...otherEnd, turnId: "other" },
    { type: "turn_started", turnId: "resumed", startedBy: "agent" },
    { type: "turn_complete", turnId: "resumed" },
  ].map((event, seq) => ({ ...event, seq }));
  const turn = Object.assign([end], { ended: Promise.resolve(end) });
  return Array.fromAsync(eventsOfWork(turn as never, later.values() as never, false), ({ turnId }) => turnId);
}

test.each(["turn_complete", "turn_error"])("a script waits beyond a %s of another prompt that leaves its work pending", async (type) => {
  expect(await turnsAfter({ type, background })).toEqual(["mine", "resumed", "resumed"]);
});

test("work that completes within another prompt has ended", async () => {
  expect(await turnsAfter({ type: "turn_complete" })).toEqual(["mine"]);
});

test.each([
  [{ type: "turn_stopped" }, "was stopped."],
  [{ type: "turn_error", message: "The agent has exited." }, "has failed: The agent has exited."],
])("work that ends with %o of another prompt is no success", async (end, cause) => {
  await expect(turnsAfter(end)).rejects.toThrow(cause);
});
