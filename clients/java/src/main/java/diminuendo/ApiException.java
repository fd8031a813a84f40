package diminuendo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import diminuendo.model.ProblemDetails;
import java.time.Duration;

/** The gateway rejected a request, which had no effect unless the problem has a {@code turn}. */
public final class ApiException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  private final ObjectNode problem;

  ApiException(ObjectNode problem) {
    super(describe(problem), null);
    this.problem = problem;
  }

  private static String describe(ObjectNode problem) {
    var text = new StringBuilder(problem.path("code").asText() + ": " + problem.path("detail").asText());
    for (var field : problem.path("details")) {
      text.append(" (" + field.path("path").asText() + " " + field.path("message").asText() + ")");
    }
    return text.toString();
  }

  /** Returns one of {@link diminuendo.model.ErrorCode}, or a newer code. */
  public String code() {
    return problem.path("code").asText();
  }

  /** Returns the HTTP status; 0 if the error arrived in a stream. */
  public int status() {
    return problem.path("status").asInt();
  }

  /** Returns the whole error, with the invalid fields and the ID of the request. */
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
