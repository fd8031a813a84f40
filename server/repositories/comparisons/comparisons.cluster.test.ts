import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { ADA, startTwoGateways } from "../../cluster/work/testing/two-gateways.ts";
import { comparisonClient, shellTeam, tableOf, taskOf, WORK } from "./testing/test-comparisons.ts";

test("one gateway runs the jobs of a comparison whose sessions another one owns", async () => {
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const { owner, worker } = await startTwoGateways({ catalogue: new AgentCatalogue(shellTeam()), config, logLevel: "error" });
  const origin = await comparisonClient(owner, ADA).open();
  const api = comparisonClient(worker, ADA);
  const { id, attempts } = await api.start(origin, taskOf(WORK));
  const [a, b] = attempts.map(({ sessionId }) => sessionId);
  expect(tableOf(await api.until(id))).toEqual(["passed failed failed", "passed passed passed", "passed failed passed"]);
  expect(await api.call("GET", `/comparisons?sessionId=${b}&state=ready`)).toMatchObject({ items: [{ id }] });
  await api.post(`/comparisons/${id}/keep`, { sessionId: a });
  expect(await api.call("GET", `/sessions/${b}`)).toMatchObject({ archived: true });
  await api.call("PATCH", `/sessions/${origin}`, { visibility: "private" });
  expect(await api.call("GET", `/sessions/${a}`)).toMatchObject({ visibility: "private", attemptOf: origin });
});
