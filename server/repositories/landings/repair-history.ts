/* Reads the repairs of a session from its log. Unlike a stored landing, the log follows rewinds, and a fork has a copy of it. */
import type { CheckpointCreated, DurableEvent } from "../../../generated/gateway/types.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";

const LAST_LANDING = "SELECT json ->> '$.landing.id' AS id FROM events WHERE type = 'landing.updated' ORDER BY seq DESC LIMIT 1";
const EVENTS = `
  SELECT json_remove(json, '$.text') AS json FROM events WHERE type IN ('turn_started', 'checkpoint.created', 'session_rewound', 'file_saved',
    'changes.discarded', 'changes.restored', 'commit.delivered', 'landing.updated') ORDER BY seq`;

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

/** Returns the ID of the last landing in a log, which may be one of the original of a fork. */
export async function lastLoggedLanding(storage: Storage, session: SessionRuntime): Promise<string | undefined> {
  return (await queryLog<{ id: string }>(storage, session, LAST_LANDING))[0]?.id;
}

/** See `repairsIn`. */
export async function readRepairs(storage: Storage, session: SessionRuntime, landingId: string): Promise<RepairTurn[]> {
  const rows = await queryLog<{ json: string }>(storage, session, EVENTS);
  return repairsIn(
    rows.map(({ json }) => JSON.parse(json) as DurableEvent),
    landingId,
  );
}

/** Returns the repairs of a landing that were not rewound, undone or landed, oldest first. Pure. */
export function repairsIn(events: readonly DurableEvent[], landingId: string): RepairTurn[] {
  let repairs: RepairTurn[] = [];
  let newest: State | undefined;
  /** The latest turn, if it belongs to a repair. */
  let current: { readonly turnId: string; readonly isFirst: boolean } | undefined;
  for (const event of effective(events)) {
    const last = repairs.at(-1);
    const open = repairs.filter(({ after }) => (after?.moment ?? "other") === "other");
    if (event.type === "turn_started") {
      const isFirst = event.clientTurnId?.startsWith(`${landingId}.`) === true;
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

/** Removes the events that were rewound, and the discards that were undone. */
function effective(events: readonly DurableEvent[]): DurableEvent[] {
  let kept: DurableEvent[] = [];
  for (const event of events) {
    if (event.type === "session_rewound") kept = kept.filter(({ seq, type }) => seq <= event.afterSeq || type === "commit.delivered");
    else if (event.type === "changes.restored") kept = kept.filter((one) => !("discardId" in one) || one.discardId !== event.discardId);
    else kept.push(event);
  }
  return kept;
}

async function queryLog<Row>(storage: Storage, { log }: SessionRuntime, sql: string): Promise<Row[]> {
  // A session without events has no database yet.
  if (log.lastSeq === 0) return [];
  await log.whenPersisted();
  return (await upToDateQuery(storage, log.id))<Row>(sql, []);
}
