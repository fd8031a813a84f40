import type { ErrorCode } from "../../../generated/gateway/types.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { SessionRef } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { unlessDeleted } from "../errors.ts";

const REPLAY_FAILURE = {
  code: "INTERNAL",
  message: "Reading the session log failed; no more events of the session follow. See the log of the gateway for the cause.",
} as const;

/** Returns the error for a client whose replay has failed. Logs the cause, unless the session was deleted meanwhile. */
export async function replayFailure(error: unknown, session: SessionRef, logger: Logger): Promise<{ code: ErrorCode; message: string }> {
  const cause = await unlessDeleted(error, session);
  if (cause !== error && cause instanceof GatewayError) return { code: cause.code, message: cause.message };
  logger.error({ error }, "replay failed");
  return REPLAY_FAILURE;
}
