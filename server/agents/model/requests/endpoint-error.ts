import { APICallError, StreamProviderError } from "ai";
import type { EndpointError } from "./endpoint-limit.ts";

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
