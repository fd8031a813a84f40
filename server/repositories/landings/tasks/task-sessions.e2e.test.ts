/* Tasks together with the other features of their sessions. */
import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { NewLanding, SessionPause } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents, type ScriptedTurn } from "../../../agents/testing/scripted-agents.ts";
import { TransferClient } from "../../../features/import-export/testing/transfer-client.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { answerWith, reviewClient } from "../../reviews/testing/test-reviews.ts";
import { landingClient, SHOP, TEST_COMMAND } from "../testing/test-landings.ts";

/** Returns a task whose agent is working. */
async function startTask(fields: NewLanding = { skipReview: true }) {
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({
    catalogue: agents.catalogue,
    config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] },
  });
  const [api, location] = [landingClient(gateway), await createRepository(SHOP)];
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location, testCommand: TEST_COMMAND });
  const { id } = await api.post("/sessions", { agentType: "scripted", source: { repositoryId } });
  await api.land(id, { task: "Write a text", ...fields });
  const turn = await agents.next();
  writeFileSync(join(gateway.workspaceOf(id), "text.txt"), "Text\n");
  return { ...api, agents, gateway, id, turn, polled: () => expect.poll(() => api.latest(id), PATIENT) };
}

function pause(turn: ScriptedTurn, reason: SessionPause["reason"]): void {
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "Rejected.", pause: { reason } });
}

test("a queued prompt that is withdrawn does not end a task", async () => {
  const { id, turn, ...api } = await startTask();
  const { turnId } = await api.post<{ turnId: string }>(`/sessions/${id}/turns`, { text: "More", whenBusy: "queue" });
  await api.call("DELETE", `/sessions/${id}/queue/${turnId}`);
  turn.succeed();
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});

test("a task names the cause of its pause, and no longer waits once it continues", async () => {
  const { id, turn, agents, polled, ...api } = await startTask();
  pause(turn, "usageLimit");
  await polled().toMatchObject({ needsPerson: true, message: expect.stringMatching(/until you continue.*usage limit/) });
  await api.post(`/sessions/${id}/pause/resume`, {});
  const resumed = await agents.next();
  await polled().not.toHaveProperty("message");
  expect(await api.latest(id)).not.toHaveProperty("needsPerson");
  pause(resumed, "signIn");
  await polled().toMatchObject({ needsPerson: true, message: expect.stringContaining("sign-in has failed") });
});

test("a task needs a person while its reviewer has a pause that does not end by itself", async () => {
  const { id, turn, agents, gateway, polled, ...api } = await startTask({ reviewer: "scripted" });
  const reviews = reviewClient(gateway);
  turn.succeed();
  pause(await agents.next(), "usageLimit");
  await polled().toMatchObject({ state: "reviewing", needsPerson: true });
  await api.post(`/sessions/${(await reviews.until(id, "waiting")).reviewerSessionId}/pause/resume`, {});
  await reviews.until(id, "reviewing");
  answerWith(await agents.next(), []);
  expect(await api.until(id)).toMatchObject({ state: "landed" });
});

test("an export warns of a landing as long as that is open", async () => {
  const { id, gateway, ...api } = await startTask();
  const transfers = new TransferClient(gateway);
  expect((await transfers.export()).problems).toEqual([expect.stringMatching(`^warning sessions/${id}/ Its open landing is not exported`)]);
  await api.stop(id);
  expect((await transfers.export()).problems).toEqual([]);
});
