using Protocol;

namespace Diminuendo;

/** Fields common to all events of a session's log. */
model SessionEvent<Type extends string> {
  type: Type;
  sessionId: SessionId;
  seq: Seq;

  /** Time of the event, in Unix milliseconds. */
  ts: UnixMillis;
}

/** Reply to `list_sessions`. */
@event
@chapter("Sessions")
model SessionList {
  ...Reply<"session_list">;

  /** One page of the tenant's sessions, most recently updated first. */
  sessions: Session[];

  ...PageInfo;
}

/** A session was created. */
@event
@chapter("Sessions")
model SessionCreated {
  ...Reply<"session_created">;

  /** The new session. */
  session: Session;
}

/**
 * A field of a session has changed, for example its name, project, metadata or branch. That includes the automatic name that a session
 * gets from its first prompt.
 *
 * Two connections do not get the event for that first name: the one that sends the prompt, and one that has left the session before. They
 * find the name with `list_sessions` after the turn, or with `watch_sessions`. All connections get a later name that an agent or a model
 * has chosen.
 */
@event
@chapter("Sessions")
model SessionUpdated {
  ...Reply<"session_updated">;

  /** The session after the change. */
  session: Session;
}

/** A session was archived. */
@event
@chapter("Sessions")
model SessionArchived {
  ...Reply<"session_archived">;

  /** The archived session. */
  session: Session;
}

/** A session was unarchived. */
@event
@chapter("Sessions")
model SessionUnarchived {
  ...Reply<"session_unarchived">;

  /** The unarchived session. */
  session: Session;
}

/** A session was deleted, or the caller cannot see it any longer. Connections that had joined it receive no further events from it. */
@event
@chapter("Sessions")
model SessionDeleted {
  ...Reply<"session_deleted">;

  /** The deleted session. */
  sessionId: SessionId;
}

/** The running turn of a session. */
model ActiveTurn {
  turnId: TurnId;

  /** Start of the turn, in Unix milliseconds. */
  startedAt: UnixMillis;

  /** Text that the agent has written in this turn, up to `lastSeq`. */
  text: string;

  /** The same text for display, as in `HistoryMessage`. Absent if it equals `text`. */
  separatedText?: string;

  /** Current wait for the agent's model, as reported by `agent.retrying`. Absent if the agent is not waiting. */
  retry?: ModelRetry;
}

/** A question or permission request that waits for an answer. */
union PendingRequest {
  question: QuestionRequested,
  permission: PermissionRequested,
}

/** State of a session as of `lastSeq`. Sent first when a client joins the session or opens its event stream. */
@event
@chapter("Sessions")
model StateSnapshot {
  ...Reply<"state_snapshot">;

  /** The session as of `lastSeq`. */
  session: Session;

  epoch: Epoch;

  /** `seq` of the newest event of the log; 0 if the log is empty. */
  lastSeq: Count;

  /**
   * Events that follow this snapshot.
   * - `live`: only new events, because no `afterSeq` was given.
   * - `continued`: the events after `afterSeq`.
   * - `reset`: all events from 1, because the given cursor does not belong to this log. The client MUST discard the
   *   events that it has stored.
   */
  resume: "live" | "continued" | "reset";

  /** `seq` of the first event that follows. */
  replayFrom: Seq;

  /** The running turn; null if no turn is running. */
  activeTurn: ActiveTurn | null;

  /** Questions and permission requests that wait for an answer. */
  pendingRequests: PendingRequest[];

  /** Turns that wait for other turns to end, in the order in which they will run. `queue.updated` and `turn_queued` report changes. */
  queuedTurns: QueuedTurn[];

  /** Latest settings of the agent, also while it is not running. `settings.updated` and `commands.updated` report changes. */
  settings: AgentSettings;

  /**
   * Latest size of the agent's context, also while it is not running. `usage.updated` reports changes. Absent if the agent has reported
   * none, or turns were rewound since.
   */
  context?: ContextSize;

  /** Latest plan of the agent. `plan.updated` reports changes. Absent if it has made none since the last rewind or new conversation. */
  plan?: PlanUpdated;

  /** Number of clients that have joined the session, including this one. */
  participants: Count;
}

/** The replay is complete. Events after `seq` are live. */
@event
@chapter("Sessions")
model SessionSynced {
  type: "session_synced";
  sessionId: SessionId;

  /** `seq` of the last event covered by the replay; 0 if the log is empty. */
  seq: Count;
}

/** The status of a session changed. */
@event
@durable
@chapter("Sessions")
model SessionState {
  ...SessionEvent<"session_state">;

  /** The new status. */
  status: SessionStatus;

  /** The status before the change. */
  previous: SessionStatus;

  /** Reason for the change: `gateway_restarted`, an error code, or another short identifier such as `idle`. */
  reason?: string;
}

/**
 * A user rewound turns. The events after `afterSeq` and before this one no longer belong to the conversation, and `get_history` omits
 * them. A `file_restored` follows for each file that has changed since.
 */
@event
@durable
@chapter("Sessions")
model SessionRewound {
  ...SessionEvent<"session_rewound">;

  /** First turn that was rewound. */
  fromTurnId: TurnId;

  /** `seq` of the last event before that turn; 0 if there is none. */
  afterSeq: Count;

  /** Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none. */
  @minValue(1)
  filesLeft?: safeint;

  /** Paths of these files in alphabetical order, as far as they are known, and at most `rewindPaths`. */
  pathsLeft?: WorkspacePath[];

  /**
   * Checkpoint that the repository of the workspace is restored to. Absent if the turn had none. If git fails, `checkpoint.failed` follows.
   */
  checkpoint?: GitObjectId;

  /** User who rewound the turns. */
  userId: UserId;
}

/** Summary of the earlier work that the agent of a new conversation receives. */
@minLength(1)
@maxLength(20000)
scalar ConversationSummary extends string;

/**
 * A user started a new conversation. The agent knows none of the turns before this event, which `get_history` still returns. A rewind of
 * one of those turns continues its conversation, with the agent that the session has at the time of the rewind.
 */
@event
@durable
@chapter("Sessions")
model ConversationStarted {
  ...SessionEvent<"conversation.started">;

  /** Agent type of the session from this event on. */
  agentType: AgentType;

  /** Agent type of the session before this event. Absent if it is the same. */
  previousAgentType?: AgentType;

  /** Present if the agent takes over a paused session: the reason of the pause. */
  takesOver?: "usageLimit" | "signIn" | "credits";

  /** Summary that the agent receives. Absent if there is none. */
  summary?: ConversationSummary;

  /** User who started the conversation. */
  userId: UserId;
}
