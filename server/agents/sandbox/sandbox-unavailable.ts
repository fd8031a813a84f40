import { AgentError } from "../runtime/agent-runtime.ts";

/** A program needs a sandbox, and the machine cannot start one. The message has the cause and the remedy. */
export class SandboxUnavailableError extends AgentError {
  constructor(message: string) {
    super({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  }
}
