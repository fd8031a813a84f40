import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import type { ErrorCode } from "../../../generated/gateway/types.ts";
import { isDelayed, LeftClusterError, StorageError, toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../observability/logger.ts";
import { GatewayError } from "./gateway-error.ts";

/** Suggested delay before a request is retried that failed because of the storage, in ms. */
const FULL_RETRY_MS = 5000;

/**
 * Converts an error to the one that the client receives. A `GatewayError` is returned unchanged. Any other error is logged, and a
 * failure becomes `INTERNAL` without details.
 */
export function toGatewayError(error: unknown, makeLog: () => Logger): GatewayError {
  if (error instanceof GatewayError) return error;
  const logger = makeLog();
  // Usual at a shutdown, for a request that waits for another gateway. Its client is disconnected already.
  if (error instanceof LeftClusterError) {
    logger.info("request ended with the gateway");
    return new GatewayError("OUTCOME_UNKNOWN", "The gateway has shut down. Check whether the request took effect before sending it again.");
  }
  if (error instanceof StorageError && error.failure === "full") {
    logger.error({ error }, "disk is full");
    return new GatewayError("INTERNAL", "The gateway's disk is full. Nothing was changed. Retry later.", { retryAfterMs: FULL_RETRY_MS });
  }
  if (error instanceof StorageError && error.failure === "away") {
    logger.error({ error }, "request failed");
    return new GatewayError("INTERNAL", "The gateway cannot reach its database. Retry later.", { retryAfterMs: FULL_RETRY_MS });
  }
  if (isDelayed(error)) {
    logger.error({ error }, "disk is full");
    return new GatewayError(
      "INTERNAL",
      "The gateway's disk is full. The request was accepted and takes effect when there is space; do not retry it.",
    );
  }
  logger.error({ error }, "request failed");
  if (error instanceof Error && toStorageError(error).failure === "full")
    return new GatewayError("INTERNAL", "The gateway's disk is full. Retry later.", { retryAfterMs: FULL_RETRY_MS });
  return new GatewayError("INTERNAL", "Internal error. See the log of the gateway for the cause.");
}

/** Returns the HTTP status of an error code. */
export function httpStatus(code: ErrorCode): number {
  return ERROR_CODES[code].status;
}
