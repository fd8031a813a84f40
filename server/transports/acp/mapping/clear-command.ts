import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { NewConversation } from "../../../../generated/gateway/types.ts";
import { summaryAfterClear } from "../../../../packages/conversation/clear-command.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";

/** Returns the conversation that a prompt asks for with `/clear`; null for other prompts. @throws GatewayError INVALID_MESSAGE */
export function readClear(text: string): NewConversation | null {
  const summary = summaryAfterClear(text);
  if (summary === undefined) return null;
  const { maxLength } = SCALARS.ConversationSummary;
  if ([...summary].length > maxLength) throw invalidField("/prompt", `must not have a summary of more than ${maxLength} characters`);
  return summary === "" ? {} : { summary };
}
