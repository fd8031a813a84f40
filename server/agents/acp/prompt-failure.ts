import { isRecord } from "../../core/util/is-record.ts";
import type { KnownAgent } from "../known-agents.ts";
import { blamesKey } from "../runtime/blames-key.ts";

/** Number of rejections of a key after which a prompt fails. The agent may renew an expired token after the first ones. */
const MAX_KEY_REJECTIONS = 3;
/** Maximum length of an error message to keep, in UTF-16 units. */
const MAX_FAILURE_REASON_UNITS = 4096;

export interface PromptFailureOptions {
  readonly known: () => KnownAgent | undefined;
  /** Cancels the running prompt. */
  readonly cancel: () => void;
  /** Removes secrets from a text. */
  readonly clean: (text: string) => string;
}

/** Detects failures of a prompt that an agent reports in notifications instead of its response. See `KnownAgent`. */
export class PromptFailure {
  readonly #options: PromptFailureOptions;
  #rejections = 0;
  #reason: string | null = null;

  constructor(options: PromptFailureOptions) {
    this.#options = options;
  }

  get isKeyRejected(): boolean {
    return this.#rejections >= MAX_KEY_REJECTIONS || blamesKey(this.#reason ?? "");
  }

  /** The agent's error message; null if it has reported no failure. */
  get reason(): string | null {
    return this.#reason === null ? null : this.#options.clean(this.#reason);
  }

  /** Called before each prompt. */
  reset(): void {
    this.#rejections = 0;
    this.#reason = null;
  }

  /** Handles a notification of the agent. */
  notified(notification: { method: string; params: unknown }): void {
    const { keyRetryNotification, failureNotification } = this.#options.known() ?? {};
    if (keyRetryNotification !== undefined && hasFields(notification, keyRetryNotification)) {
      if (++this.#rejections === MAX_KEY_REJECTIONS) this.#options.cancel();
      return;
    }
    if (failureNotification !== undefined && hasFields(notification, failureNotification)) {
      this.#reason ??= "";
      return;
    }
    const update = isRecord(notification.params) ? notification.params["update"] : undefined;
    if (!isRecord(update) || !isRecord(update["content"])) return;
    // The model answers, so the key works again.
    if (this.#rejections < MAX_KEY_REJECTIONS) this.#rejections = 0;
    const { text } = update["content"];
    if (this.#reason !== null && typeof text === "string") this.#reason = (this.#reason + text).slice(0, MAX_FAILURE_REASON_UNITS);
  }
}

/** Whether a value has all fields of a pattern, at any depth. */
function hasFields(value: unknown, pattern: unknown): boolean {
  if (!isRecord(pattern)) return value === pattern;
  return isRecord(value) && Object.entries(pattern).every(([name, field]) => hasFields(value[name], field));
}
