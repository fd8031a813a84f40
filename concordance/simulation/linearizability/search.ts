import { type Entry, lift, type OpenCall, timeline, unlift } from "./entries.ts";
import type { Model, Recorded } from "./model.ts";
import { PlacedOperations, Seen } from "./seen.ts";

/** Furthest point of a search that found no order. */
export interface DeadEnd<State, Op> {
  readonly outcome: "stuck";
  /** The longest order found, including operations with unknown outcome that took effect. */
  readonly order: readonly Op[];
  /** The state after this order. */
  readonly state: State;
  /** One of these must come next, but none fits. */
  readonly candidates: readonly Op[];
  /** Operations with unknown outcome that are not in the order. Letting them take effect did not help. */
  readonly unspent: readonly Op[];
  readonly completed: number;
  readonly placed: number;
}

export type SearchResult<State, Op> =
  | { readonly outcome: "found"; readonly order: readonly Op[] }
  | DeadEnd<State, Op>
  | { readonly outcome: "gave up"; readonly reason: string };

export interface SearchLimits {
  /** Deadline by `performance.now()`. */
  readonly deadline: number;
  /** Maximum number of remembered states. */
  readonly maxStates: number;
}

/** A state at a point of the order, and the operations with unknown outcome that were used to reach it. */
interface Config<State, Op> {
  readonly state: State;
  readonly key: string;
  readonly spent: bigint;
  /** The last of them if it took effect at this point, and the configuration before it. */
  readonly by: { readonly call: OpenCall<Op>; readonly from: Config<State, Op> } | null;
}

/** A point of the order, after the operations placed so far. */
interface Frame<State, Op> {
  /** The operation placed last. Null at the start. */
  readonly call: Entry<Op> | null;
  /** The highest index of a placed operation. */
  readonly highest: number;
  readonly frontier: Frontier<Op>;
  /**
   * States to continue from. The first results from placing `call`, the others from operations with unknown outcome that take
   * effect.
   */
  readonly configs: Config<State, Op>[];
  at: number;
  /** Moves left to try from this state. Null if not computed yet. */
  moves: Move<State, Op>[] | null;
}

/** A completed operation that fits a state, and the resulting state. */
interface Move<State, Op> {
  readonly call: Entry<Op>;
  readonly state: State;
  readonly key: string;
}

const STEPS_BETWEEN_LOOKS_AT_THE_CLOCK = 256;

/**
 * Searches for an order of the operations that respects time and that the model accepts. Uses the algorithm of Wing and Gong with
 * Lowe's linked list and cache.
 *
 * The next operation may be any that was called before the first return in the list of unplaced operations. Place it, remove it
 * from the list and continue. If nothing fits, undo the last placement. A state that was reached before with the same operations
 * placed is not explored again.
 *
 * Operations with unknown outcome have no return, so nothing waits for them. At each point they are tried when no completed
 * operation leads further: first one of them, then two, and so on.
 *
 * Three optimizations avoid useless attempts: `frontierOf` omits operations on other keys; a read that fits is placed at once,
 * without alternatives; and when an operation can no longer fit, the search goes back to a point where it still could.
 */
export function search<State, Op extends Recorded>(
  model: Model<State, Op>,
  part: readonly Op[],
  limits: SearchLimits,
): SearchResult<State, Op> {
  const { head, completed, open } = timeline(part);
  const effects = new Map(open.map(({ operation }) => [operation, model.effect(operation)]));
  const placed = new PlacedOperations(completed);
  const seen = new Seen();

  const start = model.initial(part);
  const frames: Frame<State, Op>[] = [];
  let furthest: DeadEnd<State, Op> | null = null;
  enter(null, -1, { state: start, key: model.key(start), spent: 0n, by: null });

  for (let steps = 1; head.after; steps++) {
    if (seen.size > limits.maxStates) return { outcome: "gave up", reason: `more than ${limits.maxStates} states` };
    if (steps % STEPS_BETWEEN_LOOKS_AT_THE_CLOCK === 0 && performance.now() > limits.deadline) {
      return { outcome: "gave up", reason: "out of time" };
    }
    const frame = frames.at(-1);
    if (!frame) return furthest ?? fail();
    const config = frame.configs[frame.at];
    if (!config) {
      remember(frame, null);
      leave();
      continue;
    }
    if (frame.moves === null) {
      const hopeless = hopelessIn(frame, config.state);
      if (hopeless) {
        remember(frame, hopeless);
        goBackBefore(hopeless);
        continue;
      }
      frame.moves = movesFrom(frame, config);
    }
    const move = frame.moves.shift();
    if (move) {
      place(frame, config, move);
    } else {
      spend(frame, config);
      nextConfig(frame);
    }
  }
  return { outcome: "found", order: orderSoFar() };

  function enter(call: Entry<Op> | null, highest: number, config: Config<State, Op>): void {
    frames.push({ call, highest, frontier: frontierOf(head, open, model), configs: [config], at: 0, moves: null });
  }

  function leave(): void {
    const call = frames.pop()?.call;
    if (call) putBack(call);
  }

  function nextConfig(frame: Frame<State, Op>): void {
    frame.at++;
    frame.moves = null;
  }

  function movesFrom({ frontier }: Frame<State, Op>, { state: before }: Config<State, Op>): Move<State, Op>[] {
    const moves: Move<State, Op>[] = [];
    for (const call of frontier.choices) {
      const state = model.step(before, call.operation);
      if (state === undefined) continue;
      const move = { call, state, key: model.key(state) };
      // It could come later as well, but placing it here affects nothing after it.
      if (model.changesNothing(call.operation)) return [move];
      moves.push(move);
    }
    return moves;
  }

  /** Places a completed operation, unless that leads to a known state. */
  function place(frame: Frame<State, Op>, config: Config<State, Op>, { call, state, key }: Move<State, Op>): void {
    const highest = Math.max(frame.highest, call.index);
    lift(call);
    placed.flip(call.index);
    if (isNew(highest, key, config.spent)) enter(call, highest, { state, key, spent: config.spent, by: null });
    else putBack(call);
  }

  function putBack(call: Entry<Op>): void {
    unlift(call);
    placed.flip(call.index);
  }

  function isNew(highest: number, key: string, spent: bigint): boolean {
    return seen.add(placed.key(head.after?.index ?? completed, highest), key, spent);
  }

  /** Lets each relevant operation with unknown outcome take effect. Of operations with equal effects, only the earliest is tried. */
  function spend({ frontier, configs, highest }: Frame<State, Op>, config: Config<State, Op>): void {
    const tried = new Set<string | undefined>();
    for (const call of frontier.open) {
      const effect = effects.get(call.operation);
      if ((config.spent & call.bit) !== 0n || tried.has(effect)) continue;
      tried.add(effect);
      const state = model.step(config.state, call.operation);
      if (state === undefined) continue;
      const key = model.key(state);
      const spent = config.spent | call.bit;
      if (key !== config.key && isNew(highest, key, spent)) configs.push({ state, key, spent, by: { call, from: config } });
    }
  }

  function hopelessIn({ frontier }: Frame<State, Op>, state: State): Op | undefined {
    return frontier.window.find(({ operation }) => model.hopeless?.(state, operation))?.operation;
  }

  /** Goes back to the last state in which the operation can still fit. */
  function goBackBefore(hopeless: Op): void {
    for (let frame = frames.at(-1); frame; frame = frames.at(-1)) {
      const before = frames.at(-2);
      const state = before?.configs[before.at]?.state;
      if (state === undefined || !model.hopeless?.(state, hopeless)) {
        nextConfig(frame);
        return;
      }
      leave();
    }
  }

  function orderSoFar(): Op[] {
    return frames.flatMap(({ call, configs, at }, depth) => {
      // At the last point, use the state without additional effects: the others did not help.
      const config = configs[depth === frames.length - 1 ? 0 : at];
      return [...(call ? [call.operation] : []), ...spentAt(config)];
    });
  }

  /** Records the furthest point reached. */
  function remember({ configs: [config], frontier }: Frame<State, Op>, hopeless: Op | null): void {
    const count = frames.length - 1;
    if (!config || (furthest && furthest.placed >= count)) return;
    furthest = {
      outcome: "stuck",
      order: orderSoFar(),
      state: config.state,
      candidates: hopeless ? [hopeless] : frontier.choices.map(({ operation }) => operation),
      unspent: frontier.open.filter(({ bit }) => (config.spent & bit) === 0n).map(({ operation }) => operation),
      completed,
      placed: count,
    };
  }
}

/** Returns the operations with unknown outcome that took effect at one point of the order, in order. */
function spentAt<State, Op>(config: Config<State, Op> | undefined): Op[] {
  const operations: Op[] = [];
  for (let by = config?.by; by; by = by.from.by) operations.unshift(by.call.operation);
  return operations;
}

function fail(): never {
  throw new Error("The search has no current state.");
}

/** Candidates for the next position of the order. */
interface Frontier<Op> {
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
function frontierOf<Op extends Recorded>(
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
  for (let before = -1; reached.size !== before;) {
    before = reached.size;
    waiting = waiting.filter((set) => {
      if (!set?.some((name) => reached.has(name))) return true;
      for (const name of set) reached.add(name);
      return false;
    });
  }
  return reached;
}
