import type * as rest from "../../../generated/gateway/operations.ts";
import type { AgUiAnswer, AgUiRunIds, DurableEvent, ErrorCode } from "../../../generated/gateway/types.ts";
import { wellFormedJson } from "../../../packages/event-log/well-formed-json.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type EventStreams, SSE_TYPE } from "../../sessions/api/event-streams.ts";
import type { TurnsService } from "../../sessions/api/turns-service.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { toAnswers } from "./interrupts.ts";
import { type Message, MessageReader, type Prompt, readMessages, recentEvents, runPrompt } from "./messages.ts";
import { type AgUiEvent, Run } from "./run.ts";

export interface AgUiServices {
  readonly turns: TurnsService;
  readonly history: HistoryService;
  readonly streams: EventStreams;
}

/** A turn that a run has asked for. */
interface SentTurn extends Prompt {
  readonly turnId: string;
  readonly duplicate: boolean;
  /** Whether the client has the whole conversation before it. */
  readonly isNext: boolean;
  /** Whether it stops the running turn, and so dismisses its requests. */
  readonly interrupts: boolean;
}

/** An event of the stream of a session. */
type StreamEvent = DurableEvent | { type: "error"; code: ErrorCode; message: string } | { type: "session_deleted" | "server_shutdown" };

/** The AG-UI endpoints. A run is a view of the event log, and has no state that outlasts its response. */
export class AgUiOperations implements rest.AgUiOperations<SessionCall> {
  readonly #services: AgUiServices;

  constructor(services: AgUiServices) {
    this.#services = services;
  }

  async run({ sessionId, body }: rest.AgUiRunInput, call: SessionCall): Promise<rest.AgUiRunResult> {
    const { turns } = this.#services;
    const { resume = [], forwardedProps } = body;
    const prompt = runPrompt(body);
    const whenBusy = forwardedProps?.whenBusy ?? (resume.length === 0 ? "reject" : "queue");
    const { pendingRequests, activeTurn, lastSeq } = call.session.snapshot();
    const closed = resume.filter(({ interruptId }) => !pendingRequests.some(({ requestId }) => requestId === interruptId));
    const answers = toAnswers(resume, pendingRequests, await this.#eventsOfRequests(closed, lastSeq, call));
    for (const answer of answers) {
      await call.session.turn.admitAnswer(answer.requestId, { dismissed: false, ...answer }, call.membership.userId);
    }
    // The turn comes first: if it is rejected, nothing has changed. It begins after the reply.
    const accepted = prompt && (await turns.acceptTurn({ ...prompt, type: "run_turn", sessionId, whenBusy }, call));
    for (const answer of answers) await turns.answerQuestion({ dismissed: false, ...answer, type: "answer_question", sessionId }, call);
    if (prompt === null || accepted === null) return this.#respond(body, null, call);
    const { turnId, duplicate = false, queued = false } = accepted;
    const isNext = !duplicate && !queued && activeTurn === null && resume.length === 0;
    return this.#respond(body, { ...prompt, turnId, duplicate, isNext, interrupts: !duplicate && whenBusy === "interrupt" }, call);
  }

  connect({ body }: rest.AgUiConnectInput, call: SessionCall): Promise<rest.AgUiConnectResult> {
    return this.#respond(body, null, call);
  }

  /** Returns the events of the requests that some answers name. */
  async #eventsOfRequests(answers: readonly AgUiAnswer[], untilSeq: number, { session }: SessionCall): Promise<DurableEvent[]> {
    if (answers.length === 0) return [];
    const ids = new Set(answers.map(({ interruptId }) => interruptId));
    const found: DurableEvent[] = [];
    await session.log.whenCommitted(untilSeq);
    for await (const events of recentEvents(this.#services.history, session, untilSeq)) {
      found.push(...events.filter((event) => "requestId" in event && ids.has(event.requestId)));
    }
    return found;
  }

  async #respond({ threadId, runId }: AgUiRunIds, sent: SentTurn | null, call: SessionCall): Promise<rest.AgUiRunResult> {
    const { history, streams } = this.#services;
    const { session } = call;
    const { lastSeq, epoch, activeTurn, queuedTurns, pendingRequests } = session.snapshot();
    const pending = sent?.interrupts ? [] : pendingRequests;
    await session.log.whenCommitted(lastSeq);
    const reader = new MessageReader();
    const messages = sent?.isNext ? null : await readMessages(recentEvents(history, session, lastSeq), reader);
    const end = sent?.duplicate ? await history.turnEnd(session, sent.turnId) : null;
    const awaited = end !== null && end.seq <= lastSeq ? null : sent;
    // A prompt whose turn has not started is not in the log yet, so the snapshot takes it from the client.
    const isTaken = messages !== null && awaited !== null && awaited.turnId !== activeTurn?.turnId;
    const restored: Message[] = isTaken ? [{ id: awaited.clientTurnId, role: "user", content: awaited.text }] : [];
    const turnId = (awaited ?? queuedTurns.at(-1) ?? activeTurn)?.turnId ?? null;
    const run = new Run({ ids: { threadId, runId }, turnId, promptId: sent?.clientTurnId, pending, reader });
    const body = follow(run, run.begin(messages, restored), streams.open(call, { afterSeq: lastSeq, epoch }), call.http.closed);
    return { status: 200, contentType: SSE_TYPE, body };
  }
}

/** Converts the stream of a session, whose chunks are whole server-sent events, to that of a run. */
async function* follow(run: Run, first: readonly AgUiEvent[], chunks: AsyncIterable<string>, closed: AbortSignal): AsyncGenerator<string> {
  yield toText(first);
  if (run.isOver) return;
  let failure: [ErrorCode, string] = ["SHUTTING_DOWN", "The stream has ended before the turn. Run again to continue it."];
  for await (const chunk of chunks) {
    const events = chunk.split("\n").flatMap((line) => (line.startsWith("data: ") ? [JSON.parse(line.slice(6)) as StreamEvent] : []));
    for (const event of events) {
      if (event.type === "error") failure = [event.code, event.message];
      if (event.type === "session_deleted") failure = ["SESSION_NOT_FOUND", "The session was deleted."];
    }
    // A chunk without events is a heartbeat.
    const text = events.length === 0 ? chunk : toText(run.next(events.filter(isDurable)));
    if (text !== "") yield text;
    if (run.isOver) return;
  }
  if (closed.reason instanceof GatewayError) failure = [closed.reason.code, closed.reason.message];
  yield toText(run.fail(...failure));
}

function isDurable(event: StreamEvent): event is DurableEvent {
  return "seq" in event && "ts" in event;
}

function toText(events: readonly AgUiEvent[]): string {
  return events.map((event) => `data: ${wellFormedJson(JSON.stringify(event))}\n\n`).join("");
}
