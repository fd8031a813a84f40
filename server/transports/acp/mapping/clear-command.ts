import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { AgentCommand, NewConversation } from "../../../../generated/gateway/types.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";

const CLEAR: AgentCommand = { name: "clear", description: "Start a new conversation on the same files", hint: "summary (optional)" };

/** Adds the gateway's `/clear` to the commands of an agent, in place of its own. */
export function withClear(commands: readonly AgentCommand[]): AgentCommand[] {
  return [...commands.filter(({ name }) => name !== CLEAR.name), CLEAR];
}

/** Returns the conversation that a prompt asks for with `/clear`; null for other prompts. @throws GatewayError INVALID_MESSAGE */
export function readClear(text: string): NewConversation | null {
  const [command] = /^\s*\/clear(?:\s|$)/.exec(text) ?? [];
  if (command === undefined) return null;
  const summary = text.slice(command.length).trim();
  const { maxLength } = SCALARS.ConversationSummary;
  if ([...summary].length > maxLength) throw invalidField("/prompt", `must not have a summary of more than ${maxLength} characters`);
  return summary === "" ? {} : { summary };
}
