import type { ModelRetry } from "../../../../generated/gateway/types.ts";
import { retryTime } from "../../../core/util/http-headers.ts";

const TOO_MANY_REQUESTS = 429;
const SERVER_ERROR = 500;
/** Statuses of an overloaded endpoint. Anthropic uses 529. */
const OVERLOADED: ReadonlySet<number> = new Set([503, 529]);
/**
 * Marks of limits that no wait lifts in time: missing credit, a quota per day or of zero, and a request that alone exceeds a limit per
 * minute. The sentence "You exceeded your current quota" is none, because Gemini also uses it for limits per minute.
 */
export const EXHAUSTED =
  /insufficient[_ ](?:quota|balance|credits)|exceeded_current_quota|quota has been exhausted|spend_limit|"quotaId":\s*"[^"]*PerDay|\blimit: 0\b(?!\.\d)|request too large/i;
/** The delay in Gemini's `google.rpc.RetryInfo`, in seconds. */
const RETRY_INFO = /"retryDelay":\s*"(\d+(?:\.\d+)?)s"/;

/** An error response, or an error within an answer. */
export interface EndpointError {
  /** HTTP status, or its equivalent; undefined if the error has none. */
  readonly status: number | undefined;
  /** Headers by their names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Reason why an endpoint accepts no requests at present, whatever their content. */
export interface EndpointLimit {
  /** `exhausted` if waiting does not help. */
  readonly reason: ModelRetry["reason"] | "exhausted";
  /** Delay that the endpoint asks for, in ms; null if it names none. */
  readonly delayMs: number | null;
}

/** Returns the limit that an error reports; null for any other error. Pure. */
export function endpointLimit(error: EndpointError, now: number): EndpointLimit | null {
  const { status, body } = error;
  const delayMs = requestedDelay(error, now);
  if (status === TOO_MANY_REQUESTS || (status === undefined && /rate_limit|insufficient_quota/.test(body))) {
    return { reason: EXHAUSTED.test(body) ? "exhausted" : "rate_limited", delayMs };
  }
  if (status !== undefined && status < SERVER_ERROR) return null;
  const isOverloaded = OVERLOADED.has(status ?? SERVER_ERROR) || /overloaded/i.test(body) || (delayMs ?? 0) > 0;
  return isOverloaded ? { reason: "overloaded", delayMs } : null;
}

/** Returns the delay that an endpoint asks for, in ms; null if it names none. Pure. */
export function requestedDelay({ headers, body }: EndpointError, now: number): number | null {
  const ms = Number.parseFloat(headers["retry-after-ms"] ?? "");
  if (ms >= 0) return Math.ceil(ms);
  // A date refers to the endpoint's clock, which may differ from the gateway's.
  const sentAt = Date.parse(headers["date"] ?? "") || now;
  const time = retryTime(headers["retry-after"] ?? RETRY_INFO.exec(body)?.[1], sentAt);
  return time === null ? null : Math.max(0, time - sentAt);
}
