import { truncate } from "../../../core/security/error-message.ts";
import { redactSecrets } from "../../../core/security/redact-secrets.ts";
import type { AgentContext, AgentLogLevel } from "../../runtime/agent-runtime.ts";

/** Maximum number of log entries of an agent in a window. Further ones are only counted. */
const NOTES_PER_WINDOW = 50;
const WINDOW_MS = 10_000;
/** Maximum length of a logged text, in code points. */
const NOTE_LENGTH = 1000;

/** Writes the output of an agent to the gateway's log, with limited rate and without secrets. */
export class AgentLog {
  readonly #write: AgentContext["warn"];
  readonly #clean: (text: string) => string;
  #windowStart = Number.NEGATIVE_INFINITY;
  #written = 0;
  #leftOut = 0;

  /** @param clean removes secrets from a text */
  constructor(write: AgentContext["warn"], clean: (text: string) => string = redactSecrets) {
    this.#write = write;
    this.#clean = clean;
  }

  warn(message: string, text: string, level?: AgentLogLevel): void {
    const now = performance.now();
    if (now - this.#windowStart >= WINDOW_MS) {
      this.flush();
      this.#windowStart = now;
      this.#written = 0;
    }
    if (this.#written < NOTES_PER_WINDOW) {
      this.#written++;
      this.#write(message, { text: truncate(this.#clean(text), NOTE_LENGTH) }, level);
    } else {
      this.#leftOut++;
    }
  }

  /** Logs how many entries were dropped since the last call. */
  flush(): void {
    if (this.#leftOut > 0) this.#write("dropped log entries of an agent", { count: this.#leftOut });
    this.#leftOut = 0;
  }
}
