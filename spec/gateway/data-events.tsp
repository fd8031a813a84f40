using Protocol;

namespace Diminuendo;

/** Summary of a tool call in the conversation. */
model HistoryToolCall {
  toolCallId: ToolCallId;

  /** Name of the tool. */
  toolName: string;

  /** Human-readable title of the tool call. */
  title?: string;

  /** Outcome of the tool call; `pending` if the turn ended before it. */
  status: "pending" | "completed" | "failed";

  /** As in `tool_result`: true if the call has only started work that continues in the background. */
  inBackground?: boolean;
}

/** A message of the conversation. */
model HistoryMessage {
  /**
   * Position in the log: `seq` of the event that carries a user's message, or of the event that ended the agent's turn.
   */
  seq: Seq;

  turnId: TurnId;

  /** Author of the message. */
  role: "user" | "agent";

  /** `gateway` for a prompt that the gateway has written on behalf of a user. */
  writtenBy?: "gateway";

  /** Text of the message. */
  text: string;

  /**
   * Text of an agent's message for display: an empty line separates the texts before and after a tool call, question or permission
   * request. Absent if it equals `text`.
   */
  separatedText?: string;

  /** Time of the message, in Unix milliseconds. */
  ts: UnixMillis;

  /** Files sent with a user's message. */
  @maxItems(20)
  attachments?: Media[];

  /** Tool calls of an agent's turn. If they exceed `listBytes`, only the last ones. */
  toolCalls?: HistoryToolCall[];

  /**
   * End of an agent's turn: the `stopReason` of `turn_complete`, `stopped` for a stopped turn, `error` for a failed
   * one.
   */
  stopReason?: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal" | "stopped" | "error";

  /** True if a usage limit has interrupted the turn, and its work was left to a later turn. `stopReason` is then `error`. */
  isPaused?: boolean;

  /** As in `turn_complete`: present if the prompt led to nothing. */
  emptyReason?: ErrorMessage;

  /** True for guidance that the agent has not taken. It has become a later prompt, or has returned to its author. */
  isUntaken?: boolean;
}

/** Reply to `get_history`. */
@event
@chapter("Data")
model History {
  ...Reply<"history">;
  sessionId: SessionId;

  /**
   * One page of the conversation in chronological order. Limited to `listBytes`, but never empty while there are older
   * messages.
   */
  messages: HistoryMessage[];

  /** Pass it as `beforeSeq` to get the messages before this page. Null if there are none. */
  nextBeforeSeq: Seq | null;

  /** `seq` of the newest event of the log; 0 if the log is empty. A server of the core profile may omit it. */
  lastSeq?: Count;

  /** Epoch of the log, for a `join_session` that continues after this page. A server of the core profile may omit it. */
  epoch?: Epoch;
}

/** Reply to `get_events`. */
@event
@chapter("Data")
model Events {
  ...Reply<"events">;
  sessionId: SessionId;

  /** Events of the log in order, identical to those sent live. Limited to `eventsPageBytes`. */
  events: DurableEvent[];

  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;

  /** True if the log has events after the last one of this page. */
  hasMore: boolean;
}

/** Reply to `list_files`. */
@event
@chapter("Files")
model FileList {
  ...Reply<"file_list">;
  sessionId: SessionId;

  /** Path of the folder, relative to the workspace; empty for the workspace itself. */
  path: WorkspacePath;

  /** Entries of the folder, sorted by path. Limited to `listedFiles` entries and `listBytes`. */
  entries: FileEntry[];
}

/** Reply to `read_file` and `file_at_iteration`. */
@event
@chapter("Files")
model FileContent {
  ...Reply<"file_content">;
  sessionId: SessionId;
  ...FileContents;
}

/** Reply to `file_history`. */
@event
@chapter("Files")
model FileHistory {
  ...Reply<"file_history">;
  sessionId: SessionId;
  path: WorkspacePath;

  /** Stored versions of the file, oldest first. If they exceed `listBytes`, only the newest ones. */
  iterations: FileIteration[];
}

/** Reply to `manage_members`. */
@event
@chapter("Members")
model MemberList {
  ...Reply<"member_list">;

  /** Members of the tenant in the order in which they joined. Limited to `listBytes`. */
  members: Member[];
}

/** A member was added or removed, or has a new role. If the permissions of a role change, its members receive this about themselves. */
@event
@chapter("Members")
model MemberUpdated {
  type: "member_updated";

  /** The member. */
  userId: UserId;

  /** The new role; null if the member was removed. */
  role: Role | null;

  /** The new role if it is a custom role, as in `Member`. */
  customRole?: RoleName;
}

/** The status of an automation run changed, or what it waits for. Sent to the members of the tenant who have `automation:read`. */
@event
@chapter("Automation")
model AutomationRun {
  type: "automation_run";

  /** ID of the run. */
  runId: Uuid;

  /** ID of the automation. */
  automationId: Uuid;

  /** The new status. */
  status: "queued" | "running" | "succeeded" | "failed" | "cancelled";

  /** Session that the run works in. */
  sessionId?: SessionId;

  /** Turn that the run has started. */
  turnId?: TurnId;

  /** Start time. Absent while the run is queued. */
  startedAt?: Instant;

  /** End time. Absent until the run has ended. */
  endedAt?: Instant;
}
