import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent, Draft, HistoryMessage, Session } from "../../../generated/gateway/types.ts";
import { check, slug } from "../comparisons/testing/test-comparisons.ts";
import { FIX, FOUR_CLAIMS, labelsOf, reviewScript, reviewTeam, startReviewing } from "./testing/test-reviews.ts";

const COUNTING_COMMAND =
  'for file in tests/*.sh; do sh -exc ". ./slug.sh; . $file" && echo 1 passed || { echo 1 failed; status=1; }; done; exit $status';

test("claims are tested without the reviewer's edits, and only a real fix counts until it is rewound", async () => {
  const { gateway, ...api } = await startReviewing();
  const sessionId = await api.open(
    {
      review: `echo 'slug() { :; }; trim() { :; }' > slug.sh\n${reviewScript({ ...FOUR_CLAIMS, "Nothing trims.": "trim a\n" })}`,
      fix: `case $PROMPT in *Really*) ${FIX};; *) echo true > tests/claim-3.sh; rm tests/lower.sh;; esac`,
    },
    { testCommand: COUNTING_COMMAND },
  );
  const path = `/sessions/${sessionId}/reviews/${(await api.post(`/sessions/${sessionId}/reviews`, {})).id}`;
  const reviewState = async () => (await api.call<Session>("GET", `/sessions/${sessionId}`)).reviewState;
  await expect.poll(reviewState, { interval: 10, timeout: 20_000 }).toBeDefined();
  const review = await api.until(sessionId);
  await expect.poll(reviewState).toBeUndefined();
  expect(labelsOf(review)).toEqual([
    "4 reproduced open",
    "3 unchecked open",
    "5 unchecked open",
    "2 unchecked open",
    "1 not_reproduced open",
  ]);
  expect(review.findings.slice(0, 3)).toMatchObject([
    { test: { source: check("a  b", "a-b"), onWork: { output: expect.stringContaining("a--b") }, onBase: { outcome: "failed" } } },
    { message: "The test does not load." },
    { message: 'The test uses "trim", which does not exist.' },
  ]);
  expect(existsSync(join(gateway.workspaceOf(sessionId), "tests/claim-3.sh"))).toBe(false);
  expect(readFileSync(join(gateway.workspaceOf(sessionId), "slug.sh"), "utf8")).not.toContain("trim");

  await api.post(`${path}/send`, {});
  expect(labelsOf(await api.until(sessionId))[0]).toBe("4 reproduced still_failing");
  await api.post(`${path}/send`, { numbers: [4, 2], text: "Really fix it." });
  const fixed = await api.until(sessionId);
  expect(labelsOf(fixed)).toEqual(expect.arrayContaining(["4 reproduced fixed", "2 unchecked sent"]));
  expect(fixed.isOutdated).toBe(false);
  const { items } = await api.call<{ items: HistoryMessage[] }>("GET", `/sessions/${sessionId}/messages`);
  expect(items.filter(({ role }) => role === "user").map(({ writtenBy }) => writtenBy)).toEqual([undefined, "gateway", "gateway"]);
  const description = async () => (await api.call<Draft>("POST", `/sessions/${sessionId}/drafts`, { plain: true })).body;
  expect(await description()).toMatch(/\n\n- \*\*Fixed:\*\* slug.sh: Repeated spaces become repeated hyphens.$/);

  const [, first] = await api.events(sessionId, "turn_started");
  expect(first?.["text"]).toMatch(/Repeated spaces.*tests\/claim-3.sh.*slug "a {2}b".*a--b/s);
  await api.post(`/sessions/${sessionId}/rewind`, { turnId: first?.["turnId"] });
  expect(labelsOf(await api.until(sessionId))).toEqual(labelsOf(review));
  expect(await description()).toContain("**Open:**");

  writeFileSync(join(gateway.workspaceOf(sessionId), "slug.sh"), slug('tr -s " " -'));
  await api.post(`${path}/retest`);
  expect((await api.until(sessionId)).findings[0]?.status).toBe("fixed");
  expect(await description()).toContain("**Fixed, but other tests failed:**");
});

test("broken tests go back to the reviewer once, and each file runs alone", async () => {
  const api = await startReviewing();
  const write = (name: string, body: string) => `echo 'require("node:test")("${name}", () => { ${body} })' > tests/${name}.test.js`;
  const findings = ["a", "b"].map((claim) => ({ path: "slug.sh", severity: "low", claim, testPath: `tests/${claim}.test.js` }));
  const review = `case $PROMPT in
    *"prove nothing"*"reading 'slip'"*) ${write("a", 'require("node:assert").equal(1, 2)')}; ${write("b", "[][0].again")}; echo Repaired;;
    *) ${write("a", "[][0].slip")}; ${write("b", "[][0].slip")}; echo '${JSON.stringify({ findings })}';;
  esac`;
  const sessionId = await api.open({ review }, { testCommand: "npm test" });
  await api.run(sessionId, `${write("other", "throw 1")}; echo '{ "scripts": { "test": "node --test tests/*.js" } }' > package.json`);
  await api.post(`/sessions/${sessionId}/reviews`, {});
  const ready = await api.until(sessionId);
  expect(ready.findings).toMatchObject([
    { proof: "reproduced", test: { onWork: { output: expect.not.stringContaining("other") } } },
    { proof: "unchecked", message: expect.stringContaining("no assertion"), test: { source: expect.stringContaining("again") } },
  ]);
  expect(await api.events(ready.reviewerSessionId ?? "", "turn_started")).toHaveLength(2);
  await expect.poll(() => api.call("GET", `/sessions/${ready.reviewerSessionId}`)).toMatchObject({ archived: true });
});

test.each([
  ["", "assistant"],
  ["http://127.0.0.1:9", "author"],
])("with the base URL %j, which the assistant ignores, the default reviewer is %s", async (ANTHROPIC_BASE_URL, agentType) => {
  const author = reviewTeam({ outlivesGateway: false })["author"] as AcpAgent;
  const api = await startReviewing({ author, assistant: author }, { ANTHROPIC_API_KEY: "made-up", ANTHROPIC_BASE_URL });
  expect(await api.call("GET", `/sessions/${await api.open()}/review-estimate`)).toMatchObject({ agentType });
});
