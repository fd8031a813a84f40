import { expect, test } from "vitest";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { labelsOf, reviewScript, startReviewing, TRUE_CLAIM } from "./testing/test-reviews.ts";

test("a repository has work reviewed and fixed until nothing is found, or the rounds are used up", async () => {
  const api = await startReviewing();
  const review = `if grep -q -e -s slug.sh; then ${reviewScript({})} else ${reviewScript(TRUE_CLAIM)} fi`;
  const [willing, unwilling] = await Promise.all([
    api.open({ review }, { autoReview: { agentType: "reviewer", maxRounds: 2 } }),
    api.open({ review, fix: "date >> notes" }, { autoReview: { agentType: "reviewer", maxRounds: 1 } }),
  ]);
  await expect.poll(() => api.list(willing), PATIENT).toHaveLength(2);
  expect(await api.until(willing)).toMatchObject({ isAutomatic: true, findings: [] });
  await api.until(unwilling);
  // A turn without changes is no new work.
  await api.run(willing, "true");
  const jobs = async () =>
    (await api.call<{ items: { type: string }[] }>("GET", "/jobs")).items.filter(({ type }) => type.startsWith("review."));
  await expect.poll(jobs, PATIENT).toEqual([]);
  expect((await api.list(willing)).map(labelsOf)).toEqual([[], ["1 reproduced fixed"]]);
  expect((await api.list(unwilling)).map(labelsOf)).toEqual([["1 reproduced still_failing"]]);
  expect(await api.events(unwilling, "turn_started")).toHaveLength(2);
});
