import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { Podium } from "../../agents/podium/podium.ts";
import { MOCK_KEY, MockCoordinator } from "../../agents/podium/testing/mock-coordinator.ts";
import type { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { type CuttingProxy, startCuttingProxy } from "../testing/cutting-proxy.ts";
import { stateOf, untilAll } from "../testing/process-states.ts";
import { type ClusterGateway, startTestCluster, type TestCluster } from "../testing/test-cluster.ts";

const PROGRAM = fileURLToPath(new URL("../testing/ticking-agent.js", import.meta.url));
const SCRIPTED = fileURLToPath(new URL("../../../conformance/agent/main.ts", import.meta.url));
const TICKING = { runtime: "acp" as const, command: process.execPath, args: [PROGRAM] };
const AGENTS = {
  inside: { ...TICKING, outlivesGateway: false },
  hosted: TICKING,
  /** Its entry changes during a restart. */
  demoted: TICKING,
  scripted: { ...TICKING, args: [SCRIPTED] },
};
const POLLING = { interval: 50 };
const EXIT_FENCED = 75;

/** A session whose agent works. */
interface Work {
  readonly sessionId: string;
  /** IDs of the agent's processes. */
  readonly pids: number[];
}

/** A gateway with one agent of its own, and one in its agent host. */
interface Victim {
  readonly cluster: TestCluster;
  readonly gateway: GatewayProcess;
  readonly agentsFile: string;
  /** Between the gateway and its database. */
  readonly proxy: CuttingProxy;
  readonly inside: Work;
  readonly hosted: Work;
  /** IDs of the processes of both agents. */
  readonly pids: number[];
}

interface Fault {
  begin(victim: Victim): Promise<unknown>;
  /** Called when the next agents work. */
  end?(victim: Victim): Promise<void>;
}

const FAULTS: Record<string, Fault> = {
  "killed and started too late": {
    begin: ({ gateway }) => gateway.kill(),
    async end({ cluster, gateway, agentsFile, hosted }) {
      expect(await statesOf(hosted.pids)).toEqual(["held", "held"]);
      await cluster.spawn({ AGENTS_FILE: agentsFile }, { dataDir: gateway.dataDir });
    },
  },
  frozen: {
    begin: async ({ gateway }) => process.kill(gateway.pid, "SIGSTOP"),
    async end({ gateway, pids }) {
      expect(await statesOf(pids)).toEqual(["held", "held", "held", "held"]);
      expect(await gateway.end("SIGCONT")).toBe(EXIT_FENCED);
    },
  },
  "cut off": {
    async begin({ proxy, pids }) {
      // Without another gateway nobody takes over, so the agents continue.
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

const statesOf = (pids: readonly number[]) => Promise.all(pids.map(stateOf));

/** Returns the ID of the child of a process whose command line contains a text. */
async function childOf(pid: number, text: string): Promise<number> {
  const children = (await readFile(`/proc/${pid}/task/${pid}/children`, "utf8")).trim().split(" ");
  const commands = await Promise.all(children.map((child) => readFile(`/proc/${child}/cmdline`, "utf8").catch(() => "")));
  const found = children[commands.findIndex((command) => command.includes(text))];
  if (found === undefined) throw new Error(`The process has no child with ${text}.`);
  return Number(found);
}

/** Returns the lines that the agents of a session have written. */
async function ticksOf({ filesDir }: TestCluster, sessionId: string): Promise<{ agent: number; pid: number }[]> {
  const text = await readFile(join(filesDir, "sessions", sessionId, "workspace", "ticks"), "utf8").catch(() => "");
  return [...text.matchAll(/^(\d+) (\d+) \d+\n/gm)].map(([, agent, pid]) => ({ agent: Number(agent), pid: Number(pid) }));
}

/** Waits until a number of processes have written, and returns their IDs. */
async function writers(cluster: TestCluster, sessionId: string, count: number): Promise<number[]> {
  const read = async () => [...new Set((await ticksOf(cluster, sessionId)).map(({ pid }) => pid))];
  await expect.poll(read, POLLING).toHaveLength(count);
  return read();
}

async function startWork(cluster: TestCluster, gateway: GatewayProcess, agentType: keyof typeof AGENTS): Promise<Work> {
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession(agentType);
  await client.request({ type: "run_turn", sessionId, text: "work" }, "ack");
  return { sessionId, pids: await writers(cluster, sessionId, 2) };
}

/** Starts a cluster, a gateway as a process, and turns on it. */
async function startVictim(takeoverMs: number): Promise<Victim> {
  const cluster = await startTestCluster();
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(agentsFile, JSON.stringify(AGENTS));
  const proxy = await startCuttingProxy(cluster.databaseUrl);
  onTestFinished(() => proxy.close());
  const gateway = await cluster.spawn({ AGENTS_FILE: agentsFile, DATABASE_URL: proxy.url, TAKEOVER_TIME: String(takeoverMs) });
  const [inside, hosted] = await Promise.all([startWork(cluster, gateway, "inside"), startWork(cluster, gateway, "hosted")]);
  return { cluster, gateway, agentsFile, proxy, inside, hosted, pids: [...inside.pids, ...hosted.pids] };
}

/** Waits until a gateway has taken a session over, and starts a turn. */
async function continueOn(next: ClusterGateway, sessionId: string, text: string): Promise<TestClient> {
  // Silence counts only while the next gateway sends steady heartbeats itself, which a busy machine would delay.
  const others = () => next.cluster.membership.refresh().then(() => next.cluster.others);
  await expect.poll(others, POLLING).toEqual([]);
  const client = await next.connect();
  await client.join(sessionId);
  await client.request({ type: "run_turn", sessionId, text }, "ack");
  return client;
}

/** Counts how often the writing agent of each session has changed, across a fault of its first gateway. */
async function changesAcross(fault: Fault): Promise<number[]> {
  const victim = await startVictim(2400);
  const { cluster, inside, hosted, pids } = victim;
  const sessionIds = [inside.sessionId, hosted.sessionId];
  await fault.begin(victim);
  // Started only now, so that a busy machine causes no earlier takeover.
  const next = await cluster.start({ catalogue: new AgentCatalogue(AGENTS) });
  await Promise.all(sessionIds.map((id) => continueOn(next, id, "continue").then(() => writers(cluster, id, 4))));
  await fault.end?.(victim);
  await untilAll(pids, "ended");
  const ticks = await Promise.all(sessionIds.map((id) => ticksOf(cluster, id)));
  return ticks.map((lines) => lines.filter(({ agent }, index) => index > 0 && agent !== lines[index - 1]?.agent).length);
}

const onLinux = testWith("Linux");

onLinux("no agent writes after its successor has begun, whether its gateway is killed, frozen or cut off from the database", async () => {
  // At the same time, because most of it is waiting.
  const counts = await Promise.all(Object.entries(FAULTS).map(async ([name, fault]) => [name, await changesAcross(fault)]));
  expect(Object.fromEntries(counts)).toEqual({ "killed and started too late": [1, 1], frozen: [1, 1], "cut off": [1, 1] });
});

onLinux("a gateway that restarts in time continues the turns in its agent host, and ends all other agents", async () => {
  const { cluster, gateway, agentsFile, inside, hosted } = await startVictim(600_000);
  const [other, demoted] = await Promise.all([
    cluster.start({ catalogue: new AgentCatalogue(AGENTS) }),
    startWork(cluster, gateway, "demoted"),
  ]);
  const first = await TestClient.connect(gateway.url);
  const sessionId = await first.createSession("scripted");
  const words = Array.from({ length: 100 }, (_, index) => index).join(" ");
  await first.join(sessionId, { afterSeq: 0 });
  const { turnId = "" } = await first.request({ type: "run_turn", sessionId, text: `words 10 ${words}\npermission Edit` }, "ack");
  await first.next("text_delta");

  await writeFile(agentsFile, JSON.stringify({ ...AGENTS, demoted: AGENTS.inside }));
  await gateway.replace();
  expect(await statesOf(inside.pids)).toEqual(["ended", "ended"]);
  await untilAll(demoted.pids, "ended");
  const second = await TestClient.connect(gateway.url);
  await second.join(sessionId, { afterSeq: 0 });
  const { requestId } = await second.next("permission_requested");

  await gateway.kill();
  await gateway.restart();
  const third = await other.connect();
  await third.join(sessionId, { afterSeq: 0 });
  third.send({ type: "answer_question", sessionId, requestId, optionId: "yes" });
  const finalText = `${words}${JSON.stringify({ outcome: { outcome: "selected", optionId: "yes" } })}`;
  expect(await third.turnEnd(turnId)).toMatchObject({ type: "turn_complete", finalText });
  const log = third.eventsOf(sessionId);
  expect(log.map((event) => (event.type === "text_delta" ? event.text : "")).join("")).toBe(finalText);
  for (const earlier of [first.eventsOf(sessionId), second.eventsOf(sessionId)]) expect(log.slice(0, earlier.length)).toEqual(earlier);
  await untilAll(hosted.pids, "running");
  expect(await writers(cluster, hosted.sessionId, 2)).toEqual(hosted.pids);

  expect(await gateway.end("SIGTERM")).toBe(0);
  expect(await statesOf(hosted.pids)).toEqual(["ended", "ended"]);
});

/** Kills a gateway with its agent host and both guards, so that none of them can end its agents. */
async function killWithGuards(gateway: GatewayProcess, pids: readonly number[]): Promise<void> {
  const host = await childOf(gateway.pid, "host-entry");
  const guards = await Promise.all([gateway.pid, host].map((pid) => childOf(pid, "guard-entry")));
  const all = [...guards, host, gateway.pid];
  for (const pid of all.toReversed()) process.kill(pid, "SIGSTOP");
  await untilAll(all, "held");
  for (const pid of all) process.kill(pid, "SIGKILL");
  await gateway.ended();
  expect(await statesOf(pids)).toEqual(["running", "running", "running", "running"]);
}

onLinux(
  "agents that have lost their gateway, host and guards are ended by the next gateway on its folder, or another on its machine",
  async () => {
    const { cluster, gateway, pids } = await startVictim(600_000);
    await killWithGuards(gateway, pids);
    await gateway.restart();
    await untilAll(pids, "ended");

    const [inside, hosted] = await Promise.all([startWork(cluster, gateway, "inside"), startWork(cluster, gateway, "hosted")]);
    await cluster.spawn();
    const later = [...inside.pids, ...hosted.pids];
    await killWithGuards(gateway, later);
    await cluster.declareGone(gateway);
    await untilAll(later, "ended");
  },
);

test("the gateway that takes over receives the files of the instance on Podium, and deletes it before it starts another", async () => {
  const [cluster, coordinator] = await Promise.all([startTestCluster(), MockCoordinator.start()]);
  const start = () => {
    const podium = new Podium({ url: coordinator.url, apiKey: MOCK_KEY }, cluster.filesDir);
    return cluster.start({ podium, catalogue: new AgentCatalogue({ remote: { runtime: "podium", agent: "coder" } }, podium) });
  };
  const [lost, next] = [await start(), await start()];
  const former = await lost.connect();
  const sessionId = await former.createSession("remote");
  await former.join(sessionId);
  await former.runTurn(sessionId, "greet");
  await lost.cluster.storage.files.sessions.store("dev", sessionId);
  const { turnId } = await former.request({ type: "run_turn", sessionId, text: "hang" }, "ack");
  while ((await former.next("text_delta")).turnId !== turnId);
  const { id } = coordinator.newest;
  let max = 0;
  coordinator.onRequest = () => {
    max = Math.max(max, coordinator.instances.size);
    // The first deletion fails, so that a gateway which does not wait for it has two instances.
    if (coordinator.requests.findIndex((request) => request.startsWith("DELETE")) === coordinator.requests.length - 1)
      coordinator.failures = 1;
  };
  await cluster.declareGone(lost);

  const client = await continueOn(next, sessionId, "greet");
  await client.next("turn_complete");
  expect(await readFile(join(next.workspaceOf(sessionId), "partial.txt"), "utf8")).toBe("so far\n");
  expect(coordinator.newest.id).not.toBe(id);
  expect(max).toBe(1);
  await next.request("DELETE", `/api/v1/sessions/${sessionId}`);
  await expect.poll(() => coordinator.instances.size, POLLING).toBe(0);
});
