import type { ProblemDetails } from "../generated/types.ts";
import { ConnectionLostError } from "../shared/errors.ts";
import type { Answer, Route } from "./rest-caller.ts";
import { RestError, UnexpectedAnswerError } from "./rest-errors.ts";

const PROBLEM_TYPE = "application/problem+json";

/**
 * Reads the result of a request. Accepts only the statuses of its endpoint: any other success is from another server or endpoint.
 *
 * @throws RestError, UnexpectedAnswerError, ConnectionLostError
 */
export async function readAnswer(response: Response, { body: kind, statuses = [200] }: Route): Promise<Answer<unknown>> {
  const { status, headers } = response;
  if (!statuses.includes(status) || (kind === "bytes" && isForeignPage(response))) throw await readError(response);
  return {
    body: kind === "json" ? await objectOf(response) : kind === "bytes" ? response : null,
    status,
    etag: headers.get("etag"),
    requestId: headers.get("x-request-id"),
    isReplayed: headers.get("idempotency-replayed") === "true",
  };
}

/** Reads the error from a response. */
export async function readError(response: Response): Promise<Error> {
  const { status, headers } = response;
  const problem = headers.get("content-type")?.startsWith(PROBLEM_TYPE) === true ? await jsonOf(response) : null;
  if (isProblem(problem)) {
    const seconds = Number(headers.get("retry-after") ?? Number.NaN);
    const retryAfterMs = problem.retryAfterMs ?? (Number.isFinite(seconds) ? seconds * 1000 : undefined);
    return new RestError(retryAfterMs === undefined ? problem : { ...problem, retryAfterMs });
  }
  // An unread body would keep its connection busy.
  if (!response.bodyUsed) await response.body?.cancel().catch(() => undefined);
  const reason = response.ok ? "is not an answer of this endpoint. Check the URL of the gateway" : "without an error of the gateway";
  return new UnexpectedAnswerError(status, `Unexpected response: HTTP ${status} ${reason}.`);
}

/** Whether a response is a web page of another server, such as the sign-in page of a proxy, and not a file of the gateway. */
function isForeignPage({ headers }: Response): boolean {
  return headers.get("content-type")?.startsWith("text/html") === true && !headers.has("x-request-id");
}

async function objectOf(response: Response): Promise<object> {
  const value = await jsonOf(response);
  if (typeof value === "object" && value !== null) return value;
  throw new UnexpectedAnswerError(response.status, `Unexpected response: HTTP ${response.status} with a body that is not an object.`);
}

async function jsonOf(response: Response): Promise<unknown> {
  let text: string;
  try {
    text = await response.text();
  } catch (error) {
    throw new ConnectionLostError("The connection was lost while the response was read.", { cause: error });
  }
  try {
    return JSON.parse(text);
  } catch {
    throw new UnexpectedAnswerError(response.status, `Unexpected response: HTTP ${response.status} with a body that is not JSON.`);
  }
}

function isProblem(value: unknown): value is ProblemDetails {
  const { code, detail } = (value ?? {}) as Partial<ProblemDetails>;
  return typeof code === "string" && typeof detail === "string";
}
