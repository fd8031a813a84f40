import type { GetEventsReceived, GetHistoryReceived, HistoryHandlers } from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ConversationStarted, DurableEvent, FilesLost, HistoryMessage } from "../../../generated/gateway/types.ts";
import { payloads } from "../../../packages/event-log/text-frame.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { Call, SessionRef } from "../../core/request/call.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { unlessDeleted } from "../errors.ts";
import type { SessionCall } from "../session-call.ts";
import {
  type LogRange,
  type Query,
  readConversationStarts,
  readHistoryAfter,
  readHistoryBefore,
  readLastLoss,
  readRewound,
  readTurnEnd,
  readTurnStartAt,
  type TurnEnd,
  upToDateQuery,
} from "./history.ts";

/** Reads the log of a session, as events and as a conversation. */
export class HistoryService implements HistoryHandlers<SessionCall> {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  async getHistory({ sessionId, beforeSeq, limit }: GetHistoryReceived, call: SessionCall) {
    const lastSeq = call.session.log.committedSeq;
    return { sessionId, ...(await this.messages(call.session, beforeSeq, limit)), lastSeq, epoch: call.session.record.epoch };
  }

  async getEvents({ sessionId, afterSeq, limit }: GetEventsReceived, call: Call) {
    return { sessionId, ...(await this.events(call.session, afterSeq, limit)) };
  }

  /** Returns the last messages before an event, in chronological order: at most `limit`, and no more than fit on a page. */
  async messages(
    session: SessionRef,
    beforeSeq: number | undefined,
    limit: number,
  ): Promise<{ messages: HistoryMessage[]; nextBeforeSeq: number | null }> {
    if (session.log.committedSeq === 0) return { messages: [], nextBeforeSeq: null };
    return readHistoryBefore(await this.#upToDate(session), beforeSeq, limit);
  }

  /** See `readLastLoss`. */
  async lastLoss(session: SessionRef, afterSeq: number, beforeSeq: number | undefined): Promise<FilesLost | undefined> {
    return session.log.committedSeq === 0 ? undefined : readLastLoss(await this.#upToDate(session), afterSeq, beforeSeq);
  }

  /** Returns the final event of a turn; null if the turn has not ended. */
  async turnEnd(session: SessionRef, turnId: string): Promise<TurnEnd | null> {
    return session.log.committedSeq === 0 ? null : readTurnEnd(await this.#upToDate(session), turnId);
  }

  /**
   * Returns the `seq` at which the turn started that is running at an event; null if none is.
   *
   * @param seq a committed event
   */
  async turnStartAt(session: SessionRef, seq: number): Promise<number | null> {
    return seq === 0 ? null : readTurnStartAt(await this.#upToDate(session), seq);
  }

  /** Returns the parts of the log that belong to turns that were rewound. */
  async rewound(session: SessionRef): Promise<LogRange[]> {
    return session.log.committedSeq === 0 ? [] : readRewound(await this.#upToDate(session));
  }

  /** Returns the starts of conversations in a part of the log that were not rewound, oldest first. */
  async conversationStarts(session: SessionRef, range: LogRange): Promise<ConversationStarted[]> {
    return session.log.committedSeq === 0 ? [] : readConversationStarts(await this.#upToDate(session), range);
  }

  /** Returns the first messages after an event, in chronological order, at most `limit`. */
  async messagesAfter(session: SessionRef, afterSeq: number, limit: number): Promise<HistoryMessage[]> {
    if (session.log.committedSeq <= afterSeq) return [];
    return readHistoryAfter(await this.#upToDate(session), afterSeq, limit);
  }

  /** Returns the events after `afterSeq`: at most `limit`, and no more than fit on a page. */
  async events(
    session: SessionRef,
    afterSeq: number,
    limit: number,
  ): Promise<{ events: DurableEvent[]; lastSeq: number; hasMore: boolean }> {
    const { texts, lastSeq, hasMore } = await this.eventTexts(session, afterSeq, limit);
    return { events: texts.map((json) => parseExact(json) as DurableEvent), lastSeq, hasMore };
  }

  /** Like `events`, but returns the JSON texts of the log. `reached` is the `seq` of the last event returned. */
  async eventTexts(
    session: SessionRef,
    afterSeq: number,
    limit: number,
  ): Promise<{ texts: string[]; reached: number; lastSeq: number; hasMore: boolean }> {
    const sessionId = session.record.id;
    const lastSeq = session.log.committedSeq;
    if (afterSeq >= lastSeq) return { texts: [], reached: afterSeq, lastSeq, hasMore: false };
    await this.#storage.applyWal({ sessionId });
    const request = { sessionId, afterSeq, untilSeq: lastSeq, maxBytes: LIMITS.eventsPageBytes, maxCount: limit };
    const run = await this.#storage.events(request);
    // Callers that read page after page would never end.
    if (run.lastSeq <= afterSeq)
      throw await unlessDeleted(new Error(`The log ${sessionId} ends at ${afterSeq}, before ${lastSeq}.`), session);
    const frames = Buffer.from(run.frames.buffer, run.frames.byteOffset, run.frames.byteLength);
    return { texts: [...payloads(frames)], reached: run.lastSeq, lastSeq, hasMore: run.lastSeq < lastSeq };
  }

  #upToDate(session: SessionRef): Promise<Query> {
    return upToDateQuery(this.#storage, session.record.id);
  }
}
