using Protocol;

namespace Diminuendo;

/** Fields common to all client messages. */
model ClientMessage<Type extends string> {
  type: Type;

  /** Correlation ID. The reply or error echoes it. */
  ref?: Ref;
}

/** Fields common to all client messages about a session. */
model SessionMessage<Type extends string> {
  ...ClientMessage<Type>;
  sessionId: SessionId;
}

/** Field that makes a message safe to repeat. */
model IdempotentMessage {
  /**
   * Unique key chosen by the client. A message that repeats a successful one with its key within `idempotencyTime` gets the same reply,
   * and has no further effect. Fails with `CONFLICT` if the key was used for a different message, and with `OUTCOME_UNKNOWN` if the
   * gateway failed while it handled the first one. Requires `idempotencyKeys` in `welcome`. The SDKs set it for you.
   */
  @minLength(1)
  @maxLength(255)
  idempotencyKey?: string;
}

/**
 * Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
 * open beyond the expiry of its token, send the message again with a new token of the same user.
 */
@message
@chapter("Connection")
@handledBy("connection")
@reply(Authenticated)
@beforeAuthentication
@forVisitors
model Authenticate {
  ...ClientMessage<"authenticate">;

  /** Access token from the gateway's token issuer, a JSON Web Token (JWT); or an API key or a room token. */
  @minLength(1)
  @maxLength(8192)
  @secret
  token: string;
}

/** Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others. */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionList)
@permission(Permission.sessionRead)
model ListSessions {
  ...ClientMessage<"list_sessions">;

  /** If true, archived sessions are included. */
  includeArchived?: boolean = false;

  /** Return only sessions of this project. */
  projectId?: ProjectId;

  /** Return only sessions whose name contains each word of this text. Case and accents do not matter. */
  @maxLength(200)
  query?: string;

  /** Return only sessions opened over `/acp` for exactly this folder. `/` also matches sessions without a folder. */
  @maxLength(4096)
  cwd?: string;

  /** Maximum number of sessions to return. */
  @minValue(1)
  @maxValue(200)
  limit?: safeint = 100;

  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;
}

/** Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`. */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionCreated)
@announces(SessionCreated, Topic.tenant)
@permission(Permission.sessionCreate)
model CreateSession {
  ...ClientMessage<"create_session">;
  ...IdempotentMessage;

  /**
   * Type of agent to run, as listed in the agent catalogue. Fails with `AGENT_NOT_FOUND` if unknown. Required unless the
   * project has a default.
   */
  agentType?: AgentType;

  /** Display name of the session. A session without one is named after the first line of its first prompt. */
  name?: SessionName = "New session";

  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;

  /** Project that the session belongs to. By default it belongs to none. */
  projectId?: ProjectId;

  /** Short form of `source` for a repository at GitHub. By default the session has the repository of its project; null for none. */
  repository?: RepositoryReference | null;

  /** Registered repository of which the session gets its own clone and branch. Excludes `repository`, and replaces that of the project. */
  source?: SourceReference;

  /** Words for the name of the session's branch in place of `name`, such as the first ones of its task. */
  branchHint?: SessionName;

  /**
   * Mode, model and other options of the agent. Each takes precedence over the default of the project, and that over the default of the
   * agent catalogue. If the agent does not offer a value, turns fail with `AGENT_FAILED`, and the message names the values on offer.
   */
  @maxJsonBytes(32768)
  settings?: SettingValues;

  /** Custom data of the client. The gateway only stores it. */
  @maxJsonBytes(16384)
  metadata?: Record<unknown>;

  /** Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later. */
  instructions?: SessionInstructions;

  ...NewSessionMcpServers;
}

/** Renames a session. */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionUpdated)
@announces(SessionUpdated, Topic.tenant)
@permission(Permission.sessionWrite)
@sessionScoped
model RenameSession {
  ...SessionMessage<"rename_session">;
  ...IdempotentMessage;

  /** New display name of the session. */
  name: SessionName;
}

/**
 * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
 * agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.
 */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionArchived)
@announces(SessionArchived, Topic.tenant)
@permission(Permission.sessionArchive)
@sessionScoped
model ArchiveSession {
  ...SessionMessage<"archive_session">;
  ...IdempotentMessage;
}

/** Unarchives a session. Has no effect if the session is not archived. */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionUnarchived)
@announces(SessionUnarchived, Topic.tenant)
@permission(Permission.sessionArchive)
@sessionScoped
model UnarchiveSession {
  ...SessionMessage<"unarchive_session">;
  ...IdempotentMessage;
}

/**
 * Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
 * For its creator, `session:delete_own` suffices.
 */
@message
@chapter("Sessions")
@handledBy("sessions")
@reply(SessionDeleted)
@announces(SessionDeleted, Topic.tenant)
@announces(SessionDeleted, Topic.session)
@permission(Permission.sessionDelete)
@sessionScoped
model DeleteSession {
  ...SessionMessage<"delete_session">;
  ...IdempotentMessage;
}

/**
 * Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
 * and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
 * `session_synced` follows at once. Joining a session again restarts from the given cursor.
 *
 * If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
 * and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
 * `joinedSessions` other sessions.
 */
@message
@chapter("Sessions")
@handledBy("connection")
@reply(StateSnapshot)
@permission(Permission.sessionRead)
@sessionScoped
model JoinSession {
  ...SessionMessage<"join_session">;

  /** `seq` of the last event that the client has; 0 replays the whole log. Omit it to receive only live events. */
  afterSeq?: Count;

  /**
   * `epoch` of the log that `afterSeq` refers to. Clients that store a cursor SHOULD send it: if the log has another
   * epoch, all events are replayed from 1 (`resume: "reset"`), so that a client never mixes the events of two logs.
   * Without it, the same happens if `afterSeq` may be the number of an event that a power cut has lost.
   */
  epoch?: Epoch;
}

/** Unsubscribes the connection from a session. Has no effect if the connection has not joined it. */
@message
@chapter("Sessions")
@handledBy("connection")
@reply(Ack)
@permission(Permission.sessionRead)
@sessionScoped
model LeaveSession {
  ...SessionMessage<"leave_session">;
}

/**
 * Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
 * turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
 * and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
 * archived.
 */
@message
@chapter("Turns")
@handledBy("turns")
@reply(Ack)
@announces(TurnStarted, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model RunTurn {
  ...SessionMessage<"run_turn">;

  /** Prompt for the agent. */
  text: Prompt;

  /**
   * Idempotency key chosen by the client, unique for each turn of the session. If it was used before, no new turn
   * starts and the reply names the earlier turn with `duplicate: true`. A client that lost its connection can therefore
   * send the message again.
   */
  clientTurnId?: ClientTurnId;

  /**
   * Action to take if another turn is running or queued.
   * - `reject`: fail with `TURN_IN_PROGRESS`, unless the only other turn is being stopped or was started by the agent.
   * - `queue`: run this turn after those accepted earlier. Queued turns survive a restart of the gateway.
   * - `interrupt`: stop the running turn and run this one before the queued turns.
   *
   * `queue` and `interrupt` fail with `QUEUE_FULL` if `queuedTurns` turns are queued; the running turn is then not
   * stopped.
   */
  whenBusy?: "reject" | "queue" | "interrupt" = "reject";

  /** Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. */
  writtenBy?: "gateway";

  /**
   * Behaviour at a usage limit of the agent.
   * - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
   * - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
   */
  whenLimited?: "wait" | "fail";

  /** Files to send with the prompt. */
  @maxItems(20)
  attachments?: Attachment[];
}

/**
 * Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
 * `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
 * with `NO_ACTIVE_TURN` if no turn is running.
 */
@message
@chapter("Turns")
@handledBy("turns")
@reply(Ack)
@announces(TurnStopped, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model StopTurn {
  ...SessionMessage<"stop_turn">;
  ...IdempotentMessage;

  /** The turn to stop. If another one is running, the message fails with `NO_ACTIVE_TURN`, so that a late stop cannot end the next turn. */
  turnId?: TurnId;
}

/**
 * Sends guidance to the agent during the running turn. An agent that cannot take guidance while it works is interrupted
 * and continues with the guidance. If the turn ends before the agent has taken it, see `untakenGuidance` of the turn's last event.
 * Fails with `NO_ACTIVE_TURN` if no turn is running.
 *
 * - Codex receives guidance without cancelling a running command or an open question.
 *   The gateway infers from the steps of Codex when its model has read the guidance, so leave its feature `instant_interrupt` on.
 * - Claude Code receives guidance in the same way, but only when its tool call has ended, so that the session has all output. After
 *   `guidanceHold` it moves the command to the background, whose output appears only if the agent reads it.
 * - Other agents receive guidance when their tool call has ended, or after `guidanceHold`. An open question is cancelled, unless the agent
 *   announces `_session/steering`.
 *
 * If an agent answers guidance while its tool call is still open, the turn waits for that call until the agent has been silent for a
 * minute. If the agent cancels the turn itself, unread guidance is sent as a further prompt of the same turn. If the agent's host was
 * killed, the gateway sends the guidance again, unless the log shows that a tool call has ended and the model has continued since.
 */
@message
@chapter("Turns")
@handledBy("turns")
@reply(Ack)
@announces(Steered, Topic.session)
@permission(Permission.sessionSteer)
@sessionScoped
model Steer {
  ...SessionMessage<"steer">;
  ...IdempotentMessage;

  /** Guidance for the agent. */
  content: Prompt;
}

/**
 * Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
 * options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
 * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
 */
@message
@chapter("Turns")
@handledBy("turns")
@reply(Ack)
@announces(QuestionAnswered, Topic.session)
@announces(ApprovalResolved, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model AnswerQuestion {
  ...SessionMessage<"answer_question">;
  ...IdempotentMessage;

  /** Question or permission request to answer. */
  requestId: RequestId;

  /** Answers to a question, by the names of its `fields`. */
  answers?: Record<unknown>;

  /** The chosen option, one of the `options` of the request. */
  optionId?: OptionId;

  /** True to decline the question or reject the permission. `answers` and `optionId` are then ignored. */
  dismissed?: boolean = false;
}

/**
 * Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
 * order.
 */
@message
@chapter("Data")
@handledBy("history")
@reply(History)
@permission(Permission.sessionRead)
@sessionScoped
model GetHistory {
  ...SessionMessage<"get_history">;

  /**
   * Return only messages before this `seq`: the `nextBeforeSeq` of the previous page. Omit it for the newest messages.
   */
  @minValue(1)
  beforeSeq?: safeint;

  /** Maximum number of messages to return. */
  @minValue(1)
  @maxValue(500)
  limit?: safeint = 100;
}

/** Returns events of the session's log, oldest first. */
@message
@chapter("Data")
@handledBy("history")
@reply(Events)
@permission(Permission.sessionRead)
@sessionScoped
model GetEvents {
  ...SessionMessage<"get_events">;

  /** Return events after this `seq`; 0 starts at the beginning of the log. */
  afterSeq?: Count = 0;

  /** Maximum number of events to return. */
  @minValue(1)
  @maxValue(1000)
  limit?: safeint = 500;
}

/** Checks that the connection is alive. */
@message
@chapter("Connection")
@handledBy("connection")
@reply(Pong)
@publicAccess
@forVisitors
model Ping {
  ...ClientMessage<"ping">;

  /** Time on the client's clock, for measuring latency. The reply returns it as `clientTs`. */
  ts?: float64;
}

/** Lists a folder of the session's workspace. */
@message
@chapter("Files")
@handledBy("files")
@reply(FileList)
@permission(Permission.sessionRead)
@sessionScoped
model ListFiles {
  ...SessionMessage<"list_files">;

  /** Path of the folder, relative to the workspace; empty for the workspace itself. */
  path?: WorkspacePath = "";

  /** Number of folder levels to list. 1 lists only the direct entries of the folder. */
  @minValue(1)
  @maxValue(10)
  depth?: safeint = 1;
}

/** Reads the current content of a file in the session's workspace. */
@message
@chapter("Files")
@handledBy("files")
@reply(FileContent)
@permission(Permission.sessionRead)
@sessionScoped
model ReadFile {
  ...SessionMessage<"read_file">;

  /** Path of the file, relative to the workspace. */
  @minLength(1)
  path: WorkspacePath;
}

/**
 * Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
 * not report have none.
 */
@message
@chapter("Files")
@handledBy("files")
@reply(FileHistory)
@permission(Permission.sessionRead)
@sessionScoped
model GetFileHistory {
  ...SessionMessage<"file_history">;

  /** Path of the file, relative to the workspace. */
  @minLength(1)
  path: WorkspacePath;
}

/** Reads a stored version of a file. */
@message
@chapter("Files")
@handledBy("files")
@reply(FileContent)
@permission(Permission.sessionRead)
@sessionScoped
model GetFileAtIteration {
  ...SessionMessage<"file_at_iteration">;

  /** Path of the file, relative to the workspace. */
  @minLength(1)
  path: WorkspacePath;

  /** Version to read, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown. */
  iteration: Iteration;
}

/**
 * Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
 * with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
 *
 * It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.
 */
@message
@chapter("Files")
@handledBy("restoring")
@reply(Ack)
@announces(FileRestored, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model RestoreFile {
  ...SessionMessage<"restore_file">;
  ...IdempotentMessage;

  /** Path of the file, relative to the workspace. */
  @minLength(1)
  path: WorkspacePath;

  /** Version to restore, as listed by `file_history`. Fails with `ITERATION_NOT_FOUND` if unknown. */
  iteration: Iteration;
}

/**
 * Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
 * not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
 * events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.
 */
@message
@chapter("Sessions")
@handledBy("restoring")
@reply(Ack)
@announces(SessionRewound, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model RewindSession {
  ...SessionMessage<"rewind_session">;
  ...IdempotentMessage;

  /** First turn to rewind. */
  turnId: TurnId;

  /**
   * Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
   * rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
   */
  confirm?: boolean = false;
}

/**
 * Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
 * same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.
 */
@message
@chapter("Sessions")
@handledBy("conversations")
@reply(Ack)
@announces(ConversationStarted, Topic.session)
@permission(Permission.sessionWrite)
@sessionScoped
model StartConversation {
  ...SessionMessage<"start_conversation">;
  ...IdempotentMessage;
  ...NewConversation;
}

/**
 * Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
 * Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
 * An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
 * who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.
 */
@message
@chapter("Members")
@handledBy("members")
@reply(MemberList)
@announces(MemberUpdated, Topic.tenant)
@permissionWhen("action", "list", Permission.memberRead)
@permissionWhen("action", "add", Permission.memberWrite)
@permissionWhen("action", "set_role", Permission.memberWrite)
@permissionWhen("action", "remove", Permission.memberDelete)
model ManageMembers {
  ...ClientMessage<"manage_members">;
  ...IdempotentMessage;

  /** Operation to perform. `list` changes nothing. */
  action: "list" | "add" | "set_role" | "remove";

  /** ID or email address of the user to add, change or remove. Required unless `action` is `list`. */
  userId?: UserId;

  /** Role to assign. `add` and `set_role` require either `role` or `customRole`. */
  role?: Role;

  /** Custom role to assign, in place of `role`. The caller must have all of its permissions. */
  customRole?: RoleName;
}
