import type { KnownAgent } from "../known-agents.ts";
import { AgentError } from "../runtime/agent-runtime.ts";

/** Returns the name of the slash command with which a prompt starts; undefined if there is none. Pure. */
export function slashCommandOf(text: string): string | undefined {
  return /^\s*\/([^\s/]+)(?:\s|$)/.exec(text)?.[1];
}

/**
 * Rejects a command that clears the agent's conversation. Its next process would reopen the cleared one, and lose all later turns.
 *
 * @throws AgentError AGENT_FAILED
 */
export function rejectClearCommand(text: string, known: KnownAgent | undefined): void {
  const command = slashCommandOf(text);
  if (command === undefined || !known?.clearCommands?.includes(command)) return;
  throw new AgentError({
    code: "AGENT_FAILED",
    message: `This agent does not support the command "${command}" in a session. Start a new session, or rewind this one.`,
  });
}
