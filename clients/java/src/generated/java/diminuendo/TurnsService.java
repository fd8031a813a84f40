// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#turns}. */
public final class TurnsService {
  private final Caller caller;

  TurnsService(Caller caller) { this.caller = caller; }

  /**
   * Runs a turn to its end and returns its result. Without {@code sessionId}, it first creates a session, which requires {@code session:create}.
   * <p>The turn keeps its policies, its time limit and its corrections if the client disconnects or the gateway restarts.
   * A request that is repeated with the same {@code Idempotency-Key} starts nothing: it waits for the
   * same turn, also while the first request is waiting and after a restart of the gateway.
   * <p>If the turn fails, so does the request, with the code of {@code turn_error}, or with {@code TURN_STOPPED}, {@code TURN_TIMED_OUT} or {@code OUTPUT_INVALID}. The field
   * {@code turn} of the error then has the result so far.
   * <p>{@code POST /api/v1/turns}. Requires {@code session:write} and {@code session:read}.
   */
  public TurnResult run(TurnRequest body, CallOption... options) {
    return caller.fetch(TurnResult.class, new Call("POST", "/api/v1/turns", Call.Mode.JOB, options, 200, 202).json(body));
  }
}
