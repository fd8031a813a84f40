import { readdir, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { SessionPage } from "../../../generated/gateway/types.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { FIX, labelsOf, reviewClient, reviewScript, reviewTeam, TRUE_CLAIM } from "./testing/test-reviews.ts";

const HELD = "echo once >> prompts; for i in $(seq 1200); do test -e go || sleep 0.1; done\n";

test("a kill at each stage repeats no fork and no prompt, and the finding ends as fixed", async () => {
  const dataDir = await temporaryFolder();
  const agents = join(dataDir, "agents.json");
  await writeFile(agents, JSON.stringify(reviewTeam()));
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE: agents, REPOSITORY_ROOTS: `*=${tmpdir()}` } });
  const crash = () => gateway.kill().then(() => gateway.restart());
  const crashInTurn = async (id: string) => {
    const workspace = join(dataDir, "sessions", id, "workspace");
    await expect.poll(() => readFile(join(workspace, "prompts"), "utf8"), PATIENT).toBe("once\n");
    await crash();
    await writeFile(join(workspace, "go"), "");
  };
  const api = reviewClient(gateway);
  const sessionId = await api.open({ review: HELD + reviewScript(TRUE_CLAIM), fix: HELD + FIX });
  const { id } = await api.post(`/sessions/${sessionId}/reviews`, {});
  // The folder of the fork exists before the fork is complete.
  await expect.poll(async () => (await readdir(join(dataDir, "sessions"))).length, { interval: 2 }).toBe(2);
  await crash();

  await expect.poll(() => api.list(sessionId), PATIENT).toMatchObject([{ reviewerSessionId: expect.any(String) }]);
  const { reviewerSessionId = "" } = await api.until(sessionId, "reviewing");
  await crashInTurn(reviewerSessionId);
  await api.until(sessionId, "testing");
  await crash();
  expect(labelsOf(await api.until(sessionId))).toEqual(["1 reproduced open"]);

  await api.post(`/sessions/${sessionId}/reviews/${id}/send`, {});
  await crashInTurn(sessionId);
  await api.until(sessionId, "confirming");
  await crash();
  expect(labelsOf(await api.until(sessionId))).toEqual(["1 reproduced fixed"]);
  expect((await api.call<SessionPage>("GET", "/sessions")).items).toMatchObject([{ id: sessionId }]);
  expect(await api.events(reviewerSessionId, "turn_started")).toHaveLength(1);
  expect(await api.events(sessionId, "turn_started")).toHaveLength(2);
  await gateway.end("SIGTERM");
});
