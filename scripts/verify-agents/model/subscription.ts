/** A response by which a provider rejects a request. */
export interface Rejection {
  readonly status: number;
  readonly body: unknown;
}

export type Provider = "anthropic" | "openai";

/** A subscription with a limit for five hours, as Anthropic and OpenAI report it. */
export class Subscription {
  /** Use of the limit while it is not reached. Undefined for a key without a subscription, whose responses report no limit. */
  usedPercent: number | undefined;
  /** Whether the account has no credits left. */
  isOutOfCredits = false;
  /** Number of requests that were rejected. */
  rejections = 0;
  /** Unix seconds. */
  #resetsAt = 0;
  #afterSteps = 0;
  #limitSeconds: number | undefined;

  /** Time of the last or the coming reset, in Unix milliseconds. */
  get resetsAt(): number {
    return this.#resetsAt * 1000;
  }

  /**
   * Lets the limit be reached for some time. Rejected requests use up no step of a script.
   *
   * @param afterSteps number of steps that are still answered; the time begins with the request after them
   */
  reachLimit(seconds: number, afterSteps = 0): void {
    this.usedPercent ??= 34;
    this.#limitSeconds = seconds;
    this.#afterSteps = afterSteps;
  }

  /** Ends the limit at once, and the subscription. */
  clear(): void {
    this.usedPercent = undefined;
    this.isOutOfCredits = false;
    this.#limitSeconds = undefined;
    this.#resetsAt = 0;
  }

  /** Counts a request. Returns the headers of its response, and its rejection if there is one. @param isStep false for a side request */
  admit(provider: Provider, isStep: boolean): { headers: Record<string, string>; rejection?: Rejection } {
    const now = Math.ceil(Date.now() / 1000);
    if (isStep && this.#limitSeconds !== undefined && this.#afterSteps-- === 0) {
      this.#resetsAt = now + this.#limitSeconds;
      this.#limitSeconds = undefined;
    }
    const isReached = Date.now() < this.resetsAt;
    const resetsAt = isReached ? this.#resetsAt : Math.ceil(now / WINDOW_SECONDS) * WINDOW_SECONDS;
    const used = isReached ? 100 : this.usedPercent;
    const headers = used === undefined ? {} : HEADERS[provider](used, resetsAt, now);
    if (!isReached && !this.isOutOfCredits) return { headers };
    this.rejections++;
    return { headers, rejection: isReached ? LIMIT_REACHED[provider](resetsAt, now) : NO_CREDITS[provider] };
  }
}

const WINDOW_SECONDS = 5 * 3600;

const HEADERS: Readonly<Record<Provider, (usedPercent: number, resetsAt: number, now: number) => Record<string, string>>> = {
  anthropic(usedPercent, resetsAt, now) {
    const status = usedPercent >= 100 ? "rejected" : usedPercent >= 90 ? "allowed_warning" : "allowed";
    const unified = {
      status,
      reset: resetsAt,
      "representative-claim": "five_hour",
      "5h-status": status,
      "5h-reset": resetsAt,
      "5h-utilization": usedPercent / 100,
      "overage-status": "rejected",
      "overage-disabled-reason": "org_level_disabled",
    };
    const retry = status === "rejected" && { "retry-after": String(resetsAt - now) };
    return {
      ...Object.fromEntries(Object.entries(unified).map(([name, value]) => [`anthropic-ratelimit-unified-${name}`, String(value)])),
      ...retry,
    };
  },
  openai: (usedPercent, resetsAt) => ({
    "x-codex-primary-used-percent": String(usedPercent),
    "x-codex-primary-window-minutes": String(WINDOW_SECONDS / 60),
    "x-codex-primary-reset-at": String(resetsAt),
  }),
};

const LIMIT_REACHED: Readonly<Record<Provider, (resetsAt: number, now: number) => Rejection>> = {
  anthropic: () => ({
    status: 429,
    body: {
      type: "error",
      error: { type: "rate_limit_error", message: "This request would exceed your account's rate limit. Please try again later." },
    },
  }),
  openai: (resetsAt, now) => ({
    status: 429,
    body: {
      error: {
        type: "usage_limit_reached",
        message: "The usage limit has been reached",
        plan_type: "plus",
        resets_at: resetsAt,
        resets_in_seconds: resetsAt - now,
      },
    },
  }),
};

const NO_CREDITS: Readonly<Record<Provider, Rejection>> = {
  anthropic: {
    status: 400,
    body: {
      type: "error",
      error: { type: "invalid_request_error", message: "Your credit balance is too low to access the Anthropic API." },
    },
  },
  openai: {
    status: 429,
    body: {
      error: {
        type: "insufficient_quota",
        code: "insufficient_quota",
        message: "You exceeded your current quota, please check your plan and billing details.",
      },
    },
  },
};
