import { expect, test } from "vitest";
import { z } from "zod";
import { createHistoryManager, defineEvent, getEventByName, isEventAllowed, validateEventData } from "../index.ts";

test("data is validated and converted by the schema of a frozen event", () => {
  const Count = defineEvent("count", { schema: z.object({ value: z.coerce.number() }) });
  expect(Object.isFrozen(Count)).toBe(true);
  expect(validateEventData(Count, { value: "7" })).toMatchObject({ isOk: true, value: { value: 7 } });
  expect(validateEventData(Count, { value: "x" })).toMatchObject({ isErr: true, error: expect.stringMatching(/^Event 'count': value: /) });
  expect(validateEventData(defineEvent("any"), 1)).toMatchObject({ value: 1 });
});

test("a list of events allows its names, all with *, and none if it is empty", () => {
  const [ping, any] = [defineEvent("ping"), defineEvent("*")];
  expect([[ping], [any], [], [defineEvent("pong")]].map((events) => isEventAllowed("ping", events))).toEqual([true, true, false, false]);
  expect([getEventByName("ping", [any, ping]), getEventByName("ping", [any])]).toEqual([ping, undefined]);
});

test("a history manager keeps the newest events of each name, and passes on the others", () => {
  const removed: unknown[] = [];
  const history = createHistoryManager({ onCleanup: (_roomId, _name, events) => removed.push(...events.map(({ data }) => data)) });
  for (const [at, event] of ["a", "b", "a", "a"].entries()) {
    history.push("room", event, { roomId: "room", event, from: "ada", data: at, timestamp: at }, 2);
  }
  expect(history.get("room", "a", 1, 5)).toMatchObject([{ data: 2 }]);
  expect(history.getAll("room").map(({ data }) => data)).toEqual([3, 2, 1]);
  expect([history.count("room", "a"), history.getEventNames("room"), removed]).toEqual([2, ["a", "b"], [0]]);
  history.clearRoom("room");
  expect([history.getAll("room"), removed]).toEqual([[], [0, 2, 3, 1]]);
});
