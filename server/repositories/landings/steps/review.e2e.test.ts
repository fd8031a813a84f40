import { expect, test, vi } from "vitest";
import type { AcpAgent, NewLanding } from "../../../../generated/gateway/types.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { Reviews } from "../../reviews/reviews.ts";
import { entriesOf } from "../testing/gates.ts";
import { answer, effectsOf, SHORTCUT, startReviewedLanding } from "../testing/reviewed-landings.ts";
import { ADD_CALLER, RENAME } from "../testing/test-landings.ts";

/** Starts a landing whose repair writes new code. */
async function start(request: NewLanding, { repair = SHORTCUT, settings = {}, agents = {} as Partial<AcpAgent> } = {}) {
  const api = await startReviewedLanding(() => ({}), agents);
  const id = await api.work(ADD_CALLER, repair);
  await sh(api.folder, `${RENAME}; git commit -qam Rename`);
  await api.call("PATCH", `/repositories/${api.repositoryId}`, settings);
  api.gates.close("review");
  await api.land(id, request);
  /** Lets the reviewer answer. The next one waits again. */
  const reply = async (script: string) => {
    await api.gates.reached("review", () => api.latest(id));
    api.reviewWith(script);
    api.gates.close("review");
    api.gates.open("review");
  };
  return { ...api, id, reply };
}

test("a reviewer chosen at the hold gets the new code, and only a valid answer without findings lands it", async () => {
  const { id, folder, reply, reviews, ...api } = await start({});
  expect(await api.until(id)).toMatchObject({ state: "held", reason: "unread" });
  expect(await api.askReviewer(id, "unknown")).toMatchObject({ code: "AGENT_NOT_FOUND" });
  const { approvedCheckpoint } = await api.latest(id);
  expect(await api.askReviewer(id)).toMatchObject({ reviewer: "reviewer", approvedCheckpoint, round: 1 });
  for (const script of ["true", "echo Looks good", "echo {}"]) await reply(script);
  expect(await api.until(id)).toMatchObject({ state: "held", reason: "unread", message: expect.stringContaining("not a valid list") });
  expect(await entriesOf(folder)).toEqual(["Rename"]);

  await api.askReviewer(id);
  await reply(answer());
  const landed = await api.until(id);
  expect(landed).toMatchObject({ state: "landed", repairs: 1 });
  expect(landed.steps.map(({ text }) => text)).toContain("reviewer has read the new code, and has found nothing.");
  const [{ text = "" } = {}] = await api.events((await reviews.until(id)).reviewerSessionId ?? "", "turn_started");
  const [context, diff] = String(text).split("## Diff");
  expect(diff).toContain("-invoice() { fee; }\n+invoice() { echo 5; }");
  expect(diff).not.toContain("tests/invoice.sh");
  expect(context).toMatch(/## Approved work.*tests\/invoice.sh.*## Failures.*Tests failed together/s);
  expect(context).not.toContain("the gateway is landing it");
});

test("the repository's reviewer begins a repair with a reproduced finding, and holds the landing with any other", async () => {
  const repair = `case $PROMPT in *Constant.*) echo 'invoice() { echo $(price); }' > lib/invoice.sh;; *) ${SHORTCUT};; esac`;
  const settings = { autoReview: { agentType: "reviewer", maxRounds: 0 } };
  const { id, folder, reply, ...api } = await start({}, { repair, settings });
  await reply(answer({ "Constant.": 'price() { echo 7; }; [ "$(invoice)" = 7 ]' }));
  await reply(answer({ "Unclear.": null, "Untrue.": '[ "$(invoice)" = 5 ]' }));
  const held = await api.until(id);
  expect(held).toMatchObject({ state: "held", reason: "findings", repairs: 2 });
  expect(effectsOf(held)).toEqual(["Unclear. blocking", "Untrue. blocking", "Constant. fixed"]);
  expect(await api.askReviewer(id)).toMatchObject({ code: "INVALID_STATE" });
  expect(await entriesOf(folder)).toEqual(["Rename"]);
  await api.approve(id);
  const landed = await api.until(id);
  expect([landed.state, ...effectsOf(landed)]).toEqual(["landed", "Constant. fixed"]);
});

test("a review blocks no other landing, and ends with Stop", async () => {
  const { id, gates, reviews, ...api } = await start({ reviewer: "reviewer" });
  await gates.reached("review", () => api.latest(id));
  const other = await api.work("echo One >> notes.txt");
  await api.land(other);
  expect(await api.until(other)).toMatchObject({ state: "landed" });
  expect(await api.latest(id)).toMatchObject({ state: "reviewing" });
  await api.stop(id);
  await reviews.until(id, "stopped");
});

test("a Stop also ends a review that was only starting", async () => {
  const { id, reviews, ...api } = await start({});
  await api.until(id);
  const [{ start: startReview }, stopFor] = [Reviews.prototype, vi.spyOn(Reviews.prototype, "stopFor")];
  vi.spyOn(Reviews.prototype, "start").mockImplementationOnce(async function (this: Reviews, ...request) {
    await api.stop(id);
    await expect.poll(() => stopFor).toHaveResolved();
    return startReview.apply(this, request);
  });
  await api.askReviewer(id);
  await expect.poll(() => reviews.list(id)).toMatchObject([{ state: "stopped" }]);
});

test("a review counts towards the cost limit", async () => {
  const agents = { pricing: { reserve: "1", turn: "1" } };
  const { id, reply, ...api } = await start({ reviewer: "reviewer", maxCost: "2" }, { agents });
  await reply(answer({ "Constant.": 'price() { echo 7; }; [ "$(invoice)" = 7 ]' }));
  const held = await api.until(id);
  expect(held).toMatchObject({ state: "held", reason: "limit", repairs: 1 });
  expect(Number(held.usage?.credits ?? held.usage?.unchargedCredits)).toBe(2);
});

test.each([
  ["a binary file", `${SHORTCUT}; printf 'a\\0b' > data`, "unread"],
  ["more lines than its prompt holds", `${SHORTCUT}; seq 20000 > data`, "unread"],
  ["a weaker test", "echo true > tests/invoice.sh", "tests_changed"],
])("no reviewer is asked about %s", async (_name, repair, reason) => {
  const { id, reviews, ...api } = await start({ reviewer: "reviewer" }, { repair });
  expect(await api.until(id)).toMatchObject({ state: "held", reason });
  expect(await reviews.list(id)).toEqual([]);
});
