using Protocol;

namespace Diminuendo;

/*
 * Agents that outlive the gateway run in an agent host, a separate process. The host and its gateway exchange these messages over a
 * socket in the data folder, as JSON on a line each. The host numbers what its agents report, and keeps it until the gateway has committed
 * the events that it made of it. The next gateway therefore continues where the former one ended.
 */

/** A message about the agent of one session. */
model HostMessage<Type extends string> {
  type: Type;

  /** Session of the agent. */
  sessionId: SessionId;
}

/** A call. The other side answers with a `result` that has the same `id`. */
model HostCall {
  ...HostMessage<"call">;

  /** Unique among the calls that one side makes about a session. */
  id: safeint;

  /** Method that the other side runs, for example `prepareWorkspace`. */
  method: string;

  /** Arguments of the method. */
  args: unknown[];
}

/** The result of a call. */
model HostResult {
  ...HostMessage<"result">;

  /** ID of the call. */
  id: safeint;

  /** Value or error. */
  outcome: HostOutcome;
}

/** Value that a method has returned, or the error with which it failed. */
model HostOutcome {
  /** Returned value. */
  value?: unknown;

  /** Present if the method failed. */
  error?: HostError;
}

/** Error of a call. */
model HostError {
  /** Class of the error. */
  kind: "agent" | "gateway" | "other";

  /** Code of the error. */
  code: string;

  /** Description of the error. */
  message: string;

  /** Whether users may see the message as it is. */
  isSafe?: boolean;

  /** Details that the code allows. */
  data?: Record<unknown>;
}

/** First message on each connection. */
model HostHello {
  type: "hello";

  /** Version of these messages. A gateway that knows another one ends the host. */
  protocol: safeint;

  /** Agents that wait for a gateway. */
  agents: HostedAgent[];

  /** Version of the host's program. */
  version: string;

  /** Processes that wait for a gateway. */
  processes: HostedProcesses[];
}

/** The processes of a session. Sent whenever one starts, exits or is removed. */
model HostedProcesses {
  ...HostMessage<"processes">;

  /** Tenant of the session. */
  tenantId: string;

  /** Digest of the agent's entry and the variables that it names, as the host has them. */
  entry: string;

  /** The processes, oldest first. */
  items: SessionProcess[];
}

/** Output of a process, or a snapshot of its screen. */
model HostedScreen {
  ...HostMessage<"screen">;
  processId: ProcessId;
  update: ScreenUpdate;
}

/** A call about the processes of a session. The host answers with a `process_result` that has the same `id`. */
model HostProcessCall {
  ...HostMessage<"process_call">;

  /** Unique among these calls of a connection. */
  id: safeint;

  /** Method that the host runs, for example `write`. */
  method: string;

  /** Arguments of the method. */
  args: unknown[];
}

/** The result of a `process_call`. */
model HostProcessResult {
  ...HostMessage<"process_result">;

  /** ID of the call. */
  id: safeint;

  /** Value or error. */
  outcome: HostOutcome;
}

/** An agent that waits for a gateway. */
model HostedAgent {
  /** Session of the agent. */
  sessionId: SessionId;

  /** The last turn that the agent was given; null if there was none. */
  turnId: TurnId | null;

  /** False if the agent has ended, and only its last reports are left. */
  isRunning: boolean;

  /** Whether the turn is being stopped. */
  isStopping: boolean;

  /** True if the agent has to be started again before the next turn, because its MCP servers have changed. */
  isOutdated?: boolean;

  /** Digest of the rules of the agent's sandbox; absent without one. A gateway with other rules starts the agent again before the next turn. */
  isolation?: string;

  /** Digest of the agent's entry and the variables that it names. A gateway with others starts the agent again before the next turn. */
  entry?: string;

  /** Number of times that users have steered the turn. */
  steered: safeint;

  /** IDs of its questions and permission requests that have no answer. */
  asking: string[];
}

/** A report of an agent, which changes the state of its session. */
model HostInput {
  ...HostMessage<"input">;

  /** Consecutive number within the session, beginning with 1. */
  n: safeint;

  /** The report, as the state machine of the session takes it. */
  input: Record<unknown>;
}

/** The result of a call is no longer needed. */
model HostAbort {
  ...HostMessage<"abort">;

  /** ID of the call. */
  id: safeint;
}

/** An entry for the gateway's log. */
model HostWarning {
  ...HostMessage<"warn">;

  /** Text of the entry. */
  message: string;

  /** Further information. */
  detail?: unknown;

  /** Level of the entry; `warn` if absent. */
  level?: "info" | "warn";
}

/** Services that agents of the host need. Sent whenever they change. */
model HostHealth {
  type: "health";

  /** Base URLs of the services whose last requests have failed. */
  unavailable: string[];
}

/** Messages of an agent host to its gateway. */
@published
union FromAgentHost {
  hello: HostHello,
  input: HostInput,
  call: HostCall,
  abort: HostAbort,
  result: HostResult,
  warn: HostWarning,
  health: HostHealth,
  processes: HostedProcesses,
  screen: HostedScreen,
  processResult: HostProcessResult,
}

/** Starts the agent of a session. */
model StartHostedAgent {
  ...HostMessage<"start">;

  /** Entry of the agent catalogue. */
  entry: AgentConfig;

  /** MCP servers of the session's client. */
  mcpServers: Record<unknown>[];
}

/** A command without a result, for example `prompt` or `cancel`. */
model HostCommand {
  ...HostMessage<"command">;

  /** Name of the command. */
  name: string;

  /** Arguments of the command. */
  args: unknown[];
}

/**
 * The gateway is about to append the events of some inputs, which it then commits together. After a crash, the host knows by the end of the log
 * whether that has happened.
 */
model HostTaken {
  ...HostMessage<"taken">;

  /** Number of the first of these inputs. */
  first: safeint;

  /** Number of the last one. */
  n: safeint;

  /** Sequence number of the last event of the log before them. */
  seq: safeint;
}

/** The events of all inputs up to `n` are committed. */
model HostCommitted {
  ...HostMessage<"committed">;

  /** Number of the latest input. */
  n: safeint;
}

/** Another client serves the files and terminals of a turn. */
model HostClient {
  ...HostMessage<"client">;

  /** Turn that the client serves. */
  turnId: TurnId;

  /** Abilities of the client; null if the gateway serves everything. */
  client: HostClientAbilities | null;
}

/** Requests of the agent that the client of a turn serves. */
model HostClientAbilities {
  /** Whether it reads files. */
  read: boolean;

  /** Whether it writes files. */
  write: boolean;

  /** Whether it runs commands. */
  terminals: boolean;
}

/** A new gateway takes over an agent. The host repeats all inputs whose events are not committed. */
model ResumeHostedAgent {
  ...HostMessage<"resume">;

  /** Sequence number of the last committed event of the session. */
  seq: safeint;
}

/** Kills an agent that no session needs. */
model DiscardHostedAgent {
  ...HostMessage<"discard">;
}

/** The gateway has ended all agents. */
model EndHost {
  type: "end";
}

/**
 * In a cluster: the agents may work until a time, by whichever of two clocks reaches it first. Each gateway that connects has to send one, and
 * the next after each of its heartbeats.
 */
model HostPermit {
  type: "permit";

  /** Milliseconds on the monotonic clock of the machine. */
  monotonic: float64;

  /** Unix time in milliseconds. */
  wall: float64;
}

/** Messages of a gateway to its agent host. */
@published
union ToAgentHost {
  start: StartHostedAgent,
  command: HostCommand,
  call: HostCall,
  result: HostResult,
  taken: HostTaken,
  committed: HostCommitted,
  client: HostClient,
  resume: ResumeHostedAgent,
  discard: DiscardHostedAgent,
  end: EndHost,
  permit: HostPermit,
  processCall: HostProcessCall,
}
