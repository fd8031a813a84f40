import { expect, test } from "vitest";
import type { Comparison, Session } from "../../../generated/gateway/types.ts";
import { eventually } from "../../../scripts/test/eventually.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository, registerRepository } from "../../test/fixtures/git-repository.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";

const agents = () => new AgentCatalogue({ two: { ...SHELL_AGENT, env: { VALUE: "2" } }, three: { ...SHELL_AGENT, env: { VALUE: "3" } } });

async function call<Body>(gateway: ClusterGateway, path: string, body?: object): Promise<Body> {
  const response = await gateway.request(body === undefined ? "GET" : "POST", `/api/v1/${path}`, body === undefined ? {} : { body });
  const answer = await response.json();
  expect(response.ok, JSON.stringify(answer)).toBe(true);
  return answer as Body;
}

test("a comparison is started, read and decided at another gateway than that of its sessions", async () => {
  const cluster = await startTestCluster();
  const [owner, other] = [await cluster.start({ catalogue: agents() }), await cluster.start({ catalogue: agents() })];
  const location = await createRepository({ value: "1\n", "tests/value.sh": "test -s value\n" });
  const { id: repositoryId } = await registerRepository(other, { kind: "folder", location, testCommand: "sh -ex tests/value.sh" });
  const origin = await call<Session>(owner, "sessions", { agentType: "two", source: { repositoryId } });
  const text = `echo $VALUE > value; echo 'test $(cat value) -ge' $VALUE >> tests/value.sh`;
  const attempts = [{ agentType: "two" }, { agentType: "three" }];
  const path = `comparisons/${(await call<Comparison>(other, `sessions/${origin.id}/comparisons`, { text, attempts })).id}`;
  await eventually(async () => expect(await call(other, path)).toHaveProperty("state", "ready"));

  const ready = await call<Comparison>(other, path);
  expect(await call(owner, path)).toEqual(ready);
  expect(await call(other, `comparisons?sessionId=${origin.id}&state=ready`)).toMatchObject({ items: [{ id: ready.id }] });
  const [two, three] = ready.attempts;
  expect(two?.verdict).toMatchObject({ existingTests: "passed", ownTests: "fail_before", othersTests: { failed: 1 } });
  expect(three?.verdict).toMatchObject({ existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1 } });
  const failed = two?.tests.find(({ of }) => of === three?.sessionId);
  expect(await call(other, `${path}/runs/${failed?.id}`)).toMatchObject({ output: expect.stringContaining("test 2 -ge 3") });
  const diff = await call(other, `${path}/changes/diff?from=${two?.sessionId}&to=${three?.sessionId}&path=value`);
  expect(diff).toMatchObject({ oldContent: "2\n", newContent: "3\n" });

  expect(await call(other, `${path}/keep`, { sessionId: three?.sessionId })).toHaveProperty("state", "kept");
  expect(await call(owner, `sessions/${two?.sessionId}`)).toHaveProperty("archived", true);
  expect(await call(owner, `sessions/${three?.sessionId}`)).toHaveProperty("archived", false);
});
