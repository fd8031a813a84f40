import type * as rest from "../../../generated/gateway/operations.ts";
import type { Session } from "../../../generated/gateway/types.ts";
import { decodeCursor, encodeCursor } from "../../core/request/paging.ts";
import { created, rejectFixedFields, versioned } from "../../core/request/resource.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { exportJsonLines, exportMarkdown } from "../history/export.ts";
import type { HistoryService } from "../history/history-service.ts";
import type { RestoreService } from "../restoring/restore-service.ts";
import type { AcceptedReply } from "../runtime/turn-intake.ts";
import type { SessionCall } from "../session-call.ts";
import { type SessionRecord, toSession } from "../session-record.ts";
import { type EventStreams, SSE_TYPE } from "./event-streams.ts";
import type { SessionForker } from "./forking/session-forker.ts";
import type { PreparedSessions } from "./prepared-sessions.ts";
import type { SessionsService } from "./sessions-service.ts";
import type { TurnsService } from "./turns-service.ts";

const NEW_SESSION = "Create a new session.";
const MCP_SERVERS = "Use the session's endpoint /mcp-servers.";
/** Fields of a session, or of its creation, that `update` cannot change. Of a clone only the remote counts: its state changes by itself. */
const FIXED_FIELDS = {
  agentType: "Use the session's endpoint /conversations.",
  instructions: NEW_SESSION,
  branchHint: NEW_SESSION,
  "source/repositoryId": NEW_SESSION,
  "source/ref": NEW_SESSION,
  "source/pullRequest": NEW_SESSION,
  "repository/owner": NEW_SESSION,
  "repository/name": NEW_SESSION,
  "repository/ref": NEW_SESSION,
  archived: "Use the session's endpoint /archive or /unarchive.",
  members: "Use the session's endpoint /members.",
  settings: "Use the session's endpoint /settings.",
  mcpServers: MCP_SERVERS,
  mcpServerNames: MCP_SERVERS,
};

export interface SessionsOperationsOptions {
  sessions: SessionsService;
  turns: TurnsService;
  restoring: RestoreService;
  history: HistoryService;
  storage: Storage;
  forker: SessionForker;
  streams: EventStreams;
}

/** REST operations of `/api/v1/sessions`. They use the same services as `/ws`. */
export class SessionsOperations implements rest.SessionsOperations<SessionCall> {
  readonly #options: SessionsOperationsOptions;

  constructor(options: SessionsOperationsOptions) {
    this.#options = options;
  }

  async list({ limit, cursor, includeArchived, projectId, query, idPrefix }: rest.SessionsListInput, call: SessionCall) {
    const message = { type: "list_sessions", limit, includeArchived, ...omitUndefined({ cursor, projectId, query }) } as const;
    const { sessions, nextCursor } = await this.#options.sessions.listSessions({ ...message, idPrefix }, call);
    return { status: 200, body: { items: sessions, nextCursor } } as const;
  }

  async create({ body }: rest.SessionsCreateInput, call: SessionCall) {
    const store = (record: SessionRecord) => call.storeResponse(respondCreated(toSession(record)));
    const { session } = await this.#options.sessions.createSession({ ...body, type: "create_session" }, call, undefined, store);
    return respondCreated(session);
  }

  async read(_input: rest.SessionsReadInput, call: SessionCall) {
    // Read the version first: a change in between then fails a later If-Match, instead of being overwritten.
    return versioned(call.session.record.version, await this.#options.sessions.present(call));
  }

  async update({ sessionId: _, body, ...preconditions }: rest.SessionsUpdateInput, call: SessionCall) {
    rejectFixedFields(body, { members: [], ...toSession(call.session.record) }, FIXED_FIELDS);
    const { name, projectId, metadata, visibility } = body;
    const change = omitUndefined({ name, projectId, metadata, visibility });
    const { session, version } = await this.#options.sessions.update(call, change, preconditions);
    return versioned(version, session);
  }

  async delete({ sessionId, ...preconditions }: rest.SessionsDeleteInput, call: SessionCall) {
    await this.#options.sessions.deleteSession({ type: "delete_session", sessionId }, call, preconditions);
    return { status: 204 } as const;
  }

  async archive({ sessionId }: rest.SessionsArchiveInput, call: SessionCall) {
    const { session } = await this.#options.sessions.archiveSession({ type: "archive_session", sessionId }, call, keepVersioned(call));
    return versioned(call.session.record.version, session);
  }

  async unarchive({ sessionId }: rest.SessionsUnarchiveInput, call: SessionCall) {
    const { session } = await this.#options.sessions.unarchiveSession({ type: "unarchive_session", sessionId }, call, keepVersioned(call));
    return versioned(call.session.record.version, session);
  }

  async messages({ limit, cursor }: rest.SessionsMessagesInput, call: SessionCall) {
    const [before] = cursor === undefined ? [undefined] : decodeCursor<[number]>(cursor, ["number"]);
    const { history } = this.#options;
    const { messages, nextBeforeSeq } = await history.messages(call.session, before, limit);
    const filesLost = await history.lastLoss(call.session, nextBeforeSeq ?? 0, before);
    const nextCursor = nextBeforeSeq === null ? null : encodeCursor([nextBeforeSeq]);
    return { status: 200, body: { items: messages, nextCursor, ...omitUndefined({ filesLost }) } } as const;
  }

  async runTurn({ sessionId, body }: rest.SessionsRunTurnInput, call: SessionCall) {
    const answer = ({ turnId, duplicate, queued, position }: AcceptedReply) =>
      accepted({ turnId, ...omitUndefined({ duplicate, queued, position }) });
    const responseFor = (reply: AcceptedReply) => call.responseToStore(answer(reply));
    return answer(await this.#options.turns.runTurn({ ...body, type: "run_turn", sessionId }, call, responseFor));
  }

  async stop({ sessionId }: rest.SessionsStopInput, call: SessionCall) {
    const responseFor = (turnId: string) => call.responseToStore(accepted({ turnId }));
    const { turnId } = await this.#options.turns.stopTurn({ type: "stop_turn", sessionId }, call, responseFor);
    return accepted({ turnId });
  }

  async steer({ sessionId, body }: rest.SessionsSteerInput, call: SessionCall) {
    const responseFor = (turnId: string) => call.responseToStore(accepted({ turnId }));
    const { turnId } = await this.#options.turns.steer({ ...body, type: "steer", sessionId }, call, responseFor);
    return accepted({ turnId });
  }

  async answer({ sessionId, body }: rest.SessionsAnswerInput, call: SessionCall) {
    const answer = accepted({ requestId: body.requestId });
    await this.#options.turns.answerQuestion({ ...body, type: "answer_question", sessionId }, call, () => call.responseToStore(answer));
    return answer;
  }

  async rewind({ sessionId, body }: rest.SessionsRewindInput, call: SessionCall) {
    const responseFor = (turnId: string) => call.responseToStore(accepted({ turnId }));
    const { turnId } = await this.#options.restoring.rewindSession({ ...body, type: "rewind_session", sessionId }, call, responseFor);
    return accepted({ turnId });
  }

  async restoreFile({ body: { path, iteration } }: rest.SessionsRestoreFileInput, call: SessionCall) {
    const answer = (newest: number) => accepted({ path, iteration: newest });
    return answer(await this.#options.restoring.restoreVersion(path, iteration, call, (newest) => call.responseToStore(answer(newest))));
  }

  async events(
    { limit, cursor, afterSeq, epoch, lastEventId }: rest.SessionsEventsInput,
    call: SessionCall,
  ): Promise<rest.SessionsEventsResult> {
    const { session } = call;
    if (call.accepts(SSE_TYPE)) {
      const after = lastEventId ?? afterSeq;
      const body = this.#options.streams.open(call, omitUndefined({ afterSeq: after, epoch }));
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
    const { history, storage } = this.#options;
    const { session, membership } = call;
    return format === "markdown"
      ? { status: 200, contentType: "text/markdown", body: exportMarkdown(history, session, session.record.name, membership.tenantId) }
      : { status: 200, contentType: "application/x-ndjson", body: exportJsonLines(history, session, storage) };
  }

  async fork({ body }: rest.SessionsForkInput, call: SessionCall) {
    const store = (record: SessionRecord, lacking: Partial<Session>) =>
      call.storeResponse(respondCreated({ ...toSession(record), ...lacking }));
    return respondCreated(await this.#options.forker.fork(call, body, store));
  }
}

function respondCreated(session: Session) {
  return created(`sessions/${session.id}`, 1, session);
}

function accepted<Body>(body: Body) {
  return { status: 202, body } as const;
}

/** Stores the response of a request that changes a session with the change. */
function keepVersioned(call: SessionCall) {
  return (record: SessionRecord) => call.storeResponse(versioned(record.version, toSession(record)));
}

/** REST operations of `/api/v1/prepared-session`. */
export class PreparedSessionOperations implements rest.PreparedSessionOperations<SessionCall> {
  readonly #sessions: Pick<SessionsService, "plan">;
  readonly #prepared: PreparedSessions;

  constructor(sessions: Pick<SessionsService, "plan">, prepared: PreparedSessions) {
    this.#sessions = sessions;
    this.#prepared = prepared;
  }

  async prepare({ body }: rest.PreparedSessionPrepareInput, call: SessionCall) {
    await this.#prepared.route(call);
    const plan = await this.#sessions.plan(body, call, undefined, (session) => this.#prepared.place(call, session));
    this.#prepared.prepare(call, plan, body.prepareSetup === true);
    return { status: 204 } as const;
  }

  async discard(_input: rest.PreparedSessionDiscardInput, call: SessionCall) {
    await this.#prepared.route(call);
    this.#prepared.discard(call);
    return { status: 204 } as const;
  }
}
