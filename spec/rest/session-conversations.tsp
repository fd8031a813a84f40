using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for starting a new conversation in a session. */
model NewConversation {
  /** Summary that the agent receives in place of the earlier turns. By default it receives nothing of them. */
  summary?: ConversationSummary;

  /**
   * Agent type of the session from now on. By default it keeps its agent, mode and options. Another agent starts with the settings of a new
   * session. Choosing one needs `session:create`, and in a tenant that restricts approvals the right to approve.
   *
   * The home folder stays, without the former agent's conversations and sign-in. A personal session stays personal. A session never uses
   * personal keys if others have directed it, or if its first agent takes none.
   */
  agentType?: AgentType;

  /** Mode, model and other options of another agent, as in `NewSession`. Fails with `INVALID_MESSAGE` if the agent stays. */
  @Protocol.maxJsonBytes(32768)
  settings?: SettingValues;
}

/** A conversation that was started. */
model ConversationReference {
  /** `seq` of its `conversation.started`. */
  seq: Seq;

  /** Agent type of the conversation. */
  agentType: AgentType;
}

/** Proposed summary of a conversation. */
model SummaryDraft {
  /** The summary. Absent if there is nothing to summarize. */
  summary?: ConversationSummary;

  /** Origin of the summary: `agent` if the agent has written it, `plain` if it consists of excerpts of the latest messages. */
  source: "agent" | "plain";

  /** Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. */
  problem?: DraftProblem;
}

@route("/api/v1/sessions/{sessionId}/conversations")
@tag("Sessions")
interface SessionConversations {
  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns, which remain in the history. Workspace,
   * branch, terminals and pull request stay. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Another agent fails with
   * `INVALID_MESSAGE` if it cannot use an MCP server of the session, and with `CONFLICT` if the session would lose its sandbox, if running
   * terminals have other rules than its sandbox, or if it cannot work in the folder of a session that works in place. An agent without a
   * price fails with `INVALID_MESSAGE` while the session has an open landing with `maxCost`.
   */
  @summary("Starts a new conversation")
  @post
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.AGENT_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  start(@path sessionId: SessionId, ...IdempotentRequest, @body body: NewConversation): Accepted<ConversationReference> | Problem;

  /**
   * Drafts a summary of the current conversation, for the start of the next one. The session's agent writes it outside of the conversation
   * and without tools. Its usage is charged to the caller. If it fails, the response has a plain summary and a `problem`.
   *
   * The agent reads the latest 96 KiB of the conversation. A plain summary has excerpts of the last ten messages.
   */
  @summary("Drafts a summary of the conversation")
  @post
  @route("/summary")
  @permission(Permission.sessionWrite, Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED, ErrorCode.CONFLICT)
  summarize(@path sessionId: SessionId, ...SlowRequest): {
    @body body: SummaryDraft;
  } | InProgress | Problem;
}

/** New conversations in a session. */
@requirements("gateway")
enum ConversationRules {
  /**
   * After `start_conversation` everyone in the session receives `conversation.started`, and later turns run with the agent that it names.
   * `get_history` still returns the earlier messages.
   */
  `WS-CONVERSATION-1`,
}

/** New conversations over REST. */
@requirements("rest")
enum RestConversationRules {
  /** A new conversation with `agentType` changes the agent of its session. An unknown agent fails with `AGENT_NOT_FOUND`. */
  `REST-CONVERSATION-1`,
}
