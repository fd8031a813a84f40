import { startTimeout } from "../../../packages/async/timeout.ts";

export interface SilenceWatchOptions {
  /** Maximum time without activity, in ms. */
  readonly silenceMs: number;
  /** Whether the agent is waiting for a user or the gateway. This time does not count. */
  readonly isWaiting: () => boolean;
  /** Called when the agent was silent for `silenceMs`, and again after each further `silenceMs`. */
  readonly onSilent: () => void;
}

/** Detects an agent that is silent for too long within a turn. Time in which the process was suspended does not count. */
export class SilenceWatch {
  readonly #options: SilenceWatchOptions;
  #lastContactAt = performance.now();
  #stopWaiting: (() => void) | undefined;

  constructor(options: SilenceWatchOptions) {
    this.#options = options;
    this.#wait(options.silenceMs);
  }

  /** Restarts the measurement after activity of the agent. */
  reset(): void {
    this.#lastContactAt = performance.now();
  }

  stop(): void {
    this.#stopWaiting?.();
  }

  #wait(ms: number): void {
    this.#stopWaiting = startTimeout(ms, () => {
      const { silenceMs, isWaiting, onSilent } = this.#options;
      const silent = performance.now() - this.#lastContactAt;
      const isSilent = !isWaiting() && silent >= silenceMs;
      this.#wait(isWaiting() || isSilent ? silenceMs : silenceMs - silent);
      if (isSilent) onSilent();
    });
  }
}
