package diminuendo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;

/** A series of connections to the events of a session, a room, the activity, the journal or the audit. */
final class ResumingSource implements EventStream.Source {
  private final Transport transport;
  private final Call call;
  private final Position position = new Position();
  /** True once something has arrived. From then on, the stream reconnects without a time limit. */
  private boolean hasStarted;
  /** Number of connections since the stream last made progress. */
  private int failures;
  /** Time before the next connection that a gateway asks for when it shuts down. */
  private long askedDelay;
  private volatile TimedBody body;
  private BufferedReader reader;

  ResumingSource(Transport transport, Call call) {
    this.transport = transport;
    this.call = call.header("Accept", Response.EVENT_STREAM);
  }

  @Override
  public JsonNode next() {
    long startBy = Waiter.now() + transport.options.timeout();
    DiminuendoException failure = null;
    while (!position.isOver) {
      try {
        if (reader == null) {
          connect(hasStarted ? Waiter.now() + transport.options.timeout() : startBy);
        }
        return receive();
      } catch (DiminuendoException error) {
        if (!RetryRules.mayRepeat(call, error)) {
          throw error;
        }
        disconnect();
        reader = null;
        failure = RetryRules.moreTelling(failure, error);
        long delay = askedDelay + transport.options.backoff(failures++, error);
        askedDelay = 0;
        if (!hasStarted && Waiter.now() + delay >= startBy) {
          throw new RequestTimeoutException(call.endpoint, failure);
        }
        transport.pause(call, error, delay);
      }
    }
    return null;
  }

  @Override
  public void close() {
    call.waiter.cancel();
    disconnect();
  }

  /** Returns the next new event of one connection. */
  private JsonNode receive() {
    try {
      while (true) {
        if (hasStarted) {
          body.deadline = null;
        }
        var frame = Frame.read(reader);
        hasStarted = true;
        if (!frame.data().isBlank()) {
          var event = Json.parse(frame.data());
          if (take(frame.id(), event)) {
            return event;
          }
        } else if (!frame.id().isEmpty()) {
          position.id = frame.id();
          failures = 0;
        }
      }
    } catch (IOException error) {
      throw new ConnectionException(error);
    }
  }

  /** Handles an event. Returns whether it is new. */
  private boolean take(String id, JsonNode json) throws IOException {
    if (!(json instanceof ObjectNode event)) {
      throw new UnexpectedResponseException(200, " with an event that is not a JSON object.", Duration.ZERO);
    }
    boolean isNew = position.advance(id, event);
    switch (event.path("type").asText()) {
      case "error" -> throw new ApiException(event.put("detail", event.path("message").asText()));
      case "server_shutdown" -> askedDelay = event.path("reconnectAfterMs").asLong();
      case "state_snapshot", "room_joined" -> {
        // No progress: these are also sent if the log cannot be read.
      }
      default -> failures = isNew ? 0 : failures;
    }
    return isNew;
  }

  private void connect(long deadline) {
    call.header("Last-Event-ID", position.id).query("epoch", position.epoch);
    body = transport.send(call, deadline, transport.options.probeAfter(failures)).body();
    reader = new BufferedReader(new InputStreamReader(body, UTF_8));
  }

  private void disconnect() {
    if (body != null) {
      body.close();
    }
  }
}
