import { isDeepStrictEqual } from "node:util";
import type { ModelMessage } from "ai";
import type { TurnOutput } from "../runtime/agent-runtime.ts";
import { addReported, type TokenCounts } from "../runtime/token-counts.ts";
import type { TurnOutcome } from "../runtime/turn-outcome.ts";
import type { ContextWindow } from "./history/context-window.ts";
import type { TurnRecord } from "./history/turn-records.ts";
import { hasPdfs, modelMessageText, resultMessages, userMessage } from "./model-messages.ts";
import type { ModelAnswer, ModelCall, ModelPart, ModelRequest } from "./model-request.ts";
import { LimitWaits } from "./recovery/limit-waits.ts";
import { NO_OMISSION, type Omission, omissionNotice, omissionsFor } from "./recovery/omissions.ts";
import { PartialAnswer } from "./recovery/partial-answer.ts";
import type { RejectedContent } from "./recovery/rejected-content.ts";
import { ModelError, type PartReader } from "./requests/model-client.ts";
import type { ToolCall, ToolResult, ToolSet } from "./tools/tool-set.ts";

/** Maximum number of requests to the model in a turn. */
const MAX_REQUESTS = 100;

export interface TurnLoopOptions {
  readonly tools: ToolSet;
  /** Returns whether the turn ends without sending the latest results to the model, which then receives them with the next prompt. */
  readonly endsAfterCalls: () => boolean;
  readonly output: TurnOutput;
  /** Name of the model. */
  readonly model: string;
  /** Returns the number of tokens that the model can read. */
  readonly contextTokens: () => number;
  /** Stores what the turn adds to the conversation. */
  readonly record: (record: TurnRecord) => void;
  /** Returns the instructions for the folders of a call that `known` does not contain; empty if there are none. */
  readonly instructionsFor: (call: ToolCall, known: readonly ModelMessage[], signal: AbortSignal) => Promise<string>;
  /** Sends a request to the model. */
  readonly request: (request: Pick<ModelRequest, "messages" | "tools">, reader: PartReader, signal: AbortSignal) => Promise<ModelAnswer>;
}

/** Keeps messages within the context of a model. See `ContextWindow`. */
type MessageWindow = Pick<ContextWindow, "fit" | "sent">;

/** An answer, and the messages that it follows. */
interface Exchange {
  readonly messages: readonly ModelMessage[];
  readonly answer: ModelAnswer;
}

/** A turn of a model agent: asks the model and runs the tools that it calls, until it answers without a call. */
export class TurnLoop {
  readonly #options: TurnLoopOptions;
  readonly #cancelled = new AbortController();
  readonly #cancellation = Promise.withResolvers<null>();
  #guidance: string[] = [];
  #isAnswered = false;
  /** Omission with which the endpoint has accepted the last request. */
  #omission: Omission = NO_OMISSION;
  #usage: TokenCounts = { inputTokens: 0, cachedInputTokens: 0, outputTokens: 0 };
  /** Tokens of the last request; null if none were billed. */
  #last: TokenCounts | null = null;

  constructor(options: TurnLoopOptions) {
    this.#options = options;
  }

  /** Resolves when the turn is cancelled. */
  get cancelled(): Promise<null> {
    return this.#cancellation.promise;
  }

  cancel(): void {
    this.#cancelled.abort();
    this.#cancellation.resolve(null);
  }

  /** Adds an instruction, which the model receives with its next request. Returns false after the last answer. */
  steer(content: string): boolean {
    if (!this.#isAnswered) this.#guidance.push(content);
    return !this.#isAnswered;
  }

  /** Number of instructions that wait for the next request. */
  get untakenGuidance(): number {
    return this.#guidance.length;
  }

  /**
   * Runs the turn.
   *
   * @param conversation ends with the prompt
   * @param window keeps the messages within the context of the model
   * @throws AgentError if the model cannot answer
   */
  async run(conversation: readonly ModelMessage[], window: MessageWindow, rejected: RejectedContent): Promise<TurnOutcome> {
    const { record, endsAfterCalls } = this.#options;
    let messages = [...conversation];
    const add = (added: Extract<TurnRecord, { messages: unknown }>) => {
      messages.push(...added.messages);
      record(added);
    };
    for (let requests = 0; requests < MAX_REQUESTS; requests++) {
      const asked = await this.#unlessCancelled(() => this.#askFitting(messages, window, rejected));
      if (asked === null) return { kind: "cancelled" };
      const { answer } = asked;
      messages = [...asked.messages];
      add({
        type: "answer",
        messages: [...answer.messages],
        calls: answer.calls.map(({ id, providerId, name }) => ({ id, providerId, name })),
      });
      if (answer.calls.length > 0) {
        const results = await this.#callAll(answer.calls, messages);
        if (results === null) return { kind: "cancelled" };
        add({ type: "results", messages: results });
      }
      if ((answer.calls.length === 0 || endsAfterCalls()) && this.#guidance.length === 0) {
        this.#isAnswered = true;
        return { kind: "complete", stopReason: answer.end === "complete" ? "end_turn" : answer.end };
      }
      for (const guidance of this.#guidance) add({ type: "guidance", messages: [userMessage(guidance)] });
      this.#guidance = [];
    }
    return { kind: "complete", stopReason: "max_turn_requests" };
  }

  /** Returns the answer to a prompt without the conversation and tools. Users do not see it. */
  async answer(prompt: string): Promise<string> {
    const { output } = this.#options;
    const reader: PartReader = { read: () => output.text(""), ready: () => output.ready() };
    const waits = new LimitWaits(output, this.#cancelled.signal);
    const { messages } = await waits.run(() => this.#send({ messages: [userMessage(prompt)], tools: [] }, reader));
    return messages.map(modelMessageText).join("");
  }

  /** Sends the messages, shortened if necessary. If the endpoint rejects them as too long, shortens them further and tries once more. */
  async #askFitting(messages: readonly ModelMessage[], window: MessageWindow, rejected: RejectedContent): Promise<Exchange> {
    const { signal } = this.#cancelled;
    const fitting = await window.fit(messages, signal);
    try {
      return await this.#askWaiting(fitting, window, rejected);
    } catch (error) {
      if (!(error instanceof ModelError && error.isTooLong)) throw error;
      const shorter = await window.fit(fitting, signal, true);
      if (shorter === fitting) throw error;
      return this.#askWaiting(shorter, window, rejected);
    }
  }

  /** Sends the messages. Waits while the endpoint accepts no requests, and adds the text so far and new guidance to the next attempt. */
  async #askWaiting(messages: readonly ModelMessage[], window: MessageWindow, rejected: RejectedContent): Promise<Exchange> {
    const { output, record } = this.#options;
    const partial = new PartialAnswer();
    let hasWaited = false;
    const attempt = async () => {
      const guidance = hasWaited ? this.#guidance.map((content) => userMessage(content)) : [];
      const { continuation } = partial;
      const sent = [...messages, ...continuation, ...guidance];
      const answer = await this.#ask(sent, window, rejected, partial);
      this.#guidance.splice(0, guidance.length);
      if (continuation.length > 0) record({ type: "continuation", messages: continuation });
      for (const message of guidance) record({ type: "guidance", messages: [message] });
      return { messages: sent, answer };
    };
    return new LimitWaits(output, this.#cancelled.signal).run(attempt, () => {
      hasWaited = true;
      partial.failCalls(output);
    });
  }

  /** Sends the messages. While the endpoint rejects them, tries again without content that may be the cause. */
  async #ask(
    messages: readonly ModelMessage[],
    window: MessageWindow,
    rejected: RejectedContent,
    partial: PartialAnswer,
  ): Promise<ModelAnswer> {
    const { tools, output } = this.#options;
    let hasOutput = false;
    const reader: PartReader = {
      read: (parts) => {
        hasOutput = true;
        for (const part of parts) {
          partial.add(part);
          this.#write(part);
        }
      },
      ready: () => output.ready(),
    };
    const tried: (readonly ModelMessage[])[] = [];
    const rejections: ModelError[] = [];
    for (const omission of [this.#omission, ...omissionsFor(rejected.omit(messages, NO_OMISSION))]) {
      const sent = rejected.omit(messages, omission);
      if (tried.some((earlier) => isDeepStrictEqual(earlier, sent))) continue;
      try {
        const answer = await this.#send({ messages: sent, tools: await tools.list() }, reader);
        if (rejections.length > 0) {
          output.emit(omissionNotice(omission));
          // An endpoint that fails with status 500 counts as unavailable, and may have recovered by itself.
          const isCertain = rejections.every(({ failure }) => failure.code !== "AGENT_UNAVAILABLE");
          await (isCertain ? rejected.remember(omission) : rejected.suspect(omission));
        } else if (omission === NO_OMISSION) await rejected.clearSuspicion();
        this.#omission = omission;
        window.sent(messages, this.#last?.inputTokens ?? 0);
        return answer;
      } catch (error) {
        // A second answer would repeat text that users have seen.
        if (hasOutput || !(error instanceof ModelError)) throw error;
        // The pages of a PDF may cost more tokens than estimated.
        if (!(error.isRejected || (error.isTooLong && sent.some(hasPdfs)))) throw error;
        tried.push(sent);
        rejections.push(error);
      }
    }
    throw rejections.at(-1);
  }

  async #send(request: Pick<ModelRequest, "messages" | "tools">, reader: PartReader): Promise<ModelAnswer> {
    const answer = await this.#options.request(request, { ...reader, count: (used) => this.#count(used) }, this.#cancelled.signal);
    // A turn without any report would cost `unreported`.
    if (this.#last === null) this.#report();
    return answer;
  }

  /** Returns null if the turn was cancelled in the meantime. */
  async #unlessCancelled<T>(work: () => Promise<T>): Promise<T | null> {
    const { signal } = this.#cancelled;
    try {
      const result = await work();
      return signal.aborted ? null : result;
    } catch (error) {
      if (signal.aborted) return null;
      throw error;
    }
  }

  #write(part: ModelPart): void {
    const { tools, output } = this.#options;
    if (part.type === "call") tools.announce(part, output);
    else if (part.type === "text") output.text(part.text);
    else output.thought(part.text);
  }

  /** Runs tool calls one after the other, and returns the messages with their results; null if the turn was cancelled. */
  async #callAll(calls: readonly ModelCall[], messages: readonly ModelMessage[]): Promise<ModelMessage[] | null> {
    const { tools, output, instructionsFor } = this.#options;
    const { signal } = this.#cancelled;
    const results: { call: ToolCall; result: ToolResult }[] = [];
    for (const call of calls) {
      if (signal.aborted) return null;
      const result = await tools.call(call, output, signal);
      // Part of the result, because a change of the agent's instructions would invalidate the provider's cache.
      const instructions = await instructionsFor(call, [...messages, ...resultMessages(results)], signal);
      const text = instructions === "" ? result.text : `${result.text}\n\n${instructions}`;
      results.push({ call: { ...call, id: call.providerId }, result: { ...result, text } });
    }
    return signal.aborted ? null : resultMessages(results);
  }

  #count(used: readonly TokenCounts[]): void {
    this.#last = used.at(-1) ?? null;
    for (const tokens of used) this.#usage = addReported(this.#usage, tokens);
    if (this.#last !== null) this.#report();
  }

  #report(): void {
    const { output, model, contextTokens } = this.#options;
    const context = this.#last && { context: { used: this.#last.inputTokens + this.#last.outputTokens, size: contextTokens() } };
    output.emit({ type: "usage.updated", ...this.#usage, models: [{ model, ...this.#usage }], ...context });
  }
}
