/** Disturbance of the messages from one node to another. */
export type LinkFault =
  /** Connections and connection attempts are reset. Always affects both directions. */
  | { readonly kind: "refuse" }
  /** Nothing arrives, and no error is reported. Data sent in the meantime arrives afterwards, like with TCP. */
  | { readonly kind: "silence" }
  /** Everything is delayed by this time, in ms. */
  | { readonly kind: "delay"; readonly ms: number };

/**
 */ export type Direction = readonly [from: string, to: string];

/** Current state of one direction. */
export interface LinkState {
  readonly isRejected: boolean;
  readonly isSilent: boolean;
  readonly delayMs: number;
}

/** Disturbances of the connections between nodes, by direction. Several of them add up. */
export class Links {
  readonly #obstacles = new Map<string, Set<LinkFault>>();
  readonly #listeners = new Set<() => void>();

  /** Adds an obstacle to some directions. Returns a function that removes it. */
  obstruct(directions: readonly Direction[], obstacle: LinkFault): () => void {
    // Use a separate object per call, so that removing one obstacle keeps equal ones.
    const own = { ...obstacle };
    for (const direction of directions) this.#at(direction).add(own);
    this.#notify();
    return () => {
      for (const direction of directions) this.#at(direction).delete(own);
      this.#notify();
    };
  }

  stateOf(from: string, to: string): LinkState {
    const there = [...this.#at([from, to])];
    const back = [...this.#at([to, from])];
    return {
      isRejected: [...there, ...back].some(({ kind }) => kind === "refuse"),
      isSilent: there.some(({ kind }) => kind === "silence"),
      delayMs: there.reduce((max, obstacle) => (obstacle.kind === "delay" ? Math.max(max, obstacle.ms) : max), 0),
    };
  }

  /** Registers a listener for changes. Returns a function that removes it. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #at([from, to]: Direction): Set<LinkFault> {
    const name = `${from}>${to}`;
    const obstacles = this.#obstacles.get(name) ?? new Set();
    this.#obstacles.set(name, obstacles);
    return obstacles;
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** Returns both directions between each node of one list and each of the other. */
export function between(some: readonly string[], others: readonly string[]): Direction[] {
  return some.flatMap((one) =>
    others.flatMap((other): Direction[] => [
      [one, other],
      [other, one],
    ]),
  );
}
