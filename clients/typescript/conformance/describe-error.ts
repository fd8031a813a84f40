import { GatewayError } from "../src/index.ts";

/** Describes an error as the SDK's user sees it. */
export function describeError(error: Error | null): object | null {
  if (error === null) return null;
  const { name, message, cause } = error;
  const description = { class: name, message, cause: cause instanceof Error ? describeError(cause) : null };
  if (!(error instanceof GatewayError)) return description;
  const { code, messageType, retryable, retryAfterMs, details } = error;
  return { ...description, code, messageType, retryable, retryAfterMs, details };
}
