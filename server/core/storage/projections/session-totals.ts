import type { DurableEventBody } from "../../../../generated/gateway/serializers.ts";
import type {
  Cost,
  FailedTurn,
  FileChanged,
  FileRestored,
  FileSaved,
  QueueUpdated,
  SessionRewound,
  SessionState,
  SessionStatus,
  TurnUsage,
} from "../../../../generated/gateway/types.ts";
import { frameAt } from "../../../../packages/event-log/text-frame.ts";
import type { Section } from "../../../../packages/event-log/wal-format.ts";
import { addDecimals } from "../../util/money.ts";
import { eventTypeOf } from "./event-json.ts";

/** Data of a session that is derived from its log. */
export interface SessionTotals {
  status: SessionStatus;
  lastSeq: number;
  /** Unix milliseconds of the last event for which `isUpdate` holds. */
  updatedAt: number;
  inputTokens: number;
  outputTokens: number;
  cost: Cost | null;
}

export const EMPTY_TOTALS: SessionTotals = { status: "inactive", lastSeq: 0, updatedAt: 0, inputTokens: 0, outputTokens: 0, cost: null };

/** Columns of a database that contain the totals. */
export interface StoredTotals {
  status: SessionStatus;
  last_seq: number;
  updated_at: number;
  input_tokens: number;
  output_tokens: number;
  cost_amount: string | null;
  cost_currency: string | null;
}

export function totalsOf(row: StoredTotals): SessionTotals {
  return {
    status: row.status,
    lastSeq: row.last_seq,
    updatedAt: row.updated_at,
    inputTokens: row.input_tokens,
    outputTokens: row.output_tokens,
    cost: row.cost_amount !== null && row.cost_currency !== null ? { amount: row.cost_amount, currency: row.cost_currency } : null,
  };
}

/** Events that change more than `lastSeq` and `updatedAt`. The others need not be parsed. */
export type CountedEvent =
  | SessionState
  | FileChanged
  | FileRestored
  | FileSaved
  | QueueUpdated
  | SessionRewound
  | { type: "turn_started" | "turn_error"; turnId: string }
  | { type: "turn_complete" | "turn_stopped"; turnId: string; usage: TurnUsage };

const COUNTED = new Set<string>([
  "session_state",
  "turn_started",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "file_changed",
  "file_restored",
  "file_saved",
  "queue.updated",
  "session_rewound",
]);

export function isCounted(type: string): boolean {
  return COUNTED.has(type);
}

/**
 * Whether an event sets `updatedAt`. The end of an agent or its sandbox does not, nor a checkpoint, which reading the changes can
 * cause, nor the state of the bucket. So sessions keep their order when the gateway restarts, and when somebody only looks at them.
 */
export function isUpdate({ type, status }: { readonly type: string; readonly status?: unknown }): boolean {
  if (type === "session_state") return status !== "deactivating" && status !== "inactive";
  return type !== "checkpoint.created" && type !== "sandbox.removed" && type !== "files_unstored" && type !== "files_stored";
}

/** Returns the failure of a session's latest turn after an event: null if there is none, undefined if the event does not change it. */
export function failureAfter(event: DurableEventBody): FailedTurn | null | undefined {
  if (event.type === "turn_error") return { turnId: event.turnId, code: event.code, message: event.message };
  if (event.type === "turn_complete" && event.emptyReason !== undefined)
    return { turnId: event.turnId, code: "OUTPUT_INVALID", message: event.emptyReason };
  return event.type === "session_rewound" || (event.type === "turn_started" && !event.withdrawn) ? null : undefined;
}

/** Returns the totals after an event. */
export function addEvent(totals: SessionTotals, event: CountedEvent): SessionTotals {
  switch (event.type) {
    case "session_state":
      return { ...totals, status: event.status };
    case "turn_complete":
    case "turn_stopped":
      return addUsage(totals, event.usage);
    default:
      return totals;
  }
}

function addUsage(totals: SessionTotals, usage: TurnUsage): SessionTotals {
  return {
    ...totals,
    inputTokens: totals.inputTokens + usage.inputTokens,
    outputTokens: totals.outputTokens + usage.outputTokens,
    cost: addCost(totals.cost, usage.cost),
  };
}

/** Adds a cost to a sum. Ignores a cost in a different currency. */
export function addCost(sum: Cost | null, cost: Cost | undefined): Cost | null {
  if (cost === undefined) return sum;
  if (sum === null) return cost;
  return cost.currency === sum.currency ? { amount: addDecimals(sum.amount, cost.amount), currency: sum.currency } : sum;
}

/** Receives an event of a section. `counted` is the parsed event if it changes more than `lastSeq` and `updatedAt`. */
type SectionVisitor = (seq: number, type: string, json: string, counted: CountedEvent | undefined) => void;

/** Whether events are missing between the end of a log and a section of events. */
export function isGap(lastSeq: number, section: Section): boolean {
  return section.firstSeq > lastSeq + 1;
}

/**
 * Returns the totals after a section of events. Skips events that the totals already include.
 *
 * @param visit called with each of the other events, in order
 */
export function addSection(before: SessionTotals, { firstSeq, payload }: Section, visit?: SectionVisitor): SessionTotals {
  let totals = before;
  let seq = firstSeq;
  let lastUpdate: string | undefined;
  for (let offset = 0; offset < payload.length; seq++) {
    const { start, end } = frameAt(payload, offset);
    offset = end;
    if (seq <= before.lastSeq) continue;
    const json = payload.toString("utf8", start, end);
    const type = eventTypeOf(json);
    const counted = isCounted(type) ? (JSON.parse(json) as CountedEvent) : undefined;
    if (counted !== undefined) totals = addEvent(totals, counted);
    if (isUpdate(counted ?? { type })) lastUpdate = json;
    visit?.(seq, type, json, counted);
  }
  const updatedAt = lastUpdate === undefined ? before.updatedAt : (JSON.parse(lastUpdate) as { ts: number }).ts;
  return { ...totals, lastSeq: Math.max(before.lastSeq, seq - 1), updatedAt };
}
