import { expect, test } from "vitest";
import type { Landing, LandingStep } from "#sdk";
import { landingDetail, landingSummary } from "./landing.ts";

const landing = (fields: Partial<Landing>) => ({ state: "landed", repairs: 0, steps: [], ...fields }) as Landing;
const steps = (...kinds: LandingStep["kind"][]) => kinds.map((kind) => ({ at: "", kind, text: `<${kind}>` }));
const tokens = { inputTokens: 1, outputTokens: 1 };

test.each<[Partial<Landing>, string]>([
  [{ steps: steps("passed", "ended") }, "<passed>"],
  [{ state: "testing", steps: steps("passed") }, ""],
  [{ repairs: 1, steps: steps("repair", "flaky", "passed") }, "1 repair: <repair> <flaky>"],
  [{ state: "repairing", repairs: 1, message: "Tests\nfail.", steps: steps("repair") }, "Tests fail."],
  [{ state: "held", repairs: 2, message: "A test is gone.", steps: steps("repair", "held") }, "After 2 repairs: A test is gone."],
])("the detail of %j is %j", (fields, expected) => {
  expect(landingDetail(landing(fields))).toBe(expected);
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
    { state: "stopped" },
  ];
  expect(landingSummary(all.map(landing))).toBe(
    "2 of 7 landed, 1 after repairs. 1 is ready to merge. 2 are held. 1 is in progress. 1 was stopped. Repairs cost 0.25 USD, 0.3 credits.",
  );
  expect(landingSummary([landing({ usage: tokens })])).toBe("1 of 1 landed.");
});
