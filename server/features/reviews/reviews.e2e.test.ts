import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Draft } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { check, PATIENT, slug } from "../comparisons/testing/test-comparisons.ts";
import { FIX, FOUR_CLAIMS, labelsOf, reviewClient, reviewScript, reviewTeam, TRUE_CLAIM } from "./testing/test-reviews.ts";

const COUNTING_COMMAND =
  'for file in tests/*.sh; do sh -exc ". ./slug.sh; . $file" && echo 1 passed || { echo 1 failed; status=1; }; done; exit $status';

async function start() {
  const catalogue = new AgentCatalogue(reviewTeam({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  return { gateway, ...reviewClient(gateway) };
}

test("claims are tested without the reviewer's edits, and only a real fix counts until it is rewound", async () => {
  const { gateway, ...api } = await start();
  const sessionId = await api.open(
    {
      review: `echo 'slug() { :; }; trim() { :; }' > slug.sh\n${reviewScript({ ...FOUR_CLAIMS, "Nothing trims.": "trim a\n" })}`,
      fix: `case $PROMPT in *Really*) ${FIX};; *) echo true > tests/claim-3.sh; rm tests/lower.sh;; esac`,
    },
    { testCommand: COUNTING_COMMAND },
  );
  const path = `/sessions/${sessionId}/reviews/${(await api.post(`/sessions/${sessionId}/reviews`, {})).id}`;
  const review = await api.until(sessionId);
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

test("a repository has work reviewed and fixed until nothing is found, or the rounds are used up", async () => {
  const api = await start();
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
