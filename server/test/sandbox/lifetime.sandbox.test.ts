import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Postgres } from "../../../scripts/cluster/postgres.ts";
import { ancestorsOf } from "../../agents/process/process-table.ts";
import { startedWith } from "../../agents/process/testing/processes.ts";
import { detachedSleep, SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { startCuttingProxy } from "../../cluster/testing/cutting-proxy.ts";
import { stateOf, untilAll } from "../../cluster/testing/process-states.ts";
import { startTestCluster } from "../../cluster/testing/test-cluster.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { TestClient } from "../fixtures/test-client.ts";

async function variables(): Promise<Record<string, string>> {
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(file, JSON.stringify({ hosted: SHELL_AGENT, inside: { ...SHELL_AGENT, outlivesGateway: false } }));
  return { AGENTS_FILE: file, SANDBOX: "required" };
}

/** Starts a turn that leaves a process behind, and ends when the workspace has the file `done`. */
async function startWork({ url }: GatewayProcess, agentType: string) {
  const client = await TestClient.connect(url);
  const sessionId = await client.createSession(agentType);
  const { command, mark } = detachedSleep();
  const text = `${command} until test -e done; do sleep 0.1; done; id -un`;
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
  await expect.poll(() => startedWith(mark)).toHaveLength(1);
  return { sessionId, turnId, pid: startedWith(mark)[0] as number };
}

test("a sandbox outlives a killed gateway in its agent host, and ends with the process that owns it", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: await variables() });
  const [hosted, inside] = await Promise.all([startWork(gateway, "hosted"), startWork(gateway, "inside")]);
  const ancestors = await ancestorsOf(hosted.pid);
  const host = ancestors[ancestors.indexOf(gateway.pid) - 1] as number;
  await gateway.kill();
  await untilAll([inside.pid], "ended");

  await gateway.restart();
  const client = await TestClient.connect(gateway.url);
  const { sessionId } = hosted;
  await client.join(sessionId, { afterSeq: 0 });
  await writeFile(join(new Layout(gateway.dataDir).workspace(sessionId), "done"), "");
  expect(await client.turnEnd(hosted.turnId)).toMatchObject({ type: "turn_complete", finalText: "agent\n" });

  // Stopping a turn ends its commands, and not those of an earlier turn.
  const { mark } = detachedSleep();
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: `terminal sleep ${mark}` }, "ack");
  await expect.poll(() => startedWith(mark)).toHaveLength(1);
  await client.request({ type: "stop_turn", sessionId }, "ack");
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_stopped" });
  await expect.poll(() => startedWith(mark)).toEqual([]);
  expect(await stateOf(hosted.pid)).toBe("running");

  process.kill(host, "SIGKILL");
  await untilAll([hosted.pid], "ended");
  await client.next("session_state", ({ status }) => status === "inactive" || status === "error");
  expect(await client.runTurn(sessionId, "ls done")).toMatchObject({ type: "turn_complete" });
  await gateway.end("SIGTERM");
});

test("the guard of a cluster holds, resumes and kills the processes in sandboxes", async () => {
  const postgres = await Postgres.start({ isDurable: false });
  onTestFinished(() => postgres.stop());
  const cluster = await startTestCluster({ serverUrl: postgres.url() });
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.close());
  const gateway = await cluster.spawn({ ...(await variables()), DATABASE_URL: proxy.url, TAKEOVER_TIME: "2400" });
  const pids = (await Promise.all([startWork(gateway, "hosted"), startWork(gateway, "inside")])).map(({ pid }) => pid);

  proxy.cut();
  await untilAll(pids, "held");
  proxy.restore();
  await untilAll(pids, "running");
  await cluster.declareGone(gateway);
  await untilAll(pids, "ended");
});
