import { expect, test } from "vitest";
import { storedTokensOf, UsageTotals } from "./usage-totals.ts";

const report = (tokens: number) => ({ inputTokens: 10 * tokens, outputTokens: tokens, cachedInputTokens: 5 * tokens });

test.each([
  ["growing counts are totals", undefined, [1, 2, 5], [1, 1, 3]],
  ["a count that does not grow is that of its prompt", undefined, [2, 2, 2], [2, 2, 2]],
  ["after a decrease, each report is that of its prompt", undefined, [3, 2, 5], [3, 2, 5]],
  ["zeros change nothing", undefined, [2, 0, 3], [2, 0, 1]],
  ["known totals may repeat and start again", "process", [2, 2, 1, 4], [2, 0, 1, 3]],
  ["known reports of one prompt may grow", "prompt", [1, 2], [1, 2]],
] as const)("%s", (_, scope, reported, counted) => {
  const totals = new UsageTotals(() => scope);
  expect(reported.map((tokens) => totals.ofPrompt(report(tokens), true))).toEqual(counted.map(report));
});

test("a cancelled prompt that repeats the totals is free", () => {
  const totals = new UsageTotals(() => undefined);
  totals.ofPrompt(report(2), true);
  expect(totals.ofPrompt(report(2), false)).toEqual(report(0));
});

test.each([
  ["continues the totals", [6, 7], [1, 1]],
  ["counts from zero", [1, 3], [1, 2]],
])("a new process that %s is charged only its own prompts", (_, reported, counted) => {
  const [former, totals] = [new UsageTotals(() => undefined), new UsageTotals(() => undefined)];
  former.ofPrompt(report(5), true);
  totals.continueFrom(storedTokensOf(JSON.parse(JSON.stringify(former.state))) ?? report(0));
  expect(reported.map((tokens) => totals.ofPrompt(report(tokens), true))).toEqual(counted.map(report));
});
