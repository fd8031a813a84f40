import type * as rest from "../../../generated/gateway/operations.ts";
import type { AgUiRun, DurableEvent, InlineAttachment, NewAnswer, PendingRequest } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { readLinkedFile } from "../../files/workspace/kept-files.ts";
import { SSE_TYPE } from "../../sessions/api/event-streams.ts";
import { type Query, upToDateQuery } from "../../sessions/history/history.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { derivedId } from "../import-export/derived-id.ts";
import { contentOf, type MessageFile } from "./content.ts";
import { toAnswers } from "./interrupts.ts";
import { isFrontEndCall, recentEvents, threadCallId } from "./messages.ts";
import { rewindPrompt } from "./replace-prompt.ts";
import { frontEndTurn, lastUserMessage, toolAnswer, toolResults } from "./run-input.ts";
import { compareHistory, type HistoryDifference, type PlannedTurn, planTurn, type RunRequest } from "./run-plan.ts";
import { openRun, type SentTurn, type StreamServices } from "./run-stream.ts";

export type AgUiServices = StreamServices & Pick<Sessions, "turns" | "rewinds">;

const LATE_RESULT = "The page has now returned the result of your last tool call. Continue.";

/** The AG-UI endpoints of a session. */
export class AgUiOperations implements rest.AgUiOperations<SessionCall> {
  readonly #services: AgUiServices;

  constructor(services: AgUiServices) {
    this.#services = services;
  }

  /** @param isThread see `RunRequest` */
  async run({ sessionId, body: run }: rest.AgUiRunInput, call: SessionCall, isThread = false): Promise<rest.AgUiRunResult> {
    const { turns, storage } = this.#services;
    const { session } = call;
    const message = lastUserMessage(run);
    await session.log.whenCommitted(session.log.lastSeq);
    const query: Query = session.log.committedSeq === 0 ? async () => [] : await upToDateQuery(storage, sessionId);
    const request = { run, message, session, query, isThread };
    const difference = await compareHistory(request);
    const turn = message === null ? await this.#lateResult(difference, call) : await planTurn(request, message);
    const answers = await this.#interruptAnswers(run, call);
    // The turn comes first: if it is rejected, nothing is answered. It begins after the reply.
    const sent = turn && (await this.#send(request, turn, difference, call));
    for (const answer of [...answers, ...toolAnswers(run, sent !== null && !sent.duplicate, call)]) {
      await turns.answerQuestion({ dismissed: false, ...answer, type: "answer_question", sessionId }, call);
    }
    return { status: 200, contentType: SSE_TYPE, body: await openRun(this.#services, run, sent, call) };
  }

  async connect({ body: { threadId, runId } }: rest.AgUiConnectInput, call: SessionCall): Promise<rest.AgUiConnectResult> {
    return { status: 200, contentType: SSE_TYPE, body: await openRun(this.#services, { threadId, runId, messages: [] }, null, call) };
  }

  async #send(
    { run, message, session }: RunRequest,
    turn: PlannedTurn,
    difference: HistoryDifference,
    call: SessionCall,
  ): Promise<SentTurn> {
    const { resume = [], forwardedProps = {} } = run;
    const { confirmRewind = false } = forwardedProps;
    const { text, files, clientTurnId, replaces, isRepeated } = turn;
    const sessionId = session.record.id;
    const attachments = isRepeated ? [] : await Promise.all(files.map((file) => this.#attachment(file, sessionId)));
    const prepare = replaces && (() => rewindPrompt(this.#services, replaces, confirmRewind, call));
    // The rewind ends the calls.
    const waiting = replaces ? [] : ownCalls(call).map(threadCallId);
    const { whenBusy = resume.length + waiting.length === 0 ? "reject" : "queue" } = forwardedProps;
    const unknown = difference.unknown.filter(({ toolCallId }) => !waiting.includes(toolCallId ?? ""));
    // A rewound turn must also disappear for those who replay the events of earlier runs, as the runtime of CopilotKit does.
    const hasAll = session.state.active === null && resume.length === 0 && !difference.isStale && replaces === undefined;
    const request = {
      type: "run_turn",
      sessionId,
      text,
      clientTurnId,
      whenBusy,
      whenLimited: "fail",
      ...(attachments.length > 0 && { attachments }),
    } as const;
    const accepted = await this.#services.turns.acceptTurn(request, call, { prepare, frontEnd: frontEndTurn(run, message?.id, unknown) });
    const { turnId, duplicate = false, queued = false } = accepted;
    const interrupts = !duplicate && whenBusy === "interrupt";
    return { turnId, prompt: message?.given, duplicate, isNext: hasAll && !duplicate && !queued, interrupts };
  }

  async #attachment(file: MessageFile, sessionId: string): Promise<InlineAttachment> {
    const { name, mimeType } = file;
    const bytes = "data" in file ? Buffer.from(file.data, "base64") : await readLinkedFile(this.#services.storage, sessionId, file.url);
    if (bytes === null) throw new GatewayError("FILE_NOT_FOUND", `The session does not have the file ${name}. Attach it again.`);
    return { name, mimeType, data: bytes.toString("base64") };
  }

  /** Returns a turn for the result of a front-end tool whose own turn has ended without it, after a timeout or a restart. */
  async #lateResult({ unknown }: HistoryDifference, call: SessionCall): Promise<PlannedTurn | null> {
    const result = unknown.at(-1);
    if (!result?.toolCallId || call.session.isBusy) return null;
    const events = await this.#events(call, (event) => event.type === "turn_started" || "requestId" in event);
    const start = events.findLast((event) => event.type === "turn_started");
    const asked = events.findLast((event) => event.type === "question_requested");
    if (asked === undefined || !isFrontEndCall(asked) || threadCallId(asked) !== result.toolCallId) return null;
    if (start?.turnId !== asked.turnId || start.userId !== call.membership.userId) return null;
    if (events.some((event) => event.type === "question_answered" && event.seq > asked.seq && !event.dismissed)) return null;
    return { text: LATE_RESULT, files: contentOf(result).files, clientTurnId: derivedId(result.toolCallId) };
  }

  /** Converts and checks the entries of `resume`. Changes nothing. */
  async #interruptAnswers({ resume = [] }: AgUiRun, call: SessionCall): Promise<NewAnswer[]> {
    const { pendingRequests } = call.session.snapshot();
    const closed = new Set(resume.map(({ interruptId }) => interruptId));
    for (const { requestId } of pendingRequests) closed.delete(requestId);
    const past = closed.size === 0 ? [] : await this.#events(call, (event) => "requestId" in event && closed.has(event.requestId));
    const answers = toAnswers(resume, pendingRequests, past);
    for (const answer of answers) {
      await call.session.turn.admitAnswer(answer.requestId, { dismissed: false, ...answer }, call.membership.userId);
    }
    return answers;
  }

  /** Returns some events of the newest turns. */
  async #events({ session }: SessionCall, isWanted: (event: DurableEvent) => boolean): Promise<DurableEvent[]> {
    const { lastSeq } = session.log;
    const found: DurableEvent[] = [];
    await session.log.whenCommitted(lastSeq);
    for await (const events of recentEvents(this.#services.history, session, lastSeq)) found.push(...events.filter(isWanted));
    return found;
  }
}

/** Returns the open calls of front-end tools in a turn of the caller. */
function ownCalls({ session, membership }: SessionCall): PendingRequest[] {
  return session.state.active?.turn.userId === membership.userId ? session.snapshot().pendingRequests.filter(isFrontEndCall) : [];
}

/** Returns the answers to the caller's open calls of front-end tools. A new prompt dismisses those without a result. */
function toolAnswers(run: AgUiRun, hasPrompt: boolean, call: SessionCall): NewAnswer[] {
  const results = toolResults(run.messages);
  return ownCalls(call).flatMap((request): NewAnswer[] => {
    const { requestId } = request;
    const result = results.get(threadCallId(request));
    if (result === undefined) return hasPrompt ? [{ requestId, dismissed: true }] : [];
    return [{ requestId, answers: toolAnswer(result, call.session.state.active?.turn.frontEnd, hasPrompt ? null : run) }];
  });
}
