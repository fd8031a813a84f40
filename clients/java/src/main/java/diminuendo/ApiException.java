package diminuendo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import diminuendo.model.ProblemDetails;
import java.time.Duration;

/** The gateway rejected a request, which had no effect unless the problem has a {@code turn}. */
public final class ApiException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  private final ObjectNode problem;

  /** Creates a rejection, for example in a test. */
  public ApiException(ProblemDetails problem) {
    this((ObjectNode) Json.tree(problem));
  }

  ApiException(ObjectNode problem) {
    super(describe(problem), null);
    this.problem = problem;
  }

  private static String describe(ObjectNode problem) {
    var text = new StringBuilder(problem.path("code").asText() + ": " + problem.path("detail").asText());
    for (var field : problem.path("details")) {
      text.append(" (" + field.path("path").asText() + " " + field.path("message").asText() + ")");
    }
    return text + (problem.hasNonNull("instance") ? " (request " + problem.get("instance").asText() + ")" : "");
  }

  /** Returns one of {@link diminuendo.model.ErrorCode}, or a newer code. */
  public String code() {
    return problem.path("code").asText();
  }

  /** Returns the HTTP status; 0 if the error arrived in a stream. */
  public int status() {
    return problem.path("status").asInt();
  }

  /** Returns the ID of the request in the gateway's log; empty if the error arrived in a stream. */
  public String requestId() {
    return problem.path("instance").asText();
  }

  /** Returns the whole error, with the invalid fields. */
  public ProblemDetails problem() {
    return Json.convert(problem, ProblemDetails.class);
  }

  /** Returns whether the same request may succeed later. */
  public boolean isRetryable() {
    return Spec.RETRYABLE_CODES.contains(code());
  }

  @Override
  public Duration retryAfter() {
    return Duration.ofMillis(problem.path("retryAfterMs").asLong());
  }
}
