import { isDeepStrictEqual } from "node:util";
import { Random } from "../../../concordance/simulation/random.ts";
import type { Flaw } from "./flaws.ts";
import { type ModelCommit, ModelCommits, type ModelResult, type Steps } from "./model-commits.ts";

const GATEWAYS = ["g1", "g2", "g3"];
const TENANTS = ["t1", "t2", "t3"];
/** Number of requests of each gateway. */
const REQUESTS = 20;
/** Number of steps after which a response counts as lost. */
const ANSWER_STEPS = 40;

/**
 * Lets three gateways grant and spend the credits of the same tenants, while statements are late or rolled back, and responses are lost.
 * Returns the first invariant that was violated; null if none.
 */
export function simulateCommits(seed: number, flaw: Flaw | null): string | null {
  return new CommitSimulation(seed, flaw).run();
}

/** Returns the parts of a commit. Most spend, so that balances stay near zero. */
export function randomParts(random: Random): ModelCommit["parts"] {
  return Array.from({ length: 1 + random.below(3) }, () => ({ tenantId: random.pick(TENANTS), amount: random.pick([1, -1, -1]) }));
}

class CommitSimulation {
  readonly #random: Random;
  readonly #database: ModelCommits;
  readonly #running = new Set<Steps<void>>();
  /** Commits in the database, and whether each has waited since any of them has last advanced. */
  readonly #open = new Map<Steps<unknown>, boolean>();
  /** Numbers of the rows of `changes` whose requests were answered. */
  readonly #acknowledged = new Set<number>();
  #violation: string | null = null;

  constructor(seed: number, flaw: Flaw | null) {
    this.#random = new Random(seed);
    this.#database = new ModelCommits(flaw);
  }

  run(): string | null {
    const { balances, history } = this.#database;
    for (const gateway of GATEWAYS) this.#running.add(this.#serve(gateway));
    while (this.#running.size > 0 && this.#violation === null) {
      const steps = this.#random.pick([...this.#running]);
      if (steps.next().done) this.#running.delete(steps);
      for (const [tenantId, balance] of balances) this.#check(balance >= 0, `${tenantId} has overspent.`);
    }
    this.#check(history.length === GATEWAYS.length * REQUESTS, "A commit has taken effect twice.");
    return this.#violation;
  }

  /** Handles requests: each syncs, and then commits. */
  *#serve(gateway: string): Steps<void> {
    const applied: number[] = [];
    for (let serial = 1; serial <= REQUESTS; serial++) {
      const due = new Set(this.#acknowledged);
      applied.push(...(yield* this.#database.notifications(applied.at(-1) ?? 0)));
      this.#check(due.isSubsetOf(new Set(applied)), `${gateway} serves a request without the news of an earlier one.`);
      const commit = { gateway, serial, parts: randomParts(this.#random) };
      const result = yield* this.#persist(commit);
      const stored = this.#database.history.findLast((each) => each.gateway === gateway && each.serial === serial);
      this.#check(isDeepStrictEqual(stored, { ...commit, ...result }), `The answer to ${gateway} differs from the effect of its commit.`);
      if (result.number !== null) this.#acknowledged.add(result.number);
    }
  }

  *#persist(commit: ModelCommit): Steps<ModelResult> {
    for (;;) {
      const answers: ModelResult[] = [];
      this.#running.add(this.#attempt(commit, answers));
      for (let step = 0; step < ANSWER_STEPS && answers.length === 0; step++) yield true;
      if (answers[0] !== undefined) return answers[0];
    }
  }

  *#attempt(commit: ModelCommit, answers: ModelResult[]): Steps<void> {
    const [random, open] = [this.#random, this.#open];
    for (let delay = random.chance(0.05) ? random.below(4 * ANSWER_STEPS) : 0; delay > 0; delay--) yield false;
    const steps: Steps<ModelResult | null> = this.#database.commit(commit);
    for (;;) {
      const { done, value } = random.chance(0.01) ? steps.return(null) : steps.next();
      if (value !== true) for (const other of open.keys()) open.set(other, false);
      if (done) {
        open.delete(steps);
        if (value !== null && random.chance(0.95)) answers.push(value);
        return;
      }
      open.set(steps, value);
      this.#check([...open.values()].includes(false), "Commits wait for each other.");
      yield value;
    }
  }

  #check(holds: boolean, violation: string): void {
    if (!holds) this.#violation ??= violation;
  }
}
