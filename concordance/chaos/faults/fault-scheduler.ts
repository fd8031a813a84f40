import type { ChaosNode } from "../cluster/chaos-node.ts";
import type { FaultContext } from "./context.ts";
import { FAULTS, type FaultName } from "./faults.ts";

/** Possible numbers of concurrent faults. Mostly one, so that the cluster can still make progress. */
const AT_ONCE = [1, 1, 1, 1, 2, 2, 3];
/** Minimum and maximum time between faults, in ms. */
const [SHORTEST_PAUSE, MAX_PAUSE_MS] = [50, 1_600];

/** Starts random faults, sometimes several at once. */
export class FaultScheduler {
  /** Number of completed faults of each kind. */
  readonly done = new Map<FaultName, number>();
  /** Start and end of each fault, one line each. */
  readonly log: string[] = [];
  readonly #context: FaultContext;
  readonly #names: readonly FaultName[];
  readonly #underWay = new Set<Promise<void>>();
  /** Faults not used yet in this round. */
  #left: FaultName[] = [];
  readonly #failed = new Set<ChaosNode>();

  constructor(context: FaultContext, names: readonly FaultName[]) {
    this.#context = context;
    this.#names = names;
  }

  /** Runs until the context is stopped. Resolves when all faults have ended. */
  async run(): Promise<void> {
    const { random, stopped, cluster } = this.#context;
    while (!stopped.aborted && this.#names.length > 0) {
      await this.#context.pause(random.between(SHORTEST_PAUSE, MAX_PAUSE_MS));
      const max = random.pick(AT_ONCE);
      while (this.#underWay.size >= max) await Promise.race(this.#underWay);
      if (stopped.aborted) break;
      this.#begin(this.#next());
      for (const node of cluster.nodes) {
        if (!node.hasFailed || this.#failed.has(node)) continue;
        this.#failed.add(node);
        this.#context.problems.push(`${node.name} exited unexpectedly: ${node.log.slice(-2_000)}`);
      }
    }
    await Promise.all(this.#underWay);
  }

  /** Uses all kinds of faults once per round, in random order. */
  #next(): FaultName {
    if (this.#left.length === 0) this.#left = [...this.#names];
    const name = this.#context.random.pick(this.#left);
    this.#left = this.#left.filter((other) => other !== name);
    return name;
  }

  #begin(name: FaultName): void {
    this.#report(`${name} started`);
    const fault = FAULTS[name].run(this.#context).then((isDone) => {
      this.#underWay.delete(fault);
      this.#report(`${name} ${isDone ? "ended" : "skipped"}`);
      if (isDone) this.done.set(name, (this.done.get(name) ?? 0) + 1);
    });
    this.#underWay.add(fault);
  }

  #report(what: string): void {
    this.log.push(`${new Date().toISOString()} ${what}\n`);
  }
}
