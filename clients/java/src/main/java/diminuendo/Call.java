package diminuendo;

import static java.nio.charset.StandardCharsets.UTF_8;

import diminuendo.model.RequestProgress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** An endpoint with its arguments, as a generated method passes them, and the state of its attempts. */
final class Call {
  static final String IDEMPOTENCY_KEY = "Idempotency-Key";

  /** All but {@code PLAIN} take a key. {@code SLOW} responds with its progress, and {@code JOB} with status 202, until it has ended. */
  enum Mode { PLAIN, KEYED, SLOW, JOB }

  final String endpoint;
  final Mode mode;
  final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  final Waiter waiter = new Waiter();
  Object body;
  BodyPublisher content = BodyPublishers.noBody();
  Consumer<HttpHeaders> onResponse = response -> {};
  Consumer<RequestProgress> onProgress;
  /** True once an attempt may have taken effect. */
  boolean mayHaveArrived;
  /** Number of attempts that have failed with {@code CONFLICT}. */
  int conflicts;
  /** True for work that has begun, which waits for a gateway that is unreachable. */
  boolean isPatient;
  boolean untilFinal;
  long maxWait = Long.MAX_VALUE;

  private final String method;
  private final int[] statuses;
  private final Map<String, String> query = new LinkedHashMap<>();
  private String target;

  Call(String method, String path, Mode mode, CallOption[] options, int... statuses) {
    this.endpoint = method + " " + path;
    this.method = method;
    this.target = path;
    this.mode = mode;
    this.statuses = statuses;
    header("User-Agent", "diminuendo-java/0.5.0");
    if (mode != Mode.PLAIN) {
      header(IDEMPOTENCY_KEY, UUID.randomUUID());
    }
    for (var option : options) {
      option.change.accept(this);
    }
  }

  Call path(String name, Object value) {
    // These would address another endpoint.
    if (value == null || List.of("", ".", "..").contains(value.toString())) {
      throw new IllegalArgumentException(name + " must not be null, empty, \".\" or \"..\".");
    }
    target = target.replace("{" + name + "}", escape(name, value));
    return this;
  }

  /** Sets a parameter of the query. A list repeats it. */
  Call query(String name, Object value) {
    List<?> items = value instanceof List<?> list ? list : Stream.ofNullable(value).toList();
    if (!items.isEmpty()) {
      query.put(name, String.join("&", items.stream().map(item -> name + "=" + escape(name, item)).toList()));
    }
    return this;
  }

  Call header(String name, Object value) {
    if (value != null) {
      // The error of the HTTP client would show the value, which may be a token.
      if (!value.toString().matches("[ -~]*")) {
        throw new IllegalArgumentException("The header " + name + " has a character that is not printable ASCII, such as a line break.");
      }
      headers.put(name, value.toString());
    }
    return this;
  }

  Call json(Object value) {
    body = Objects.requireNonNull(value, "body");
    return bytes("application/json", Json.encode(value));
  }

  Call bytes(String mediaType, byte[] value) {
    content = BodyPublishers.ofByteArray(value);
    return header("Content-Type", mediaType);
  }

  Call files(List<FileUpload> files) {
    var boundary = UUID.randomUUID().toString();
    var parts = files.stream().map(file -> file.asPart(boundary)).toArray(BodyPublisher[]::new);
    content = BodyPublishers.concat(BodyPublishers.concat(parts), BodyPublishers.ofString("--" + boundary + "--\r\n"));
    return header("Content-Type", "multipart/form-data; boundary=" + boundary);
  }

  boolean isRead() {
    return method.equals("GET");
  }

  boolean isRepeatable() {
    return isRead() || mode != Mode.PLAIN;
  }

  boolean succeedsWith(int status) {
    return Arrays.stream(statuses).anyMatch(success -> success == status);
  }

  HttpRequest toRequest(String url) {
    var uri = URI.create(url + target + (query.isEmpty() ? "" : "?" + String.join("&", query.values())));
    // With HTTP/2, a new attempt would use the same dead connection, and a proxy would limit the number of streams.
    var request = HttpRequest.newBuilder(uri).version(HttpClient.Version.HTTP_1_1).method(method, content);
    headers.forEach(request::header);
    return request.build();
  }

  private static String escape(String name, Object value) {
    var text = value instanceof Instant time ? Json.TIME.format(time) : value.toString();
    if (!UTF_8.newEncoder().canEncode(text)) {
      throw new IllegalArgumentException(name + " is not valid Unicode.");
    }
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
