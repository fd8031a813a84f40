import type { DurableEvent, JournalData } from "../../../../generated/gateway/types.ts";
import { frameAt } from "../../../../packages/event-log/text-frame.ts";
import { SECTION, type Section } from "../../../../packages/event-log/wal-format.ts";
import type { AcceptedTurn } from "../accepted-turn.ts";
import { type Actor, BY_GATEWAY, byUser, type EntryDraft, journalEntry, type StoredEntry } from "../journal-entry.ts";
import type { Statement } from "../requests.ts";
import { eventTypeOf } from "./event-json.ts";

/** Number of bytes at the start of an event that contain its type. */
const TYPE_BYTES = 64;

/** Events of a session that are recorded in the journal of its tenant. */
const RECORDED = new Set<string>([
  "turn_started",
  "turn_complete",
  "turn_stopped",
  "turn_error",
  "question_requested",
  "question_answered",
  "permission_requested",
  "approval_resolved",
  "session_rewound",
  "conversation.started",
  "file_restored",
  "file_saved",
  "files_lost",
  "changes.discarded",
  "changes.restored",
  "commit.created",
  "commit.delivered",
  "branch.updated",
  "settings.updated",
  "queue.updated",
  "steered",
] satisfies DurableEvent["type"][]);

/** Whether events of a type are recorded in the journal of the tenant. */
export function isRecorded(type: string): boolean {
  return RECORDED.has(type);
}

/** Returns the events of a session log that are recorded in the journal of the tenant. */
export function recordedEvents(sections: readonly Section[]): DurableEvent[] {
  const events: DurableEvent[] = [];
  for (const { kind, payload } of sections) {
    if (kind !== SECTION.events) continue;
    for (let offset = 0; offset < payload.length;) {
      const { start, end } = frameAt(payload, offset);
      offset = end;
      if (isRecorded(typeAt(payload, start, end))) events.push(JSON.parse(payload.toString("utf8", start, end)) as DurableEvent);
    }
  }
  return events;
}

/** Whether a section changes more in the registry than the last sequence number and the time of the last update. */
export function concernsRegistry({ kind, payload }: Section): boolean {
  if (kind !== SECTION.events) return true;
  for (let offset = 0; offset < payload.length;) {
    const { start, end } = frameAt(payload, offset);
    offset = end;
    const type = typeAt(payload, start, end);
    if (type === "session_state" || isRecorded(type)) return true;
  }
  return false;
}

function typeAt(frames: Buffer, start: number, end: number): string {
  return eventTypeOf(frames.toString("latin1", start, Math.min(end, start + TYPE_BYTES)));
}

/** Whether sections of a log accept a turn without starting it. */
export function hasUnstartedTurn(sections: readonly Section[]): boolean {
  const started = new Set(recordedEvents(sections).flatMap((event) => (event.type === "turn_started" ? [event.turnId] : [])));
  return sections.some(
    ({ kind, payload }) => kind === SECTION.turn && !started.has((JSON.parse(payload.toString("utf8")) as AcceptedTurn).turnId),
  );
}

/** Returns the statements that record events in the journal. Put them behind a statement that changes the row of the session. */
export function journalStatements(events: readonly DurableEvent[], agentType: string): Statement[] {
  let current = agentType;
  return events.flatMap((event) => {
    current = agentAfter(current, event);
    const entry = toEventEntry(event);
    if (entry === null) return [];
    const { userId, ...draft } = entry;
    return journalEntry(
      userId === undefined ? { ...BY_GATEWAY, actor: `agent:${current}` } : eventActor(userId),
      { ...draft, subject: `sessions/${event.sessionId}` } as EntryDraft,
      event.ts,
    );
  });
}

/** Returns the agent type that a session has after an event. */
export function agentAfter(agentType: string, event: DurableEvent): string {
  return event.type === "conversation.started" ? event.agentType : agentType;
}

/** @param userId also `system`, for what the gateway did by itself */
function eventActor(userId: string): Actor {
  return userId === BY_GATEWAY.actor ? BY_GATEWAY : byUser(userId);
}

/** Whether an entry is about the end of a turn after which the work continues without a person. Pure. */
export function isInterimEnd({ type, data }: Pick<StoredEntry, "type" | "data">): boolean {
  if (type === "turn.completed") return (JSON.parse(data) as JournalData["turn.completed"]).continues === true;
  return type === "turn.failed" && (JSON.parse(data) as JournalData["turn.failed"]).pause === "timed";
}

type EventEntry = { [Draft in EntryDraft as Draft["type"]]: Omit<Draft, "subject"> & { userId?: string } }[EntryDraft["type"]];

/** Returns the entry of an event; null if it has none. `userId` is the user who caused it; absent if the agent did. */
function toEventEntry(event: DurableEvent): EventEntry | null {
  switch (event.type) {
    case "turn_started": {
      const { turnId, text, userId, startedBy, withdrawn } = event;
      if (withdrawn === true) return null;
      const data = { turnId, textLength: text.length };
      return { type: "turn.started", data, ...(startedBy === "agent" ? {} : { userId }) };
    }
    case "turn_complete": {
      const { turnId, stopReason, emptyReason, usage, background } = event;
      const marks = { ...(emptyReason !== undefined && { isEmpty: true }), ...(background && { continues: true }) };
      return { type: "turn.completed", data: { turnId, stopReason, usage, ...marks } };
    }
    case "turn_stopped":
      if (event.withdrawn === true) return null;
      return { type: "turn.stopped", data: { turnId: event.turnId, usage: event.usage }, userId: event.userId ?? BY_GATEWAY.actor };
    case "steered":
      return { type: "turn.steered", data: { turnId: event.turnId, textLength: event.content.length }, userId: event.userId };
    case "queue.updated": {
      const { changed, withdrawn: turnId, userId } = event;
      if (turnId !== undefined) return { type: "turn.withdrawn", data: { turnId }, userId };
      const data = changed === undefined ? {} : { turnId: changed.turnId, textLength: changed.text.length };
      return { type: "session.queue_changed", data, before: {}, after: data, userId };
    }
    case "turn_error": {
      const { turnId, code, pause } = event;
      if (pause?.turnId === undefined) return { type: "turn.failed", data: { turnId, code } };
      return { type: "turn.failed", data: { turnId, code, pause: pause.resumesAt === undefined ? "held" : "timed" } };
    }
    case "question_requested":
      return { type: "question.asked", data: { turnId: event.turnId, requestId: event.requestId } };
    case "question_answered": {
      const { turnId, requestId, dismissed, userId } = event;
      return { type: "question.answered", data: { turnId, requestId, dismissed }, userId };
    }
    case "permission_requested": {
      const { turnId, requestId, kind } = event;
      return { type: "permission.asked", data: { turnId, requestId, ...(kind === undefined ? {} : { kind }) } };
    }
    case "approval_resolved": {
      const { turnId, requestId, approved, userId } = event;
      return { type: "permission.answered", data: { turnId, requestId, approved }, before: null, after: { approved }, userId };
    }
    case "session_rewound": {
      const { fromTurnId: turnId, seq, afterSeq, userId } = event;
      return { type: "session.rewound", data: { turnId }, before: { lastSeq: seq - 1 }, after: { lastSeq: afterSeq }, userId };
    }
    case "conversation.started": {
      const { agentType, previousAgentType = agentType, userId } = event;
      const data = { agentType };
      return { type: "session.conversation_started", data, before: { agentType: previousAgentType }, after: data, userId };
    }
    case "file_saved":
    case "file_restored": {
      const { iteration, size, hash, userId } = event;
      return { type: `session.${event.type}`, data: { iteration }, before: null, after: { iteration, size, hash }, userId };
    }
    case "files_lost":
      return {
        type: "session.files_lost",
        data: { afterSeq: event.afterSeq, ...(event.lostEvents !== undefined && { lostEvents: event.lostEvents }) },
      };
    case "changes.discarded":
    case "changes.restored": {
      const data = { discardId: event.discardId };
      const type = event.type === "changes.discarded" ? "session.changes_discarded" : "session.changes_restored";
      return { type, data, before: null, after: data, userId: event.userId };
    }
    case "commit.created":
    case "branch.updated": {
      const data = { commit: event.commit };
      const type = event.type === "commit.created" ? "session.committed" : "session.branch_updated";
      return { type, data, before: null, after: data, userId: event.userId };
    }
    case "commit.delivered": {
      const data = { commit: event.commit, how: event.how };
      return { type: "session.delivered", data, before: null, after: data, userId: event.userId };
    }
    case "settings.updated":
      // Agents report their settings whenever they start.
      if (event.userId === undefined) return null;
      return { type: "session.settings_changed", data: {}, before: null, after: recordedSettings(event), userId: event.userId };
    default:
      return null;
  }
}

/** A session that is created with settings has only the chosen ones. */
function recordedSettings({
  modes,
  options,
  chosen,
  isReset,
}: Extract<DurableEvent, { type: "settings.updated" }>): Record<string, unknown> {
  if (isReset) return { modeId: null, options: {} };
  const values = Object.fromEntries(options.map(({ optionId, value }) => [optionId, value]));
  return { modeId: modes?.currentModeId ?? chosen?.modeId ?? null, options: { ...chosen?.options, ...values } };
}
