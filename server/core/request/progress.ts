import { AsyncLocalStorage } from "node:async_hooks";
import type { RequestProgress } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../security/error-message.ts";
import { MAX_TIMER_MS } from "../util/durations.ts";

const SHOWN_LINES = 10;

/** Progress of the work of a slow request. */
export class Progress {
  readonly #startedAt = performance.now();
  #step = "Working";
  #lines: string[] = [];
  #isInKey = false;

  /** Begins a step, and discards the output of the one before. */
  begin(step: string): void {
    this.#step = step;
    this.#lines = [];
  }

  /** Adds a line that a program has printed. */
  print(line: string): void {
    // The lines of a private key do not look like a secret by themselves.
    const isHidden = this.#isInKey || /-----BEGIN [A-Z ]{0,40}PRIVATE KEY/.test(line);
    this.#isInKey = isHidden && !line.includes("-----END ");
    if (!isHidden && line.trim() !== "" && this.#lines.push(line) > SHOWN_LINES) this.#lines.shift();
  }

  /** Returns the state as clients may see it. */
  read(): RequestProgress {
    const output = this.#lines.map((line) => safeMessage(line.trim()));
    return { step: this.#step, output, elapsedMs: Math.round(performance.now() - this.#startedAt) };
  }
}

/** Progress of the request that is being handled; unset unless its client asks for it. */
export const currentProgress = new AsyncLocalStorage<Progress>();

/** Reports the step of a slow request. @param step short text for people, such as "Pushing" */
export function reportStep(step: string): void {
  currentProgress.getStore()?.begin(step);
}

/** Returns the time of the preference `wait` (RFC 7240), in ms; null if there is none. Pure. */
export function preferredWait(prefer = ""): number | null {
  const seconds = /(?:^|,)\s*wait\s*=\s*"?(\d+)"?\s*(?:$|[,;])/i.exec(prefer)?.[1];
  return seconds === undefined ? null : Math.min(Number(seconds) * 1000, MAX_TIMER_MS);
}
