using Protocol;

namespace Diminuendo;

// Extensions of the Agent Client Protocol, carried in the `_meta` of its messages. Other fields of `_meta` are ignored.

/** Additional parameters of `session/new`, sent as its `_meta`. */
@published
model AcpNewSessionMeta {
  /** Agent type to run. By default the one that has `isDefault` in the agent catalogue. */
  agentType?: AgentType;

  /** Name of the session. If omitted, the session is renamed after the first line of its first prompt. */
  name?: SessionName = "New session";

  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;

  /** Project that the session belongs to. */
  projectId?: ProjectId;

  /** Custom data of the client. The gateway only stores it. */
  @maxJsonBytes(16384)
  metadata?: Record<unknown>;

  /**
   * Identity of the folder `cwd`, as `MACHINE:DEVICE:INODE`: the boot ID on Linux and the host name elsewhere, and the decimal `st_dev`
   * and `st_ino`. An agent program works in that folder, in place, only if the gateway finds the same identity and permits the folder.
   *
   * If the gateway no longer permits the folder, the conversation stays, but its turns fail. Attachments, skills and checkpoints are stored
   * outside of the folder, and checkpoints omit what the global ignore file of the gateway's user names. In a large project, only the files
   * that are read within a second have a version from before the first turn.
   */
  @maxLength(400)
  folderId?: string;
}

/**
 * Cursor for `session/resume`, sent as its `_meta`. The events after it are replayed before the response. If the cursor does not
 * belong to the session's current log, all events are replayed and the response contains `resume: "reset"`.
 */
@published
model AcpResumeMeta {
  /** Sequence number of the last event that the client has received. */
  afterSeq?: Count;

  /** Epoch of the log that `afterSeq` refers to. */
  epoch?: Epoch;
}

/** Credentials for `authenticate` with the method `token`, sent as its `_meta`. */
@published
model AcpAuthenticateMeta {
  /** Access token from the gateway's token issuer, a JSON Web Token (JWT). */
  @minLength(1)
  @maxLength(8192)
  @secret
  token: string;
}

/** Additional parameters of `session/prompt`, sent as its `_meta`. */
@published
model AcpPromptMeta {
  /**
   * Turn ID chosen by the client. A prompt that is sent again with the same ID starts no new turn; its response is sent once
   * the original turn has ended. Use it to retry after a lost connection.
   */
  clientTurnId?: ClientTurnId;

  /**
   * Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
   * run this one next.
   */
  whenBusy?: "reject" | "queue" | "interrupt" = "reject";
}

/** Context of a `session/update` that was caused by an event of the log, sent as its `_meta`. */
@published
model AcpUpdateMeta {
  /**
   * Sequence number of the event. Pass it as `afterSeq` to a later `session/resume`. If an event causes several updates, only
   * the last one contains it.
   */
  seq?: Seq;

  /** Turn that the event belongs to. */
  turnId?: TurnId;

  /** User who wrote the message. Only in a `user_message_chunk`. */
  userId?: UserId;

  /**
   * The `clientTurnId` of the turn. Only in the `user_message_chunk` that starts the turn. A client that reconnects can
   * recognise its own prompt by it.
   */
  clientTurnId?: ClientTurnId;

  /**
   * Event that the gateway reports with this update. Only in an `agent_thought_chunk` that the gateway wrote, not the agent.
   * `project.unavailable` is not an event, and is in an `agent_message_chunk`: the agent cannot see the editor's project. So is
   * `mcp_server.failed` for the editor's servers that the gateway has omitted.
   * `session/load` does not replay such updates.
   */
  notice?: AcpNotice;

  /**
   * Tool call that started the sub-agent from which the update comes. Only in the `tool_call` of a sub-agent, and in an
   * `agent_thought_chunk` with its text or reasoning.
   */
  parentToolCallId?: string;
}

/**
 * Events that the gateway reports to editors as text, because the Agent Client Protocol has no update for them. They are
 * described with the events of `/ws`.
 */
union AcpNotice {
  string,
  agentStarting: "agent.starting",
  agentRetrying: "agent.retrying",
  agentNotice: "agent.notice",
  contextRestored: "context.restored",
  filesSkipped: "files_skipped",
  filesUnstored: "files_unstored",
  mcpServerFailed: "mcp_server.failed",
  sandboxLimitExceeded: "sandbox.limit_exceeded",
  projectUnavailable: "project.unavailable",
}

/**
 * Identifies a question or permission request across connections. Sent as `_meta` of `session/request_permission` and
 * `elicitation/create`.
 */
@published
model AcpRequestMeta {
  /** The question or permission request. */
  requestId: RequestId;

  /** Turn whose agent made the request. */
  turnId: TurnId;
}

/** State of an opened session, sent as `_meta` of the responses to `session/new`, `session/load` and `session/resume`. */
@published
model AcpSessionMeta {
  /** Epoch of the session's log. */
  epoch: Epoch;

  /** Sequence number of the last event reflected by the response and the updates before it. */
  lastSeq: Count;

  /** Events that were replayed: none (`live`), those after the cursor (`continued`), or the whole log (`reset`). */
  resume?: "live" | "continued" | "reset";

  /** Agent type of the session. */
  agentType: AgentType;
}

/** Result of a turn, sent as `_meta` of the response to `session/prompt`. */
@published
model AcpPromptResultMeta {
  /** The turn that has ended. */
  turnId: TurnId;

  /** Tokens used by the turn, and its cost. */
  usage?: TurnUsage;

  /** True if `clientTurnId` was used before and the turn was started by an earlier prompt. */
  duplicate?: boolean;
}

/** Details of an error on `/acp`, sent as its `data`. */
@published
model AcpErrorData {
  /** Name of the error code. */
  code: ErrorCode;

  /** Invalid fields of the parameters. */
  details?: ErrorDetail[];

  /** Session that the error refers to. */
  sessionId?: SessionId;

  /** Time to wait before retrying, in milliseconds. */
  retryAfterMs?: Count;

  /** For `VERSION_CONFLICT`: the current version of the entry; 0 if it does not exist. */
  currentVersion?: safeint;

  /** For `VERSION_CONFLICT` of a `config/batch`: zero-based index of the operation that failed. */
  operation?: Count;

  /** For `METHOD_NOT_FOUND`: name of the unknown method. */
  @maxLength(256)
  method?: string;

  /** For `CONFIG_UNAVAILABLE`: if true, the write may have taken effect, or may still do so. */
  outcomeUnknown?: boolean;
}
