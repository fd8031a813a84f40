import type { ProblemDetails } from "../generated/types.ts";
import { UnexpectedAnswerError } from "./errors.ts";

export const PROBLEM_TYPE = "application/problem+json";
export const TOO_MANY = 429;
/** From this status on, a proxy reports that it cannot reach the server behind it. */
export const BAD_GATEWAY = 502;

/** Whether a value is an error of the gateway. */
export function isProblem(value: unknown): value is ProblemDetails {
  const { code, detail } = (value ?? {}) as Partial<ProblemDetails>;
  return typeof code === "string" && typeof detail === "string";
}

/** Whether a proxy that responds with this status may pass on a later request. */
export function isTemporaryStatus(status: number): boolean {
  return status === TOO_MANY || status >= BAD_GATEWAY;
}

/** Returns the error for a response that is not from the gateway. @param url URL of the request, to resolve a redirect */
export function foreignResponse({ status, ok, type, headers }: Response, url?: string): UnexpectedAnswerError {
  const location = headers.get("location");
  const advice = isTemporaryStatus(status) ? "" : " Check the URL of the gateway.";
  let what = `HTTP ${status} ${ok ? "is not an answer of this endpoint" : "without an error of the gateway"}`;
  if (type === "opaqueredirect") what = "a redirect";
  else if (status >= 300 && status < 400 && location !== null && URL.canParse(location, url)) {
    const { origin, pathname } = new URL(location, url);
    what = `a redirect to ${origin}${pathname}`;
  }
  return new UnexpectedAnswerError(status, `Unexpected response: ${what}.${advice}`, retryAfterOf(headers));
}

/** Returns the delay in `Retry-After`, which has seconds or a date, in ms. */
export function retryAfterOf(headers: Headers): number | undefined {
  const value = headers.get("retry-after") ?? "";
  const ms = /^\d+$/.test(value) ? Number(value) * 1000 : Date.parse(value) - Date.now();
  return Number.isNaN(ms) ? undefined : Math.max(0, ms);
}

/** Releases the connection of a response whose body is not needed. */
export async function discard(response: Response): Promise<void> {
  // Not every `fetch` returns a web stream.
  if (!response.bodyUsed) await response.body?.cancel?.().catch(() => undefined);
}
