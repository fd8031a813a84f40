import { jsonBytes } from "../../../../generated/runtime/validation.ts";
import type { AgentEvent, TextDetail } from "../../../agents/runtime/agent-runtime.ts";
import { splitText } from "../../../core/util/text.ts";
import { limitEvent } from "../../state/limit-event.ts";
import type { TurnEventBody } from "../../state/session-state.ts";
import { type Clock, PacedOutput, PacedUpdates, type TerminalOutput, type TextTick, type ToolCallChange, UPDATE_MS } from "./pacing.ts";
import { TextBuffer } from "./text-buffers.ts";

/** Maximum length of the text of one event, in UTF-16 units. */
const PIECE_UNITS = 64 * 1024;
/** Time in ms without text that counts as a pause. It exceeds the tick, so that the pieces of slow streams also share their commits. */
const PAUSE_MS = 200;
/** Separates two messages of a turn. */
const BETWEEN_MESSAGES = "\n\n";
/** Fields that identify the tool call of a change. */
const HEAD_FIELDS: ReadonlySet<string> = new Set(["type", "turnId", "toolCallId"]);

type SubagentText = Extract<TurnEventBody, { type: "subagent.text" }>;

/** Sink and clock of a `TurnWriter`. */
export interface TurnWriterOptions extends Clock {
  turnId: string;
  append: (event: TurnEventBody) => void;
  tick: Pick<TextTick, "wait">;
}

/**
 * Converts the output of an agent to events. Text and thoughts are buffered until the next tick, and terminal output for `UPDATE_MS`, unless
 * `coalesceBytes` accumulate. They are always written before other events of the agent. The first piece after a pause or a thought does not
 * wait.
 */
export class TurnWriter {
  readonly #options: TurnWriterOptions;
  readonly #text = new TextBuffer();
  readonly #thought = new TextBuffer();
  /** By terminal and stream. */
  readonly #outputs = new Map<string, PacedOutput>();
  /** Cancels the timers of the `#outputs` that wait for `redrawTime`. Text and changes to tool calls pass these outputs. */
  readonly #held = new Map<string, () => void>();
  /** By sub-agent and kind of text. */
  readonly #subagents = new Map<string, { readonly buffer: TextBuffer; readonly of: Omit<SubagentText, "text"> }>();
  /** Names of the non-empty buffers, in the order in which they were filled: `text`, `thought`, or a name of `#outputs` or `#subagents`. */
  #filled = new Set<string>();
  readonly #updates = new PacedUpdates();
  /** Text of the current thought so far; null if the agent is not thinking. */
  #thinking: string | null = null;
  #hasSpoken = false;
  /** Time at which a timer last wrote text or thoughts. */
  #streamedAt = Number.NEGATIVE_INFINITY;
  #messageId: string | undefined;
  #thoughtId: string | undefined;
  #cancelTextTimer: (() => void) | undefined;
  #cancelOutputTimer: (() => void) | undefined;
  #cancelUpdateTimer: (() => void) | undefined;

  constructor(options: TurnWriterOptions) {
    this.#options = options;
  }

  text(text: string, { messageId, media }: TextDetail = {}): void {
    if (text === "" && media === undefined) return;
    this.#finishThought();
    const isNext = messageId !== undefined && messageId !== this.#messageId;
    if (isNext || media !== undefined) {
      this.#flush();
      this.#writeText(true);
    }
    if (isNext) this.#messageId = messageId;
    const delta = (isNext && this.#hasSpoken ? BETWEEN_MESSAGES : "") + text;
    this.#hasSpoken = true;
    if (media === undefined) {
      this.#text.add(delta);
      this.#schedule("text", this.#text.isFull);
    } else {
      this.#append(limitEvent({ type: "text_delta", ...this.#message(), text: delta, media }));
    }
  }

  thought(text: string, messageId?: string): void {
    if (text === "") return;
    if (messageId !== undefined && messageId !== this.#thoughtId) this.#finishThought();
    this.#thoughtId = messageId ?? this.#thoughtId;
    this.#write("text");
    if (this.#thinking === null) {
      this.#append({ type: "thinking.start", turnId: this.#options.turnId });
      this.#thinking = "";
    }
    this.#thinking += text;
    this.#thought.add(text);
    this.#schedule("thought", this.#thought.isFull);
  }

  emit(event: AgentEvent): void {
    const owned = { ...event, turnId: this.#options.turnId } as TurnEventBody;
    if (owned.type === "terminal.stream") {
      this.#print(owned);
      return;
    }
    if (owned.type === "subagent.text") {
      this.#addSubagentText(owned);
      return;
    }
    if (owned.type === "tool_call_update") {
      this.#flush();
      this.#finishThought();
      this.#updates.add(owned);
      this.#writeUpdates();
      return;
    }
    this.finish();
    if (owned.type === "terminal.complete") this.#finishOutputs(owned.terminalId);
    if (owned.type === "tool_result" || owned.type === "tool_error") this.#finishUpdates(owned);
    this.#append(limitEvent(owned));
  }

  /** Writes buffered output, and ends the current thought. */
  finish(): void {
    this.#flush();
    for (const name of this.#held.keys()) this.#writeOutput(name);
    this.#finishThought();
  }

  /** Writes everything that is pending at the end of the turn. */
  close(): void {
    this.finish();
    this.#writeText(true);
    for (const name of this.#subagents.keys()) this.#writeSubagentText(name, true);
    for (const { of } of this.#outputs.values()) this.#finishOutputs(of.terminalId);
    this.#cancelUpdateTimer?.();
    for (const change of this.#updates.endAll()) this.#append(limitEvent(change));
  }

  /** Schedules a buffer to be written, or writes all buffers if it is full. */
  #schedule(name: string, isFull: boolean): void {
    this.#filled.add(name);
    if (isFull) this.#flush();
    else if (this.#outputs.has(name)) this.#cancelOutputTimer ??= this.#options.setTimer(() => this.#flush(), UPDATE_MS);
    else this.#cancelTextTimer ??= this.#setTextTimer();
  }

  #setTextTimer(): () => void {
    const { tick, setTimer, now } = this.#options;
    const write = () => {
      this.#streamedAt = now();
      this.#flush();
    };
    return now() - this.#streamedAt < PAUSE_MS ? tick.wait(write) : setTimer(write, 0);
  }

  #flush(): void {
    this.#cancelTextTimer?.();
    this.#cancelOutputTimer?.();
    this.#cancelTextTimer = undefined;
    this.#cancelOutputTimer = undefined;
    for (const name of [...this.#filled]) this.#write(name);
    // A set that has reached the old generation of the heap leaves garbage there each time it is emptied.
    if (this.#filled.size === 0) this.#filled = new Set();
  }

  #write(name: string): void {
    if (!this.#filled.delete(name)) return;
    if (name === "text") this.#writeText();
    else if (name === "thought") this.#writeThought();
    else if (this.#subagents.has(name)) this.#writeSubagentText(name);
    else this.#writeOutput(name);
  }

  #writeText(isLast = false): void {
    this.#filled.delete("text");
    for (const text of pieces(this.#text.take(isLast))) this.#append({ type: "text_delta", ...this.#message(), text });
  }

  #message(): { turnId: string; messageId?: string } {
    const { turnId } = this.#options;
    return this.#messageId === undefined ? { turnId } : { turnId, messageId: this.#messageId };
  }

  #writeThought(isLast = false): void {
    this.#filled.delete("thought");
    const { turnId } = this.#options;
    for (const text of pieces(this.#thought.take(isLast))) this.#append({ type: "thinking.progress", turnId, text });
  }

  #finishThought(): void {
    if (this.#thinking === null) return;
    this.#flush();
    this.#streamedAt = Number.NEGATIVE_INFINITY;
    this.#writeThought(true);
    this.#append(limitEvent({ type: "thinking.complete", turnId: this.#options.turnId, text: this.#thinking.toWellFormed() }));
    this.#thinking = null;
  }

  #addSubagentText({ text, ...of }: SubagentText): void {
    const name = `${of.kind} ${of.parentToolCallId}`;
    const subagent = this.#subagents.get(name) ?? { buffer: new TextBuffer(), of };
    this.#subagents.set(name, subagent);
    subagent.buffer.add(text);
    this.#schedule(name, subagent.buffer.isFull);
  }

  #writeSubagentText(name: string, isLast = false): void {
    const subagent = this.#subagents.get(name);
    if (subagent === undefined) return;
    for (const text of pieces(subagent.buffer.take(isLast))) this.#append({ ...subagent.of, text });
  }

  #print({ data, ...of }: TerminalOutput): void {
    const name = `${of.stream} ${of.terminalId}`;
    let output = this.#outputs.get(name);
    if (output === undefined) {
      output = new PacedOutput(of);
      this.#outputs.set(name, output);
    }
    output.add(data);
    const other = `${of.stream === "stdout" ? "stderr" : "stdout"} ${of.terminalId}`;
    // Both streams share a screen, so a line must follow the bar that preceded it.
    if (!output.hasRedraw && this.#held.has(other)) this.#writeOutput(other);
    const { isFull } = output;
    const wait = output.hasRedraw ? output.dueAt - this.#options.now() : 0;
    if (isFull || wait <= 0) this.#schedule(name, isFull);
    else if (!this.#held.has(name)) {
      this.#filled.delete(name);
      const cancel = this.#options.setTimer(() => this.#schedule(name, true), Math.ceil(wait));
      this.#held.set(name, cancel);
    }
  }

  #writeOutput(name: string, isLast = false): void {
    const output = this.#outputs.get(name);
    if (output === undefined) return;
    this.#held.get(name)?.();
    this.#held.delete(name);
    for (const data of pieces(output.take(this.#options.now(), isLast))) this.#append({ ...output.of, data });
  }

  #finishOutputs(terminalId: string): void {
    for (const [name, { of }] of this.#outputs) {
      if (of.terminalId !== terminalId) continue;
      this.#filled.delete(name);
      this.#writeOutput(name, true);
      this.#outputs.delete(name);
    }
  }

  /** Writes the changes to tool calls that are due, and sets the timer for the others. */
  #writeUpdates(): void {
    const now = this.#options.now();
    for (const change of this.#updates.take(now)) {
      const limited = limitEvent(change);
      this.#updates.written(change, jsonBytes(limited), now);
      this.#append(limited);
    }
    this.#cancelUpdateTimer?.();
    const { dueAt } = this.#updates;
    this.#cancelUpdateTimer = dueAt === null ? undefined : this.#options.setTimer(() => this.#writeUpdates(), Math.max(1, dueAt - now));
  }

  /** Writes the pending change of a completed tool call. Except for a progress bar, omits the fields that the final event repeats. */
  #finishUpdates(end: Extract<TurnEventBody, { type: "tool_result" | "tool_error" }>): void {
    const isWhole = end.type === "tool_error" || this.#updates.isHeldRedraw(end.toolCallId, this.#options.now());
    const waiting = this.#updates.end(end.toolCallId);
    if (waiting === null) return;
    const { content, output, ...others } = waiting;
    const change: ToolCallChange = isWhole ? waiting : others;
    if (Object.keys(change).some((name) => !HEAD_FIELDS.has(name))) this.#append(limitEvent(change));
  }

  #append(event: TurnEventBody): void {
    this.#options.append(event);
  }
}

function pieces(text: string): string[] {
  return text === "" ? [] : splitText(text, PIECE_UNITS);
}
