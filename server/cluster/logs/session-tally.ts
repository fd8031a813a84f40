import type { DurableEvent } from "../../../generated/gateway/types.ts";
import { SECTION, type SectionDraft } from "../../../packages/event-log/wal-format.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { accountingStatements, releaseSession } from "../../core/storage/credit-entries.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { eventTypeOf } from "../../core/storage/projections/event-json.ts";
import { deletionOf, updateTotals } from "../../core/storage/projections/registry-projection.ts";
import { agentAfter, isRecorded, journalStatements } from "../../core/storage/projections/session-entries.ts";
import { addEvent, type CountedEvent, isCounted, isUpdate, type SessionTotals } from "../../core/storage/projections/session-totals.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { loggedResponseStatement, type StoredResponse } from "../../core/storage/stored-response.ts";

/** State of a session when this gateway has become its owner. */
export interface TallyStart {
  readonly sessionId: string;
  readonly agentType: string;
  /** Number of events at the start of the log that are copies. */
  readonly copiedSeq: number;
  readonly totals: SessionTotals;
  readonly queuedTurnIds: readonly string[];
}

/** Derives the changes of the registry from the sections of a session's log. */
export class SessionTally {
  readonly #start: TallyStart;
  readonly #queued: Set<string>;
  #totals: SessionTotals;
  #agentType: string;

  constructor(start: TallyStart) {
    this.#start = start;
    this.#totals = start.totals;
    this.#agentType = start.agentType;
    this.#queued = new Set(start.queuedTurnIds);
  }

  /** Returns the statements for the sections of a commit; none for what a running turn merely streams. */
  add(drafts: readonly SectionDraft[]): Statement[] {
    const { sessionId } = this.#start;
    const recorded: DurableEvent[] = [];
    const answers: Statement[] = [];
    let deletion: Statement[] = [];
    let lastEvent: string | undefined;
    let isNotable = false;
    for (const { kind, firstSeq, texts } of drafts) {
      const [text = ""] = texts;
      if (kind === SECTION.events) {
        if (this.#addEvents(firstSeq, texts, recorded)) isNotable = true;
        lastEvent = texts.findLast(setsUpdatedAt) ?? lastEvent;
        continue;
      }
      isNotable = true;
      if (kind === SECTION.turn) this.#queued.add((JSON.parse(text) as AcceptedTurn).turnId);
      else if (kind === SECTION.answer) answers.push(loggedResponseStatement(JSON.parse(text) as StoredResponse));
      // Its credits are released in the same transaction, because no gateway looks at a deleted session again.
      else if (kind === SECTION.deleted)
        deletion = [...releaseSession(sessionId, Date.now()), ...deletionOf(sessionId, JSON.parse(text) as Actor)];
    }
    if (!isNotable && this.#totals.status === "running") return [];
    if (lastEvent !== undefined) this.#totals = { ...this.#totals, updatedAt: (JSON.parse(lastEvent) as { ts: number }).ts };
    const update = updateTotals({ ...this.#totals, sessionId, queuedTurns: this.#queued.size, epoch: null }, recorded);
    const entries = journalStatements(recorded, this.#agentType);
    this.#agentType = recorded.reduce(agentAfter, this.#agentType);
    return [update, ...entries, ...answers, ...recorded.flatMap(accountingStatements), ...deletion];
  }

  /** Returns whether an event changes more than the length of the log. */
  #addEvents(firstSeq: number, texts: readonly string[], recorded: DurableEvent[]): boolean {
    let isNotable = false;
    for (const text of texts) {
      const type = eventTypeOf(text);
      if (!isCounted(type) && !isRecorded(type)) continue;
      isNotable = true;
      const event = JSON.parse(text) as DurableEvent;
      if (isCounted(type)) this.#count(event as CountedEvent);
      if (isRecorded(type) && event.seq > this.#start.copiedSeq) recorded.push(event);
    }
    this.#totals = { ...this.#totals, lastSeq: firstSeq + texts.length - 1 };
    return isNotable;
  }

  #count(event: CountedEvent): void {
    this.#totals = addEvent(this.#totals, event);
    if (event.type === "queue.updated") this.#queued.delete(event.withdrawn ?? "");
    else if (event.type.startsWith("turn_") && "turnId" in event) this.#queued.delete(event.turnId ?? "");
  }
}

function setsUpdatedAt(json: string): boolean {
  const type = eventTypeOf(json);
  return isUpdate(isCounted(type) ? JSON.parse(json) : { type });
}
