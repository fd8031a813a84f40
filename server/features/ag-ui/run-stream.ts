import type { AgUiEvent, AgUiMessage, AgUiRun, DurableEvent, SessionStreamEvent } from "../../../generated/gateway/types.ts";
import { wellFormedJson } from "../../../packages/event-log/well-formed-json.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { readLinkedFile } from "../../files/workspace/kept-files.ts";
import { RemoteLog } from "../../sessions/api/background/remote-log.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { storedId } from "./content.ts";
import { MessageReader, readMessages, recentEvents } from "./messages.ts";
import { Run } from "./run.ts";
import { toolResults } from "./run-input.ts";
import { toSnapshot } from "./snapshot.ts";

type Failure = Pick<GatewayError, "code" | "message">;

const CUT_OFF: Failure = { code: "SHUTTING_DOWN", message: "The stream has ended before the turn. Run again to continue it." };
const LAST_EVENT = /^data: \{"type":"RUN_(FINISHED|ERROR)"/;

export interface StreamServices extends Pick<Sessions, "history" | "streams" | "background"> {
  readonly storage: Storage;
}

/** A turn that a run has asked for. */
export interface SentTurn {
  readonly turnId: string;
  /** Undefined if the turn delivers the late result of a tool. */
  readonly prompt: AgUiMessage | undefined;
  readonly duplicate: boolean;
  /** Whether the client has the whole conversation before it. */
  readonly isNext: boolean;
  /** Whether it stops the running turn, and so dismisses its requests. */
  readonly interrupts: boolean;
}

/** Returns the stream of a run. It is a view of the event log, and has no state that outlasts its response. */
export async function openRun(
  { history, streams, background, storage }: StreamServices,
  { threadId, runId, messages: given, forwardedProps }: AgUiRun,
  sent: SentTurn | null,
  call: SessionCall,
): Promise<AsyncIterable<string>> {
  const { session, membership, http } = call;
  const sessionId = session.record.id;
  const { lastSeq, epoch, activeTurn, queuedTurns, pendingRequests } = session.snapshot();
  await session.log.whenCommitted(lastSeq);
  const reader = new MessageReader();
  const end = sent?.duplicate ? await history.turnEnd(session, sent.turnId) : null;
  const awaited = end !== null && end.seq <= lastSeq ? null : sent;
  const snapshots: AgUiMessage[][] = [];
  if (!sent?.isNext) {
    const logged = await readMessages(recentEvents(history, session, lastSeq), reader);
    const messages = await toSnapshot(logged, given, reader.frontEndCalls, (url) => readLinkedFile(storage, sessionId, url));
    snapshots.push(messages);
    // A prompt whose turn has not started is not in the log. In the first snapshot it would keep its place before messages that are new.
    if (awaited?.prompt !== undefined && awaited.turnId !== activeTurn?.turnId) snapshots.push([...messages, awaited.prompt]);
  }
  const turnId = (awaited ?? queuedTurns.at(-1) ?? activeTurn)?.turnId ?? null;
  const { tenantId, userId } = membership;
  const key = { tenantId, sessionId };
  // A session that has moved no longer knows its turn here.
  const runner = turnId === null ? undefined : (session.turn.ownerOf(turnId) ?? (awaited?.duplicate === false ? userId : undefined));
  const isOwn = (id: string) => (session.turn.ownerOf(id) ?? (id === turnId ? runner : undefined)) === userId;
  const pending = sent?.interrupts ? [] : pendingRequests;
  const promptId = sent?.prompt && storedId(sent.prompt.id);
  const run = new Run({ ids: { threadId, runId }, sessionId, turnId, promptId, results: toolResults(given), isOwn, pending, reader });
  const stop = async () => {
    // Read before waiting, because the end of the stream also ends the run.
    if (run.isOver || turnId === null || !isOwn(turnId)) return;
    // Gateways also close responses, for example for a restart.
    if (await http.hasClientLeft?.()) await background.stopTurn({ ...key, turnId, userId });
  };
  if (forwardedProps?.whenDisconnected === "stop") whenClosed(call, stop);
  const sessions: Pick<Sessions["background"], "awaitEvents"> = {
    awaitEvents: (request, signal) => background.awaitEvents({ ...request, userId }, signal),
  };
  const afterMove = () =>
    new RemoteLog({ key, committedSeq: session.log.committedSeq, sessions, events: storage.sessionEvents, logger: call.logger });
  return follow(
    run,
    run.begin(snapshots),
    streams.open({ session, membership, http, afterMove }, { afterSeq: lastSeq, epoch }),
    http.closed,
  );
}

function whenClosed(call: SessionCall, stop: () => Promise<void>): void {
  const { closed, logger } = call.http;
  const onClosed = () => {
    stop().catch((error: unknown) => logger().warn({ error }, "stopping the turn of a closed run failed"));
  };
  // The turn begins after the reply.
  if (closed.aborted) call.afterReply(onClosed);
  else closed.addEventListener("abort", onClosed, { once: true });
}

/** Converts the stream of a session, whose chunks are whole server-sent events, to that of a run. */
async function* follow(run: Run, first: readonly AgUiEvent[], chunks: AsyncIterable<string>, closed: AbortSignal): AsyncGenerator<string> {
  yield toText(first);
  if (run.isOver) return;
  let failure: Failure = CUT_OFF;
  for await (const chunk of chunks) {
    const events = chunk
      .split("\n")
      .flatMap((line) => (line.startsWith("data: ") ? [JSON.parse(line.slice(6)) as SessionStreamEvent] : []));
    for (const event of events) {
      if (event.type === "error") failure = event;
      if (event.type === "session_deleted") failure = { code: "SESSION_NOT_FOUND", message: "The session was deleted." };
    }
    // A chunk without events is a heartbeat.
    const text = events.length === 0 ? chunk : toText(run.next(events.filter(isDurable)));
    if (text !== "") yield text;
    if (run.isOver) return;
  }
  const { code, message } = causeOf(closed, failure);
  yield toText(run.fail(code, message));
}

/** Passes on the stream of a run that another gateway serves. Fails the run if either gateway ends it early. */
export async function* relayedRun(chunks: AsyncIterable<string>, closed: AbortSignal): AsyncGenerator<string> {
  let isOver = false;
  for await (const chunk of chunks) {
    // Only the announcements of this gateway have a name, and AG-UI clients reject them.
    const events = chunk.split(/(?<=\n\n)/).filter((event) => !event.startsWith("event: "));
    isOver ||= events.some((event) => LAST_EVENT.test(event));
    if (events.length > 0) yield events.join("");
  }
  const { code, message } = causeOf(closed, CUT_OFF);
  if (!isOver) yield toText([{ type: "RUN_ERROR", code, message }]);
}

function causeOf({ reason }: AbortSignal, otherwise: Failure): Failure {
  return reason instanceof GatewayError ? reason : otherwise;
}

function isDurable(event: SessionStreamEvent): event is DurableEvent {
  return "seq" in event && "ts" in event;
}

export function toText(events: readonly AgUiEvent[]): string {
  return events.map((event) => `data: ${wellFormedJson(JSON.stringify(event))}\n\n`).join("");
}
