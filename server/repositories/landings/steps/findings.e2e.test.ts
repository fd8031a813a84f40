import { expect, test } from "vitest";
import { sh } from "../../deliveries/testing/test-review.ts";
import { labelsOf } from "../../reviews/testing/test-reviews.ts";
import { entriesOf } from "../testing/gates.ts";
import { answer, effectsOf, startReviewedLanding } from "../testing/reviewed-landings.ts";
import { TEST_COMMAND } from "../testing/test-landings.ts";

const ADD_TAX = "echo 'tax() { echo 1; }' > lib/tax.sh";
const CLAIMS = { "Wrong.": '[ "$(tax)" = 2 ]', "Unclear.": null, "Untrue.": '[ "$(fee)" = 5 ]' };

test("a landing waits for a review without blocking others, and an approval dismisses only the findings that block", async () => {
  const { folder, gates, reviews, ...api } = await startReviewedLanding();
  const [id, other] = [await api.work(ADD_TAX), await api.work("echo One >> notes.txt")];
  api.reviewWith(answer(CLAIMS));
  gates.close("review");
  await api.review(id);
  await api.land(id);
  await api.until(id, ["reviewing"]);
  await api.land(other, { commitMessage: "Other" });
  expect(await api.until(other)).toMatchObject({ state: "landed" });
  await gates.reached("review");
  gates.open("review");

  const held = await api.until(id);
  expect(held).toMatchObject({ state: "held", repairs: 1, message: expect.stringContaining("lib/fee.sh: Wrong.") });
  expect(effectsOf(held)).toEqual(["Wrong. blocking", "Unclear. listed"]);
  expect((await api.events(id, "turn_started")).at(-1)).toMatchObject({ text: expect.stringContaining(CLAIMS["Wrong."]) });
  expect(await entriesOf(folder)).toEqual(["Other"]);

  expect(await api.approve(id, { tree: "0".repeat(40) })).toMatchObject({ code: "CONFLICT" });
  expect(labelsOf(await reviews.until(id))[0]).toBe("1 reproduced open");

  await api.approve(id);
  const landed = await api.until(id);
  expect([landed.state, ...effectsOf(landed)]).toEqual(["landed", "Unclear. listed"]);
  expect(labelsOf(await reviews.until(id))).toEqual(["1 reproduced dismissed", "2 unchecked open", "3 not_reproduced open"]);
});

test("the stored test of a finding decides, whatever the work has at its path", async () => {
  const { folder, reviews, ...api } = await startReviewedLanding();
  const id = await api.work(ADD_TAX);
  api.reviewWith(answer({ "Wrong.": CLAIMS["Wrong."] }));
  await api.review(id);
  await reviews.until(id);
  await reviews.run(id, "echo true > tests/claim-0.sh");
  await api.land(id, { maxRounds: 0 });
  expect(effectsOf(await api.until(id))).toEqual(["Wrong. blocking"]);
  await api.stop(id);

  await reviews.run(id, "sed -i s/1/2/ lib/tax.sh");
  await api.land(id, { maxRounds: 0 });
  const landed = await api.until(id);
  expect([landed.state, ...effectsOf(landed)]).toEqual(["landed", "Wrong. fixed"]);
  expect(await sh(folder, "cat lib/tax.sh")).toContain("echo 2");
});

test("a review that begins during the tests still keeps its fault out of the base", async () => {
  const { folder, gates, ...api } = await startReviewedLanding((gate) => ({ testCommand: `${gate}; ${TEST_COMMAND}` }));
  const id = await api.work(ADD_TAX);
  api.reviewWith(answer({ "Wrong.": CLAIMS["Wrong."] }));
  gates.close("test");
  await api.land(id, { maxRounds: 0 });
  await gates.reached("test");
  await api.review(id);
  gates.open("test");
  expect(effectsOf(await api.until(id))).toEqual(["Wrong. blocking"]);
  expect(await entriesOf(folder)).toEqual([]);
});
