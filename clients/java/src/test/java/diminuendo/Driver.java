package diminuendo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.JournalListStreamParams;
import diminuendo.model.SessionsEventsStreamParams;
import diminuendo.model.TurnRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connects the SDK to the conformance suite of clients. See conformance/clients/README.md. */
public final class Driver {
  private static final PrintStream OUTPUT = new PrintStream(System.out, true, UTF_8);
  private static final Map<Class<?>, String> CLASSES = Map.of(
      ApiException.class, "RestError",
      UnexpectedResponseException.class, "UnexpectedAnswerError",
      ConnectionException.class, "ConnectionLostError",
      RequestTimeoutException.class, "RequestTimeoutError",
      CancellationException.class, "TimeoutError",
      IllegalArgumentException.class, "ValueError");

  private Driver() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    var actions = List.of("read", "search", "create", "update", "create_key", "stream", "resume", "follow_journal", "follow_session");
    write(Map.of("ready", Map.of("sdk", "java", "via", List.of("loop"), "actions", actions, "reusable", true)));
    // That of `open` has no name.
    var applications = new HashMap<String, Application>();
    var threads = Executors.newCachedThreadPool();
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (var line = input.readLine(); line != null; line = input.readLine()) {
      var command = Json.parse(line);
      if (command.has("url")) {
        applications.put(command.path("as").asText(), new Application(command));
      } else if (command.path("do").asText().equals("close")) {
        threads.shutdownNow();
        threads.awaitTermination(1, TimeUnit.HOURS);
        threads = Executors.newCachedThreadPool();
      }
      var application = applications.get(command.path("application").asText());
      threads.execute(() -> answer(command, application));
    }
    System.exit(0);
  }

  private static void answer(JsonNode command, Application application) {
    try {
      var result = perform(command, application);
      write(Map.of("id", command.get("id"), "result", Json.tree(result instanceof EventStream ? null : result)));
      if (result instanceof EventStream<?> events) {
        report(command, events);
      }
    } catch (RuntimeException error) {
      write(Map.of("id", command.get("id"), "error", describe(error)));
    }
  }

  private static Object perform(JsonNode command, Application application) {
    return switch (command.path("do").asText()) {
      case "open", "application", "settle", "close" -> null;
      case "use" -> application.use(command);
      case "turns_run" -> application.client.turns().run(Json.convert(command.get("request"), TurnRequest.class));
      case "follow_session" -> application.client.sessions()
          .eventsStream(command.path("sessionId").asText(), Json.convert(command, SessionsEventsStreamParams.class));
      case "follow_journal" -> application.client.journal().listStream(
          JournalListStreamParams.builder().type(command.path("type").textValue()).lastEventId(position(command.path("after"))).build());
      default -> throw new UnsupportedOperationException();
    };
  }

  private static String position(JsonNode after) {
    return after.isObject() ? after.get("sequence") + ":" + after.get("id").asText() : after.asText(null);
  }

  private static void report(JsonNode command, EventStream<?> events) {
    Consumer<Object> hear = item -> write(Map.of("heard", command.get("as"), "via", "loop", "item", item));
    try (var items = events.stream()) {
      items.limit(command.path("items").asLong(Long.MAX_VALUE)).forEach(hear);
      if (!command.has("items")) {
        hear.accept(Map.of("type", "ended", "error", Json.tree(null)));
      }
    } catch (DiminuendoException error) {
      hear.accept(Map.of("type", "ended", "error", describe(error)));
    }
  }

  private static Map<String, String> describe(RuntimeException error) {
    var code = error instanceof ApiException rejection ? rejection.code() : "";
    return Map.of("class", CLASSES.getOrDefault(error.getClass(), "Error"), "message", error.toString(), "code", code);
  }

  private static void write(Object line) {
    OUTPUT.println(Json.tree(line));
  }
}
