import { APICallError, RetryError, StreamProviderError } from "ai";
import { BrokenCircuitError } from "cockatiel";
import { safeMessage } from "../../core/security/error-message.ts";
import { isRecord } from "../../core/util/is-record.ts";
import { parsedJson } from "../../core/util/parsed-json.ts";
import { RedirectError, SilenceError } from "./endpoint-fetch.ts";
import type { ModelEndpoint, ModelFailure } from "./model-request.ts";

const SERVER_ERROR = 500;
const REDACTED = "[redacted]";
/** Wordings by which endpoints reject a conversation that exceeds the model's context. */
const TOO_LONG =
  /context[ _](?:length|window|size)|prompt is too long|too many (?:input )?tokens|maximum context|exceeds? the (?:available )?context/i;

/**
 * Converts the error of a request to a failure that people may read. It contains the endpoint's own words only if they cannot
 * quote the key. Pure.
 */
export function modelFailure(error: unknown, endpoint: ModelEndpoint): ModelFailure {
  const cause = RetryError.isInstance(error) ? error.lastError : error;
  if (cause instanceof SilenceError) {
    return failure("UPSTREAM_TIMEOUT", `The model's endpoint was silent for ${Math.round(cause.silenceMs / 1000)} s.`);
  }
  if (cause instanceof RedirectError) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint redirects to another address. Set `url` to the address that answers.");
  }
  if (cause instanceof BrokenCircuitError) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint has failed several times in a row. Try again in a few seconds.");
  }
  const said = withoutKey(textOf(cause), endpoint.key);
  if (!APICallError.isInstance(cause)) {
    return failure("AGENT_FAILED", `The model's endpoint broke off its answer: ${said}`, TOO_LONG.test(said));
  }
  const { statusCode: status } = cause;
  if (status === undefined) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint cannot be reached. Check its `url`, and whether its server is running.");
  }
  if (status === 401 || status === 403) {
    const remedy = endpoint.key === null ? "It requires a key: set `apiKey`." : "Check the key that `apiKey` names.";
    return failure("AGENT_UNAVAILABLE", `The model's endpoint does not accept the key. ${remedy}`);
  }
  if (status === 429) return failure("AGENT_FAILED", "The model's endpoint has reached its rate limit or quota. Try again later.");
  if (status >= SERVER_ERROR) return failure("AGENT_UNAVAILABLE", `The model's endpoint has failed with HTTP status ${status}.`);
  if (status >= 400) return failure("AGENT_FAILED", `The model's endpoint rejects the request: ${said}`, TOO_LONG.test(said));
  return failure("AGENT_FAILED", "The model's endpoint broke off its answer.");
}

function failure(code: ModelFailure["code"], message: string, isTooLong = false): ModelFailure {
  return { code, message: safeMessage(message), isTooLong };
}

/** Returns the endpoint's own error message. */
function textOf(error: unknown): string {
  if (APICallError.isInstance(error)) return messageIn(parsedJson(error.responseBody ?? "")) ?? error.message;
  if (StreamProviderError.isInstance(error)) return error.message;
  return messageIn(error) ?? String(error);
}

function messageIn(value: unknown): string | undefined {
  if (typeof value === "string") return value;
  if (value instanceof Error) return value.message;
  if (!isRecord(value)) return undefined;
  return messageIn(value["error"] ?? value["message"] ?? value["detail"]);
}

function withoutKey(text: string, key: string | null): string {
  return key === null || key === "" ? text : text.replaceAll(key, REDACTED);
}
