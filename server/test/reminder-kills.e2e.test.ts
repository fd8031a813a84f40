import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

test("a gateway that is killed while an agent waits tells people after its next start, once", async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "agents.json"), JSON.stringify({ test: testAgentEntry() }));
  const gateway = await GatewayProcess.start({
    dataDir: join(folder, "data"),
    env: { AGENTS_FILE: join(folder, "agents.json"), LOG_LEVEL: "warn", REMINDER_SECONDS: "2" },
  });
  const before = await TestClient.connect(gateway.url);
  const sessionId = await before.createSession("test");
  await before.join(sessionId);
  await before.request({ type: "run_turn", sessionId, text: "permission" }, "ack");
  const { requestId } = await before.next("permission_requested");
  await gateway.kill();
  await gateway.restart();
  const inbox = async () => (await (await fetch(`${gateway.url}/api/v1/inbox`)).json()) as { items: object[]; unread: number };
  await expect.poll(inbox).toMatchObject({ items: [{ sessionId, requestId, closedAt: null }], unread: 1 });

  const after = await TestClient.connect(gateway.url);
  await after.join(sessionId);
  await after.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  await gateway.kill();
  await gateway.restart();
  await expect.poll(inbox).toMatchObject({ items: [{ requestId, closedAt: expect.any(String) }], unread: 0 });
});
