using Protocol;

namespace Diminuendo;

/**
 * The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less
 * often the longer the start takes, and occasionally while the program is silent.
 */
@event
@durable
@chapter("Turns")
model AgentStarting {
  ...SessionEvent<"agent.starting">;

  /** Turn that waits for the agent. Absent if none does. */
  turnId?: TurnId;

  /** Time since the start began, in milliseconds. */
  elapsedMs: Count;

  /**
   * Newest lines that the program has written to its standard error since the last event of this type, without secrets
   * and paths. Absent if it has written none. While the gateway installs the program, the progress of that.
   */
  output?: ErrorMessage;

  /**
   * True if the start has not begun, because the gateway runs its maximum number of agents, or because the session has no worker.
   * `output` then says so. Another event of this type follows when the reason changes, and when the start begins.
   *
   * A waiting turn can be stopped, and its session is `activating`. Drains, restarts and the time limits of automations treat it as a
   * running turn, but `startMs` begins after the wait. The gateway shares its agents by these rules:
   *
   * - Agent programs count towards the limit, also when they are tested or draft a text. Language models, agents on Podium, demo agents,
   *   sign-ins and terminals do not count.
   * - The least recently used idle agent is stopped first, unless it has background work.
   * - The tenant with the fewest working agents is next. Within a tenant, people come first, and among them the one with the fewest agents.
   * - Comparisons, reviews and automations together get at most three quarters of the limit, and at least one agent.
   * - Between two of its queued turns, a session gives way to a tenant that has no agent, or at least two fewer.
   * - An agent that has waited 30 minutes for an answer, or has had only background work for that long, is stopped if another one needs its
   *   place. Its turn then fails. A comparison, review or automation never ends a person's turn.
   * - If an agent calls another session on the same gateway, that turn runs beyond the limit once a result of the agent's tools has named
   *   its `turnId`. Such turns run one at a time, and so do the turns that they call. Deeper calls wait.
   * - If no agent could start for an hour, the turns that have waited so long fail with `AGENT_UNAVAILABLE`.
   */
  isWaiting?: boolean;

  /**
   * Labels of the worker for which the turn waits, because the cluster has no such worker; empty if any would do. Absent if it waits for
   * another agent to finish, or does not wait.
   */
  workerLabels?: WorkerLabel[];
}

/**
 * Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before
 * its output. Not sent if there is no earlier conversation.
 */
@event
@durable
@chapter("Turns")
model ContextRestored {
  ...TurnEvent<"context.restored">;

  /**
   * Source of the agent's knowledge about the conversation.
   * - `loaded`: the agent has reopened its former session, including its own work there.
   * - `retold`: the agent has a new session, and its prompt includes the newest messages of the conversation.
   * - `lost`: the agent does not know the conversation.
   */
  how: "loaded" | "retold" | "lost";

  /** Number of messages included in the prompt; 0 unless `how` is `retold`. */
  messages: Count;

  /**
   * Number of older messages that the agent did not receive because they exceed `retoldBytes`. Absent if `how` is
   * `loaded`, or if the log could not be read.
   */
  leftOut?: Count;

  /** Reason why the agent did not reopen its former session, or why the conversation is lost. */
  reason?: ErrorMessage;

  /** True if `how` is `lost` because a user has asked for that: see `conversation.started`. Absent otherwise. */
  isIntended?: boolean;
}

/** The limit on running agents. */
@requirements("gateway")
enum AgentLimitRules {
  /**
   * While the maximum number of agents work, a further turn is accepted and reports `agent.starting` with `isWaiting`. It runs when
   * another agent has become idle.
   */
  `WS-WAITING-1`,
}
