import type { Entry, OpenCall } from "./entries.ts";
import type { Model, Recorded } from "./model.ts";

/** Candidates for the next position of the order. */
export interface Frontier<Op> {
  /** Completed operations called before the first return in the list. One of them must come next. */
  readonly window: readonly Entry<Op>[];
  /** The subset of them that has to be tried. */
  readonly choices: readonly Entry<Op>[];
  /** Operations with unknown outcome that can affect these. Some may be used already. */
  readonly open: readonly OpenCall<Op>[];
}

/**
 * Finds the candidates for the next position, and the subset that has to be tried: the operation that returns first, all that
 * share keys with it, all that share keys with those, and so on. The other operations in the window share no keys with this
 * subset. So in any valid order that begins with other operations, the first one of the subset can be moved to the front without
 * any other change. If a valid order exists, one exists that begins with a member of the subset.
 */
export function frontierOf<Op extends Recorded>(
  head: Entry<Op>,
  open: readonly OpenCall<Op>[],
  model: Pick<Model<never, Op>, "touches">,
): Frontier<Op> {
  const window: Entry<Op>[] = [];
  let entry = head.after;
  for (; entry?.matching; entry = entry.after) window.push(entry);
  const firstReturn = entry;
  const started = open.filter(({ position }) => firstReturn !== null && position < firstReturn.position);

  const first = window.find(({ matching }) => matching === firstReturn);
  const touches = (operation: Op) => model.touches?.(operation) ?? null;
  const reached = first
    ? connectedNames(
        [...window, ...started].map(({ operation }) => touches(operation)),
        touches(first.operation),
      )
    : null;
  if (!reached) return { window, choices: window, open: started };
  const isReached = ({ operation }: { operation: Op }) => touches(operation)?.some((name) => reached.has(name)) ?? true;
  return { window, choices: window.filter(isReached), open: started.filter(isReached) };
}

/** Returns all names that are connected to the first set through sets with common names. Null stands for all names. */
function connectedNames(sets: readonly (readonly string[] | null)[], first: readonly string[] | null): Set<string> | null {
  if (first === null || sets.includes(null)) return null;
  const reached = new Set(first);
  let waiting = sets.filter((set) => set !== null && set.length > 1);
  for (let before = -1; reached.size !== before; ) {
    before = reached.size;
    waiting = waiting.filter((set) => {
      if (!set?.some((name) => reached.has(name))) return true;
      for (const name of set) reached.add(name);
      return false;
    });
  }
  return reached;
}
