import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import { limitFileSize } from "../../target/full-disk.ts";
import type { Json } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { callAll, currentRoles, numberedWrites, openStream } from "./calls.ts";

/** File size limit that simulates a full disk: a file cannot grow beyond its first page. */
const FIRST_PAGE = 4096;
/** Additional time for a busy machine. */
const SLACK_MS = 15_000;
/** Number of writes above the limit, and of attempts to reach it. */
const EXTRA_WRITES = 50;
const MAX_OVERLOADS = 4;

interface Put {
  namespace: string;
  key: string;
  node: number;
}

function put(context: CheckContext, { namespace, key, node }: Put) {
  return context.request({ service: "concordance", node, method: "PUT", path: `/api/v1/kv/${namespace}/${key}`, body: { value: key } });
}

/** Runs `work` while nodes are suspended, so that nothing can be committed. */
async function asleep<Result>(context: CheckContext, nodes: readonly number[], work: () => Promise<Result>): Promise<Result> {
  const processes = await Promise.all(nodes.map((node) => context.servers.process("concordance", node)));
  for (const process of processes) process.signal("SIGSTOP");
  try {
    return await work();
  } finally {
    for (const process of processes) process.signal("SIGCONT");
  }
}

/** Sends writes to a leader that cannot commit. On a busy machine the first time out before it has read the last, so that is repeated. */
async function overload(context: CheckContext, count: number) {
  for (let attempt = 1; ; attempt += 1) {
    const namespace = `${String(context.servers.names["tenant"])}-${attempt}`;
    const { leader, followers } = await currentRoles(context);
    const connection = await openStream(context, "CC-ERROR-1", leader);
    const withinMs = context.limit("proposalTimeout") + SLACK_MS;
    const answers = await asleep(context, followers, () => callAll(connection, numberedWrites(namespace, count), "CC-ERROR-1", withinMs));
    const isReached = answers.slice(-EXTRA_WRITES).every((answer) => rpcErrorCode(answer) === "OVERLOADED");
    if (isReached || attempt === MAX_OVERLOADS) return { connection, namespace, answers };
  }
}

/** Checks of errors that occur only when nodes fail or are overloaded. */
export const REJECTION_CHECKS: Check[] = [
  {
    id: "concordance/cluster/one-change-at-a-time",
    covers: ["CC-CLUSTER-4"],
    about: "While a membership change is not committed, another one fails with CHANGE_PENDING.",
    needs: { nodes: 3 },
    async run(context) {
      const { leader, followers } = await currentRoles(context);
      const connection = await openStream(context, "CC-CLUSTER-4", leader);
      await callForResult(connection, "kv/set", { namespace: String(context.servers.names["tenant"]), key: "k", value: 1 }, "CC-CLUSTER-4");
      await asleep(context, followers, async () => {
        for (const [index, nodeId] of ["first", "second"].entries()) {
          const params = { nodeId, address: `127.0.0.1:${index + 1}`, learner: true };
          connection.send({ jsonrpc: "2.0", id: nodeId, method: "cluster/join", params });
        }
        const answer = await connection.until({ id: { $oneOf: ["first", "second"] } }, "CC-CLUSTER-4");
        verifyMatch({ id: "second", error: { code: -32009, data: { code: "CHANGE_PENDING" } } }, answer, "CC-CLUSTER-4");
      });
    },
  },
  {
    id: "concordance/cluster/outcome-unknown",
    covers: ["CC-ERROR-2", "CC-ERROR-1", "CC-CLUSTER-1"],
    about: "A write to a suspended leader fails with PROPOSAL_TIMEOUT in time. It takes effect at most once.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const { leader, followers } = await currentRoles(context);
      const [follower = 1] = followers;
      const connection = await openStream(context, "CC-ERROR-1", follower);
      await callForResult(connection, "kv/set", { namespace, key: "before", value: 1 }, "CC-CLUSTER-1");
      await asleep(context, [leader], async () => {
        connection.send({ jsonrpc: "2.0", id: "lost", method: "kv/set", params: { namespace, key: "lost", value: 1 } });
        const within = context.limit("proposalTimeout") + SLACK_MS;
        const [answer, response] = await Promise.all([
          connection.until({ id: "lost" }, "CC-ERROR-1", new Map(), within),
          put(context, { namespace, key: "also", node: follower }),
        ]);
        const message = { $matches: "(?i:(not |un)known)" };
        verifyMatch({ error: { code: -32008, message, data: { code: "PROPOSAL_TIMEOUT" } } }, answer, "CC-ERROR-2");
        const unknown = {
          status: 503,
          headers: { "retry-after": { $is: "text" } },
          body: { error: { code: "PROPOSAL_TIMEOUT", message } },
        };
        verifyMatch(unknown, response, "CC-ERROR-2");
      });
      const { items } = await callForResult(connection, "kv/list", { namespace, consistency: "linearizable" }, "CC-CLUSTER-1");
      verifyMatch({ $each: { version: 1 } }, items as Json, "CC-CLUSTER-1");
    },
  },
  {
    id: "concordance/cluster/overloaded",
    covers: ["CC-ERROR-1"],
    about: "A write above the limit of pending proposals fails with OVERLOADED and has no effect.",
    // The leader must not step down before it has read all writes.
    needs: { nodes: 3, electionMs: 5000 },
    async run(context) {
      const max = context.limit("pendingProposals");
      const { connection, namespace, answers } = await overload(context, max + EXTRA_WRITES);
      const overloaded = answers.flatMap((answer, at) => (rpcErrorCode(answer) === "OVERLOADED" ? [at] : []));
      const above = Array.from({ length: EXTRA_WRITES }, (_, at) => max + at);
      verifyEqual(overloaded, above, "CC-ERROR-1", "The rejected writes are not those above the limit.");
      verifyMatch({ error: { code: -32011 } }, answers[max], "CC-ERROR-1");
      const keys = overloaded.map((at) => ({ namespace, key: String(at).padStart(6, "0") }));
      const deadline = performance.now() + SLACK_MS;
      let answer = await connection.callMethod("kv/mget", { keys, consistency: "linearizable" }, "CC-ERROR-1");
      while (["NO_LEADER", "PROPOSAL_TIMEOUT"].includes(String(rpcErrorCode(answer))) && performance.now() < deadline) {
        answer = await connection.callMethod("kv/mget", { keys, consistency: "linearizable" }, "CC-ERROR-1");
      }
      verifyMatch({ result: { items: { $each: null } } }, answer, "CC-ERROR-1");
    },
  },
  {
    id: "concordance/cluster/full-disk",
    covers: ["CC-ERROR-1", "CC-HEALTH-1", "CC-CLUSTER-5"],
    about:
      "A node with a full disk stops serving and reports it. The other nodes continue, and after a restart it has all acknowledged writes.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const { leader, followers } = await currentRoles(context);
      const [other = 1] = followers;
      const connection = await openStream(context, "CC-ERROR-1", leader);
      await callForResult(connection, "kv/set", { namespace, key: "before", value: 1 }, "CC-ERROR-1");
      await limitFileSize(await context.servers.process("concordance", leader), FIRST_PAGE);
      await failing(connection, namespace);
      const failed = { status: 503, headers: { "retry-after": { $is: "text" } }, body: { error: { code: "STORAGE_FAILED" } } };
      verifyMatch(failed, await put(context, { namespace, key: "refused", node: leader }), "CC-ERROR-1");
      const at = { service: "concordance", node: leader, method: "GET" } as const;
      verifyMatch(failed, await context.request({ ...at, path: `/api/v1/kv/${namespace}` }), "CC-ERROR-1");
      const ready = await context.request({ ...at, path: "/api/v1/ready", as: null });
      verifyMatch({ status: 503, body: { ok: false } }, ready, "CC-HEALTH-1");
      const health = await context.request({ ...at, path: "/api/v1/health", as: null });
      verifyMatch({ status: 200, body: { ok: true } }, health, "CC-HEALTH-1");
      const deadline = performance.now() + SLACK_MS;
      while ((await put(context, { namespace, key: "after", node: other })).status !== 200) {
        verify(performance.now() < deadline, "CC-CLUSTER-5", "The other nodes did not continue.");
      }
      await context.servers.control("kill", "concordance", leader);
      await context.servers.control("start", "concordance", leader);
      const again = await openStream(context, "CC-CLUSTER-5", leader);
      const params = { keys: ["before", "after"].map((key) => ({ namespace, key })), consistency: "linearizable" };
      let answer = await again.callMethod("kv/mget", params, "CC-CLUSTER-5");
      while (rpcErrorCode(answer) === "NO_LEADER" && performance.now() < deadline + SLACK_MS) {
        answer = await again.callMethod("kv/mget", params, "CC-CLUSTER-5");
      }
      verifyMatch({ result: { items: [{ key: "before" }, { key: "after" }] } }, answer, "CC-CLUSTER-5");
    },
  },
  {
    id: "concordance/cluster/writes-at-shutdown",
    covers: ["CC-CLUSTER-5", "CC-ERROR-1"],
    about: "Writes in progress when a node is stopped are all answered, and the acknowledged ones are kept.",
    needs: { nodes: 1 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const connection = await openStream(context, "CC-CLUSTER-5");
      const count = 1000;
      for (const { method, params } of numberedWrites(namespace, count))
        connection.send({ jsonrpc: "2.0", id: Number(params["value"]), method, params });
      const kept: Json[] = [];
      const look = (frame: Record<string, Json>) => {
        if (isObject(frame["result"])) kept.push(frame["result"]["value"] as Json);
        const code = rpcErrorCode(frame);
        verify(
          code === null || ["PROPOSAL_TIMEOUT", "SHUTTING_DOWN"].includes(code),
          "CC-ERROR-1",
          "Wrong error during the shutdown.",
          frame,
        );
      };
      look(await connection.next("CC-CLUSTER-5"));
      const stopped = awaitedLater(context.servers.control("stop", "concordance", 1));
      for (let frame = await connection.poll(SLACK_MS); frame !== null; frame = await connection.poll(SLACK_MS)) look(frame);
      verifyEqual((await connection.closed("CC-CLUSTER-5")).code, 1001, "CC-ERROR-1", "Wrong close code.");
      await stopped;
      await context.servers.control("start", "concordance", 1);
      const again = await openStream(context, "CC-CLUSTER-5", "leader");
      const { items } = await callForResult(again, "kv/list", { namespace, consistency: "linearizable" }, "CC-CLUSTER-5");
      const there = new Set((items as { value: Json }[]).map(({ value }) => value));
      verifyEqual(
        kept.filter((value) => !there.has(value)),
        [],
        "CC-CLUSTER-5",
        "Acknowledged writes were lost.",
      );
    },
  },
];

/** Writes until the node reports that its disk is full. Until then, a write succeeds if the other nodes have stored it. */
async function failing(connection: Connection, namespace: string): Promise<void> {
  const deadline = performance.now() + SLACK_MS;
  while (performance.now() < deadline) {
    const answer = await connection.callMethod("kv/set", { namespace, key: "refused", value: "x".repeat(FIRST_PAGE) }, "CC-ERROR-1");
    const code = rpcErrorCode(answer);
    if (code === "STORAGE_FAILED") return verifyMatch({ error: { code: -32012 } }, answer, "CC-ERROR-1");
    const isExpected = "result" in answer || code === "PROPOSAL_TIMEOUT";
    verify(isExpected, "CC-ERROR-1", "A write on a full disk returned the wrong result.", answer);
  }
  verify(false, "CC-ERROR-1", "No write failed on a full disk.");
}
