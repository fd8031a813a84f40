import { type DurableEventBody, logHead, serializeDurable } from "../../../generated/gateway/serializers.ts";
import type { EventLog } from "../../../packages/event-log/event-log.ts";
import { Log } from "../../../packages/event-log/log.ts";
import { SECTION } from "../../../packages/event-log/wal-format.ts";
import { wellFormedJson } from "../../../packages/event-log/well-formed-json.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import { CHANGE_SEQ, type StoredResponse } from "../../core/storage/stored-response.ts";

/** Sequence number and timestamp assigned to an appended event. */
export interface Appended {
  sessionId: string;
  seq: number;
  /** Unix milliseconds. */
  ts: number;
}

/** The log of a session. Its ID is that of the session. */
export class SessionLog extends Log {
  #size = 0;

  /** @param lastSeq sequence number of its last event */
  constructor(events: EventLog, tenantId: string, sessionId: string, lastSeq: number) {
    super(events, SECTION.events, tenantId, sessionId, lastSeq);
  }

  /** Size of the events appended since this log was opened, in UTF-16 units of JSON. */
  get size(): number {
    return this.#size;
  }

  /** Appends an event. It is published once it is committed. */
  append(event: DurableEventBody): Appended {
    const seq = this.lastSeq + 1;
    const ts = this.now();
    const json = wellFormedJson(serializeDurable(event, logHead(this.id, seq, ts)));
    this.#size += json.length;
    this.appendJson(json);
    return { sessionId: this.id, seq, ts };
  }

  /**
   * Records an accepted turn. Wait for it before replying to the client.
   *
   * @param answer stored with the turn, if the request has a key
   * @param start appends the first events of the turn to the same commit. Call `checkRoom` before, because the turn is then not rejected
   * @throws StorageError if the turn could not be recorded
   */
  async recordTurn(turn: AcceptedTurn, answer: StoredResponse | null = null, start?: () => void): Promise<void> {
    this.assertNotStalled();
    const hasEvents = start !== undefined;
    const recorded = [this.record(SECTION.turn, JSON.stringify(turn), hasEvents)];
    if (answer !== null) recorded.push(this.record(SECTION.answer, JSON.stringify(answer), hasEvents));
    start?.();
    await Promise.all(recorded);
  }

  /** Records a turn that follows from the events that are appended before the next `await`, in their commit. */
  recordWithEvents(turn: AcceptedTurn): void {
    // It fails only together with those events.
    this.record(SECTION.turn, JSON.stringify(turn), true).catch(() => undefined);
  }

  /**
   * Stores the response to a request together with the events appended since the last `await`, so that the gateway does not repeat
   * them if it is killed before it responds.
   */
  storeResponse(answer: StoredResponse | null): void {
    if (answer !== null) this.attach(SECTION.answer, JSON.stringify(answer));
  }

  /** Like `storeResponse`, for a change of the session's files. The response holds only while these are not lost. */
  storeResponseToChange(answer: StoredResponse | null): void {
    this.storeResponse(answer && { ...answer, headers: { ...answer.headers, [CHANGE_SEQ]: String(this.lastSeq) } });
  }

  /**
   * Rejects with an error that follows from the state in memory, once the events of that state are committed. A client that then reads
   * the session finds the reason, such as the end of a turn. A full disk does not hold the error back.
   */
  async reject(error: Error): Promise<never> {
    await this.whenPersisted().catch(() => undefined);
    throw error;
  }

  /**
   * Records that the session is deleted. Nothing may be appended afterwards.
   *
   * @param actor who deletes the session, for the journal of the tenant
   * @throws StorageError if the deletion could not be recorded
   */
  recordDeletion(actor: Actor): Promise<void> {
    return this.record(SECTION.deleted, JSON.stringify(actor));
  }
}
