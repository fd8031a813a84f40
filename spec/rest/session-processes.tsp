using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** The processes of a session. */
model SessionProcessList {
  /** At most `sessionProcesses` processes, oldest first. */
  items: SessionProcess[];

  /** Ports on which programs of the session listen, as in `ports.updated`. Absent if there are none. */
  ports?: TcpPort[];

  /**
   * Ports that the session cannot use, because other sessions that the caller can see listen on them. Only sessions without their own
   * network share ports. Absent if there are none, and unless one of the processes has a `command`.
   */
  takenPorts?: TakenPort[];
}

/** A port on which another session listens. */
model TakenPort {
  port: TcpPort;
  sessionId: SessionId;
}

/** Request body for starting a process. */
model NewSessionProcess {
  /** Command for the shell, on one line. By default the shell is interactive. */
  @minLength(1)
  @maxLength(10000)
  @pattern("^[^\\x00\\n]*$")
  command?: string;

  /**
   * Opens the terminal interface of the session's agent with its conversation, in place of `command`, or returns the one that is running.
   * Until it ends, turns fail with `INVALID_STATE`, and changes such as a rewind with `TURN_IN_PROGRESS`. The session then gets its turns.
   * Fails with `FORBIDDEN` unless the session's creator calls a single gateway in development mode from its machine, and with
   * `TURN_IN_PROGRESS` if a turn is running or queued. Fails with `INVALID_STATE` during a landing, with prices or restrictions, and for
   * agents other than Claude Code and Codex.
   *
   * After a rewind, a fork or an import, the agent receives the end of the conversation as text, and does not show it. Trusting the
   * folder in the agent does not bring back files that lack consent. The session gets only the names of pasted images. In an editor's
   * folder, it does not get a conversation that was started with `/clear` or `/new`. If the gateway is stopped or killed, the session gets
   * the turns after the next start. A paired device can neither open nor use this process.
   *
   * If a log of the agent cannot be read, the session also gets a failed turn, whose `turnId` is the ID of the process.
   */
  isAgent?: boolean;

  columns?: TerminalColumns = 80;
  rows?: TerminalRows = 24;
}

/** Entries about the processes of sessions. Their subject is `sessions/{sessionId}`. They contain no command, input or output. */
@journalEntries
model SessionProcessEntries {
  /** A user opened a terminal, or the agent started a command in the background. */
  @withoutContent
  `session.process_started`: {
    processId: ProcessId;
  };

  /** A user closed a terminal. */
  @withoutContent
  `session.process_removed`: {
    processId: ProcessId;
  };
}

/** Processes of sessions. */
@requirements("rest")
enum SessionProcessRules {
  /**
   * A process is listed from its start, at least until it exits or is deleted. A deleted one is not listed, and deleting it again fails
   * with `NOT_FOUND`.
   */
  `REST-PROCESS-1`,
}

@route("/api/v1/sessions/{sessionId}/processes")
@tag("Sessions")
interface SessionProcesses {
  /** Lists the processes of a session, including those that have exited. */
  @summary("Lists processes")
  @get
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND)
  list(@path sessionId: SessionId): SessionProcessList | Problem;

  /**
   * Starts a shell or a command on a terminal, in the workspace and the sandbox of the session. Use `attach_process` on `/ws` to see it.
   * It outlives the agent and a restart of the gateway. It ends when the session is rewound, archived or deleted, and when its user loses
   * the permission. Shells close after `processIdle`, but only if no terminal of the session runs a job, in the foreground or background.
   * Without a sandbox, fails with `FORBIDDEN` unless the gateway is in development mode or the session's
   * agent runs commands. Fails with `INVALID_STATE` beyond `sessionProcesses` or `tenantProcesses`.
   *
   * Closing a terminal sends SIGHUP. Programs that `nohup` has kept end with the session's last terminal, and so do the agent's daemons
   * that have cleared their environment. All processes end when their tenant is suspended.
   */
  @summary("Starts a process")
  @post
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON,
    ErrorCode.MESSAGE_TOO_LARGE,
    ErrorCode.CONFLICT,
    ErrorCode.SESSION_NOT_FOUND,
    ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE,
    ErrorCode.TURN_IN_PROGRESS,
    ErrorCode.AGENT_UNAVAILABLE
  )
  create(@path sessionId: SessionId, ...IdempotentRequest, @body body: NewSessionProcess): {
    @statusCode _: 201;

    @body body: SessionProcess;
  } | Problem;

  /** Ends a process as if its terminal were closed, and removes it from the list. For the agent, it responds once the session has the turns. */
  @summary("Ends a process")
  @delete
  @route("/{processId}")
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(ErrorCode.SESSION_NOT_FOUND, ErrorCode.NOT_FOUND, ErrorCode.AGENT_UNAVAILABLE)
  delete(@path sessionId: SessionId, @path processId: ProcessId, ...IdempotentRequest): Deleted | Problem;
}
