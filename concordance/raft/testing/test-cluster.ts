import { createRaft, NOTHING_RESTORED, type Restored } from "../create-raft.ts";
import type { Entry, Membership, NodeId } from "../entry.ts";
import type { Flaws } from "../flaws.ts";
import type { Input } from "../input.ts";
import type { Message } from "../messages.ts";
import type { RaftOptions } from "../options.ts";
import type { Output, Persist } from "../output.ts";
import type { RaftState } from "../state.ts";
import { step } from "../step.ts";

export const voters = (...ids: readonly NodeId[]): Membership => ids.map((id) => ({ id, address: `${id}:4100`, role: "voter" }));

/** Initial state of the nodes of a new cluster. */
export const bootstrapped = (membership: Membership): Restored => ({ ...NOTHING_RESTORED, snapshot: { index: 0, term: 0, membership } });

export interface TestClusterOptions {
  readonly options?: Partial<RaftOptions>;
  readonly flaws?: Flaws;
  /** Whether writes become durable at once. Otherwise the test reports them. */
  readonly persists?: boolean;
}

/** A few nodes in a test. The test controls message delivery, clocks and disks. */
export class TestCluster {
  readonly nodes = new Map<NodeId, RaftState>();
  /** Messages not delivered yet. */
  inFlight: Message[] = [];
  now = 1000;
  /** Outputs of each node, except for messages. */
  readonly outputs = new Map<NodeId, Output[]>();
  persists: boolean;
  readonly #options: TestClusterOptions;

  constructor(ids: readonly NodeId[], options: TestClusterOptions = {}) {
    this.#options = options;
    this.persists = options.persists ?? true;
    for (const id of ids) this.start(id, bootstrapped(voters(...ids)));
  }

  start(id: NodeId, restored: Restored = NOTHING_RESTORED): RaftState {
    const { options = {}, flaws = {} } = this.#options;
    const raft = createRaft({ id, cluster: "lab", options, flaws }, restored);
    this.nodes.set(id, raft);
    this.outputs.set(id, []);
    this.input(id, { kind: "tick" });
    return raft;
  }

  node(id: NodeId): RaftState {
    const raft = this.nodes.get(id);
    if (raft === undefined) throw new Error(`There is no node ${id}.`);
    return raft;
  }

  input(id: NodeId, input: Input): Output[] {
    const outputs = step(this.node(id), input, { now: this.now, random: () => 0.5 });
    this.outputs.get(id)?.push(...outputs.filter(({ kind }) => kind !== "send"));
    for (const output of outputs) if (output.kind === "send") this.inFlight.push(output.message);
    const writes = outputs.filter((output): output is Persist => output.kind === "persist");
    if (this.persists) for (const write of writes) outputs.push(...this.input(id, { kind: "persisted", id: write.id }));
    return outputs;
  }

  /** Delivers messages, including the responses to them, until there are none left. Drops those for which `passes` is false. */
  deliver(passes: (message: Message) => boolean = () => true): void {
    for (let message = this.inFlight.shift(); message !== undefined; message = this.inFlight.shift()) {
      if (passes(message) && this.nodes.has(message.to)) this.input(message.to, { kind: "message", message });
    }
  }

  /** Advances the time and sends a `tick` to one node. */
  tick(id: NodeId, ms: number): Output[] {
    this.now += ms;
    return this.input(id, { kind: "tick" });
  }

  /** Makes a node the leader and commits its no-op entry. Uses only the messages for which `passes` is true. */
  elect(id: NodeId, passes?: (message: Message) => boolean): void {
    this.tick(id, 400);
    this.deliver(passes);
    if (this.node(id).role !== "leader") throw new Error(`${id} was not elected.`);
  }

  propose(id: NodeId, ...payloads: readonly string[]): Output[] {
    return this.input(id, { kind: "propose", proposals: payloads.map((payload) => ({ id: payload, payload })) });
  }

  /** All outputs of one kind that a node has produced. */
  outputsOf<K extends Output["kind"]>(id: NodeId, kind: K): Extract<Output, { kind: K }>[] {
    return (this.outputs.get(id) ?? []).filter((output): output is Extract<Output, { kind: K }> => output.kind === kind);
  }

  outcomes(id: NodeId): unknown[] {
    return this.outputsOf(id, "proposals").flatMap(({ outcomes }) => outcomes);
  }

  applied(id: NodeId): Entry[] {
    return this.outputsOf(id, "apply").flatMap(({ entries }) => entries);
  }
}

/** Describes a log as "index:term" pairs, without the compacted part. */
export function shape({ log }: RaftState): string {
  return log
    .slice(log.baseIndex + 1, log.lastIndex)
    .map(({ index, term }) => `${index}:${term}`)
    .join(" ");
}

/** Creates entries with the given terms, starting at index 1. */
export function entriesOf(...terms: readonly number[]): Entry[] {
  return terms.map((term, position) => ({ index: position + 1, term, kind: "command", payload: `${position + 1}:${term}` }));
}

/** Initial state of a node in a cluster of three whose log has entries of the given terms. */
export function withLog(term: number, ...terms: readonly number[]): Restored {
  return { ...bootstrapped(voters("a", "b", "c")), hardState: { term, vote: null }, entries: entriesOf(...terms) };
}
