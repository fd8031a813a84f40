import { setTimeout as delay } from "node:timers/promises";
import { untilAborted } from "../../../packages/async/timeout.ts";
import type { TurnInput, TurnOutput } from "../runtime/agent-runtime.ts";

/** The turn was cancelled. */
export class TurnCancelled extends Error {
  override readonly name = "TurnCancelled";
}

/** Pause between two words in ms, so that users see the text being written. */
const PAUSE_MS = 8;

/** A turn of an agent that runs inside the gateway. All its methods that wait are aborted when the turn is cancelled. */
export class ScriptedTurn {
  readonly input: TurnInput;
  readonly output: TurnOutput;
  /** Guidance from users during the turn, in order. */
  readonly guidance: string[] = [];
  readonly #cancel = new AbortController();

  constructor(input: TurnInput, output: TurnOutput) {
    this.input = input;
    this.output = output;
  }

  /** Aborted when the turn is cancelled. */
  get cancelled(): AbortSignal {
    return this.#cancel.signal;
  }

  cancel(): void {
    this.#cancel.abort();
  }

  /** @throws TurnCancelled */
  check(): void {
    if (this.cancelled.aborted) throw new TurnCancelled();
  }

  /**
   * Waits for a promise, or until the turn is cancelled.
   *
   * @throws TurnCancelled
   */
  async until<T>(something: Promise<T>): Promise<T> {
    this.check();
    return untilAborted(something, this.cancelled, () => new TurnCancelled());
  }

  /**
   * Writes an answer, word by word.
   *
   * @throws TurnCancelled
   */
  async say(text: string): Promise<void> {
    for (const word of words(text)) {
      this.output.text(word);
      await this.#flow();
    }
  }

  /**
   * Writes reasoning, word by word.
   *
   * @throws TurnCancelled
   */
  async think(text: string): Promise<void> {
    for (const word of words(text)) {
      this.output.thought(word);
      await this.#flow();
    }
  }

  async #flow(): Promise<void> {
    await this.until(this.output.ready());
    await this.until(delay(PAUSE_MS));
  }
}

/** Splits a text into words, each with the space after it. */
function words(text: string): string[] {
  return text.match(/\S+\s*|^\s+/g) ?? [];
}
