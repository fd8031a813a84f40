import { ConcordanceError, ConnectionError, OutcomeUnknownError } from "#concordance-client";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { compacted, noEntry, unavailable } from "./config-errors.ts";

/**
 * Converts an error of the store's client to the error that clients of the gateway receive. The original message may contain
 * addresses and is dropped.
 *
 * @param error returned unchanged if the store's client did not throw it
 */
export function toGatewayError(error: unknown): unknown {
  if (error instanceof GatewayError) return error;
  if (error instanceof OutcomeUnknownError) {
    return new GatewayError("CONFIG_UNAVAILABLE", "The write may or may not have been applied. Read the entry to find out.", {
      outcomeUnknown: true,
    });
  }
  if (error instanceof ConnectionError) return unavailable();
  if (!(error instanceof ConcordanceError)) return error;
  const { code, data } = error;
  switch (code) {
    case "CAS_CONFLICT": {
      const { currentVersion = 0, operation } = data;
      const message = `The entry's version is ${currentVersion}. Nothing was changed.`;
      return new GatewayError("VERSION_CONFLICT", message, { currentVersion, ...(operation === undefined ? {} : { operation }) });
    }
    case "NOT_FOUND":
      return noEntry();
    case "COMPACTED":
      return compacted();
    case "TOO_LARGE":
      return new GatewayError("INVALID_MESSAGE", "The request exceeds the maximum size of the configuration store.");
    case "INVALID_JSON":
      return new GatewayError("INVALID_MESSAGE", "The value exceeds the maximum nesting depth of the configuration store.");
    case "INVALID_REQUEST":
      return new GatewayError("INVALID_MESSAGE", "The message does not match its schema.", { details: [...(data.details ?? [])] });
    default:
      return unavailable();
  }
}
