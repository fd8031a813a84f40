import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import { safeMessage } from "../../core/security/error-message.ts";

/** Converts an error caused by an agent to a failure that clients may see. */
export function agentFailure(error: unknown, code: "AGENT_UNAVAILABLE" | "AGENT_FAILED"): TurnFailure {
  if (error instanceof AgentError) return error.isSafe ? error.failure : { ...error.failure, message: safeMessage(error.failure.message) };
  return { code, message: safeMessage(error instanceof Error ? error.message : String(error)) };
}
