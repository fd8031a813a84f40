import type {
  AgUiEvent,
  AgUiMessage,
  AgUiOutcome,
  AgUiRunFinished,
  AgUiRunIds,
  DurableEvent,
  ErrorCode,
  PendingRequest,
  TurnUsage,
} from "../../../generated/gateway/types.ts";
import { toInterrupt } from "./interrupts.ts";
import { addPiece, isFrontEndCall, type Message, type MessageReader, threadCallId } from "./messages.ts";

/** The state of a session at which a run begins. */
export interface RunStart {
  readonly ids: AgUiRunIds;
  readonly sessionId: string;
  /** The turn with which the run ends; null if there is none to wait for. */
  readonly turnId: string | null;
  /** ID of the message that the client has sent with this run, and so does not get again. */
  readonly promptId: string | undefined;
  /** Results of tools that the client has, by the ID of the call. */
  readonly results: ReadonlyMap<string, unknown>;
  /** Returns whether the caller has started a turn. Only their page runs its front-end tools. */
  readonly isOwn: (turnId: string) => boolean;
  readonly pending: readonly PendingRequest[];
  /** Has read the log up to the run. */
  readonly reader: MessageReader;
}

const PROTOCOL_VERSION = "1.0";

/** Returns the events of a run in a thread that has no session. */
export function emptyRun(ids: AgUiRunIds, messages: AgUiMessage[]): AgUiEvent[] {
  return [
    { type: "RUN_STARTED", ...ids, protocolVersion: PROTOCOL_VERSION },
    { type: "MESSAGES_SNAPSHOT", messages },
    { type: "RUN_FINISHED", ...ids, outcome: { type: "success" } },
  ];
}

/** Converts the events of a log to those of one AG-UI run. */
export class Run {
  isOver = false;
  readonly #start: RunStart;
  readonly #pending: Map<string, PendingRequest>;
  /** Pieces that have not been written. Joining them spares the client an update for each. */
  readonly #pieces: Message[] = [];
  readonly #events: AgUiEvent[] = [];
  /** The message that has been started, and the events that end it. */
  #open: { id: string; ends: AgUiEvent[] } | null = null;

  constructor(start: RunStart) {
    this.#start = start;
    this.#pending = new Map(start.pending.map((request) => [request.requestId, request]));
  }

  /** Returns the first events. @param snapshots none if the client has the conversation */
  begin(snapshots: readonly AgUiMessage[][]): AgUiEvent[] {
    const { ids, sessionId } = this.#start;
    this.#events.push({ type: "RUN_STARTED", ...ids, protocolVersion: PROTOCOL_VERSION, metadata: { sessionId } });
    for (const messages of snapshots) this.#events.push({ type: "MESSAGES_SNAPSHOT", messages });
    if (this.#start.turnId === null && this.#pending.size === 0) this.#finish({ type: "success" });
    return this.next([]);
  }

  /** Returns the events for the next ones of the log. Requests that are open after these end the run. */
  next(events: readonly DurableEvent[]): AgUiEvent[] {
    for (const event of events) if (!this.isOver) this.#take(event);
    if (!this.isOver) this.#finishIfWaiting();
    this.#flush();
    return this.#events.splice(0);
  }

  /** Returns the last events of a run that cannot continue. */
  fail(code: ErrorCode, message: string): AgUiEvent[] {
    this.#end({ type: "RUN_ERROR", code, message });
    return this.#events.splice(0);
  }

  #finishIfWaiting(): void {
    const pending = [...this.#pending.values()];
    const interrupts = pending.filter((request) => !isFrontEndCall(request)).map(toInterrupt);
    const own = pending.filter(({ turnId }) => this.#start.isOwn(turnId));
    if (interrupts.length > 0) this.#finish({ type: "interrupt", interrupts });
    else if (own.length > 0) this.#finish({ type: "success", pendingToolCallIds: own.map(threadCallId) });
  }

  #isFromClient(piece: Message): boolean {
    const { promptId, results, reader } = this.#start;
    return piece.role === "tool" ? results.has(piece.toolCallId) && reader.frontEndCalls.has(piece.toolCallId) : piece.id === promptId;
  }

  #take(event: DurableEvent): void {
    const { reader, turnId } = this.#start;
    if (event.type === "permission_requested" || event.type === "question_requested") this.#pending.set(event.requestId, event);
    if (event.type === "approval_resolved" || event.type === "question_answered") this.#pending.delete(event.requestId);
    const pieces = reader.read(event);
    const isAwaited = "turnId" in event && event.turnId === turnId;
    if (pieces !== null) {
      for (const piece of pieces) if (!this.#isFromClient(piece)) addPiece(this.#pieces, piece);
    } else if (isAwaited && event.type === "turn_complete" && event.emptyReason !== undefined) {
      this.#end({ type: "RUN_ERROR", code: "OUTPUT_INVALID", message: event.emptyReason, ...usageOf(event.usage) });
    } else if (isAwaited && event.type === "turn_complete") {
      this.#finish({ type: "success" }, { result: { turnId, stopReason: event.stopReason }, ...usageOf(event.usage) });
    } else if (isAwaited && event.type === "turn_stopped") {
      this.#finish({ type: "cancelled" }, usageOf(event.usage));
    } else if (isAwaited && event.type === "turn_error") {
      this.#end({ type: "RUN_ERROR", code: event.code, message: event.message, ...usageOf(event.usage) });
    } else {
      this.#flush();
      this.#events.push({ type: "CUSTOM", name: event.type, value: event });
    }
  }

  #finish(outcome: AgUiOutcome, more: Pick<AgUiRunFinished, "result" | "usage"> = {}): void {
    this.#end({ type: "RUN_FINISHED", ...this.#start.ids, outcome, ...more });
  }

  #end(last: AgUiEvent): void {
    this.#flush();
    this.#close();
    this.#events.push(last);
    this.isOver = true;
  }

  #flush(): void {
    for (const piece of this.#pieces.splice(0)) {
      if (this.#open?.id !== piece.id) this.#close();
      const { starts, content, ends } = eventsOf(piece);
      if (this.#open === null) this.#events.push(...starts);
      this.#events.push(...content);
      this.#open = { id: piece.id, ends };
    }
  }

  #close(): void {
    this.#events.push(...(this.#open?.ends ?? []));
    this.#open = null;
  }
}

/** Returns the events that start the message of a piece, that carry the piece, and that end the message. */
function eventsOf(piece: Message): Record<"starts" | "content" | "ends", AgUiEvent[]> {
  const messageId = piece.id;
  if ("toolCalls" in piece) {
    const [{ id: toolCallId, function: called }] = piece.toolCalls;
    const content: AgUiEvent[] = [
      { type: "TOOL_CALL_START", toolCallId, toolCallName: called.name, parentMessageId: messageId },
      { type: "TOOL_CALL_ARGS", toolCallId, delta: called.arguments },
      { type: "TOOL_CALL_END", toolCallId },
    ];
    return { starts: [], content, ends: [] };
  }
  if (piece.role === "tool") {
    const { id: _, ...result } = piece;
    return { starts: [], content: [{ type: "TOOL_CALL_RESULT", messageId, ...result }], ends: [] };
  }
  const delta = piece.content;
  if (piece.role === "reasoning") {
    return {
      starts: [
        { type: "REASONING_START", messageId },
        { type: "REASONING_MESSAGE_START", messageId, role: piece.role },
      ],
      content: [{ type: "REASONING_MESSAGE_CONTENT", messageId, delta }],
      ends: [
        { type: "REASONING_MESSAGE_END", messageId },
        { type: "REASONING_END", messageId },
      ],
    };
  }
  return {
    starts: [{ type: "TEXT_MESSAGE_START", messageId, role: piece.role }],
    content: [{ type: "TEXT_MESSAGE_CONTENT", messageId, delta }],
    ends: [{ type: "TEXT_MESSAGE_END", messageId }],
  };
}

function usageOf(usage: TurnUsage | undefined): Pick<AgUiRunFinished, "usage"> {
  return usage === undefined ? {} : { usage: [{ inputTokens: usage.inputTokens, outputTokens: usage.outputTokens }] };
}
