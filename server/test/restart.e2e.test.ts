import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

test("SIGUSR2 replaces the gateway, and a turn that waits for a permission does not notice", async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "agents.json"), JSON.stringify({ test: testAgentEntry() }));
  const gateway = await GatewayProcess.start({
    dataDir: join(folder, "data"),
    env: { AGENTS_FILE: join(folder, "agents.json"), LOG_LEVEL: "warn" },
  });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("test");
  await before.join(sessionId);
  await before.request({ type: "run_turn", sessionId, text: "permission" }, "ack");
  const { requestId } = await before.next("permission_requested");
  const { pid } = gateway;
  await gateway.replace();
  await before.closed;
  expect(gateway.pid).toBe(pid);
  const after = await TestClient.connect(gateway.url);
  expect((await after.join(sessionId)).pendingRequests).toMatchObject([{ requestId }]);
  await after.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  expect(await after.next("turn_complete")).toMatchObject({ finalText: '{"outcome":"selected","optionId":"yes"}' });
  expect(await gateway.end("SIGTERM")).toBe(0);
});
