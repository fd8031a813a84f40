import type { Flaw } from "./flaws.ts";

/** Transactions of a gateway. Each adds an amount to a tenant's balance unless that would become negative, and carries notifications. */
export interface ModelCommit {
  readonly gateway: string;
  readonly serial: number;
  readonly parts: readonly { readonly tenantId: string; readonly amount: number }[];
}

export interface ModelResult {
  /** Number of the row in `changes`; null if no part has succeeded. */
  readonly number: number | null;
  readonly succeeded: readonly boolean[];
}

/** A running statement. Others run at each `yield`, whose value is true if it waits for one of them. `return` rolls it back. */
export type Steps<Result> = Generator<boolean, Result>;

/** The function `commit_changes` and the log of changes, step by step. A test compares the results of commits with those of PostgreSQL. */
export class ModelCommits {
  readonly balances = new Map<string, number>();
  /** Every commit that has taken effect, with its result. */
  readonly history: (ModelCommit & ModelResult)[] = [];
  readonly #flaw: Flaw | null;
  readonly #locks = new Set<string>();
  /** Numbers of the committed rows of `changes`. */
  readonly #changes = new Set<number>();
  #sequence = 0;

  constructor(flaw: Flaw | null = null) {
    this.#flaw = flaw;
  }

  *commit(commit: ModelCommit): Steps<ModelResult> {
    const held: string[] = [];
    try {
      yield* this.#lock(`commits/${commit.gateway}`, held);
      const earlier = this.#earlierResult(commit);
      if (earlier !== undefined) return earlier;
      const tenantIds = [...new Set(commit.parts.map(({ tenantId }) => tenantId))];
      if (this.#flaw !== "locks in any order") tenantIds.sort();
      const early = new Map(this.balances);
      for (const tenantId of tenantIds) yield* this.#lock(`registries/${tenantId}`, held);
      const seen = this.#flaw === "snapshot before the lock" ? early : new Map(this.balances);
      const succeeded = commit.parts.map((part) => (seen.get(part.tenantId) ?? 0) + part.amount >= 0 && add(seen, part));
      const number = succeeded.includes(true) ? ++this.#sequence : null;
      if (number !== null) {
        yield* this.#lock(`changes/${number}`, held);
        this.#changes.add(number);
      }
      for (const [index, part] of commit.parts.entries()) if (succeeded[index]) add(this.balances, part);
      this.history.push({ ...commit, number, succeeded });
      return { number, succeeded };
    } finally {
      for (const lock of held) this.#locks.delete(lock);
    }
  }

  /** Returns the numbers of the rows of `changes` after a position. Waits at a gap until its transaction has ended. */
  *notifications(position: number): Steps<number[]> {
    const last = Math.max(0, ...this.#changes);
    const numbers: number[] = [];
    for (let number = position + 1; number <= last; number++) {
      while (this.#locks.has(`changes/${number}`) && this.#flaw !== "news past a gap") yield true;
      if (this.#changes.has(number)) numbers.push(number);
    }
    return numbers;
  }

  #earlierResult({ gateway, serial }: ModelCommit): ModelResult | undefined {
    const last = this.history.findLast((commit) => commit.gateway === gateway);
    if (last === undefined || last.serial < serial || this.#flaw === "no stored result") return undefined;
    if (last.serial > serial && this.#flaw === "only the last serial") return undefined;
    return { number: last.number, succeeded: last.succeeded };
  }

  *#lock(name: string, held: string[]): Steps<void> {
    while (this.#locks.has(name)) yield true;
    this.#locks.add(name);
    held.push(name);
    yield false;
  }
}

function add(balances: Map<string, number>, { tenantId, amount }: ModelCommit["parts"][number]): true {
  balances.set(tenantId, (balances.get(tenantId) ?? 0) + amount);
  return true;
}
