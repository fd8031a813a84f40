import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ErrorCode } from "../../../generated/gateway/types.ts";
import { RoomError, type RoomErrorCode } from "../../../packages/rooms/src/core/room-error.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";

/**
 * Runs a request, and converts errors of the core of rooms to those of the gateway.
 *
 * @param roomId room that errors on `/ws` name
 */
export async function withGatewayErrors<Result>(run: () => Promise<Result>, roomId?: string): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof RoomError)) throw error;
    throw new GatewayError(
      gatewayErrorCode(error.code),
      truncate(error.message, LIMITS.errorMessageLength),
      omitUndefined({ roomId, retryAfterMs: error.retryAfterMs }),
    );
  }
}

function gatewayErrorCode(code: RoomErrorCode): ErrorCode {
  if (code === "PERMISSION_DENIED") return "FORBIDDEN";
  return code === "INVALID_REQUEST" ? "INVALID_MESSAGE" : code;
}
