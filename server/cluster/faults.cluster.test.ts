import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";
import type { AgentsFile } from "../../generated/gateway/types.ts";
import { Postgres } from "../../scripts/cluster/postgres.ts";
import { testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { AgentCatalogue } from "../agents/catalogue.ts";
import { until } from "../test/fixtures/concordance-process.ts";
import { limitFiles } from "../test/fixtures/file-limit.ts";
import type { GatewayProcess } from "../test/fixtures/gateway-process.ts";
import { seededRandom } from "../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { TestClient } from "../test/fixtures/test-client.ts";
import { BusyClient } from "./testing/busy-client.ts";
import { type CuttingProxy, startCuttingProxy } from "./testing/cutting-proxy.ts";
import { startTestCluster, type TestCluster } from "./testing/test-cluster.ts";

const AGENT = fileURLToPath(new URL("../../conformance/agent/main.ts", import.meta.url));
const sample = useSample();
/** Each round kills a gateway, and has each other fault of the sample once. */
const ROUNDS = sample.size(1, 10, "ROUNDS");
const EXIT_RESTART = 75;
const GRANTED = 100_000;

/** A gateway with its own way to the database. */
interface Node {
  gateway: GatewayProcess;
  proxy: CuttingProxy;
}

testWith("prlimit")(
  "nothing acknowledged is lost, doubled or out of order, whichever way gateways and the primary fail",
  async () => {
    const primary = await Postgres.start({ isDurable: false });
    onTestFinished(() => primary.stop());
    const cluster = await startTestCluster({ serverUrl: primary.url() });
    const standby = await primary.startStandby();
    onTestFinished(() => standby.stop());
    const agents = join(await temporaryFolder(), "agents.json");
    const priced = { runtime: "acp", command: process.execPath, args: [AGENT], pricing: { reserve: "2", turn: "1" } };
    await writeFile(agents, JSON.stringify({ priced }));
    const startNode = async (): Promise<Node> => {
      const proxy = await startCuttingProxy(cluster.databaseUrl);
      onTestFinished(() => proxy.close());
      return {
        proxy,
        gateway: await untilStarted(() => cluster.spawn({ DATABASE_URL: proxy.url, TAKEOVER_TIME: "2400", AGENTS_FILE: agents })),
      };
    };
    const nodes = await Promise.all([startNode(), startNode(), startNode()]);
    const random = seededRandom(sample.seed);
    const anyUrl = () => (nodes[random(nodes.length)] as Node).gateway.url;
    const grant = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify({ amount: String(GRANTED) }) };
    expect((await fetch(`${anyUrl()}/api/v1/billing/grants`, grant)).ok).toBe(true);
    const clients: BusyClient[] = [];
    for (const [index, { gateway }] of nodes.entries()) {
      const sessionId = await (await TestClient.connect(gateway.url)).createSession(index === 0 ? "priced" : "echo");
      clients.push(new BusyClient(sessionId, "words 10 a b c d e f g h", anyUrl));
    }
    onTestFinished(async () => void (await Promise.all(clients.map((client) => client.stop()))));
    // On a busy machine, any gateway can miss its heartbeats. A supervisor starts it again.
    const supervising = setInterval(() => {
      for (const { gateway } of nodes) if (gateway.hasEnded) gateway.restart().catch(() => undefined);
    }, 200);
    onTestFinished(() => clearInterval(supervising));
    const progress = async () => {
      await Promise.all(clients.map((client) => client.progress()));
      expect(clients.flatMap(({ problems }) => problems)).toEqual([]);
    };

    /** Takes the owner of the session with an agent process out of the load balancer, until its fault is over. */
    const hitOwner = async (fault: (node: Node) => Promise<void>) => {
      await progress();
      const owner = await ownerOf(cluster, (clients[0] as BusyClient).sessionId, nodes);
      nodes.splice(nodes.indexOf(owner), 1);
      await (clients[0] as BusyClient).turnStarted();
      await fault(owner);
      if (owner.gateway.hasEnded) await untilStarted(() => owner.gateway.restart());
      nodes.push(owner);
      for (const client of clients) client.isSlow = false;
    };
    /** Waits for the takeover. Each fault meets clients at full speed; after it, they need not keep the processors busy. */
    const takeover = async () => {
      for (const client of clients) client.isSlow = true;
      await progress();
    };
    const withoutIt = async () => {
      for (const client of clients) client.reconnect();
      await takeover();
    };
    const faults: ((node: Node) => Promise<void>)[] = [
      async ({ gateway }) => {
        process.kill(gateway.pid, "SIGSTOP");
        await withoutIt();
        expect(await gateway.end("SIGCONT")).toBe(EXIT_RESTART);
      },
      async ({ gateway, proxy }) => {
        proxy.stall();
        await withoutIt();
        // Delivers the appends that have waited.
        proxy.restore();
        expect(await gateway.ended()).toBe(EXIT_RESTART);
      },
      async ({ proxy }) => {
        for (let count = 0; count < 5; count++) {
          await proxy.swallowAnswers();
          proxy.restore();
          await (clients[0] as BusyClient).progress();
        }
      },
      async ({ gateway }) => {
        limitFiles(gateway.pid, 0);
        const isUnready = async () => (await fetch(`${gateway.url}/ready`).catch(() => null))?.status === 503;
        await until("the disk is full", () => gateway.hasEnded || isUnready());
        // It may have missed its heartbeats, but must not crash.
        if (gateway.hasEnded) return expect(await gateway.ended(), gateway.errors).toBe(EXIT_RESTART);
        limitFiles(gateway.pid, "unlimited");
        await progress();
      },
    ];
    for (let round = 0; round < ROUNDS; round++) {
      // On a busy machine, a turn may be over when its client learns that it has started.
      do await hitOwner(({ gateway }) => gateway.kill().then(takeover));
      while (!clients[0]?.events.some((json) => json.includes("GATEWAY_RESTARTED")));
      for (const fault of sample.oneIn(4, faults)) await hitOwner(fault);
    }
    await progress();
    await primary.kill();
    await standby.promote();
    for (const { proxy } of nodes) proxy.follow(standby.port);
    await progress();
    await Promise.all(clients.map((client) => client.stop()));

    // A new gateway knows nothing but what the former standby has.
    const databaseUrl = standby.url(new URL(cluster.databaseUrl).pathname.slice(1));
    clearInterval(supervising);
    for (const { gateway } of nodes) await gateway.end("SIGTERM");
    const last = await cluster.start({ env: { DATABASE_URL: databaseUrl }, catalogue: new AgentCatalogue({ priced } as AgentsFile) });
    const inRegistry = (sql: string, ...params: string[]) => last.cluster.storage.query({ kind: "registry", tenantId: "dev" }, sql, params);
    for (const { sessionId, events, acknowledged } of clients) {
      const reader = await last.connect();
      await reader.join(sessionId, { afterSeq: 0 });
      const { turnId: lastTurn = "" } = await reader.request({ type: "run_turn", sessionId, text: "last", whenBusy: "queue" }, "ack");
      await reader.turnEnd(lastTurn);
      const log = reader.eventsOf(sessionId);
      expect(log.map(({ seq }) => seq)).toEqual(log.map((_, index) => index + 1));
      expect(log.slice(0, events.length).map((event) => JSON.stringify(event))).toEqual(events);
      const started = log.flatMap((event) => (event.type === "turn_started" ? event.turnId : []));
      expect(started.slice(0, acknowledged.size)).toEqual([...acknowledged.values()]);
      expect(new Set(started).size).toBe(started.length);
      const entries = await inRegistry("SELECT 1 FROM journal WHERE type = 'turn.started' AND subject = ?", `sessions/${sessionId}`);
      expect(entries).toHaveLength(started.length);
      if (sessionId !== clients[0]?.sessionId) continue;
      const costs = log.map((event) =>
        event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error" ? event.usage?.credits : undefined,
      );
      const charged = costs.reduce((sum, credits) => sum + Number(credits ?? 0), 0);
      expect(charged).toBeGreaterThan(0);
      expect(await inRegistry("SELECT sum(amount) / 1e6 AS balance FROM credit_ledger")).toEqual([{ balance: GRANTED - charged }]);
      expect(log.filter((event) => event.type === "turn_error" && event.code === "GATEWAY_RESTARTED").length).toBeGreaterThan(0);
    }
  },
  300_000 * ROUNDS,
);

/** Repeats a start during which the gateway was declared gone, as happens on a busy machine. */
async function untilStarted<Started>(start: () => Promise<Started>): Promise<Started> {
  for (;;) {
    try {
      return await start();
    } catch (error) {
      if (!/(left|cannot join) (its|the) cluster/.test(String(error))) throw error;
    }
  }
}

async function ownerOf(cluster: TestCluster, sessionId: string, nodes: readonly Node[]): Promise<Node> {
  for (;;) {
    const [claim] = await cluster.query<{ owner: string }>("SELECT owner FROM claims WHERE key = $1", [`session/${sessionId}`]);
    for (const node of nodes) if ((await cluster.idOf(node.gateway)) === claim?.owner) return node;
  }
}
