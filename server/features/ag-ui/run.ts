import type { AgUiRunIds, DurableEvent, ErrorCode, PendingRequest, TurnUsage } from "../../../generated/gateway/types.ts";
import { toInterrupt } from "./interrupts.ts";
import { addPiece, type Message, type MessageReader } from "./messages.ts";

/** An event of AG-UI. */
export type AgUiEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** The state of a session at which a run begins. */
export interface RunStart {
  readonly ids: AgUiRunIds;
  /** The turn with which the run ends; null if there is none to wait for. */
  readonly turnId: string | null;
  /** ID of the message that the client has sent with this run, and so does not get again. */
  readonly promptId: string | undefined;
  readonly pending: readonly PendingRequest[];
  /** Has read the log up to the run. */
  readonly reader: MessageReader;
}

const PROTOCOL_VERSION = "1.0";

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

  /**
   * Returns the first events.
   *
   * @param messages the conversation; null if the client has it
   * @param following messages after it. In the snapshot they would keep the place that they have at the client, before those it lacks
   */
  begin(messages: readonly Message[] | null, following: readonly Message[]): AgUiEvent[] {
    this.#events.push({ type: "RUN_STARTED", ...this.#start.ids, protocolVersion: PROTOCOL_VERSION });
    if (messages !== null) this.#events.push({ type: "MESSAGES_SNAPSHOT", messages });
    this.#pieces.push(...following);
    if (this.#start.turnId === null && this.#pending.size === 0) this.#finish({ type: "success" });
    return this.next([]);
  }

  /** Returns the events for the next ones of the log. Requests that are open after these end the run as interrupts. */
  next(events: readonly DurableEvent[]): AgUiEvent[] {
    for (const event of events) if (!this.isOver) this.#take(event);
    if (!this.isOver && this.#pending.size > 0)
      this.#finish({ type: "interrupt", interrupts: [...this.#pending.values()].map(toInterrupt) });
    this.#flush();
    return this.#events.splice(0);
  }

  /** Returns the last events of a run that cannot continue. */
  fail(code: ErrorCode, message: string): AgUiEvent[] {
    this.#end({ type: "RUN_ERROR", code, message });
    return this.#events.splice(0);
  }

  #take(event: DurableEvent): void {
    const { reader, turnId, promptId } = this.#start;
    if (event.type === "permission_requested" || event.type === "question_requested") this.#pending.set(event.requestId, event);
    if (event.type === "approval_resolved" || event.type === "question_answered") this.#pending.delete(event.requestId);
    const pieces = reader.read(event);
    const isAwaited = "turnId" in event && event.turnId === turnId;
    if (pieces !== null) {
      for (const piece of pieces) if (piece.id !== promptId) addPiece(this.#pieces, piece);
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

  #finish(outcome: object, more: object = {}): void {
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
  const { id: messageId, role } = piece;
  if ("toolCalls" in piece) {
    const [{ id: toolCallId, function: called }] = piece.toolCalls;
    const content = [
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
  const kind = role === "reasoning" ? "REASONING_MESSAGE" : "TEXT_MESSAGE";
  const span = (type: string) => (role === "reasoning" ? [{ type, messageId }] : []);
  return {
    starts: [...span("REASONING_START"), { type: `${kind}_START`, messageId, role }],
    content: [{ type: `${kind}_CONTENT`, messageId, delta: piece.content }],
    ends: [{ type: `${kind}_END`, messageId }, ...span("REASONING_END")],
  };
}

function usageOf(usage: TurnUsage | undefined): object {
  return usage === undefined ? {} : { usage: [{ inputTokens: usage.inputTokens, outputTokens: usage.outputTokens }] };
}
