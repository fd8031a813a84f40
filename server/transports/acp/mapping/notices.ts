import type {
  AgentNotice,
  AgentRetrying,
  AgentStarting,
  ContextRestored,
  ConversationStarted,
  FilesSkipped,
  FilesUnstored,
  McpServerFailed,
  SandboxLimitExceeded,
  TurnComplete,
} from "../../../../generated/gateway/types.ts";
import { UNSTORED_WARNING } from "../../../../packages/conversation/unstored-warnings.ts";

/** Events that people should know of, but for which the protocol has no update. */
export type NoticeEvent =
  | AgentNotice
  | AgentRetrying
  | AgentStarting
  | ContextRestored
  | FilesSkipped
  | FilesUnstored
  | McpServerFailed
  | SandboxLimitExceeded
  | TurnComplete;

/** Returns the text that explains an event to the user of an editor; null if there is nothing to explain. */
export function noticeText(event: NoticeEvent): string | null {
  switch (event.type) {
    case "agent.starting":
      return event.output === undefined
        ? `The agent is still starting (${Math.round(event.elapsedMs / 1000)} s).`
        : `The agent is starting: ${event.output}`;
    case "agent.retrying":
      return retryNotice(event);
    case "agent.notice":
      return event.description === undefined ? event.title : `${event.title}\n${event.description}`;
    case "context.restored":
      return contextNotice(event);
    case "mcp_server.failed":
      return `The MCP server ${event.name} is not available. ${event.reason}`;
    case "sandbox.limit_exceeded":
      return event.message;
    case "turn_complete":
      return event.emptyReason ?? null;
    case "files_skipped":
      return `Changed files without a stored version: ${event.count} (${event.reason}).`;
    case "files_unstored":
      return UNSTORED_WARNING;
  }
}

/** Returns the Markdown that separates two conversations. */
export function dividerText({ agentType, previousAgentType, summary }: ConversationStarted): string {
  const title = previousAgentType === undefined ? "New conversation" : `New conversation with ${agentType}`;
  const known = summary === undefined ? "The agent does not know the messages above." : `The agent knows only this summary:\n\n${summary}`;
  return `\n\n---\n\n**${title}.** ${known}\n\n`;
}

function retryNotice({ reason, retryAt, ts, message }: AgentRetrying): string {
  const cause = reason === "overloaded" ? "The model is overloaded." : "The model's rate limit is reached.";
  return `${cause} Retrying in ${Math.max(1, Math.round((retryAt - ts) / 1000))} s.${message === undefined ? "" : ` Reason: ${message}`}`;
}

function contextNotice({ how, messages, leftOut = 0, reason, isIntended }: ContextRestored): string | null {
  if (how === "loaded") return null;
  if (isIntended) return "The agent starts without the earlier conversation.";
  if (how === "lost") {
    return `The agent was restarted and does not know the earlier conversation${reason === undefined ? "." : `: ${reason}`}`;
  }
  const older = leftOut === 0 ? "" : ` Older messages that it does not know: ${leftOut}.`;
  return `The agent was restarted. Messages of the earlier conversation that it knows: ${messages}.${older}`;
}
