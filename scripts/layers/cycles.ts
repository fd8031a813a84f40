/** A step from one file or folder to another. */
export interface Edge {
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the cycles of a graph, each as a path that ends where it begins. Omits those that share a step with a shorter one: a single
 * import can close many.
 */
export function cyclesOf(edges: readonly Edge[]): string[][] {
  const next = Map.groupBy(withoutDeadEnds(edges), ({ from }) => from);
  const seen = new Set<string>();
  return [...next.keys()]
    .flatMap((start) => shortestCycle(start, next))
    .sort((one, other) => one.length - other.length)
    .filter((path) => {
      const steps = stepsOf(path).map(({ from, to }) => `${from} ${to}`);
      const isNew = !steps.some((step) => seen.has(step));
      for (const step of steps) seen.add(step);
      return isNew;
    });
}

export function stepsOf(path: readonly string[]): Edge[] {
  return path.slice(1).map((to, index) => ({ from: path[index] ?? "", to }));
}

/** Leaves the edges that lead to a cycle. */
function withoutDeadEnds(edges: readonly Edge[]): readonly Edge[] {
  const starts = new Set(edges.map(({ from }) => from));
  const rest = edges.filter(({ to }) => starts.has(to));
  return rest.length === edges.length ? rest : withoutDeadEnds(rest);
}

/** Returns the shortest cycle through a node, or none. */
function shortestCycle(start: string, next: ReadonlyMap<string, readonly Edge[]>): string[][] {
  const paths = new Map([[start, [start]]]);
  // The loop also visits the entries that it adds.
  for (const [node, path] of paths) {
    for (const { to } of next.get(node) ?? []) {
      if (to === start) return [[...path, to]];
      if (!paths.has(to)) paths.set(to, [...path, to]);
    }
  }
  return [];
}
