import { setTimeout as delay } from "node:timers/promises";
import type { ErrorBody, ErrorCode, ErrorData } from "../../../generated/concordance/types.ts";
import type { Random } from "../../simulation/random.ts";
import { kv, rest } from "../../testing/rest.ts";
import type { ChaosCluster } from "../cluster/chaos-cluster.ts";
import type { ChaosNode } from "../cluster/chaos-node.ts";
import { Connection, type Reply } from "./connection.ts";
import type { History } from "./history.ts";
import { historyEntries, isUnknown } from "./history.ts";
import { type PlannedOperation, Planner } from "./plan.ts";

/** Behavior of a client. */
export interface ClientBehavior {
  /** Whether nodes forward its calls to the leader. Otherwise it connects to the leader itself. */
  readonly forward: boolean;
  /** Timeout for a response, in ms. */
  readonly timeoutMs: number;
  /** Maximum pause between two operations, in ms. */
  readonly thinkMs: number;
  /** Whether it sends expected versions over REST, as `If-Match` and `If-None-Match`. */
  readonly usesHeaders: boolean;
}

/** Errors that are allowed during faults. All others are defects. */
const EXPECTED: readonly ErrorCode[] = [
  ...(["NOT_FOUND", "CAS_CONFLICT", "NOT_LEADER", "NO_LEADER", "PROPOSAL_TIMEOUT"] as const),
  ...(["OVERLOADED", "STORAGE_FAILED", "SHUTTING_DOWN"] as const),
];
/** Pause after a failed operation, in ms. */
const RETRY_MS = 20;

/** A client that runs operations sequentially and records them in the history. */
export class Client {
  /** Number of responses of each kind. */
  readonly outcomes = new Map<string, number>();
  readonly problems: string[] = [];
  readonly #cluster: ChaosCluster;
  readonly #history: History;
  readonly #random: Random;
  readonly #habits: ClientBehavior;
  readonly #planner: Planner;
  readonly #connections = new Map<ChaosNode, Connection>();
  #node: ChaosNode;
  #process: number;

  constructor(cluster: ChaosCluster, history: History, random: Random, habits: ClientBehavior) {
    this.#cluster = cluster;
    this.#history = history;
    this.#random = random;
    this.#habits = habits;
    this.#process = history.newProcess();
    this.#planner = new Planner(this.#process, random);
    this.#node = random.pick(cluster.nodes);
  }

  /** Runs until stopped. Resolves after the last operation. */
  async run(stopped: AbortSignal): Promise<void> {
    while (!stopped.aborted) {
      const reply = await this.#do(this.#planner.next());
      this.#count(reply);
      if (reply.kind === "result" || this.#isAnswer(reply)) await delay(this.#random.between(0, this.#habits.thinkMs));
      else await this.#switchNode(reply);
    }
    for (const connection of this.#connections.values()) connection.end();
  }

  async #do(plan: PlannedOperation): Promise<Reply> {
    const { forward, timeoutMs, usesHeaders } = this.#habits;
    const connection = await this.#connected();
    if (connection === null) return { kind: "unsent" };
    const start = this.#history.now();
    const reply =
      usesHeaders && isConditional(plan)
        ? await requestConditionally(this.#node.address, plan, timeoutMs)
        : await connection.call(...callOf(plan, forward), timeoutMs);
    const occasion = { process: this.#process, start, end: this.#history.now() };
    for (const entry of historyEntries(plan, reply, occasion)) {
      this.#history.record(entry);
      const { result } = entry;
      if (typeof result === "object" && "version" in result && result.version !== undefined) this.#planner.saw(entry, result.version);
    }
    if (isUnknown(reply)) this.#process = this.#history.newProcess();
    return reply;
  }

  async #connected(): Promise<Connection | null> {
    const known = this.#connections.get(this.#node);
    if (known?.isOpen) return known;
    const connection = await Connection.open(this.#node.address);
    if (connection !== null) this.#connections.set(this.#node, connection);
    return connection;
  }

  #isAnswer(reply: Reply): boolean {
    return reply.kind === "error" && (reply.code === "NOT_FOUND" || reply.code === "CAS_CONFLICT");
  }

  async #switchNode(reply: Reply): Promise<void> {
    const leader = reply.kind === "error" && reply.code === "NOT_LEADER" ? this.#cluster.nodeAt(reply.data.leader ?? "") : undefined;
    this.#node = leader ?? this.#random.pick(this.#cluster.nodes);
    if (leader === undefined) await delay(RETRY_MS);
  }

  #count(reply: Reply): void {
    const outcome = reply.kind === "error" ? reply.code : reply.kind;
    this.outcomes.set(outcome, (this.outcomes.get(outcome) ?? 0) + 1);
    if (reply.kind === "error" && !EXPECTED.includes(reply.code))
      this.problems.push(`A client received the unexpected error ${JSON.stringify(reply.data)}.`);
  }
}

function isConditional(plan: PlannedOperation): plan is ConditionalWrite {
  return (plan.op === "set" || plan.op === "delete") && plan.cas !== undefined;
}

function callOf(plan: PlannedOperation, forward: boolean): [method: string, params: object] {
  const { op, ...params } = plan;
  if (op === "get" && "isLocal" in params) {
    const { isLocal, ...place } = params;
    return ["kv/get", { ...place, consistency: isLocal ? "local" : "linearizable", forward }];
  }
  const isRead = op === "mget" || op === "list";
  return [`kv/${op}`, { ...params, forward, ...(isRead ? { consistency: "linearizable" } : { actor: "chaos" }) }];
}

type ConditionalWrite = Extract<PlannedOperation, { op: "set" | "delete" }> & { readonly cas: number };

/** Sends a write over REST, with its expected version in `If-Match` or `If-None-Match`. */
async function requestConditionally(address: string, write: ConditionalWrite, timeoutMs: number): Promise<Reply> {
  const { op, namespace, key, cas } = write;
  const headers: Record<string, string> = cas === 0 ? { "if-none-match": "*" } : { "if-match": `"${cas}"` };
  const { value, expiresAt } = op === "set" ? write : {};
  const request = op === "set" ? { headers, body: { value, expiresAt } } : { headers };
  const late = Promise.withResolvers<Reply>();
  const timer = setTimeout(() => late.resolve({ kind: "lost" }), timeoutMs);
  const answered = rest(address, op === "set" ? "PUT" : "DELETE", kv(namespace, key), request).then(
    ({ status, body }): Reply => (status === 200 ? { kind: "result", result: body } : errorReply((body as ErrorBody).error)),
    (error: NodeJS.ErrnoException): Reply => ({ kind: error.code === "ECONNREFUSED" ? "unsent" : "lost" }),
  );
  const reply = await Promise.race([answered, late.promise]);
  clearTimeout(timer);
  return reply;
}

/** A condition that is not met means the same as a conflict of versions. */
function errorReply(data: ErrorData): Reply {
  return { kind: "error", code: data.code === "PRECONDITION_FAILED" ? "CAS_CONFLICT" : data.code, data };
}
