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
   * <p>After an error without {@code turn}, other than {@code SHUTTING_DOWN}, no turn has run and no new session remains.
   * <p>With {@code outputSchema}, the gateway takes the whole last message as JSON, or else its last code block with JSON, or else its longest text
   * in brackets. It skips reasoning in <code>&#60;think&#62;</code>. If several different texts in brackets match, it asks for a correction.
   * <ul>
   * <li>{@code pattern} and common values of {@code format} are enforced, and {@code date-time} and {@code time} need a time zone. Defaults are not filled in. The schema <code>{}</code> accepts any JSON.
   * <li>The JSON Schemas of Zod, Pydantic, msgspec, Valibot, ArkType, TypeBox and Effect work despite their deviations, such as {@code ge} for {@code minimum}, a repeated {@code $id}, or {@code (?i)} in a pattern. A wrapper such as OpenAI's <code>{ name, schema }</code> is rejected.
   * <li>The request fails if checking the answer needs more than {@code schemaCheckTime} or 128 MiB.
   * <li>An integer beyond ±2^53 counts as invalid, because it would be rounded. Ask for it as a string.
   * </ul>
   * <p>The call is stored as a job of the type {@code turn.call}, which shows neither the prompt nor the session, and is removed at its end. Time
   * without a running gateway counts towards the time limit.
   * <ul>
   * <li>If the gateway is killed before it accepts the turn, the new session is deleted, and the same key starts again.
   * <li>If the API key is revoked or the caller loses {@code session:write}, nothing more is answered or corrected in their name. The time limit still applies. Signing out or an expired token does not affect the call.
   * <li>If the member is removed or loses access to the session, or the session is deleted, the turn is stopped.
   * <li>A turn that was rewound is not corrected any more.
   * </ul>
   * <p>An SDK that has never reached a gateway fails after a few retries instead of waiting, because its address may be wrong.
   * <p>{@code POST /api/v1/turns}. Requires {@code session:write} and {@code session:read}.
   */
  public TurnResult run(TurnRequest body, CallOption... options) {
    return caller.fetch(TurnResult.class, new Call("POST", "/api/v1/turns", Call.Mode.JOB, options, 200, 202).json(body));
  }
}
