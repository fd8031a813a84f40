/* Reads the repairs of a session from its log. Unlike a stored landing, the log follows rewinds, and a fork has a copy of it. */
import type { CheckpointCreated, DurableEvent } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";

// @reads events: only the log shows who has changed the files since a repair.
const EVENTS = `
  SELECT json_remove(json, '$.text') AS json FROM events WHERE type IN ('turn_started', 'checkpoint.created', 'session_rewound', 'file_saved',
    'changes.discarded', 'changes.restored', 'commit.delivered', 'landing.updated') AND json ->> '$.withdrawn' IS NULL ORDER BY seq`;

type State = Pick<CheckpointCreated, "tree" | "head" | "branch" | "moment">;

/** A turn of a landing, with those in which the agent has continued by itself. */
export interface RepairTurn {
  /** Undefined if no checkpoint precedes it. */
  before: State | undefined;
  /** After a crash, this is a later checkpoint with another `moment` than `after_turn`. Undefined if none follows. */
  after?: State | undefined;
  /** Whether a person has saved a file during it. */
  isMixed?: true;
  /** Whether a commit was pushed or brought into the folder after it. */
  isDelivered?: true;
}

/** Returns the events that the functions below need. */
export async function readRepairEvents(storage: Storage, session: SessionRuntime): Promise<DurableEvent[]> {
  const rows = await queryLog<{ json: string }>(storage, session, EVENTS);
  return rows.map(({ json }) => JSON.parse(json) as DurableEvent);
}

/** Returns the ID of the last landing whose start was not rewound. It may be one of the original of a fork. Pure. */
export function lastLandingIn(events: readonly DurableEvent[]): string | undefined {
  const kept = new Set(withoutRewound(events));
  const updates = events.filter((event) => event.type === "landing.updated");
  const byLanding = [...Map.groupBy(updates, ({ landing }) => landing.id)];
  return byLanding.findLast(([, [start]]) => start !== undefined && kept.has(start))?.[0];
}

/** Returns the repairs that were restored during or after a landing, but had been replaced by it or by one of its repairs. Pure. */
export function revivedIn(events: readonly DurableEvent[], landingId: string): RepairTurn[] {
  const kept = withoutRewound(events);
  const updates = kept.filter((event) => event.type === "landing.updated").filter(({ landing }) => landing.id === landingId);
  const since = (updates.find(({ landing }) => landing.state === "landed") ?? updates[0])?.seq ?? 0;
  const restored = new Set(kept.flatMap((event) => (event.type === "changes.restored" && event.seq > since ? event.discardId : [])));
  return kept.flatMap((event, index) => {
    if (event.type !== "changes.discarded" || event.landingId === undefined || !restored.has(event.discardId)) return [];
    const isReplaced = event.seq < since || kept.slice(index).some((later) => beginsRepair(later, landingId));
    return isReplaced ? repairsIn(kept.slice(0, index), event.landingId) : [];
  });
}

/** Returns the repairs of a landing that were not rewound, undone or landed, oldest first. Pure. */
export function repairsIn(events: readonly DurableEvent[], landingId: string): RepairTurn[] {
  let repairs: RepairTurn[] = [];
  let newest: State | undefined;
  /** The latest turn, if it belongs to a repair. */
  let current: { readonly turnId: string; readonly isFirst: boolean } | undefined;
  for (const event of withoutUndone(withoutRewound(events))) {
    const last = repairs.at(-1);
    const open = repairs.filter(({ after }) => (after?.moment ?? "other") === "other");
    if (event.type === "turn_started") {
      const isFirst = beginsRepair(event, landingId);
      current = isFirst || (current && event.startedBy === "agent") ? { turnId: event.turnId, isFirst } : undefined;
      if (isFirst) repairs.push({ before: newest });
      else if (current && last) last.after = undefined;
    } else if (event.type === "checkpoint.created") {
      newest = event;
      const isStart = event.moment === "before_turn" && event.turnId === current?.turnId;
      for (const repair of open) {
        if (repair !== last || !isStart) repair.after = event;
        else if (current?.isFirst) repair.before = event;
      }
    } else if (event.type === "file_saved") for (const repair of open) repair.isMixed = true;
    else if (event.type === "commit.delivered") for (const repair of repairs) repair.isDelivered = true;
    else if (event.type === "changes.discarded" && event.landingId === landingId) repairs = [];
    else if (event.type === "landing.updated" && event.landing.id === landingId && event.landing.state === "landed") repairs = [];
  }
  return repairs;
}

function beginsRepair(event: DurableEvent, landingId: string): boolean {
  return event.type === "turn_started" && event.clientTurnId?.startsWith(`${landingId}.`) === true;
}

function withoutRewound(events: readonly DurableEvent[]): DurableEvent[] {
  let kept: DurableEvent[] = [];
  for (const event of events) {
    if (event.type === "session_rewound") kept = kept.filter(({ seq, type }) => seq <= event.afterSeq || type === "commit.delivered");
    else kept.push(event);
  }
  return kept;
}

/** Removes the discards that were undone. */
function withoutUndone(events: readonly DurableEvent[]): DurableEvent[] {
  const undone = new Set(events.flatMap((event) => (event.type === "changes.restored" ? event.discardId : [])));
  return events.filter((event) => !("discardId" in event && undone.has(event.discardId)));
}

export async function queryLog<Row>(storage: Storage, { log }: SessionRuntime, sql: string): Promise<Row[]> {
  // A session without events has no database yet.
  if (log.lastSeq === 0) return [];
  await log.whenPersisted();
  return (await upToDateQuery(storage, log.id))<Row>(sql, []);
}
