package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.NewApiKey;
import diminuendo.model.NewSession;
import diminuendo.model.Permission;
import diminuendo.model.SearchFindParams;
import diminuendo.model.SessionPatch;
import diminuendo.model.SessionSynced;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A program that uses the SDK, for the table of transport failures. */
final class Application {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  final DiminuendoClient client;
  private final List<String> reported = new CopyOnWriteArrayList<>();

  Application(JsonNode command) {
    Function<String, Duration> option = name -> Duration.ofMillis(command.path("options").path(name).asLong(600_000));
    var hangs = new AtomicInteger(command.path("tokenHangs").asInt());
    client = DiminuendoClient.builder(command.path("url").asText())
        .httpClient(command.path("buffers").asBoolean() ? new BufferingHttpClient(HTTP) : HTTP)
        .timeout(option.apply("requestTimeoutMs"))
        .backoff(option.apply("minDelayMs"), option.apply("maxDelayMs"))
        .tokenFunction(() -> hangs.getAndDecrement() > 0 ? new CompletableFuture<String>().join() : null)
        .onRetry(retry -> reported.add(retry.error().getMessage()))
        .build();
  }

  Object use(JsonNode command) {
    if (command.has("abortAfterMs")) {
      var caller = Thread.currentThread();
      CompletableFuture.delayedExecutor(command.get("abortAfterMs").asLong(), TimeUnit.MILLISECONDS).execute(caller::interrupt);
    }
    var sessionId = command.path("sessionId").asText();
    var text = command.path("text").asText();
    switch (command.path("action").asText()) {
      case "read" -> client.sessions().read(sessionId);
      case "search" -> client.search().find(SearchFindParams.builder().q(text).build());
      case "create" -> client.sessions().create(NewSession.builder().agentType("echo").name(text).build());
      case "update" -> client.sessions().update(sessionId, SessionPatch.builder().name(text).build());
      case "create_key" ->
          client.apiKeys().create(NewApiKey.builder().name(text).permissions(List.of(Permission.SESSION_READ)).build());
      case "resume" -> follow(sessionId, 1, 0);
      default -> follow(sessionId, 0, command.path("streams").asInt());
    }
    return Map.of("reported", reported);
  }

  /** Reads a stream until it is up to date, and opens the remaining ones while it is open. */
  private void follow(String sessionId, int reconnects, int streams) {
    try (var events = client.sessions().eventsStream(sessionId)) {
      events.stream().filter(SessionSynced.class::isInstance).skip(reconnects).findFirst().orElseThrow();
      if (streams > 1) {
        follow(sessionId, 0, streams - 1);
      } else if (streams == 1) {
        client.sessions().read(sessionId);
      }
    }
  }
}
