import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ComparisonPage, Session, TestRun } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { CORRECT, comparisonClient, PATIENT, shellTeam, tableOf, taskOf, WORK } from "./testing/test-comparisons.ts";

async function start() {
  const catalogue = new AgentCatalogue({ ...shellTeam(), broken: { runtime: "acp", command: "false" } });
  const gateway = await startTestGateway({ catalogue, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  return { gateway, ...comparisonClient(gateway) };
}

test("three attempts test each other, one gets feedback, and one is kept", async () => {
  const { gateway, ...api } = await start();
  const origin = await api.open();
  const { id, attempts } = await api.start(origin, taskOf(WORK), ["a", "b", "c"]);
  const [a = "", b = "", c = ""] = attempts.map(({ sessionId }) => sessionId);
  const path = `/comparisons/${id}`;
  const first = await api.until(id);
  expect(tableOf(first), JSON.stringify(first)).toEqual([
    "passed failed failed passed",
    "passed passed passed passed",
    "passed failed passed passed",
    "failed failed failed passed",
  ]);
  expect(first.attempts).toMatchObject([
    { changes: { files: 2 }, verdict: { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 2, failed: 0 } } },
    { verdict: { existingTests: "passed", ownTests: "fail_before", othersTests: { passed: 1, failed: 1 } } },
    { verdict: { existingTests: "failed", ownTests: "pass_before" }, testChanges: [{ path: "tests/lower.sh", change: "deleted" }, {}] },
  ]);
  expect((await api.call<TestRun>("GET", `${path}/runs/${first.attempts[1]?.tests[1]?.id}`)).output).toContain("a--b");
  expect(await api.call("GET", `${path}/changes?from=${a}&to=${b}`)).toMatchObject({ totals: { files: 2 } });
  expect((await api.call<ComparisonPage>("GET", `/comparisons?sessionId=${b}&state=ready`)).items).toMatchObject([{ id }]);

  expect(await api.call("POST", `${path}/feedback`, { sessionId: a })).toMatchObject({ code: "INVALID_STATE" });
  // The agent understands no prose, so the test makes its correction.
  await writeFile(join(gateway.workspaceOf(b), "slug.sh"), `# Corrected\n${CORRECT}`);
  expect(await api.post(`${path}/feedback`, { sessionId: b })).toMatchObject({ state: "running", round: 2 });
  const second = await api.until(id);
  expect((await api.events(b, "turn_started"))[1]?.["text"]).toMatch(/a--b.*tests\/spaces\.sh/s);
  expect(tableOf(second)[2]).toBe("passed passed passed passed");
  // The same runs, by their IDs.
  expect([second.base, second.attempts[0], second.attempts[2]]).toEqual([first.base, first.attempts[0], first.attempts[2]]);

  expect(second.hint).toBeUndefined();
  await api.post(`/sessions/${c}/rewind`, { turnId: (await api.events(c, "turn_started"))[0]?.["turnId"] });
  expect((await api.until(id)).hint).toContain('The files of "c" have changed');

  expect(await api.post(`${path}/keep`, { sessionId: b })).toMatchObject({ state: "kept", keptSessionId: b });
  const sessions = await Promise.all([a, b, c, origin].map((sessionId) => api.call<Session>("GET", `/sessions/${sessionId}`)));
  expect(sessions.map(({ archived }) => archived)).toEqual([true, false, true, true]);
  expect(sessions[1]?.name).toBe(first.name);
  expect(await api.call("POST", `${path}/keep`, { sessionId: a })).toMatchObject({ code: "INVALID_STATE" });
  await expect.poll(async () => (await api.events(origin, "comparison.updated")).at(-1), PATIENT).toMatchObject({ state: "kept" });
});

test("without a test command, changes are compared; a retest follows rewinds, deletions and a new command", async () => {
  const api = await start();
  const origin = await api.open({});
  const { id } = await api.start(origin, taskOf({ ...WORK, b: `git worktree add -q --detach nested\n${WORK.b}` }), ["a", "b", "broken"]);
  const { hint, attempts, repositoryId } = await api.until(id);
  expect(hint).toMatch(/testCommand.* of "b" are not compared, such as "nested"/);
  expect(attempts).toMatchObject([{ changes: { files: 2 }, tests: [] }, {}, { state: "failed", error: expect.any(String) }]);

  const rewound = attempts[0]?.sessionId ?? "";
  await api.post(`/sessions/${rewound}/rewind`, { turnId: (await api.events(rewound, "turn_started"))[0]?.["turnId"] });
  expect(await api.call("GET", `/comparisons/${id}/changes?from=base&to=${rewound}`)).toMatchObject({ totals: { files: 2 } });
  await api.post(`/comparisons/${id}/retest`);
  expect((await api.until(id)).attempts[0]?.changes?.files).toBe(0);

  await api.call("DELETE", `/sessions/${attempts[0]?.sessionId}`);
  for (const sessionId of [origin, attempts[1]?.sessionId]) await api.post(`/sessions/${sessionId}/archive`);
  await api.call("PATCH", `/repositories/${repositoryId}`, { testCommand: "test -e tests/spaces.sh" });
  await api.post(`/comparisons/${id}/retest`);
  expect(tableOf(await api.until(id))).toEqual(["failed passed", "failed passed", ""]);

  await api.call("DELETE", `/sessions/${origin}`);
  expect(await api.call("GET", `/comparisons/${id}`)).toMatchObject({ code: "NOT_FOUND" });
});

test("stop ends turns and test runs, and the deletion of the session ends test runs", async () => {
  const api = await start();
  const { id } = await api.start(await api.open({ testCommand: "sleep 300" }), taskOf({ ...WORK, b: "sleep 300" }));
  const { attempts } = await api.until(id, ({ base }) => base.tests.length === 2 && base.tests[0]?.status === "running");
  const slow = attempts[1]?.sessionId ?? "";
  await expect.poll(() => api.events(slow, "turn_started"), PATIENT).toHaveLength(1);
  const stopped = await api.post(`/comparisons/${id}/stop`);
  expect(stopped).toMatchObject({ state: "stopped", attempts: [{ state: "completed" }, { state: "stopped" }] });
  expect(tableOf(stopped)).toEqual(["cancelled cancelled", "cancelled cancelled", ""]);
  await expect.poll(() => api.events(slow, "turn_stopped"), PATIENT).toHaveLength(1);
  // The job of a run ends with its processes.
  const metrics = async () => (await api.gateway.request("GET", "/metrics")).text();
  const whenIdle = () => expect.poll(metrics, PATIENT).toMatch(/^diminuendo_running_jobs 0$/m);
  await whenIdle();

  await api.post(`/comparisons/${id}/retest`);
  await api.until(id, ({ state, base }) => state === "testing" && base.tests[0]?.status === "running");
  await api.call("DELETE", `/sessions/${stopped.sessionId}`);
  await whenIdle();
});
