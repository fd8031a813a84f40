using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Sessions", #{ description: "Sessions, their conversations and their event logs." })
namespace Diminuendo;

/** A page of sessions, most recently updated first. */
model SessionPage is Page<Session>;

/** A page of a session's messages, in chronological order. The first page contains the newest messages. */
model MessagePage is Page<HistoryMessage> {
  /** The last loss of files in the part of the log that this page covers; the first page reaches to its end. Absent if there is none. */
  filesLost?: FilesLost;
}

/** A page of a session's event log. */
model EventPage {
  ...Page<DurableEvent>;

  /** Sequence number of the newest event in the log. 0 if the log is empty. */
  lastSeq: Count;

  /** Epoch of the log that `seq` and `lastSeq` refer to. */
  epoch: Epoch;
}

/** Request body for creating a session. */
model NewSession {
  /** Agent type to run, as listed by `GET /api/v1/agents`. Required unless the project has a default. */
  agentType?: AgentType;

  /** Display name of the session. A session without one is named after the first line of its first prompt. */
  name?: SessionName = "New session";

  /** Audience of the session. By default the tenant's setting `sessions.defaultVisibility`, or else `tenant`. */
  visibility?: SessionVisibility;

  /** Project that the session belongs to. */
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
  @Protocol.maxJsonBytes(32768)
  settings?: SettingValues;

  /** Custom data of the client. The gateway only stores it. */
  @Protocol.maxJsonBytes(16384)
  metadata?: Record<unknown>;

  /**
   * Standing instructions for the agent, in addition to its own. They apply to every turn, and cannot be changed later.
   *
   * Members who can read the session can see them, and forks and exports keep them. Language models and agents on Podium receive them as a
   * system message, and ACP agents with their first prompt. The demo agents ignore them.
   */
  instructions?: SessionInstructions;

  ...NewSessionMcpServers;

  /**
   * If true, preparing the session may also run the saved set-up command of its repository. Its effects outside of the workspace remain if
   * the session is discarded, and it may see a provisional name of the branch. Creating a session ignores this field.
   */
  prepareSetup?: boolean;
}

/** Request body for changing a session. Omitted fields stay unchanged. */
model SessionPatch {
  /** New name of the session. */
  name?: SessionName;

  /**
   * New audience. Requires `session:manage` for a session of another user. People who cannot see the session any longer receive
   * `session_deleted`. `private` fails with `INVALID_STATE` if a shared thread in Slack or Linear shows the session. The attempts of
   * its comparisons change with it. `tenant` fails with `INVALID_STATE` for an attempt of a private session.
   */
  visibility?: SessionVisibility;

  /** Project that the session belongs to. Null removes the session from its project. */
  projectId?: ProjectId | null;

  /** Custom data of the client. Replaces the previous data as a whole. */
  @Protocol.maxJsonBytes(16384)
  metadata?: Record<unknown>;
}

/** Request body for running a turn. The fields are those of the message `run_turn`. */
model NewTurn {
  /** Text of the prompt. */
  text: Prompt;

  /** Set it to `gateway` when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. */
  writtenBy?: "gateway";

  /** Turn ID chosen by the client. A turn that is sent again with the same ID is not run again. */
  clientTurnId?: ClientTurnId;

  /**
   * Behaviour if another turn is running or queued: fail with `TURN_IN_PROGRESS`, queue the turn, or stop the running turn and
   * run this one next.
   */
  whenBusy?: "reject" | "queue" | "interrupt" = "reject";

  /**
   * Behaviour at a usage limit of the agent.
   * - `wait` (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
   * - `fail`: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
   */
  whenLimited?: "wait" | "fail";

  /** Files sent with the text. */
  @maxItems(20)
  attachments?: Attachment[];
}

/** Result of running a turn. */
model TurnReceipt {
  /** The accepted turn. An earlier one if `duplicate` is true. */
  turnId: TurnId;

  /** True if `clientTurnId` was used before. Nothing was started; `turnId` is the earlier turn. */
  duplicate?: boolean;

  /** True if the turn is queued behind other turns, or behind a change such as a commit. */
  queued?: boolean;

  /** Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued. */
  @minValue(1)
  position?: safeint;
}

/** Result of stopping, guiding or rewinding a turn. */
model TurnReference {
  /** The turn that was stopped, guided or rewound. */
  turnId: TurnId;
}

/** Request body for sending guidance to the running turn. */
model Guidance {
  /** Text of the guidance. */
  content: Prompt;
}

/** Request body for answering a question or permission request. */
model NewAnswer {
  /** The question or permission request to answer. */
  requestId: RequestId;

  /** Answers to a question, by the names of its fields. */
  answers?: Record<unknown>;

  /** The chosen option. Required for a permission request, unless it is dismissed. */
  optionId?: OptionId;

  /** If true, declines the question or rejects the permission request. */
  dismissed?: boolean = false;
}

/** Result of answering a question or permission request. */
model AnswerReceipt {
  requestId: RequestId;
}

/**
 * Request body for forking a session.
 *
 * With a repository, the fork gets its own branch and no pull request. A fork of the whole session includes changes made since the last
 * turn. A fork at an event without a checkpoint gets the commit of that time, with the stored versions of files. Newer commits of the
 * origin, other branches, the stash, and changes inside submodules are not forked. With another agent, the fork keeps the files,
 * instructions and MCP servers, but has the settings and credentials of a new session.
 *
 * A fork of the whole conversation of Claude Code or Codex continues from the agent's own copy, with all tool calls. That requires that the
 * original has had no further turn when the fork's agent starts, and that a personal session is forked by its creator. In all other cases,
 * the first prompt includes the conversation as text.
 *
 * A private home is deleted with its session, and a rewind removes the conversations of a known agent from it. The job
 * `agent.delete_copies` deletes the other copies that are no longer needed. Codex keeps a copy for as long as a fork uses it. The copies of
 * OpenCode are deleted only if `acp` is among the `args` of its entry.
 */
model Fork {
  /**
   * Sequence number of the last event to copy. By default, the whole log is copied. Among several turns from one run of the agent's
   * terminal interface, the copy continues to the end of the last one.
   */
  @minValue(1)
  seq?: safeint;

  /** Name of the new session. By default that of the original session. */
  name?: SessionName;

  /** Agent type of the new session. By default that of the original session. */
  agentType?: AgentType;

  /** Mode, model and other options of the agent, as in `NewSession`. Those of the original session also apply if the agent is the same. */
  @Protocol.maxJsonBytes(32768)
  settings?: SettingValues;

  /**
   * Registered repository to clone for the new session, for example to continue an imported conversation on its code. Fails with
   * `INVALID_MESSAGE` if the workspace of the original session has any files.
   */
  source?: SourceReference;

  /** Names of the tenant's MCP servers that the new session has, as in `NewSession`. By default those of the original session. */
  @maxItems(20)
  mcpServerNames?: McpServerName[];
}

/** Version of a file: the one to restore or, in the response, the new one with the same content. */
model FileVersion {
  /** Path of the file, relative to the workspace. */
  @minLength(1)
  path: WorkspacePath;

  /** Number of the version, as listed by `GET /api/v1/sessions/{sessionId}/files/history`. */
  iteration: Iteration;
}

/** Request body for rewinding turns. */
model Rewind {
  /** First turn to rewind. */
  turnId: TurnId;

  /**
   * Confirms the deletions and the changes of the repository that the preview of the rewind shows. In a session that works in place, a
   * rewind that would delete a file or change HEAD, a branch or the index fails with `CONFLICT` without it. Other sessions do not need it.
   */
  confirm?: boolean = false;
}

/** An event of a session's stream. */
union SessionStreamEvent {
  StateSnapshot,
  DurableEvent,
  SessionSynced,
  TurnQueued,
  SessionDeleted,
  ServerShutdown,
  Error,
}

@route("/api/v1/sessions")
@tag("Sessions")
interface Sessions {
  /** Lists the tenant's sessions, most recently updated first. Archived sessions are omitted by default. */
  @summary("Lists sessions")
  @get
  @permission(Permission.sessionRead)
  list(
    ...PageRequest,

    /** If true, archived sessions are included. */
    @query includeArchived?: boolean = false,

    /** Return only sessions of this project. */
    @query projectId?: ProjectId,

    /** Return only sessions whose name contains each word of this text. Case and accents do not matter. */
    @query @maxLength(200) query?: string,

    /** Return only sessions whose ID begins with this text, in any case. */
    @query @minLength(1) @maxLength(36) idPrefix?: string,
  ): SessionPage | Problem;

  /** Creates a session. Its agent starts with the first turn, unless the session was prepared. Fails with `AGENT_NOT_FOUND` if the agent type is unknown. */
  @post
  @permission(Permission.sessionCreate)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.AGENT_NOT_FOUND, ErrorCode.NOT_FOUND,
    ErrorCode.CONFLICT, ErrorCode.VERSION_CONFLICT, ErrorCode.CONFIG_UNAVAILABLE, ErrorCode.INTEGRATION_NOT_CONNECTED,
    ErrorCode.INTEGRATION_REFUSED, ErrorCode.INTEGRATION_UNAVAILABLE, ErrorCode.AGENT_UNAVAILABLE
  )
  create(...IdempotentRequest, @body body: NewSession): Created<Session> | Problem;

  /** Returns a session. */
  @get
  @route("/{sessionId}")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  read(@path sessionId: SessionId): Versioned<Session> | NotModified | Problem;

  /** Updates the name, project or metadata of a session. Omitted fields stay unchanged. */
  @summary("Updates a session")
  @patch(#{ implicitOptionality: false })
  @route("/{sessionId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.INVALID_STATE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND,
    ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  @fixedFields("agentType", "instructions", "branchHint", "source", "repository", "archived", "members", "settings", "mcpServers", "mcpServerNames")
  update(@path sessionId: SessionId, ...VersionedRequest, ...IdempotentRequest, @body body: SessionPatch): Versioned<Session> | Problem;

  /** Deletes a session with its log, workspace and configuration. A running turn is stopped. For its creator, `session:delete_own` suffices. */
  @summary("Deletes a session")
  @delete
  @route("/{sessionId}")
  @permission(Permission.sessionDelete)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path sessionId: SessionId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Fails with `TURN_IN_PROGRESS`
   * while a turn is running or queued. The workspace is then reduced to what cannot be rebuilt, and restored when it is needed.
   */
  @post
  @route("/{sessionId}/archive")
  @permission(Permission.sessionArchive)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.TURN_IN_PROGRESS, ErrorCode.CONFLICT)
  archive(@path sessionId: SessionId, ...IdempotentRequest): Versioned<Session> | Problem;

  /** Unarchives a session. It accepts turns again. */
  @post
  @route("/{sessionId}/unarchive")
  @permission(Permission.sessionArchive)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT)
  unarchive(@path sessionId: SessionId, ...IdempotentRequest): Versioned<Session> | Problem;

  /**
   * Lists the messages of a session's conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   */
  @summary("Lists a session's messages")
  @get
  @route("/{sessionId}/messages")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  messages(@path sessionId: SessionId, ...PageRequest): MessagePage | Problem;

  /**
   * Runs a turn. The response is sent as soon as the turn is accepted; `GET /api/v1/sessions/{sessionId}/events` returns its
   * events.
   */
  @post
  @route("/{sessionId}/turns")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE, ErrorCode.TURN_IN_PROGRESS, ErrorCode.FILE_NOT_FOUND, ErrorCode.OBJECTS_UNAVAILABLE, ErrorCode.QUEUE_FULL,
    ErrorCode.INSUFFICIENT_CREDITS, ErrorCode.CONFLICT
  )
  runTurn(@path sessionId: SessionId, ...IdempotentRequest, @body body: NewTurn): Accepted<TurnReceipt> | Problem;

  /** Stops the running turn. Fails with `NO_ACTIVE_TURN` if none is running. */
  @post
  @route("/{sessionId}/stop")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NO_ACTIVE_TURN, ErrorCode.CONFLICT)
  stop(@path sessionId: SessionId, ...IdempotentRequest): Accepted<TurnReference> | Problem;

  /** Sends guidance to the running turn. Fails with `NO_ACTIVE_TURN` if none is running. */
  @post
  @route("/{sessionId}/steer")
  @permission(Permission.sessionSteer)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.NO_ACTIVE_TURN,
    ErrorCode.CONFLICT
  )
  steer(@path sessionId: SessionId, ...IdempotentRequest, @body body: Guidance): Accepted<TurnReference> | Problem;

  /**
   * Answers a question or permission request of the agent. Only the first answer counts; later ones fail with
   * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
   */
  @summary("Approves or answers an agent's request")
  @post
  @route("/{sessionId}/answers")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.QUESTION_NOT_FOUND,
    ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  answer(@path sessionId: SessionId, ...IdempotentRequest, @body body: NewAnswer): Accepted<AnswerReceipt> | Problem;

  /**
   * Rewinds a turn and all later ones. The conversation and the files are then as before that turn, and the agent does not remember
   * the rewound turns. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no
   * such turn. A repository also gets its earlier HEAD, branch and index. If git fails at that, the turns are rewound all the same, and the
   * request fails with `CONFLICT`.
   */
  @post
  @route("/{sessionId}/rewind")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.NOT_FOUND, ErrorCode.CONFLICT
  )
  rewind(@path sessionId: SessionId, ...SlowRequest, @body body: Rewind): Accepted<TurnReference> | InProgress | Problem;

  /**
   * Restores a stored version of a workspace file. It becomes the newest version, which is returned. Fails with `TURN_IN_PROGRESS` while a
   * turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
   */
  @summary("Restores a version of a file")
  @post
  @route("/{sessionId}/files/restore")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.SESSION_ARCHIVED,
    ErrorCode.TURN_IN_PROGRESS, ErrorCode.FILE_NOT_FOUND, ErrorCode.ITERATION_NOT_FOUND, ErrorCode.PATH_OUTSIDE_WORKSPACE,
    ErrorCode.FILE_TOO_LARGE, ErrorCode.CONFLICT
  )
  restoreFile(@path sessionId: SessionId, ...IdempotentRequest, @body body: FileVersion): Accepted<FileVersion> | Problem;

  /**
   * Returns the events of a session in pages, or streams them. With `Accept: text/event-stream`, the response is a stream of
   * server-sent events:
   *
   * - first `state_snapshot`,
   * - then the events after `Last-Event-ID` or `afterSeq`, each with its `seq` as `id` and its `type` as `event`; without
   *   either, this part is empty,
   * - then `session_synced`, followed by live events, and by `turn_queued`, which is not part of the log,
   * - and, before the gateway ends the stream, its reason: `session_deleted`, `server_shutdown`, or `error` if the log cannot
   *   be read.
   */
  @summary("Lists or streams a session's events")
  @get
  @route("/{sessionId}/events")
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  events(
    @path sessionId: SessionId,
    ...PageRequest,

    /** Return only events after this sequence number. Ignored if `cursor` or `Last-Event-ID` is given. */
    @query afterSeq?: Count,

    /**
     * Epoch of the log that `afterSeq` or `Last-Event-ID` refers to. If the log has a different epoch now, all its events are
     * returned.
     */
    @query epoch?: Epoch,

    /** Sequence number of the last event that the client has received. An empty value is ignored. */
    @header("Last-Event-ID") lastEventId?: Count,
  ): EventPage | EventStream<SessionStreamEvent> | Problem;

  /**
   * Exports a session. As `jsonl`, each line is one event, and media files are included; as `markdown`, only the conversation
   * is exported. HTML in its messages stays text, and images become links.
   */
  @get
  @route("/{sessionId}/export")
  @expensive
  @permission(Permission.sessionRead)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  export(
    @path sessionId: SessionId,

    /** File format: `jsonl` for the event log, `markdown` for the conversation. */
    @query format?: "jsonl" | "markdown" = "jsonl",
  ): JsonLines<DurableEvent> | Stream<"text/markdown"> | Problem;

  /** Forks a session. The new session starts with the log and the workspace files as of an event, and has its own `epoch`. A repository gets HEAD, branch, index and files of the newest checkpoint up to that event. */
  @post
  @route("/{sessionId}/fork")
  @permission(Permission.sessionCreate)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.SESSION_NOT_FOUND, ErrorCode.CONFLICT, ErrorCode.AGENT_NOT_FOUND
  )
  fork(@path sessionId: SessionId, ...SlowRequest, @body body: Fork): Created<Session> | InProgress | Problem;
}
