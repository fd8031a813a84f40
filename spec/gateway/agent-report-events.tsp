using Protocol;

namespace Diminuendo;

/** Size of the conversation that an agent's model reads, in tokens. */
model ContextSize {
  /** Tokens in the context after the latest request to the model. Decreases when the agent compacts the conversation. */
  used: Count;

  /** Tokens that the context can hold. */
  @minValue(1)
  size: safeint;
}

/** A chunk of text written by a sub-agent. It is not part of the turn's answer: `finalText` and the history omit it. */
@event
@durable
@chapter("Tools")
model SubagentText {
  ...TurnEvent<"subagent.text">;

  /** Tool call that started the sub-agent, as in `tool_call_start`. */
  parentToolCallId: ToolCallId;

  /** `message` for text that the sub-agent writes, `thought` for its reasoning. */
  kind: "message" | "thought";

  /** Text to append to the sub-agent's message or reasoning. */
  text: string;
}

/**
 * The agent reports something that is not part of its answer, for example a usage limit, a retry or a problem with its configuration.
 * A notice from outside of a turn is sent in the next turn.
 */
@event
@durable
@chapter("Turns")
model AgentNotice {
  ...TurnEvent<"agent.notice">;

  /** Importance of the notice. An `error` does not end the turn. */
  severity: "info" | "warning" | "error";

  /** Summary in plain text. */
  title: string;

  /** Details or advice in plain text. */
  description?: string;

  /**
   * Kind of a notice that the gateway itself adds, for clients that act on it. `HOST_NOT_PERMITTED`: the session's sandbox has rejected a
   * connection, and `description` explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
   * without `host` for all further ones. `NOT_IN_SANDBOX`: a program may have failed because the sandbox lacks a variable or a service of
   * the gateway's machine. `LEFT_OUT`: the agent works without files or commands of its repository, for lack of consent.
   */
  code?: string;

  /** The destination of a rejected connection, as `host:port`. */
  host?: string;

  /** True if members could permit `host` when it was rejected. The host grants of the session say whether the caller can do so now. */
  isGrantable?: boolean;

  /** With `LEFT_OUT`: the parts that somebody can accept. Absent if there are none. */
  consent?: TrustRequest;
}
