/** Result of a check. */
export interface Finding {
  /** Subject of the check, for example `port`. */
  readonly check: string;
  /** `failed` if the gateway does not start or work like this, `warning` if a part of it does not. */
  readonly status: "ok" | "warning" | "failed";
  readonly message: string;
  /** Advice for the operator. Absent if there is nothing to do. */
  readonly remedy?: string;
}
