/** Kinds of claims, in the order in which a tenant's get slots. A check takes seconds, and a request waits for it. */
const KINDS = ["check", "person", "background"] as const;
/** States in which an agent gives up its slot, the cheapest first. */
const YIELDING: readonly SlotUse[] = ["ending", "idle", "unanswered"];

/** State of an agent with a slot. `unanswered`: it has waited too long for a person, or for its background work. */
export type SlotUse = "working" | "ending" | "idle" | "unanswered";

/** An agent that has or needs one of the slots that the limit permits. */
export interface Claim {
  readonly tenantId: string;
  readonly userId: string;
  readonly kind: (typeof KINDS)[number];
  readonly use: SlotUse;
  /** Time at which the agent's status last changed, in ms. */
  readonly since: number;
}

/** State of all slots. */
export interface Slots<C extends Claim> {
  readonly limit: number;
  readonly running: readonly C[];
  /** Oldest first. */
  readonly waiting: readonly C[];
  /** Tenants that have got a slot while others waited, the latest last. */
  readonly served: readonly string[];
}

/** Decides which waiting agents start, which running ones stop for others, and which waiting ones have no slot in sight. Pure. */
export function planSlots<C extends Claim>({ limit, running, waiting, served }: Slots<C>): Record<"start" | "stop" | "blocked", C[]> {
  const maxBackground = maxBackgroundAgents(limit);
  const yielding = running
    .filter(({ use }) => use !== "working")
    .sort((left, right) => YIELDING.indexOf(left.use) - YIELDING.indexOf(right.use) || left.since - right.since);
  // More agents than the limit run after a restart with a lower one.
  const stop = yielding.splice(0, Math.max(0, running.length - limit));
  const start: C[] = [];
  const working = running.filter(({ use }) => use === "working");
  const blocked = new Set(waiting);
  let background = running.filter((claim) => isBackground(claim) && !stop.includes(claim)).length;
  let candidates = waiting;
  while (candidates.length > 0) {
    const next = nextInLine(candidates, working, served);
    const isCapped = isBackground(next) && background >= maxBackground;
    if (!isCapped && running.length + start.length < limit) {
      start.push(next);
    } else {
      const mayReplace = (other: C) => !isBackground(next) || isBackground(other) || (!isCapped && other.use !== "unanswered");
      const replaced = yielding.find((other) => !stop.includes(other) && mayReplace(other));
      if (replaced === undefined) {
        candidates = isBackground(next) ? candidates.filter((claim) => !isBackground(claim)) : [];
        continue;
      }
      stop.push(replaced);
      // It counts until it has exited, unless its successor takes its place in the count.
      if (isBackground(replaced) && isBackground(next)) background--;
    }
    if (isBackground(next)) background++;
    working.push(next);
    blocked.delete(next);
    candidates = candidates.filter((claim) => claim !== next);
  }
  return { start, stop: stop.filter(({ use }) => use !== "ending"), blocked: [...blocked] };
}

/** Returns the number of slots that work in the background may use. A quarter is reserved for people. */
export function maxBackgroundAgents(limit: number): number {
  return Math.max(1, Math.floor(limit * 0.75));
}

/** Returns the tenants that owe a slot to a blocked one, which has no agent, or at least two fewer. Pure. */
export function tenantsOverShare(running: readonly Claim[], blocked: readonly Claim[]): Set<string> {
  const ofTenant = Map.groupBy(running, ({ tenantId }) => tenantId);
  const count = (tenantId: string) => ofTenant.get(tenantId)?.length ?? 0;
  const fewest = blocked.reduce((least, { tenantId }) => Math.min(least, count(tenantId)), Number.POSITIVE_INFINITY);
  return new Set(ofTenant.keys().filter((tenantId) => fewest === 0 || count(tenantId) >= fewest + 2));
}

function isBackground({ kind }: Claim): boolean {
  return kind === "background";
}

/** Selects by the tenant with the fewest working agents, its last turn, the kind, the user with the fewest working agents, and age. */
function nextInLine<C extends Claim>(waiting: readonly C[], working: readonly C[], served: readonly string[]): C {
  const ofTenant = Map.groupBy(working, ({ tenantId }) => tenantId);
  const ofUser = Map.groupBy(working, ({ userId }) => userId);
  const ranks: ((claim: C) => number)[] = [
    ({ tenantId }) => ofTenant.get(tenantId)?.length ?? 0,
    ({ tenantId }) => served.indexOf(tenantId),
    ({ kind }) => KINDS.indexOf(kind),
    ({ userId }) => ofUser.get(userId)?.length ?? 0,
  ];
  return waiting.reduce((best, claim) => {
    const deciding = ranks.find((rank) => rank(claim) !== rank(best));
    return deciding !== undefined && deciding(claim) < deciding(best) ? claim : best;
  });
}
