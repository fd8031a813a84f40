import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { ADA, startTwoGateways } from "../../cluster/work/testing/two-gateways.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { labelsOf, reviewClient, reviewScript, reviewTeam, TRUE_CLAIM } from "./testing/test-reviews.ts";

test("one gateway runs and stops the reviews of a session that another one owns", async () => {
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const { owner, worker } = await startTwoGateways({ catalogue: new AgentCatalogue(reviewTeam()), config, logLevel: "error" });
  const review = `case $PROMPT in *Slowly*) sleep 300;; esac\n${reviewScript(TRUE_CLAIM)}`;
  const sessionId = await reviewClient(owner, ADA).open({ review }, { autoReview: { agentType: "reviewer", maxRounds: 1 } });
  const api = reviewClient(worker, ADA);
  expect(labelsOf(await api.until(sessionId))).toEqual(["1 reproduced fixed"]);

  const { id } = await api.post(`/sessions/${sessionId}/reviews`, { text: "Slowly." });
  const reviewer = async () => api.call("GET", `/sessions/${(await api.list(sessionId))[0]?.reviewerSessionId}`);
  await expect.poll(reviewer, PATIENT).toMatchObject({ status: "running" });
  await api.post(`/sessions/${sessionId}/reviews/${id}/stop`);
  await expect.poll(reviewer, PATIENT).toMatchObject({ archived: true });
});
