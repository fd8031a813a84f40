/** Names of each status in the errors of Anthropic and OpenAI, and in those of Google. */
const NAMES = {
  400: ["invalid_request_error", "INVALID_ARGUMENT"],
  401: ["authentication_error", "UNAUTHENTICATED"],
  404: ["not_found_error", "NOT_FOUND"],
  413: ["request_too_large", "INVALID_ARGUMENT"],
  429: ["rate_limit_error", "RESOURCE_EXHAUSTED"],
  502: ["api_error", "UNAVAILABLE"],
} as const;

/** An answer of the key proxy itself. Agents retry the statuses 429 and 502, and no others. */
export class KeyProxyError extends Error {
  override readonly name = "KeyProxyError";
  readonly status: keyof typeof NAMES;

  constructor(status: keyof typeof NAMES, message: string) {
    super(message);
    this.status = status;
  }

  get isRetryable(): boolean {
    return this.status === 429 || this.status === 502;
  }

  /** JSON with the fields that the clients of all providers read. */
  get body(): string {
    const [type, status] = NAMES[this.status];
    return JSON.stringify({ type: "error", error: { type, message: this.message, code: this.status, status } });
  }
}
