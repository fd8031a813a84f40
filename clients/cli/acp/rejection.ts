import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AcpErrorData, ErrorCode } from "../../../generated/gateway/types.ts";
import { asFields, asInteger, asString, type Outcome, type RpcError } from "./rpc-message.ts";

/** Delay before a retry if the gateway specifies none, in ms. */
const RETRY_MS = 1_000;

/** Returns an error of the bridge itself, in the same form as those of the gateway. */
export function rejection(code: ErrorCode, message: string, facts: Omit<AcpErrorData, "code"> = {}): { readonly error: RpcError } {
  const data: AcpErrorData = { code, ...facts };
  return { error: { code: ERROR_CODES[code].rpcCode, message, data } };
}

/** Returns the name of an outcome's error code; undefined if it succeeded or has none. */
export function errorCodeName(outcome: Outcome): string | undefined {
  return "error" in outcome ? asString(asFields(asFields(outcome.error)["data"])["code"]) : undefined;
}

/** Returns the delay before retrying a rejected call, in ms; null if it succeeded or must not be retried. */
export function retryDelayOf(outcome: Outcome): number | null {
  if (!("error" in outcome) || errorCodeName(outcome) !== "RATE_LIMITED") return null;
  return asInteger(asFields(outcome.error.data)["retryAfterMs"]) ?? RETRY_MS;
}

/** Returns the error for a call whose response was lost. */
export function outcomeUnknown(method: string): { readonly error: RpcError } {
  const code = method.startsWith("config/") ? "CONFIG_UNAVAILABLE" : "INTERNAL";
  const message = "The connection to the gateway was lost before the call was answered. Whether it took effect is unknown.";
  return rejection(code, message, { outcomeUnknown: true });
}

/** Returns the error for a call that exceeds the gateway's size limit. */
export function tooLarge(): { readonly error: RpcError } {
  return rejection("MESSAGE_TOO_LARGE", `Message exceeds the maximum size of ${LIMITS.acpFrameBytes} bytes.`);
}

/** Marks a version conflict as uncertain: an earlier attempt of the same write may have caused it. */
export function withUnknownOutcome({ error }: { readonly error: RpcError }): { readonly error: RpcError } {
  return { error: { ...error, data: { ...asFields(error.data), outcomeUnknown: true } } };
}
