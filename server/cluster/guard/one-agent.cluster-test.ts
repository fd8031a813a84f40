import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { Podium } from "../../agents/podium/podium.ts";
import { MOCK_KEY, MockCoordinator } from "../../agents/podium/testing/mock-coordinator.ts";
import type { GatewayProcess } from "../../testing/gateway-process.ts";
import { temporaryFolder } from "../../testing/temporary-folder.ts";
import { TestClient } from "../../testing/test-client.ts";
import { type CuttingProxy, startCuttingProxy } from "../testing/cutting-proxy.ts";
import { stateOf, untilAll } from "../testing/process-states.ts";
import { type ClusterGateway, startTestCluster, type TestCluster } from "../testing/test-cluster.ts";

const PROGRAM = fileURLToPath(new URL("../testing/ticking-agent.js", import.meta.url));
const AGENTS = { ticking: { runtime: "acp" as const, command: process.execPath, args: [PROGRAM] } };
const PATIENCE = { timeout: 60_000, interval: 50 };
const EXIT_FENCED = 75;

/** A gateway whose agent works. */
interface Victim {
  readonly gateway: GatewayProcess;
  /** Between the gateway and its database. */
  readonly proxy: CuttingProxy;
  /** IDs of the agent's processes. */
  readonly pids: number[];
}

interface Fault {
  begin(victim: Victim): Promise<unknown>;
  /** Called when the next agent works. */
  end?(victim: Victim): Promise<void>;
}

const FAULTS: Record<string, Fault> = {
  killed: { begin: ({ gateway }) => gateway.kill() },
  frozen: {
    begin: async ({ gateway }) => process.kill(gateway.pid, "SIGSTOP"),
    async end({ gateway, pids }) {
      expect(await Promise.all(pids.map(stateOf))).toEqual(["held", "held"]);
      expect(await gateway.end("SIGCONT")).toBe(EXIT_FENCED);
    },
  },
  "cut off": {
    async begin({ proxy, pids }) {
      // Without another gateway nobody takes over, so the agent continues.
      proxy.cut();
      await untilAll(pids, "held");
      proxy.restore();
      await untilAll(pids, "running");
      proxy.stall();
    },
    async end({ gateway, proxy }) {
      // The signal has no effect on a process that runs.
      const ended = gateway.end("SIGCONT");
      proxy.restore();
      expect(await ended).toBe(EXIT_FENCED);
    },
  },
};

/** Returns the lines that the agents of a session have written. */
async function ticksOf({ filesDir }: TestCluster, sessionId: string): Promise<{ agent: number; pid: number }[]> {
  const text = await readFile(join(filesDir, "sessions", sessionId, "workspace", "ticks"), "utf8").catch(() => "");
  return [...text.matchAll(/^(\d+) (\d+) \d+\n/gm)].map(([, agent, pid]) => ({ agent: Number(agent), pid: Number(pid) }));
}

/** Waits until a number of processes have written, and returns their IDs. */
async function writers(cluster: TestCluster, sessionId: string, count: number): Promise<number[]> {
  const read = async () => [...new Set((await ticksOf(cluster, sessionId)).map(({ pid }) => pid))];
  await expect.poll(read, PATIENCE).toHaveLength(count);
  return read();
}

/** Starts a gateway as a process, and a turn on it. */
async function startVictim(cluster: TestCluster, takeoverMs: number): Promise<Victim & { sessionId: string }> {
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(agentsFile, JSON.stringify(AGENTS));
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.close());
  const gateway = await cluster.spawn({ AGENTS_FILE: agentsFile, DATABASE_URL: proxy.url, TAKEOVER_TIME: String(takeoverMs) });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("ticking");
  await client.request({ type: "run_turn", sessionId, text: "work" }, "ack");
  return { gateway, proxy, sessionId, pids: await writers(cluster, sessionId, 2) };
}

/** Waits until a gateway has taken a session over, and starts a turn. */
async function continueOn(next: ClusterGateway, sessionId: string, text: string): Promise<TestClient> {
  // Silence counts only while the next gateway beats steadily itself, which a busy machine would delay.
  const others = () => next.cluster.membership.refresh().then(() => next.cluster.others);
  await expect.poll(others, PATIENCE).toEqual([]);
  const client = await next.connect();
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text }, "ack");
  return client;
}

/** Returns the agents of a session in the order in which they have written, across a fault of the first one's gateway. */
async function agentsAcross(fault: Fault): Promise<number[]> {
  const cluster = await startTestCluster();
  const victim = await startVictim(cluster, 2400);
  const { sessionId, pids } = victim;
  await fault.begin(victim);
  // Started only now, so that a busy machine causes no earlier takeover.
  await continueOn(await cluster.start({ catalogue: new AgentCatalogue(AGENTS) }), sessionId, "go on");
  await writers(cluster, sessionId, 4);
  await fault.end?.(victim);
  await untilAll(pids, "ended");
  const agents = (await ticksOf(cluster, sessionId)).map(({ agent }) => agent);
  return agents.filter((agent, index) => agent !== agents[index - 1]);
}

const onLinux = test.runIf(process.platform === "linux");

onLinux("no agent writes after its successor has begun, whether its gateway is killed, frozen or cut off from the database", async () => {
  // At the same time, because most of it is waiting.
  const counts = await Promise.all(Object.entries(FAULTS).map(async ([name, fault]) => [name, (await agentsAcross(fault)).length]));
  expect(Object.fromEntries(counts)).toEqual({ killed: 2, frozen: 2, "cut off": 2 });
});

onLinux("a restart ends the agents; those of a gateway that was killed with its guard are ended by the next one", async () => {
  const cluster = await startTestCluster();
  const { gateway, sessionId, pids } = await startVictim(cluster, 600_000);
  await gateway.replace();
  expect(await Promise.all(pids.map(stateOf))).toEqual(["ended", "ended"]);
  expect(gateway.output.join("\n")).toContain("agents do not outlive a gateway of a cluster");

  await (await TestClient.connect(gateway.url)).request({ type: "run_turn", sessionId, text: "again" }, "ack");
  const next = (await writers(cluster, sessionId, 4)).slice(2);
  const children = (await readFile(`/proc/${gateway.pid}/task/${gateway.pid}/children`, "utf8")).trim().split(" ");
  const commands = await Promise.all(children.map((child) => readFile(`/proc/${child}/cmdline`, "utf8").catch(() => "")));
  const guard = Number(children[commands.findIndex((command) => command.includes("guard-entry"))]);
  process.kill(gateway.pid, "SIGSTOP");
  await untilAll([gateway.pid], "held");
  process.kill(guard, "SIGKILL");
  await gateway.kill();
  expect(await Promise.all(next.map(stateOf))).toEqual(["running", "running"]);
  await gateway.restart();
  await untilAll(next, "ended");
});

test("the gateway that takes over receives the files of the instance on Podium, and deletes it before it starts another", async () => {
  const [cluster, coordinator] = await Promise.all([startTestCluster(), MockCoordinator.start()]);
  const start = () => {
    const podium = new Podium({ url: coordinator.url, apiKey: MOCK_KEY }, cluster.filesDir, { isShared: true });
    return cluster.start({ podium, catalogue: new AgentCatalogue({ remote: { runtime: "podium", agent: "coder" } }, podium) });
  };
  const [lost, next] = [await start(), await start()];
  const former = await lost.connect();
  const sessionId = await former.createSession("remote");
  await former.join(sessionId);
  await former.request({ type: "run_turn", sessionId, text: "hang" }, "ack");
  await former.next("text_delta");
  const { id } = coordinator.newest;
  let most = 0;
  coordinator.onRequest = () => {
    most = Math.max(most, coordinator.instances.size);
    // The first deletion fails, so that a gateway which does not wait for it has two instances.
    if (coordinator.requests.findIndex((request) => request.startsWith("DELETE")) === coordinator.requests.length - 1)
      coordinator.failures = 1;
  };
  await cluster.declareGone(lost);

  const client = await continueOn(next, sessionId, "greet");
  await client.next("turn_complete");
  expect(await readFile(join(cluster.filesDir, "sessions", sessionId, "workspace", "partial.txt"), "utf8")).toBe("so far\n");
  expect(coordinator.newest.id).not.toBe(id);
  expect(most).toBe(1);
  await next.request("DELETE", `/api/v1/sessions/${sessionId}`);
  await expect.poll(() => coordinator.instances.size, PATIENCE).toBe(0);
});
