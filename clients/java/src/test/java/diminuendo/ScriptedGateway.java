package diminuendo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.rules.ExternalResource;

/** A server that gives one response after the other. In bodies, single quotes stand for double ones. */
final class ScriptedGateway extends ExternalResource {
  static final Reply DROP = new Reply(0, "", "", true);

  final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
  private final Queue<Reply> script = new LinkedBlockingQueue<>();
  private HttpServer server;

  static Reply json(int status, String body) {
    return new Reply(status, status < 400 ? "application/json" : "application/problem+json", body, true);
  }

  static Reply events(String... events) {
    return new Reply(200, "text/event-stream", "data: " + String.join("\r\n\r\ndata: ", events) + "\n\n", true);
  }

  DiminuendoClient.Builder replying(Reply... replies) {
    script.addAll(List.of(replies));
    return DiminuendoClient.builder("http://127.0.0.1:" + server.getAddress().getPort() + "/prefix/")
        .backoff(Duration.ofMillis(1), Duration.ofMillis(1))
        .timeout(Duration.ofHours(1));
  }

  List<String> headers(String name) {
    return requests.stream().map(request -> request.getRequestHeaders().getFirst(name)).toList();
  }

  @Override
  protected void before() throws IOException {
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  @Override
  protected void after() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    requests.add(exchange);
    var reply = Objects.requireNonNullElse(script.poll(), json(418, ""));
    if (reply == DROP) {
      throw new IOException();
    }
    exchange.getResponseHeaders().set("Content-Type", reply.type());
    exchange.sendResponseHeaders(reply.status(), 0);
    exchange.getResponseBody().write(reply.body().replace('\'', '"').getBytes(UTF_8));
    exchange.getResponseBody().flush();
    if (reply.ends()) {
      exchange.close();
    }
  }

  record Reply(int status, String type, String body, boolean ends) {
    Reply thenSilence() {
      return new Reply(status, type, body, false);
    }
  }
}
