import { APICallError, StreamProviderError } from "ai";
import { BrokenCircuitError } from "cockatiel";
import { safeMessage } from "../../../core/security/error-message.ts";
import { HostNotPermittedError } from "../../../core/security/restricted-fetch.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { blamesCredits } from "../../runtime/blames-credits.ts";
import { blamesKey } from "../../runtime/blames-key.ts";
import { reasonIn, relayedReason } from "../../runtime/provider-reason.ts";
import { hasImages } from "../model-messages.ts";
import type { ModelFailure, ModelRequest } from "../model-request.ts";
import { RedirectError, RejectionError, SilenceError } from "../requests/endpoint-fetch.ts";
import { blamesContent, endpointError, FILTERED, mayBlameContent, TOO_LONG } from "./endpoint-error.ts";
import { type EndpointLimit, endpointLimit } from "./endpoint-limit.ts";

const PAYMENT_REQUIRED = 402;
const SERVER_ERROR = 500;
const REDACTED = "[redacted]";
/** Statuses of a request that is invalid or too large. */
const INVALID: ReadonlySet<number> = new Set([400, 413, 415, 422]);
const LIMIT_FAILURES: Readonly<Record<EndpointLimit["reason"], readonly [ModelFailure["code"], string]>> = {
  overloaded: ["AGENT_UNAVAILABLE", "The model's endpoint is overloaded or unavailable."],
  rate_limited: ["AGENT_FAILED", "The model's endpoint has reached its rate limit."],
  exhausted: ["AGENT_FAILED", "The request exceeds the quota of the model's endpoint. Check the plan and billing with the provider."],
};

/**
 * Converts the error of a request to a failure that people may read. It contains the endpoint's own words only if they cannot
 * quote the key.
 */
export function modelFailure(cause: unknown, request: Pick<ModelRequest, "endpoint" | "messages">): ModelFailure {
  const response = endpointError(cause);
  const lacksCredits = response !== null && (response.status === PAYMENT_REQUIRED || blamesCredits(response.body));
  return { ...explainFailure(cause, request), ...(lacksCredits && { pause: { reason: "credits" } }) };
}

function explainFailure(cause: unknown, { endpoint, messages }: Pick<ModelRequest, "endpoint" | "messages">): ModelFailure {
  if (cause instanceof SilenceError) {
    return failure("UPSTREAM_TIMEOUT", `The model's endpoint was silent for ${Math.round(cause.silenceMs / 1000)} s.`);
  }
  if (cause instanceof RedirectError) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint redirects to another address. Set `url` to the address that answers.");
  }
  if (cause instanceof HostNotPermittedError) {
    return failure("AGENT_UNAVAILABLE", `${cause.message} The operator can permit the network with INTEGRATION_NETWORKS.`);
  }
  if (cause instanceof BrokenCircuitError) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint has failed several times in a row. Try again in a few seconds.");
  }
  const detail = [endpoint.key, ...(endpoint.secrets ?? [])].reduce(withoutKey, endpointMessage(cause));
  const rejection = (isRejected: boolean) => quoting("The model's endpoint rejects the request", detail, isRejected);
  if (cause instanceof RejectionError) return rejection(true);
  // Other bodies are pages of proxies, which do not help the user.
  const hasReason = !APICallError.isInstance(cause) || reasonIn(parsedJson(cause.responseBody ?? "")) !== undefined;
  const explained = (code: ModelFailure["code"], summary: string): ModelFailure => ({
    ...failure(code, hasReason ? `${summary} Reason: ${detail}` : summary),
    summary,
  });
  const response = endpointError(cause);
  const limit = response && endpointLimit(response, Date.now());
  if (limit !== null) {
    return { ...explained(...LIMIT_FAILURES[limit.reason]), limit: hasReason ? { ...limit, message: safeMessage(detail) } : limit };
  }
  if (!APICallError.isInstance(cause)) return quoting("The model's endpoint broke off its answer", detail, blamesContent(detail));
  const { statusCode: status } = cause;
  if (status === undefined) {
    return failure("AGENT_UNAVAILABLE", "The model's endpoint cannot be reached. Check its `url`, and whether its server is running.");
  }
  if (status === 403 && FILTERED.test(detail)) return rejection(true);
  if (status === 401 || status === 403 || (status === 400 && blamesKey(detail))) {
    const remedy = endpoint.key === null ? "It requires a key: set `apiKey`." : "Check the key that `apiKey` names.";
    return { ...failure("AGENT_UNAVAILABLE", `The model's endpoint does not accept the key. ${remedy}`), pause: { reason: "signIn" } };
  }
  if (status >= SERVER_ERROR) {
    const isRejected = status === SERVER_ERROR && mayBlameContent(hasReason ? detail : undefined, hasImages(messages));
    return { ...explained("AGENT_UNAVAILABLE", `The model's endpoint has failed with HTTP status ${status}.`), isRejected };
  }
  if (status >= 400) return rejection(INVALID.has(status) || blamesContent(detail));
  return failure("AGENT_FAILED", "The model's endpoint broke off its answer.");
}

function failure(code: ModelFailure["code"], message: string): ModelFailure {
  return { code, message: safeMessage(message), isTooLong: false, isRejected: false };
}

function quoting(lead: string, detail: string, isRejected: boolean): ModelFailure {
  const isTooLong = TOO_LONG.test(detail);
  const summary = `${lead}. Check \`model\`, \`api\` and \`url\`. A turn shows the endpoint's reason.`;
  return { ...failure("AGENT_FAILED", `${lead}: ${detail}`), summary, isTooLong, isRejected: isRejected && !isTooLong };
}

/** Returns the endpoint's own error message. */
function endpointMessage(error: unknown): string {
  if (APICallError.isInstance(error)) return reasonIn(parsedJson(error.responseBody ?? "")) ?? error.message;
  if (StreamProviderError.isInstance(error)) return relayedReason(error.data) ?? error.message;
  return reasonIn(error) ?? String(error);
}

function withoutKey(text: string, key: string | null): string {
  return key === null || key === "" ? text : text.replaceAll(key, REDACTED);
}
