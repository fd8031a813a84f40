package diminuendo;

import java.time.Duration;
import java.util.Optional;

/** A call or a stream has failed. */
public class DiminuendoException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private String sessionId;
  private String idempotencyKey;

  DiminuendoException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns the session of a failed {@link TurnsService#run}, if the request or a response has named it. */
  public Optional<String> sessionId() {
    return Optional.ofNullable(sessionId);
  }

  /** Returns the key of a failed {@link TurnsService#run}. The same request with this key waits for the same turn, and starts nothing. */
  public Optional<String> idempotencyKey() {
    return Optional.ofNullable(idempotencyKey);
  }

  /** Returns the delay before a repetition that the response asks for, or zero. */
  public Duration retryAfter() {
    return Duration.ZERO;
  }

  @Override
  public String getMessage() {
    var session = sessionId == null ? "" : "session " + sessionId + ", ";
    return super.getMessage() + (idempotencyKey == null ? "" : " (" + session + "idempotency key " + idempotencyKey + ")");
  }

  /** Sets the session and the key, as {@link TurnsService#run} does. Returns this exception. */
  public DiminuendoException inTurn(String session, String key) {
    sessionId = session;
    idempotencyKey = key;
    return this;
  }
}
