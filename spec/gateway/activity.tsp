using Protocol;

namespace Diminuendo;

/** The running turn of a session, without its text. */
model RunningTurn {
  turnId: TurnId;

  /** Start of the turn, in Unix milliseconds. */
  startedAt: UnixMillis;

  /** True while no worker can take the turn, as `agent.starting` reports with `workerLabels`. Absent otherwise. */
  isWaitingForWorker?: boolean;
}

/**
 * A command or sub-agent that an agent has started in the background, and after which it may continue by itself.
 *
 * Another turn always follows pending work. It completes when the agent has finished, or with a notice after `backgroundWait`, in which
 * case the work keeps running. `stop_turn` stops that turn, and the agent exits with all its commands. The turn fails if the agent exits or
 * the gateway shuts down. A prompt that is sent during this turn runs after it.
 *
 * If another prompt is stopped while work is pending, the earlier work counts as stopped. If that prompt fails and nothing is pending any
 * more, the earlier work counts as failed.
 *
 * Output that a command of Codex writes between turns appears in the next turn. Gemini CLI and OpenCode do not report their background
 * commands, so nothing waits for these.
 */
model BackgroundWork {
  /** Whether the work is a shell command, or another agent. */
  kind: "command" | "subagent";

  /** The command line or the agent's description of it, or the task of the sub-agent. */
  title: string;

  /** Start of the work, in Unix milliseconds. */
  startedAt: UnixMillis;
}

/** Name of a limit of a subscription, as its agent reports it. */
@maxLength(100)
scalar LimitName extends string;

/**
 * The reason why a session holds its queue.
 *
 * The session waits for a person if the agent reports a limit without a time, because the gateway never guesses one. It also does so after
 * three attempts to continue, a minute apart, have failed before the agent has called a tool. With `signIn` or `credits`, it pauses only if
 * other turns are queued, and resuming repeats the prompt unless the agent had begun to work on it. Other failures, such as a passing 429,
 * cause no pause.
 *
 * Unless a reset is still ahead, a new prompt resumes the session, and runs after the turns that wait. A turn with `whenBusy: "interrupt"`
 * starts at once and replaces the interrupted work. A rewind, a new conversation, archiving, and the removal of the member withdraw that
 * work, and a fork does not inherit it. The pause survives a move to another worker. The notification `turnEnded` follows only the real end
 * of the work.
 */
model SessionPause {
  /** `usageLimit`: a subscription's limit is reached. `signIn`: the agent's sign-in has failed. `credits`: the provider's credits are used up. */
  reason: "usageLimit" | "signIn" | "credits";

  /** Time at which the session continues by itself. Absent if it waits for a person. */
  resumesAt?: Instant;

  /** Name of the limit that is reached, for example `5-hour limit`. Absent if the agent does not report it. */
  limit?: LimitName;

  /** Time at which the limit resets. Absent if the agent does not report it. */
  resetsAt?: Instant;

  /**
   * Turn that will continue the interrupted work, before the queued turns. It is not listed among them, but `withdraw_turn` accepts it.
   * Absent if no work will be continued.
   */
  turnId?: TurnId;
}

/** A turn that failed. */
model FailedTurn {
  turnId: TurnId;

  /** Machine-readable error code. `GATEWAY_RESTARTED` if the end of the gateway interrupted the turn. */
  code: ErrorCode;

  message: ErrorMessage;
}

/**
 * State of a session, with the questions and permission requests that wait for an answer. Sent to connections that have sent
 * `watch_sessions`, whenever the status of a session, its requests or the number of its queued turns change. Changes that follow each
 * other quickly are reported together, and a client that reads slowly receives only the latest state of each session.
 */
@event
@chapter("Activity")
model SessionActivity {
  type: "session_activity";

  /** The session after the change. */
  session: Session;

  /** The running turn; null if no turn is running. */
  activeTurn: RunningTurn | null;

  /**
   * Questions and permission requests that wait for an answer, oldest first. `answer_question` answers them; it does not require
   * joining the session. If they exceed `eventBytes`, only the first ones are included, but at least one.
   */
  pendingRequests: PendingRequest[];

  /** Number of questions and permission requests that wait for an answer. */
  pendingCount: Count;

  /** Number of queued turns. The running turn is not counted. */
  queuedTurns: Count;

  /**
   * Work in the background that has not ended, for at most `backgroundWait` after its turn. The agent is not done while there is some.
   * Absent if there is none.
   */
  background?: BackgroundWork[];

  /** Absent unless the session is paused. */
  pause?: SessionPause;

  /** The same as `failure` of the session. */
  failure?: FailedTurn;
}

/** The state requested by `watch_sessions` is complete. Further `session_activity` events report changes. */
@event
@chapter("Activity")
model ActivitySynced {
  type: "activity_synced";
}

/**
 * Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
 * follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
 * queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
 * ones. `activity_synced` ends it, and live changes follow. No change is lost in between.
 *
 * Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
 * sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
 * `session_unarchived` and `session_deleted`.
 */
@message
@chapter("Activity")
@handledBy("activity")
@reply(Ack)
@permission(Permission.sessionRead)
model WatchSessions {
  ...ClientMessage<"watch_sessions">;

  /**
   * Number of most recently updated sessions to report at first, in addition to those at work. Archived ones are omitted.
   * Unless it is 0, up to 200 sessions with an open landing follow. `list_sessions` returns older ones.
   */
  @minValue(0)
  @maxValue(200)
  recent?: safeint = 50;
}

/** Ends the subscription of `watch_sessions`. Has no effect if there is none. */
@message
@chapter("Activity")
@handledBy("activity")
@reply(Ack)
@permission(Permission.sessionRead)
model UnwatchSessions {
  ...ClientMessage<"unwatch_sessions">;
}
