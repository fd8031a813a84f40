import { LIMITS } from "../../../generated/gateway/limits.ts";
import { withTimeout } from "../../../packages/async/timeout.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";

export function unavailable(): GatewayError {
  return new GatewayError("CONFIG_UNAVAILABLE", "The configuration store is unavailable. Retry later.");
}

export function compacted(): GatewayError {
  return new GatewayError(
    "COMPACTED",
    "The changes since this revision were compacted. Read the entries again and subscribe from the revision returned.",
  );
}

export function noEntry(): GatewayError {
  return new GatewayError("NOT_FOUND", "The entry does not exist.");
}

/** @throws GatewayError CONFIG_UNAVAILABLE when it takes longer than `limit`, in ms */
export function inTime<Result>(work: Promise<Result>, limit: number = LIMITS.configTimeout): Promise<Result> {
  return withTimeout(work, limit, unavailable);
}
