package diminuendo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** A response whose body may still be arriving. */
record Response(int status, HttpHeaders headers, TimedBody body) {
  static final String EVENT_STREAM = "text/event-stream";

  boolean isProgress() {
    return hasType("application/vnd.diminuendo.progress+json");
  }

  boolean answers(Call call) {
    if (EVENT_STREAM.equals(call.headers.get("Accept"))) {
      return status == 200 && hasType(EVENT_STREAM);
    }
    // The gateway also serves HTML, as the content of a file.
    boolean isForeignPage = hasType("text/html") && header("X-Request-Id").isEmpty();
    return call.succeedsWith(status) && !isForeignPage || isProgress();
  }

  /** Reads the body. It is JSON's null if the status needs no body, and there is none. */
  JsonNode json() {
    var text = text();
    var json = text.isEmpty() && status > 201 ? NullNode.getInstance() : Json.parse(text);
    if (json.isMissingNode()) {
      throw new UnexpectedResponseException(status, " with a body that is not JSON.", Duration.ZERO);
    }
    // The gateway's own results have an error only beside an ID.
    if (json.has("error") && !json.has("id") && header("X-Request-Id").isEmpty()) {
      throw new UnexpectedResponseException(status, " with an error of another server.", Duration.ZERO);
    }
    return json;
  }

  /** Reads the error from a response that is not a success. */
  DiminuendoException error() {
    if (hasType("application/problem+json") && Json.parse(text()) instanceof ObjectNode problem && problem.path("code").isTextual()) {
      return new ApiException(problem.put("status", status));
    }
    var target = header("Location").split("\\?", -1)[0];
    var advice = RetryRules.isTemporary(status) || status == 304 ? "." : ". Check the URL of the gateway.";
    return new UnexpectedResponseException(status, (target.isEmpty() ? "" : ", a redirect to " + target) + advice, retryAfter());
  }

  private String text() {
    try {
      return new String(body.readAllBytes(), UTF_8);
    } catch (IOException error) {
      throw new ConnectionException(error);
    } finally {
      body.close();
    }
  }

  private Duration retryAfter() {
    var value = header("Retry-After");
    if (value.matches("\\d{1,12}")) {
      return Duration.ofSeconds(Long.parseLong(value));
    }
    try {
      var delay = Duration.between(Instant.now(), ZonedDateTime.parse(value, DateTimeFormatter.RFC_1123_DATE_TIME));
      return delay.isNegative() ? Duration.ZERO : delay;
    } catch (DateTimeParseException error) {
      return Duration.ZERO;
    }
  }

  private boolean hasType(String mediaType) {
    return header("Content-Type").startsWith(mediaType);
  }

  private String header(String name) {
    return headers.firstValue(name).orElse("");
  }
}
