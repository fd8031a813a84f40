using Protocol;

namespace Diminuendo;

/** Width of a terminal, in characters. */
@minValue(2)
@maxValue(1000)
scalar TerminalColumns extends int32;

/** Height of a terminal, in lines. */
@minValue(1)
@maxValue(500)
scalar TerminalRows extends int32;

/** Number of a TCP port. */
@minValue(1)
@maxValue(65535)
scalar TcpPort extends int32;

/** A shell or command that runs on a terminal in the workspace of a session. */
model SessionProcess {
  id: ProcessId;

  /** The command line. Absent for an interactive shell. */
  command?: string;

  /** True for the terminal interface of the session's agent. Only the session's creator can use it. */
  isAgent?: boolean;

  /** User who started it, or in whose turn the agent did. */
  createdBy: UserId;

  /** Time of its start. */
  createdAt: UnixMillis;

  /** Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed. */
  exitCode?: int32 | null;

  /**
   * Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
   * ones. The processes of a session share their network, so another one may be the cause.
   */
  notices?: ProcessNotice[];
}

/** A notice of the sandbox in which a process runs. */
model ProcessNotice {
  ...PickProperties<AgentNotice, "title" | "description" | "code" | "host" | "isGrantable">;
}

/** Fields common to all client messages about a process. */
model ProcessMessage<Type extends string> {
  ...SessionMessage<Type>;
  processId: ProcessId;
}

/**
 * Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
 * Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
 * subscription ends when the connection leaves the session, or its caller loses the permission.
 */
@message
@chapter("Terminals")
@handledBy("processes")
@reply(Ack)
@permission(Permission.sessionWrite)
@sessionScoped
model AttachProcess {
  ...ProcessMessage<"attach_process">;
}

/** Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached. */
@message
@chapter("Terminals")
@handledBy("processes")
@reply(Ack)
@permission(Permission.sessionWrite)
@sessionScoped
model DetachProcess {
  ...ProcessMessage<"detach_process">;
}

/**
 * Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
 * or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.
 */
@message
@chapter("Terminals")
@handledBy("processes")
@reply(Ack)
@permission(Permission.sessionWrite)
@sessionScoped
model WriteProcess {
  ...ProcessMessage<"write_process">;

  /** The input, with the escape sequences of xterm. Enter is a carriage return. */
  @minLength(1)
  @maxLength(65536)
  data: string;
}

/**
 * Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
 * towards `processInputsPerWindow` instead of `messagesPerWindow`.
 */
@message
@chapter("Terminals")
@handledBy("processes")
@reply(Ack)
@permission(Permission.sessionWrite)
@sessionScoped
model ResizeProcess {
  ...ProcessMessage<"resize_process">;
  columns: TerminalColumns;
  rows: TerminalRows;
}

/** A change of the screen of a terminal. */
model ScreenUpdate {
  /** Output with the escape sequences of xterm. Empty if only the size has changed. */
  data: string;

  /** Width for which the output was written. */
  columns: TerminalColumns;

  /** Height for which the output was written. */
  rows: TerminalRows;

  /** True if `data` draws the whole screen and its scrollback. Reset the terminal before writing it. */
  snapshot?: boolean;
}

/**
 * Output of a process, sent to the connections that are attached to it. It is not part of the event log. A connection that reads too slowly
 * receives a new snapshot in place of the output that it has missed. The gateway answers the queries for the terminal's attributes, modes and
 * cursor position, so clients must not.
 */
@event
@chapter("Terminals")
model ProcessScreen {
  type: "process.screen";
  sessionId: SessionId;
  processId: ProcessId;
  ...ScreenUpdate;
}

/** A process of a session has started, exited or been removed. Sent to the connections that have joined the session and may use its processes. */
@event
@chapter("Terminals")
model ProcessesUpdated {
  type: "processes.updated";
  sessionId: SessionId;

  /** All processes of the session, oldest first. */
  processes: SessionProcess[];
}

/**
 * A program of a session has begun or ceased to listen on a port. Sent to the connections that have joined the session and may use its
 * processes. The list of the session's processes has the current ports.
 */
@event
@chapter("Terminals")
model PortsUpdated {
  type: "ports.updated";
  sessionId: SessionId;

  /** At most `sessionPorts` ports, in ascending order. */
  ports: TcpPort[];
}

/** Terminals and the processes that run on them. */
@requirements("gateway")
enum TerminalRules {
  /** After `attach_process`, a connection receives a snapshot with the earlier output of the process, and then its further output. */
  `WS-PROCESS-1`,

  /**
   * If a process listens on a port of the loopback address, `ports.updated` and the list of processes have that port, up to `sessionPorts`
   * ports.
   */
  `WS-PORTS-1`,
}
