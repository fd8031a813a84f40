import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TurnEventBody } from "../state/session-state.ts";
import { redraws } from "./printed-lines.ts";
import { TerminalBuffer } from "./text-buffers.ts";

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
