import { ConnectionLostError, UnexpectedAnswerError } from "../shared/errors.ts";
import { discard, foreignResponse, isProblem, PROBLEM_TYPE, retryAfterOf } from "../shared/foreign-response.ts";
import type { Answer, Route } from "./rest-caller.ts";
import { RestError } from "./rest-errors.ts";
import { PROGRESS_TYPE } from "./waiting.ts";

/** A response to one attempt. The body of one with `isProgress` is a `RequestProgress`. */
export type AttemptAnswer<Body> = Answer<Body> & { readonly isProgress?: true };

/**
 * Reads the result of a request. Accepts only the statuses of its endpoint: any other success is from another server or endpoint.
 *
 * @throws RestError, UnexpectedAnswerError, ConnectionLostError
 */
export async function readAnswer(
  response: Response,
  { body: kind, statuses = [200] }: Route,
  parseJson: (text: string) => unknown,
): Promise<AttemptAnswer<unknown>> {
  const { status, headers } = response;
  const isProgress = headers.get("content-type")?.startsWith(PROGRESS_TYPE) === true;
  if (!(isProgress || statuses.includes(status)) || (kind === "bytes" && isForeignPage(response))) throw await readError(response);
  return {
    body: kind === "json" || isProgress ? await readJsonObject(response, parseJson) : kind === "bytes" ? response : null,
    status,
    etag: headers.get("etag"),
    requestId: headers.get("x-request-id"),
    isReplayed: headers.get("idempotency-replayed") === "true",
    ...(isProgress && { isProgress }),
  };
}

/** Reads the error from a response. */
export async function readError(response: Response): Promise<Error> {
  const { headers } = response;
  const problem = headers.get("content-type")?.startsWith(PROBLEM_TYPE) === true ? await readJson(response) : null;
  if (isProblem(problem)) {
    const retryAfterMs = problem.retryAfterMs ?? retryAfterOf(headers);
    return new RestError(retryAfterMs === undefined ? problem : { ...problem, retryAfterMs });
  }
  await discard(response);
  return foreignResponse(response);
}

/** Whether a response is a web page of another server, such as the sign-in page of a proxy, and not a file of the gateway. */
function isForeignPage({ headers }: Response): boolean {
  return headers.get("content-type")?.startsWith("text/html") === true && !headers.has("x-request-id");
}

async function readJsonObject(response: Response, parseJson: (text: string) => unknown): Promise<object> {
  const value = await readJson(response, parseJson);
  const { status, headers } = response;
  const unexpected = (what: string) => new UnexpectedAnswerError(status, `Unexpected response: HTTP ${status} with ${what}.`);
  if (typeof value !== "object" || value === null) throw unexpected("a body that is not an object");
  // The gateway's own results have an `error` only beside an `id`.
  if ("error" in value && !("id" in value) && !headers.has("x-request-id")) throw unexpected("an error of another server");
  return value;
}

async function readJson(response: Response, parseJson: (text: string) => unknown = JSON.parse): Promise<unknown> {
  let text: string;
  try {
    text = await response.text();
  } catch (error) {
    throw new ConnectionLostError("The connection was lost while the response was read.", { cause: error });
  }
  try {
    return parseJson(text);
  } catch {
    throw new UnexpectedAnswerError(response.status, `Unexpected response: HTTP ${response.status} with a body that is not JSON.`);
  }
}
