import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { TurnEventBody } from "../../state/session-state.ts";
import { redraws } from "./printed-lines.ts";
import { TerminalBuffer } from "./text-buffers.ts";

/**
 * Maximum rate at which changes to a tool call are written. Agents resend the whole output of a tool for every addition: without a
 * limit, one megabyte of output could fill gigabytes of log.
 */
const UPDATE_BYTES_PER_MS = 64;
/** Time in ms for which the output of a terminal and the changes to a tool call are merged. */
export const UPDATE_MS = 10;

export interface Clock {
  /** Calls `callback` after `ms`; with 0, after the output that has already arrived. Returns a function that cancels the call. */
  readonly setTimer: (callback: () => void, ms: number) => () => void;
  /** Returns the time of a monotonic clock in ms. */
  readonly now: () => number;
}

/**
 * A timer that fires every `coalesceTime` while text waits for it. All turns share it, so that their text takes one write to the gateway and
 * one commit.
 */
export class TextTick {
  readonly #clock: Clock;
  #waiting = new Set<() => void>();
  #cancelTimer: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls `callback` at the next tick. Returns a function that cancels the call. */
  wait(callback: () => void): () => void {
    const waiting = this.#waiting;
    if (waiting.size === 0) {
      const ms = LIMITS.coalesceTime - (Math.floor(this.#clock.now()) % LIMITS.coalesceTime);
      this.#cancelTimer = this.#clock.setTimer(() => this.#fire(), ms);
    }
    waiting.add(callback);
    return () => {
      if (waiting.delete(callback) && this.#waiting.size === 0) this.#cancelTimer?.();
    };
  }

  #fire(): void {
    const due = this.#waiting;
    this.#waiting = new Set();
    for (const callback of due) callback();
  }
}

export type TerminalOutput = Extract<TurnEventBody, { type: "terminal.stream" }>;

/** One stream of a terminal. While it redraws, as for a progress bar, its events are `redrawTime` apart. */
export class PacedOutput {
  readonly of: Omit<TerminalOutput, "data">;
  readonly #buffer = new TerminalBuffer();
  #hasRedraw = false;
  /** Whether the current line was redrawn. A program may return the cursor and print the bar in separate writes. */
  #isInBar = false;
  #takenAt = Number.NEGATIVE_INFINITY;

  constructor(of: Omit<TerminalOutput, "data">) {
    this.of = of;
  }

  /** Whether the buffered output belongs to a progress bar. */
  get hasRedraw(): boolean {
    return this.#hasRedraw;
  }

  /** Earliest time for the next event with a redraw, in ms. */
  get dueAt(): number {
    return this.#takenAt + LIMITS.redrawTime;
  }

  /** Whether the output has to be written at once. */
  get isFull(): boolean {
    return this.#hasRedraw ? this.#buffer.isOverflowing : this.#buffer.isFull;
  }

  add(data: string): void {
    this.#buffer.add(data);
    const isRedraw = redraws(data);
    this.#hasRedraw ||= isRedraw || this.#isInBar;
    this.#isInBar = isRedraw || (this.#isInBar && !data.includes("\n"));
  }

  take(now: number, isLast: boolean): string {
    this.#hasRedraw = false;
    this.#takenAt = now;
    return this.#buffer.take(isLast);
  }
}

/** A change to a tool call. */
export type ToolCallChange = Extract<TurnEventBody, { type: "tool_call_update" }>;

/** The changes that were written of a tool call. */
interface WrittenChanges {
  /** Time and size of the last one. */
  readonly at: number;
  readonly bytes: number;
  readonly fields: ReadonlySet<string>;
  readonly status: ToolCallChange["status"];
}

/**
 * Rate-limits the changes to tool calls by merging those that arrive too fast. The latest state is always written in the end. All times
 * are in ms of the same clock.
 */
export class PacedUpdates {
  /** Merged changes that have not been written yet, by tool call. */
  readonly #pending = new Map<string, ToolCallChange>();
  readonly #written = new Map<string, WrittenChanges>();

  /** Time at which `take` returns the next change; null if there is none. */
  get dueAt(): number | null {
    if (this.#pending.size === 0) return null;
    return [...this.#pending.values()].reduce((first, change) => Math.min(first, this.#dueAtOf(change)), Number.POSITIVE_INFINITY);
  }

  /** Adds a change. Its fields replace those of a pending change. */
  add(change: ToolCallChange): void {
    this.#pending.set(change.toolCallId, { ...this.#pending.get(change.toolCallId), ...change });
  }

  /** Removes and returns the changes that are due. Call `written` for each. */
  take(now: number): ToolCallChange[] {
    const due = [...this.#pending.values()].filter((change) => this.#dueAtOf(change) <= now);
    for (const { toolCallId } of due) this.#pending.delete(toolCallId);
    return due;
  }

  /** Records that a change was written. Larger changes delay the next one for longer. */
  written(change: ToolCallChange, bytes: number, now: number): void {
    const before = this.#written.get(change.toolCallId);
    const fields = new Set([...(before?.fields ?? []), ...Object.keys(change)]);
    this.#written.set(change.toolCallId, { at: now, bytes, fields, status: change.status ?? before?.status });
  }

  /** Whether the pending change of a tool call waits for nothing but `redrawTime`. */
  isHeldRedraw(toolCallId: string, now: number): boolean {
    const change = this.#pending.get(toolCallId);
    return change !== undefined && this.#dueAtOf(change, UPDATE_MS) <= now;
  }

  /** Removes a completed tool call, and returns its pending change. */
  end(toolCallId: string): ToolCallChange | null {
    const pending = this.#pending.get(toolCallId) ?? null;
    this.#pending.delete(toolCallId);
    this.#written.delete(toolCallId);
    return pending;
  }

  /** Removes all tool calls, and returns their pending changes. */
  endAll(): ToolCallChange[] {
    return [...this.#pending.keys()].flatMap((toolCallId) => this.end(toolCallId) ?? []);
  }

  #dueAtOf(change: ToolCallChange, redrawTime: number = LIMITS.redrawTime): number {
    const written = this.#written.get(change.toolCallId);
    if (written === undefined) return 0;
    const { at, bytes, fields, status } = written;
    const isRedraw = (change.status ?? status) === status && Object.keys(change).every((field) => fields.has(field));
    return at + Math.max(isRedraw ? redrawTime : UPDATE_MS, bytes / UPDATE_BYTES_PER_MS);
  }
}
