import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import type { AcpErrorData } from "../../../generated/gateway/types.ts";
import { type CallId, errorFrame } from "../../../generated/runtime/rpc.ts";
import type { GatewayError } from "../../core/request/gateway-error.ts";

/** Serializes an error response. */
export function rejectionFrame(id: CallId, { code, message, data }: GatewayError): string {
  const errorData: AcpErrorData = { code, ...data };
  return errorFrame(id, JSON.stringify({ code: ERROR_CODES[code].rpcCode, message, data: errorData }));
}
