import { maxBackgroundAgents } from "../../sessions/agent/limit/slot-plan.ts";
import { canRun, type Demand } from "../../sessions/placement.ts";
import type { Member, WaitingTurns } from "../membership/member.ts";

/* The rules of placement, as pure functions. */

/** The point of view from which a worker is chosen. */
export interface Chooser {
  /** ID of the gateway that chooses. */
  readonly self: string;
  /** Disk that has the session's files. */
  readonly disk?: string | null | undefined;
  /** ID of the worker of each recent choice, which loads may not include yet. */
  readonly recent?: readonly string[];
}

/** A turn that could start on another gateway than its own. */
export interface WaitingTurn extends Pick<WaitingTurns, "labels" | "isBackground"> {
  readonly gateway: string;
  readonly since: number;
}

/** Number of turns of a group whose age the other gateways learn. */
const MAX_REPORTED = 8;

/** Whether a gateway takes further work that needs some labels. */
export function fits(member: Member, labels: readonly string[]): boolean {
  return canRun(member, labels) && !member.draining && member.load?.hasRoom === true;
}

/**
 * Chooses the worker of a session: the one with its files, else one with a free slot, else a full one. Undefined if none fits. Among equals
 * a gateway prefers itself, so that a request which was passed to it stays there. At the same load, workers with more labels are kept free.
 */
export function chooseWorker(members: readonly Member[], demand: Demand, { self, disk: former, recent = [] }: Chooser): Member | undefined {
  const disk = demand.disk ?? former;
  const homes = members.filter((member) => member.disk === disk && !member.draining && canRun(member, demand.labels));
  const candidates = homes.length > 0 || demand.disk !== undefined ? homes : members.filter((member) => fits(member, demand.labels));
  return lowest(candidates, ({ id, labels, slots, load }) => {
    const { busy = 0, reserved = 0, claims = 0 } = load ?? {};
    const fullness = demand.needsSlot ? Number(busy + reserved >= slots) + Number(busy >= slots) : 0;
    const chosen = recent.filter((worker) => worker === id).length;
    return [fullness, Number(id !== self), (busy + reserved + chosen) / (slots || 1), labels.length, claims];
  });
}

/** Gives the free slots of a cluster to its waiting turns, the oldest first. Each gateway computes this, and moves its own turns. */
export function assignSlots(members: readonly Member[], turns: readonly WaitingTurn[]): Map<WaitingTurn, Member> {
  const workers = members.flatMap((member) => (member.load === null ? [] : { member, slots: member.slots, ...member.load }));
  const assigned = new Map<WaitingTurn, Member>();
  for (const turn of turns.toSorted((one, other) => one.since - other.since || one.gateway.localeCompare(other.gateway))) {
    const free = workers
      .filter(({ member, slots, busy }) => busy < slots && member.id !== turn.gateway && fits(member, turn.labels))
      .filter(({ slots, background }) => !turn.isBackground || background < maxBackgroundAgents(slots));
    const worker = lowest(free, ({ member, slots, busy, reserved }) => [(busy + reserved) / slots, member.labels.length]);
    if (worker === undefined) continue;
    worker.busy++;
    if (turn.isBackground) worker.background++;
    assigned.set(turn, worker.member);
  }
  return assigned;
}

/** Summarizes the waiting turns of a gateway for its heartbeat. */
export function summarize(turns: readonly WaitingTurn[]): WaitingTurns[] {
  return [...Map.groupBy(turns, ({ labels, isBackground }) => `${isBackground} ${labels}`).values()].map((group) => {
    const { labels, isBackground } = group[0] as WaitingTurn;
    const times = group.map(({ since }) => since).sort((one, other) => one - other);
    return { labels, isBackground, count: group.length, oldest: times.slice(0, MAX_REPORTED) };
  });
}

/** Returns the waiting turns whose age a gateway has reported. */
export function reportedTurns({ id: gateway, load }: Member): WaitingTurn[] {
  return (load?.waiting ?? []).flatMap(({ labels, isBackground, oldest }) =>
    oldest.map((since) => ({ gateway, labels, isBackground, since })),
  );
}

/** Counts the waiting turns of a cluster by their comma-separated labels. Includes those without labels even if there are none. */
export function countWaiting(members: readonly Member[]): Map<string, number> {
  const counts = new Map([["", 0]]);
  for (const { labels, count } of members.flatMap(({ load }) => load?.waiting ?? [])) {
    counts.set(labels.join(), (counts.get(labels.join()) ?? 0) + count);
  }
  return counts;
}

/** Returns the item with the lowest rank. The first number that differs decides. */
function lowest<Item>(items: readonly Item[], rankOf: (item: Item) => number[]): Item | undefined {
  const ranked = items.map((item) => ({ item, rank: rankOf(item) }));
  return ranked.sort((one, other) => one.rank.map((value, at) => value - (other.rank[at] ?? 0)).find(Boolean) ?? 0)[0]?.item;
}
