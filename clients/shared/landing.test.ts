import { expect, test } from "vitest";
import type { Landing, LandingQueue, LandingStep } from "#sdk";
import { isBehindHold, landingDetail, landingPlace, landingStep, landingSummary, remainingTests } from "./landing.ts";

const landing = (fields: Partial<Landing>) => ({ state: "landed", repairs: 0, steps: [], ...fields }) as Landing;
const steps = (...kinds: LandingStep["kind"][]) => kinds.map((kind) => ({ at: "", kind, text: `<${kind}>` }));
const placed = (fields: Partial<LandingQueue>) => ({ queue: { ahead: 0, testedWith: [], waitsFor: [], ...fields } });
const tokens = { inputTokens: 1, outputTokens: 1 };

test.each<[Partial<Landing>, string]>([
  [{ steps: steps("passed", "ended") }, "<passed>"],
  [{ state: "testing", steps: steps("passed") }, ""],
  [{ repairs: 1, steps: steps("repair", "flaky", "passed") }, "1 repair: <repair> <flaky>"],
  [{ state: "repairing", repairs: 1, message: "Tests\nfail.", steps: steps("repair") }, "Tests fail."],
  [{ state: "held", repairs: 2, message: "A test is gone.", steps: steps("repair", "held") }, "After 2 repairs: A test is gone."],
  [{ steps: steps("passed"), newTests: { failWithoutChange: true, failures: 3 } }, "3 new tests fail without it."],
  [{ newTests: { failWithoutChange: false }, isUnread: true }, "Its new tests also pass without it. Nobody has read it."],
  [{ findings: [{ effect: "fixed" }, { effect: "listed" }] as never }, "1 finding fixed. 1 finding is unchecked."],
  [{ state: "held", isUnread: true, message: "In the way: a.txt" }, "Nobody has read it. In the way: a.txt"],
  [{ state: "working", isUnread: true, isTaskDue: true }, ""],
])("the detail of %j is %j", (fields, expected) => {
  expect(landingDetail(landing(fields))).toBe(expected);
});

test.each<[Partial<Landing>, string]>([
  [{}, ""],
  [placed({}), ""],
  [placed({ batchSize: 1 }), ""],
  [placed({ batchSize: 3, testedWith: ["a", "b"] }), "It is tested together with a and b."],
  [placed({ batchSize: 3, testedWith: ["unknown"] }), "It is tested together with 2 other landings."],
  [placed({ batchSize: 6, testedWith: ["a", "b", "c", "d"] }), "It is tested together with a, b, c and 2 other landings."],
  [{ ...placed({ batchSize: 2, testedWith: ["a"] }), state: "merging" }, "It is merged together with a."],
  [placed({ ahead: 2, waitsFor: ["a"] }), "It is behind a and 1 other landing."],
  [{ retryAt: "2026-03-12T23:21:00Z", updatedAt: "2026-03-12T23:11:00Z" }, "It tries again at 00:21 at the latest."],
])("the place of %j is %j", (fields, expected) => {
  expect(landingPlace(landing(fields), (id) => (id === "unknown" ? undefined : id), "Europe/Berlin").join("")).toBe(expected);
});

test.each([
  [[], ""],
  [[-1], "The test run takes longer than the last time."],
  [[59], "The test run ends in less than a minute."],
  [[60], "The test run ends in about 1 minute."],
  [[-1, 590], "The test run ends in about 10 minutes."],
])("test runs that end in %j seconds are worded as %j", (seconds, expected) => {
  const running = seconds.map((each) => landing(placed({ testsEndAt: new Date(each * 1000).toISOString() })));
  expect(remainingTests([landing(placed({})), ...running], 0)).toBe(expected);
});

test("the summary counts each outcome, and adds up the costs by unit", () => {
  const cost = { amount: "0.25", currency: "USD" };
  const all: Partial<Landing>[] = [
    {},
    { repairs: 2, usage: { ...tokens, credits: "0.1", cost } },
    { state: "held", repairs: 1, usage: { ...tokens, credits: "0.2" } },
    { state: "held", repairs: 1, usage: { ...tokens, cost } },
    { state: "ready" },
    { state: "merging" },
    { state: "waiting" },
    { state: "stopped" },
  ];
  expect(landingSummary(all.map(landing))).toBe(
    "2 of 8 landed, 1 after repairs. 1 is ready to merge. 2 are held. 1 is waiting. 1 is in progress. 1 was stopped. Repairs cost 0.25 USD, 0.3 credits.",
  );
  expect(landingSummary([landing({ usage: tokens })])).toBe("1 of 1 landed.");
});

test("the summary of a job names unread work, the total cost, and the tasks behind a held one", () => {
  const waiting = (sessionId: string, ...after: string[]) => ({ sessionId, state: "waiting", reason: "other_tasks", after }) as const;
  const all: Partial<Landing>[] = [
    { sessionId: "a", isApprovedInAdvance: true, isUnread: true, usage: { ...tokens, credits: "2" } },
    { sessionId: "b", state: "held" },
    { sessionId: "c", state: "working" },
    waiting("d", "c", "b"),
    waiting("e", "d"),
    waiting("f", "a", "c"),
  ];
  expect(landingSummary(all.map(landing))).toBe(
    "1 of 6 landed, 1 unread. 1 is held. 2 wait behind a held task. 1 is waiting. 1 is in progress. Total cost: 2 credits.",
  );
});

test("a landing that stalls until a person acts is not in progress, and one behind it still waits", () => {
  const stalled = (["working", "repairing", "reviewing", "checking", "waiting"] as const).map((state) =>
    landing({ state, needsPerson: true }),
  );
  const all = [...stalled, landing({ state: "working" })];
  expect(all.map(landingStep)).toEqual(["needs you", "needs you", "needs you", "needs you", "waiting", "working"]);
  expect(landingSummary(all)).toBe("0 of 6 landed. 4 need you. 1 is waiting. 1 is in progress.");
});

test("looking for a hold reads each task once, even if each one is after all earlier ones", () => {
  const ids = Array.from({ length: 16 }, (_, index) => `task ${index}`);
  let reads = 0;
  const all = ids.map((sessionId, index) =>
    Object.defineProperty(landing({ sessionId, state: "waiting", reason: "other_tasks" }), "after", {
      get() {
        reads++;
        return ids.slice(0, index);
      },
    }),
  );
  expect(isBehindHold(all.at(-1) as Landing, all)).toBe(false);
  expect(reads).toBe(ids.length);
});
