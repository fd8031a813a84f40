import { expect, onTestFinished, test, vi } from "vitest";
import type { Comparison, SessionPage } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { SessionForker } from "../../sessions/api/forking/session-forker.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { comparisonClient } from "./testing/test-comparisons.ts";

async function start() {
  const catalogue = new AgentCatalogue({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "5", turn: "1" } } });
  const gateway = await useGateway({ catalogue, withTokens: true, config: { creditGrants: "tenant" } });
  const [ada, ben] = [comparisonClient(gateway, "acme~ada"), comparisonClient(gateway, "acme~ben")];
  return { ada, ben, origin: (await ada.post("/sessions", { agentType: "echo" })).id };
}

const isWaiting = ({ attempts }: Comparison) => attempts[0]?.state === "waiting";

test("balance and budget have to cover all attempts together", async () => {
  const { ada, origin } = await start();
  const attempts = [{ agentType: "priced" }, { agentType: "priced" }];
  const create = () => ada.call("POST", `/sessions/${origin}/comparisons`, { text: "Hello", attempts });
  expect(await ada.post("/comparisons/estimate", { sessionId: origin, attempts })).toMatchObject({ reservedCredits: "10", testRuns: 0 });
  await ada.post("/billing/grants", { amount: "9" });
  expect(await create()).toMatchObject({ code: "INSUFFICIENT_CREDITS" });
  await ada.post("/billing/grants", { amount: "1" });
  await ada.call("PUT", "/billing/budget", { tenant: { day: { hard: "9" } } });
  expect(await create()).toMatchObject({ code: "BUDGET_EXCEEDED" });
  expect((await ada.call<SessionPage>("GET", "/sessions")).items).toHaveLength(1);
  await ada.call("PUT", "/billing/budget", { tenant: { day: { hard: "10" } } });
  expect((await ada.until((await create()).id)).attempts).toMatchObject([
    { name: "priced 1", durationMs: expect.any(Number), state: "completed", usage: { credits: "1" } },
    { name: "priced 2", state: "completed", usage: { credits: "1" } },
  ]);
});

test("others see nothing of a private attempt, or of the comparison of a private session", async () => {
  const { ada, ben, origin } = await start();
  const { id, attempts } = await ada.start(origin, "Hello", ["echo", "echo"]);
  const [hidden, shown] = attempts.map(({ sessionId }) => sessionId);
  await ada.call("PATCH", `/sessions/${hidden}`, { visibility: "private" });
  expect((await ben.until(id)).attempts).toMatchObject([{ sessionId: shown }]);
  expect(await ben.call("GET", `/comparisons?sessionId=${hidden}`)).toMatchObject({ items: [] });
  expect(await ben.call("GET", `/comparisons/${id}/changes?from=base&to=${hidden}`)).toMatchObject({ code: "NOT_FOUND" });
  expect(await ben.call("POST", `/comparisons/${id}/keep`, { sessionId: shown })).toMatchObject({ code: "FORBIDDEN" });
  await ada.call("PATCH", `/sessions/${origin}`, { visibility: "private" });
  const second = await ada.start(origin, "Again", ["echo", "echo"]);
  expect((await ada.until(second.id)).attempts).toMatchObject([{ state: "completed" }, { state: "completed" }]);
  expect(await ben.call("GET", "/comparisons")).toMatchObject({ items: [] });
  expect(await ben.call("GET", `/comparisons/${id}`)).toMatchObject({ code: "NOT_FOUND" });
});

test("others do not learn that a private attempt was kept", async () => {
  const { ada, ben, origin } = await start();
  const { id, attempts } = await ada.until((await ada.start(origin, "Hello", ["echo", "echo"])).id);
  const sessionId = attempts[0]?.sessionId;
  await ada.call("PATCH", `/sessions/${sessionId}`, { visibility: "private" });
  await ada.post(`/comparisons/${id}/keep`, { sessionId });
  expect(await ada.call("GET", `/comparisons/${id}`)).toMatchObject({ keptSessionId: sessionId });
  expect(JSON.stringify(await ben.call("GET", `/comparisons/${id}`))).not.toContain(sessionId);
});

test("an attempt that waits ends when it is deleted, another one is kept, or its member is removed", async () => {
  const { ada, ben, origin } = await start();
  const begin = async () =>
    ada.until(
      (await ben.start(origin, "Fix it", ["coding-agent", "echo"])).id,
      (one) => isWaiting(one) && one.attempts[1]?.state === "completed",
    );
  const [deleted, kept, removed] = await Promise.all([begin(), begin(), begin()]);
  await ada.call("DELETE", `/sessions/${deleted.attempts[0]?.sessionId}`);
  expect((await ada.until(deleted.id)).attempts).toMatchObject([{ name: "echo" }]);
  await ada.post(`/comparisons/${kept.id}/keep`, { sessionId: kept.attempts[1]?.sessionId });
  expect(await ada.call("GET", `/sessions/${kept.attempts[0]?.sessionId}`)).toMatchObject({ archived: true });
  await ada.call("DELETE", "/members/ben");
  expect((await ada.until(removed.id)).attempts).toMatchObject([{ state: "stopped" }, { state: "completed" }]);
});

test("a comparison can be tested again right after it was stopped", async () => {
  const { ada, origin } = await start();
  const { id } = await ada.until((await ada.start(origin, "Fix it", ["coding-agent", "coding-agent"])).id, isWaiting);
  await ada.post(`/comparisons/${id}/stop`);
  expect(await ada.post(`/comparisons/${id}/retest`)).toMatchObject({ round: 2 });
});

test("no turn starts for a member who is removed while the forks are cloned", async () => {
  const { ada, ben, origin } = await start();
  const cloned = Promise.withResolvers<void>();
  const whenCloned = vi.spyOn(SessionForker.prototype, "whenCloned");
  onTestFinished(() => whenCloned.mockRestore());
  const waiting = new Set<string>();
  whenCloned.mockImplementation(async ({ session: { record } }) => {
    if (record.id === origin) return;
    waiting.add(record.id);
    await cloned.promise;
  });
  const { id } = await ben.start(origin, "Hello", ["echo", "echo"]);
  await expect.poll(() => waiting.size).toBe(2);
  await ada.call("DELETE", "/members/ben");
  cloned.resolve();
  expect((await ada.until(id)).attempts).toMatchObject([{ state: "failed" }, { state: "failed" }]);
  for (const sessionId of waiting) expect(await ada.events(sessionId, "turn_started")).toEqual([]);
});

test("attempts get the attachments, and the policy answers their requests", async () => {
  const { ada, origin } = await start();
  const attachments = [{ name: "a.txt", mimeType: "text/plain", data: btoa("Hello") }];
  const { id } = await ada.start(origin, "Fix it", ["coding-agent", "echo"], { permissions: "allow", attachments });
  const sessionId = (await ada.until(id)).attempts[0]?.sessionId ?? "";
  expect(await ada.events(sessionId, "turn_started")).toMatchObject([{ attachments }]);
  expect((await ada.events(sessionId, "approval_resolved"))[0]).toMatchObject({ approved: true, byPolicy: true });
});
