import type * as rest from "../../generated/gateway/operations.ts";
import type { Session } from "../../generated/gateway/types.ts";
import { decodeCursor, encodeCursor } from "../core/request/cursor.ts";
import { checkIfMatch, etagOf, isConditional } from "../core/request/etag.ts";
import type { Layout } from "../core/storage/layout.ts";
import { omitUndefined } from "../core/util/omit-undefined.ts";
import { type EventStreams, SSE_TYPE } from "./event-streams.ts";
import { exportJsonLines, exportMarkdown } from "./history/export.ts";
import type { HistoryService } from "./history/history-service.ts";
import type { RestoreService } from "./restoring/restore-service.ts";
import type { SessionCall } from "./session-call.ts";
import type { SessionForker } from "./session-forker.ts";
import { type SessionRecord, toSession } from "./session-record.ts";
import type { SessionsService } from "./sessions-service.ts";
import type { AcceptedReply } from "./turn-intake.ts";
import type { TurnsService } from "./turns-service.ts";

export interface SessionsOperationsOptions {
  sessions: SessionsService;
  turns: TurnsService;
  restoring: RestoreService;
  history: HistoryService;
  layout: Layout;
  forker: SessionForker;
  streams: EventStreams;
}

/** REST operations of `/api/v1/sessions`. They use the same services as `/ws`. */
export class SessionsOperations implements rest.SessionsOperations<SessionCall> {
  readonly #options: SessionsOperationsOptions;

  constructor(options: SessionsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor, includeArchived, projectId, query }: rest.SessionsListInput, call: SessionCall) {
    const message = { type: "list_sessions", limit, includeArchived, ...omitUndefined({ cursor, projectId, query }) } as const;
    const { sessions, nextCursor } = await this.#options.sessions.listSessions(message, call);
    return { status: 200, body: { items: sessions, nextCursor } } as const;
  }

  async create({ body }: rest.SessionsCreateInput, call: SessionCall) {
    const keep = (record: SessionRecord) => call.keepAnswer(created(toSession(record), 1));
    const { session } = await this.#options.sessions.createSession({ ...body, type: "create_session" }, call, undefined, keep);
    return created(session, 1);
  }

  async read(_input: rest.SessionsReadInput, call: SessionCall) {
    return versioned(await this.#options.sessions.present(call), call.session.record);
  }

  async update({ body, ifMatch }: rest.SessionsUpdateInput, call: SessionCall) {
    const { record } = call.session;
    const { name, projectId, metadata } = body;
    const change = omitUndefined({ name, projectId, metadata });
    const session = await this.#options.sessions.update(call, change, expectedVersion(ifMatch, record));
    return versioned(session, record);
  }

  async delete({ sessionId, ifMatch }: rest.SessionsDeleteInput, call: SessionCall) {
    expectedVersion(ifMatch, call.session.record);
    await this.#options.sessions.deleteSession({ type: "delete_session", sessionId }, call);
    return { status: 204 } as const;
  }

  async archive({ sessionId }: rest.SessionsArchiveInput, call: SessionCall) {
    const { session } = await this.#options.sessions.archiveSession({ type: "archive_session", sessionId }, call, keepVersioned(call));
    return versioned(session, call.session.record);
  }

  async unarchive({ sessionId }: rest.SessionsUnarchiveInput, call: SessionCall) {
    const { session } = await this.#options.sessions.unarchiveSession({ type: "unarchive_session", sessionId }, call, keepVersioned(call));
    return versioned(session, call.session.record);
  }

  async messages({ limit, cursor }: rest.SessionsMessagesInput, call: SessionCall) {
    const [before] = cursor === undefined ? [undefined] : decodeCursor<[number]>(cursor, ["number"]);
    const { messages, nextBeforeSeq } = await this.#options.history.messages(call.session, before, limit);
    return { status: 200, body: { items: messages, nextCursor: nextBeforeSeq === null ? null : encodeCursor([nextBeforeSeq]) } } as const;
  }

  async runTurn({ sessionId, body }: rest.SessionsRunTurnInput, call: SessionCall) {
    const answer = ({ turnId, duplicate, queued, position }: AcceptedReply) =>
      accepted({ turnId, ...omitUndefined({ duplicate, queued, position }) });
    const keep = (reply: AcceptedReply) => call.keptAnswer(answer(reply));
    return answer(await this.#options.turns.runTurn({ ...body, type: "run_turn", sessionId }, call, keep));
  }

  async stop({ sessionId }: rest.SessionsStopInput, call: SessionCall) {
    const keep = (turnId: string) => call.keptAnswer(accepted({ turnId }));
    const { turnId } = await this.#options.turns.stopTurn({ type: "stop_turn", sessionId }, call, keep);
    return accepted({ turnId });
  }

  async steer({ sessionId, body }: rest.SessionsSteerInput, call: SessionCall) {
    const keep = (turnId: string) => call.keptAnswer(accepted({ turnId }));
    const { turnId } = await this.#options.turns.steer({ ...body, type: "steer", sessionId }, call, keep);
    return accepted({ turnId });
  }

  async answer({ sessionId, body }: rest.SessionsAnswerInput, call: SessionCall) {
    const answer = accepted({ requestId: body.requestId });
    await this.#options.turns.answerQuestion({ ...body, type: "answer_question", sessionId }, call, () => call.keptAnswer(answer));
    return answer;
  }

  async rewind({ sessionId, body }: rest.SessionsRewindInput, call: SessionCall) {
    const keep = (turnId: string) => call.keptAnswer(accepted({ turnId }));
    const { turnId } = await this.#options.restoring.rewindSession({ ...body, type: "rewind_session", sessionId }, call, keep);
    return accepted({ turnId });
  }

  async restoreFile({ body: { path, iteration } }: rest.SessionsRestoreFileInput, call: SessionCall) {
    const answer = (newest: number) => accepted({ path, iteration: newest });
    return answer(await this.#options.restoring.restoreVersion(path, iteration, call, (newest) => call.keptAnswer(answer(newest))));
  }

  async events(
    { limit, cursor, afterSeq, epoch, lastEventId }: rest.SessionsEventsInput,
    call: SessionCall,
  ): Promise<rest.SessionsEventsResult> {
    const { session } = call;
    if (call.accepts(SSE_TYPE)) {
      const after = lastEventId ?? afterSeq;
      const body = this.#options.streams.open(session, omitUndefined({ afterSeq: after, epoch }), call.http);
      return { status: 200, contentType: SSE_TYPE, body };
    }
    const isOfThisLog = epoch === undefined || epoch === session.record.epoch;
    const [after = 0] = cursor === undefined ? [isOfThisLog ? (lastEventId ?? afterSeq) : 0] : decodeCursor<[number]>(cursor, ["number"]);
    const { events, lastSeq, hasMore } = await this.#options.history.events(session, after, limit);
    const last = events.at(-1);
    const nextCursor = hasMore && last !== undefined ? encodeCursor([last.seq]) : null;
    return { status: 200, body: { items: events, nextCursor, lastSeq, epoch: session.record.epoch } };
  }

  async export({ format }: rest.SessionsExportInput, call: SessionCall): Promise<rest.SessionsExportResult> {
    const { history, layout } = this.#options;
    return format === "markdown"
      ? { status: 200, contentType: "text/markdown", body: exportMarkdown(history, call.session, call.session.record.name) }
      : { status: 200, contentType: "application/x-ndjson", body: exportJsonLines(history, call.session, layout) };
  }

  async fork({ body }: rest.SessionsForkInput, call: SessionCall) {
    const keep = (record: SessionRecord) => call.keepAnswer(created(toSession(record), 1));
    return created(await this.#options.forker.fork(call, body, keep), 1);
  }
}

function created(session: Session, version: number) {
  return { status: 201, headers: { location: `/api/v1/sessions/${session.id}`, etag: etagOf(version) }, body: session } as const;
}

function accepted<Body>(body: Body) {
  return { status: 202, body } as const;
}

function versioned(session: Session, { version }: SessionRecord) {
  return { status: 200, headers: { etag: etagOf(version) }, body: session } as const;
}

/** Stores the answer of a request that changes a session with the change. */
function keepVersioned(call: SessionCall) {
  return (record: SessionRecord) => call.keepAnswer(versioned(toSession(record), record));
}

/**
 * Returns the version required by `If-Match`; undefined if the request has no such condition.
 *
 * @throws GatewayError VERSION_CONFLICT if it is not the current version
 */
function expectedVersion(ifMatch: string | undefined, { version }: SessionRecord): number | undefined {
  checkIfMatch(ifMatch, etagOf(version), "The session");
  return isConditional(ifMatch) ? version : undefined;
}
