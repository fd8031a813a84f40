import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { allChanges, allEntries, callAll, currentRoles, NODES, openStream } from "./calls.ts";

const WATCHERS = 9;
/** Acknowledged writes before the leader is killed, and after the next one is elected. */
const WRITES_BEFORE_KILL = 400;
const WRITES_AFTER_ELECTION = 400;
const TIMEOUT_MS = 60_000;

/** Number of concurrent calls. */
const CONCURRENT_WRITES = 10;

/** A subscriber that reconnects to another node when its node dies, and resumes after the last change received. */
class Watcher {
  readonly seen: JsonObject[] = [];
  readonly #scene: CheckContext;
  readonly #namespace: string;
  #node: number;

  constructor(context: CheckContext, namespace: string, node: number) {
    this.#scene = context;
    this.#namespace = namespace;
    this.#node = node;
  }

  /** Resolves when `enough` returns true. */
  async watch(enough: () => boolean): Promise<void> {
    while (!enough()) {
      const connection = await this.#subscribed();
      while (!enough()) {
        const frame = await connection.poll(200);
        if (frame?.["method"] === "watch/change") this.seen.push(frame["params"] as JsonObject);
        if (frame === null && connection.isClosed) break;
      }
      if (!connection.isClosed) return;
      this.#node = (this.#node % NODES.length) + 1;
    }
  }

  async #subscribed(): Promise<Connection> {
    for (const deadline = performance.now() + TIMEOUT_MS; ;) {
      try {
        const connection = await openStream(this.#scene, "CC-WATCH-2", this.#node);
        // All changes of a batch share a revision, so an interrupted batch is received again in full.
        const last = Number(this.seen.at(-1)?.["revision"] ?? 0);
        await callForResult(connection, "watch/subscribe", { namespace: this.#namespace, sinceRevision: last }, "CC-WATCH-2");
        return connection;
      } catch (error) {
        if (performance.now() > deadline) throw error;
        this.#node = (this.#node % NODES.length) + 1;
        await delay(50);
      }
    }
  }
}

/** Checks of a cluster whose nodes are killed. */
export const CLUSTER_CHECKS: Check[] = [
  {
    id: "concordance/cluster/leader-killed",
    covers: ["CC-CLUSTER-5", "CC-WATCH-1", "CC-WATCH-2"],
    about:
      "After the leader is killed during writes, every acknowledged write is kept, and every watcher receives each change once and in order.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const writers = NODES.map((node) => new NumberWriter(context, namespace, node, NODES.length));
      let isOver = false;
      const watchers = Array.from({ length: WATCHERS }, (_, at) => new Watcher(context, namespace, NODES[at % NODES.length] ?? 1));
      let total = Number.POSITIVE_INFINITY;
      const watching = awaitedLater(Promise.all(watchers.map((watcher) => watcher.watch(() => watcher.seen.length >= total))));
      const writing = awaitedLater(Promise.all(writers.map((writer) => writer.write(() => isOver))));
      const acknowledged = () => writers.reduce((sum, { acknowledged: { length } }) => sum + length, 0);
      await waitUntil(() => acknowledged() >= WRITES_BEFORE_KILL, "CC-CLUSTER-5", "Writes were not acknowledged.");
      await context.servers.control("kill", "concordance", (await currentRoles(context)).leader);
      const before = acknowledged();
      await waitUntil(
        () => acknowledged() >= before + WRITES_AFTER_ELECTION,
        "CC-CLUSTER-5",
        "No writes were acknowledged after the death of the leader.",
      );
      isOver = true;
      await writing;
      const history = await allChanges(context, namespace, 0, "CC-CLUSTER-5", "leader");
      total = history.length;
      await watching;
      const kept = new Set(history.map(({ value }) => value));
      const lost = writers.flatMap((writer) => writer.acknowledged).filter((value) => !kept.has(value));
      verifyEqual(lost, [], "CC-CLUSTER-5", "Acknowledged writes were lost.");
      for (const { seen } of watchers) {
        const received = seen.map(({ revision, value }) => [revision, value]);
        const wanted = history.map(({ revision, value }) => [revision, value]);
        verifyEqual(received, wanted, "CC-WATCH-1", "A watcher received wrong changes, or in the wrong order.");
      }
    },
  },
  {
    id: "concordance/cluster/all-killed",
    covers: ["CC-CLUSTER-5"],
    about: "After all nodes are killed during writes and restarted, every write that was acknowledged or reported to a watcher exists.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const watcher = await openStream(context, "CC-CLUSTER-5", "leader");
      await callForResult(watcher, "watch/subscribe", { namespace }, "CC-CLUSTER-5");
      const writers = NODES.map((node) => new NumberWriter(context, namespace, node, NODES.length));
      let isOver = false;
      const writing = awaitedLater(Promise.all(writers.map((writer) => writer.write(() => isOver))));
      const acknowledged = () => writers.flatMap((writer) => writer.acknowledged);
      await waitUntil(() => acknowledged().length >= WRITES_BEFORE_KILL, "CC-CLUSTER-5", "Writes were not acknowledged.");
      isOver = true;
      await Promise.all(NODES.map((node) => context.servers.control("kill", "concordance", node)));
      await writing;
      const received: Json[] = [];
      for (let frame = await watcher.poll(1000); frame !== null; frame = await watcher.poll(1000)) {
        if (frame["method"] === "watch/change") received.push((frame["params"] as JsonObject)["value"] as Json);
      }
      await Promise.all(NODES.map((node) => context.servers.control("start", "concordance", node)));
      const kept = new Set((await allEntries(context, namespace, "CC-CLUSTER-5", "leader")).map(({ value }) => value));
      const lost = [...acknowledged(), ...received].filter((value) => !kept.has(value));
      verifyEqual(lost, [], "CC-CLUSTER-5", "Writes that were acknowledged or reported to a watcher were lost.");
    },
  },
  {
    id: "concordance/cluster/reads-after-writes",
    covers: ["CC-CLUSTER-6", "CC-CLUSTER-1"],
    about: "A linearizable read on any node returns the write that another node has just acknowledged.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const connections = await Promise.all(NODES.map((node) => openStream(context, "CC-CLUSTER-6", node)));
      for (let round = 0; round < 45; round += 1) {
        const writer = connections[round % connections.length] as Connection;
        await callForResult(writer, "kv/set", { namespace, key: "k", value: round }, "CC-CLUSTER-1");
        const params = { namespace, key: "k", consistency: "linearizable" };
        const reads = await Promise.all(connections.map((connection) => callForResult(connection, "kv/get", params, "CC-CLUSTER-6")));
        verifyEqual(
          reads.map(({ value }) => value),
          [round, round, round],
          "CC-CLUSTER-6",
          "A linearizable read did not return the last write.",
        );
      }
    },
  },
  {
    id: "concordance/cluster/leader-of-yesterday",
    covers: ["CC-CLUSTER-6"],
    about: "A leader that was suspended while another one was elected does not answer linearizable reads with stale data.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const former = (await currentRoles(context)).leader;
      const sleeper = await openStream(context, "CC-CLUSTER-6", former);
      await callForResult(sleeper, "kv/set", { namespace, key: "k", value: "old" }, "CC-CLUSTER-6");
      const process = await context.servers.process("concordance", former);
      process.signal("SIGSTOP");
      try {
        const other = NODES.find((node) => node !== former) ?? 1;
        const deadline = performance.now() + TIMEOUT_MS;
        const write = () =>
          context.request({
            service: "concordance",
            node: other,
            method: "PUT",
            path: `/api/v1/kv/${namespace}/k`,
            body: { value: "new" },
          });
        while ((await write()).status !== 200) {
          verify(performance.now() < deadline, "CC-CLUSTER-6", "No other leader was elected.");
          await delay(100);
        }
        // Send the read before the suspended leader learns that it was replaced.
        sleeper.send({ jsonrpc: "2.0", id: "read", method: "kv/get", params: { namespace, key: "k", consistency: "linearizable" } });
      } finally {
        process.signal("SIGCONT");
      }
      const answer = await sleeper.until({ id: "read" }, "CC-CLUSTER-6");
      const found = isObject(answer["result"]) ? answer["result"]["value"] : rpcErrorCode(answer);
      verify(found === "new" || found === "NO_LEADER", "CC-CLUSTER-6", "The former leader returned stale data.", answer);
    },
  },
];

/** Polls until a condition holds. @throws RuleBroken on a timeout */
async function waitUntil(holds: () => boolean, rule: string, what: string): Promise<void> {
  const deadline = performance.now() + TIMEOUT_MS;
  while (!holds()) {
    verify(performance.now() < deadline, rule, what);
    await delay(20);
  }
}

/** Writes numbers that no other writer uses, each once, and records the acknowledged ones. Tolerates the death of its node. */
class NumberWriter {
  readonly acknowledged: number[] = [];
  readonly #scene: CheckContext;
  readonly #namespace: string;
  readonly #node: number;
  readonly #step: number;
  #next: number;

  /** @param step number of writers; each one writes every `step`-th number */
  constructor(context: CheckContext, namespace: string, node: number, step: number) {
    this.#scene = context;
    this.#namespace = namespace;
    this.#node = node;
    this.#step = step;
    this.#next = node;
  }

  /** Writes until `isOver` returns true, or the node dies. */
  async write(isOver: () => boolean): Promise<void> {
    const connection = await openStream(this.#scene, "CC-CLUSTER-1", this.#node);
    while (!isOver() && !connection.isClosed) await this.#some(connection);
  }

  async #some(connection: Connection): Promise<void> {
    const values = Array.from({ length: CONCURRENT_WRITES }, (_, at) => this.#next + at * this.#step);
    this.#next += CONCURRENT_WRITES * this.#step;
    const calls = values.map((value) => ({
      method: "kv/set",
      params: { namespace: this.#namespace, key: String(value).padStart(8, "0"), value },
    }));
    const kept = (frame: JsonObject) => {
      if (isObject(frame["result"])) this.acknowledged.push(Number(frame["result"]["value"]));
    };
    try {
      const answers = await callAll(connection, calls, "CC-CLUSTER-1", 15_000, kept);
      // Without a leader, every write fails.
      if (answers.every(({ result }) => result === undefined)) await delay(50);
    } catch (error) {
      if (!connection.isClosed) throw error;
    }
  }
}
