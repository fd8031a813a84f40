import { APICallError, StreamProviderError } from "ai";
import type { EndpointError } from "./endpoint-limit.ts";

/** Wordings by which endpoints reject a conversation that exceeds the model's context. */
export const TOO_LONG =
  /context[ _](?:length|window|size)|prompt is too long|too many (?:input )?tokens|maximum context|exceeds? the (?:available )?context|input token count.* exceeds/i;
/** Wordings of content filters. */
export const FILTERED = /flagged|moderation|content[ _](?:filter|policy|management)/i;
/** Wordings by which endpoints reject images, PDFs, or messages that do not fit the model's chat template. */
const UNSUPPORTED = /\bimage|\bpdf|\bvision\b|multi-?modal|roles must alternate/i;
/** Wordings that blame the server, and nothing in the request. */
const GENERIC = /internal (?:server )?error|server had an error|overloaded|unavailable/i;

/** Returns what the endpoint has sent for a failed request; null if the error is not the endpoint's. */
export function endpointError(error: unknown): EndpointError | null {
  if (APICallError.isInstance(error)) {
    return { status: error.statusCode, headers: error.responseHeaders ?? {}, body: error.responseBody ?? "" };
  }
  if (StreamProviderError.isInstance(error)) {
    const { statusCode: status, type, code, message, data } = error;
    return { status, headers: {}, body: JSON.stringify({ type, code, message, data }) };
  }
  return typeof error === "string" ? { status: undefined, headers: {}, body: error } : null;
}

/** Whether an endpoint's error message blames the content of the request. */
export function blamesContent(reason: string): boolean {
  return [TOO_LONG, FILTERED, UNSUPPORTED].some((wording) => wording.test(reason));
}

/**
 * Whether the content of a request may have caused status 500. Local servers such as llama.cpp, Ollama and vLLM use this status for input
 * that they cannot process, and do not always give a reason.
 */
export function mayBlameContent(reason: string | undefined, hasImages: boolean): boolean {
  return hasImages || (reason !== undefined && !GENERIC.test(reason));
}
