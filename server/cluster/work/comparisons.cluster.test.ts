import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import type { Comparison, Session } from "../../../generated/gateway/types.ts";
import { eventually } from "../../../scripts/test/eventually.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { labelsOf, reviewClient, reviewScript } from "../../repositories/reviews/testing/test-reviews.ts";
import { createRepository, registerRepository } from "../../test/fixtures/git-repository.ts";
import { useBucketClusters } from "../testing/seaweedfs-cluster.ts";
import type { ClusterGateway } from "../testing/test-cluster.ts";

const startCluster = useBucketClusters();
const agents = () =>
  new AgentCatalogue({
    two: { ...SHELL_AGENT, env: { VALUE: "2" }, workerLabels: ["two"] },
    three: { ...SHELL_AGENT, env: { VALUE: "3" }, workerLabels: ["three"] },
    reviewer: { ...SHELL_AGENT, env: { SCRIPT: reviewScript({ "It is too small.": "test $(cat value) = 4" }) }, workerLabels: ["two"] },
  });

async function call<Body>(gateway: ClusterGateway, path: string, body?: object): Promise<Body> {
  const response = await gateway.request(body === undefined ? "GET" : "POST", `/api/v1/${path}`, body === undefined ? {} : { body });
  const answer = await response.json();
  expect(response.ok, JSON.stringify(answer)).toBe(true);
  return answer as Body;
}

test("attempts and reviewers run on other workers than their original, behind a front", async () => {
  const cluster = await startCluster();
  const worker = (WORKER_LABELS: string) => cluster.start({ catalogue: agents(), env: { GATEWAY_ROLE: "worker", WORKER_LABELS } });
  const [first, front] = [await worker("two"), await cluster.start({ catalogue: agents(), env: { GATEWAY_ROLE: "front" } })];
  const testCommand = "for file in tests/*.sh; do sh -ex $file || exit 1; done";
  const location = await createRepository({ value: "1\n", "tests/value.sh": "test -s value\n" });
  const { id: repositoryId } = await registerRepository(front, { kind: "folder", location, testCommand });
  const origin = await call<Session>(front, "sessions", { agentType: "two", source: { repositoryId } });
  const text = `echo $VALUE > value; echo 'test $(cat value) -ge' $VALUE >> tests/value.sh`;
  const attempts = [{ agentType: "two" }, { agentType: "three" }];
  const path = `comparisons/${(await call<Comparison>(front, `sessions/${origin.id}/comparisons`, { text, attempts })).id}`;
  await eventually(async () => expect(await call(front, path)).toMatchObject({ attempts: [{ state: "completed" }, { state: "running" }] }));
  const second = await worker("three");
  await eventually(async () => expect(await call(front, path)).toHaveProperty("state", "ready"));

  const ready = await call<Comparison>(front, path);
  expect(await call(front, `comparisons?sessionId=${origin.id}&state=ready`)).toMatchObject({ items: [{ id: ready.id }] });
  const [two, three] = ready.attempts;
  expect(two?.verdict).toMatchObject({ existingTests: "passed", ownTests: "fail_before", othersTests: { failed: 1 } });
  expect(three?.verdict).toMatchObject({ existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1 } });
  const failed = two?.tests.find(({ of }) => of === three?.sessionId);
  expect(await call(front, `${path}/runs/${failed?.id}`)).toMatchObject({ output: expect.stringContaining("test 2 -ge 3") });
  const diff = await call(front, `${path}/changes/diff?from=${two?.sessionId}&to=${three?.sessionId}&path=value`);
  expect(diff).toMatchObject({ oldContent: "2\n", newContent: "3\n" });

  expect(await call(front, `${path}/keep`, { sessionId: three?.sessionId })).toHaveProperty("state", "kept");
  expect(await call(front, `sessions/${two?.sessionId}`)).toHaveProperty("archived", true);
  expect(await call(front, `sessions/${three?.sessionId}`)).toHaveProperty("archived", false);

  await call(front, `sessions/${three?.sessionId}/reviews`, { agentType: "reviewer" });
  const review = await reviewClient(front).until(three?.sessionId ?? "");
  expect(labelsOf(review)).toEqual(["1 reproduced open"]);

  for (const id of [review.reviewerSessionId, two?.sessionId, three?.sessionId, origin.id])
    await front.request("DELETE", `/api/v1/sessions/${id}`);
  const [{ tenantId } = { tenantId: "" }] = await cluster.query<{ tenantId: string }>(`SELECT tenant_id AS "tenantId" FROM mirrors`);
  await front.request("DELETE", `/api/v1/repositories/${repositoryId}`);
  await eventually(async () => {
    for (const {
      cluster: { storage },
    } of [front, first, second])
      expect(await readdir(storage.layout.mirrors(tenantId))).toEqual([]);
    expect(await Array.fromAsync(front.cluster.storage.files.objectsIn("mirrors")?.list(tenantId) ?? [])).toEqual([]);
  });
});
