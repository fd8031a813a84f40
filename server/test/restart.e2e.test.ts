import { readdir, writeFile } from "node:fs/promises";
import { Agent, get } from "node:http";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

/** Sends a request without retries. */
function request(url: string, agent: Agent | false): Promise<{ status: number | undefined; isReused: boolean }> {
  return new Promise((resolve, reject) => {
    const sent = get(`${url}/api/v1/sessions`, { agent }, (response) => {
      response.resume().on("end", () => resolve({ status: response.statusCode, isReused: sent.reusedSocket }));
    }).on("error", reject);
  });
}

test("SIGUSR2 replaces the gateway, and neither requests nor a turn that waits for a permission notice", async () => {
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
  const kept = new Agent({ keepAlive: true, maxSockets: 1 });
  await request(gateway.url, kept);
  let isReplaced = false;
  const load = async (agent: Agent | false) => {
    while (!isReplaced) expect(await delay(20).then(() => request(gateway.url, agent))).toEqual({ status: 200, isReused: agent !== false });
  };
  const replace = async () => {
    await gateway.replace();
    isReplaced = true;
  };
  await Promise.all([load(kept), load(false), replace()]);
  await before.closed;
  expect(gateway.pid).toBe(pid);
  const after = await TestClient.connect(gateway.url);
  expect((await after.join(sessionId)).pendingRequests).toMatchObject([{ requestId }]);
  await after.request({ type: "answer_question", sessionId, requestId, optionId: "yes" }, "ack");
  expect(await after.next("turn_complete")).toMatchObject({ finalText: '{"outcome":"selected","optionId":"yes"}' });
  expect(await gateway.end("SIGTERM")).toBe(0);
  expect(await readdir(gateway.dataDir)).not.toContain("handover");
});

test("a restart closes the connections and listens again if the next or the running Node.js cannot hand sockets over", async () => {
  const folder = await temporaryFolder();
  const preload = join(folder, "preload.cjs");
  await writeFile(preload, "");
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env: { NODE_OPTIONS: `--require "${preload}"` } });
  const { url } = gateway;
  const kept = new Agent({ keepAlive: true, maxSockets: 1 });
  await request(url, kept);
  for (const code of ['delete require("node:child_process")._forkChild;', ""]) {
    await writeFile(preload, code);
    await gateway.replace();
    expect(await request(url, kept)).toEqual({ status: 200, isReused: false });
    expect(await readdir(gateway.dataDir)).not.toContain("handover");
  }
  expect(await gateway.end("SIGTERM")).toBe(0);
});
