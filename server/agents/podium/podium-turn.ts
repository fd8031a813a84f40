import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { PlanEntry } from "../../../generated/gateway/types.ts";
import { hasTooManyValues } from "../../core/util/json.ts";
import { AgentError, type AgentEvent, type TurnOutput } from "../runtime/agent-runtime.ts";
import type { RequestAnswer, TurnOutcome } from "../runtime/turn-outcome.ts";
import { type MappedMessage, mapMessage } from "./event-mapper.ts";
import { answerMessage, approvalMessage, readMessage } from "./podium-messages.ts";

const TOO_MANY_VALUES = `The agent wrote a message that exceeds the maximum of ${LIMITS.bulkJsonValues} values.`;

/** Maximum length of an ID that a number is added to. */
const MAX_TOOL_CALL_ID_UNITS = 200;

/** A turn of an agent on Podium: applies the agent's messages to the output. */
export class PodiumTurn {
  /** Resolves when the agent ends the turn. Rejects after `fail`. */
  readonly outcome: Promise<TurnOutcome>;
  readonly output: TurnOutput;
  readonly #settle: PromiseWithResolvers<TurnOutcome>;
  readonly #previousEnd: string;
  readonly #send: (message: object) => void;
  readonly #order = new EventOrder();
  readonly #requests = new Map<string, AbortController>();
  readonly #cancelled = new AbortController();
  #plan: readonly PlanEntry[] = [];
  #hasBegun = false;
  #hasSpoken = false;
  #endedBy = "";

  /**
   * @param previousEnd the message that ended the previous turn
   * @param send sends a message to the agent
   */
  constructor(output: TurnOutput, previousEnd: string, send: (message: object) => void) {
    this.output = output;
    this.#previousEnd = previousEnd;
    this.#send = send;
    this.#settle = Promise.withResolvers();
    this.outcome = this.#settle.promise;
    this.outcome.catch(() => undefined);
  }

  /** The message that ended the turn; empty if there is none. */
  get endedBy(): string {
    return this.#endedBy;
  }

  /** Aborted when a user stops the turn. */
  get cancelled(): AbortSignal {
    return this.#cancelled.signal;
  }

  cancel(): void {
    this.#cancelled.abort();
    this.#withdrawRequests();
  }

  /** Ends the turn with an error. */
  fail(error: Error): void {
    this.#withdrawRequests();
    this.#settle.reject(error);
  }

  /** Applies a message. Messages after the end, and those that are not understood, only count as activity. */
  receive(text: string): void {
    this.output.text("");
    if (this.#endedBy !== "") return;
    const message = readMessage(text);
    // It may have been a question or the end, without which the turn would never finish.
    if (message === null && hasTooManyValues(text)) this.fail(new AgentError({ code: "AGENT_FAILED", message: TOO_MANY_VALUES }));
    if (message === null) return;
    const mapped = mapMessage(message, this.#plan);
    const isEnd = mapped.some(({ kind }) => kind === "end");
    // Some coordinators report the end of a turn twice. The second message must not end the next turn.
    if (isEnd && !this.#hasBegun && text === this.#previousEnd) return;
    this.#hasBegun = true;
    for (const effect of mapped) this.#apply(effect);
    if (isEnd) this.#endedBy = text;
  }

  #apply(mapped: MappedMessage): void {
    switch (mapped.kind) {
      case "text":
        this.#hasSpoken = true;
        this.output.text(mapped.text);
        break;
      case "thought":
        this.output.thought(mapped.text);
        break;
      case "event":
        if (mapped.event.type === "plan.updated") this.#plan = mapped.event.entries;
        for (const event of this.#order.order(mapped.event)) this.output.emit(event);
        break;
      case "question": {
        const { requestId, question } = mapped;
        const ask = (withdrawn: AbortSignal) => this.output.ask(question, withdrawn);
        void this.#request(requestId, ask, (answer) => answerMessage(requestId, answer));
        break;
      }
      case "permission": {
        const { requestId, permission } = mapped;
        const ask = (withdrawn: AbortSignal) => this.output.requestPermission(permission, withdrawn);
        void this.#request(requestId, ask, ({ optionId }) => {
          const chosen = permission.options.find((option) => option.optionId === optionId);
          return approvalMessage(requestId, chosen?.kind.startsWith("allow") === true, optionId);
        });
        break;
      }
      case "resolved":
        this.#requests.get(mapped.requestId)?.abort();
        break;
      case "end":
        if (!this.#hasSpoken && mapped.text !== "") this.output.text(mapped.text);
        this.#withdrawRequests();
        this.#settle.resolve(this.cancelled.aborted ? { kind: "cancelled" } : mapped.outcome);
        break;
    }
  }

  /** Asks the user, and sends the answer unless the agent no longer needs it. */
  async #request(
    requestId: string,
    ask: (withdrawn: AbortSignal) => Promise<RequestAnswer>,
    toMessage: (answer: RequestAnswer) => object,
  ): Promise<void> {
    const withdrawn = new AbortController();
    this.#requests.set(requestId, withdrawn);
    const answer = await ask(withdrawn.signal);
    if (!withdrawn.signal.aborted) this.#send(toMessage(answer));
  }

  #withdrawRequests(): void {
    for (const request of this.#requests.values()) request.abort();
  }
}

type ToolEvent = Extract<AgentEvent, { type: "tool_call_start" | "tool_call_delta" | "tool_call" | "tool_result" | "tool_error" }>;

interface ToolCall {
  /** ID in the log, unique within the turn. */
  readonly id: string;
  isCalled: boolean;
  isEnded: boolean;
}

/** Completes and filters the events of a turn, so that each tool call starts first, and it and each terminal end once. */
class EventOrder {
  readonly #toolCalls = new Map<string, ToolCall>();
  readonly #completedTerminals = new Set<string>();
  #reused = 0;

  /** Returns the events to write for an event of the agent. */
  order(event: AgentEvent): AgentEvent[] {
    switch (event.type) {
      case "tool_call_start":
        return this.#open(event).events;
      case "tool_call": {
        const { call, events } = this.#open(event);
        if (call.isCalled) return [];
        call.isCalled = true;
        return [...events, { ...event, toolCallId: call.id }];
      }
      case "tool_call_delta":
      case "tool_result":
      case "tool_error": {
        if (this.#toolCalls.get(event.toolCallId)?.isEnded) return [];
        const { call, events } = this.#open(event);
        call.isEnded = event.type !== "tool_call_delta";
        return [...events, { ...event, toolCallId: call.id }];
      }
      case "terminal.stream":
        return this.#completedTerminals.has(event.terminalId) ? [] : [event];
      case "terminal.complete": {
        const isFirst = !this.#completedTerminals.has(event.terminalId);
        this.#completedTerminals.add(event.terminalId);
        return isFirst ? [event] : [];
      }
      default:
        return [event];
    }
  }

  /** Returns the open tool call of an event. If there is none, starts one, also if an ended one had the same ID. */
  #open(event: ToolEvent): { call: ToolCall; events: AgentEvent[] } {
    const known = this.#toolCalls.get(event.toolCallId);
    if (known !== undefined && !known.isEnded) return { call: known, events: [] };
    const id = known === undefined ? event.toolCallId : `${event.toolCallId.slice(0, MAX_TOOL_CALL_ID_UNITS)} (${++this.#reused})`;
    const call = { id, isCalled: false, isEnded: false };
    this.#toolCalls.set(event.toolCallId, call);
    const toolName = "toolName" in event ? event.toolName : "";
    return { call, events: [{ type: "tool_call_start", toolCallId: id, toolName }] };
  }
}
