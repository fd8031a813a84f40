using Protocol;

namespace Diminuendo;

/** A wait for a model whose endpoint accepts no requests at present. It ends at `retryAt`, or earlier if the turn ends. */
model ModelRetry {
  /**
   * Cause of the wait.
   * - `overloaded`: the endpoint is overloaded or temporarily unavailable.
   * - `rate_limited`: the agent's key has reached a rate limit.
   */
  reason: "overloaded" | "rate_limited";

  /** Time at which the agent sends its request again, in Unix milliseconds. */
  retryAt: UnixMillis;

  /** Explanation given by the endpoint. Absent if it gave none. */
  message?: ErrorMessage;
}

/**
 * The agent waits before it sends a request to its model again. The session stays `running`, and the turn can be steered and stopped.
 * Sent before each wait. The turn fails if the endpoint has not answered the request within `modelRetryTime`.
 */
@event
@durable
@chapter("Turns")
model AgentRetrying {
  ...TurnEvent<"agent.retrying">;
  ...ModelRetry;
}
