package diminuendo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import diminuendo.model.DurableEvent;
import diminuendo.model.ErrorCode;
import diminuendo.model.NewAnswer;
import diminuendo.model.NewTurn;
import diminuendo.model.PermissionRequested;
import diminuendo.model.QuestionRequested;
import diminuendo.model.SessionsEventsParams;
import diminuendo.model.SessionsEventsStreamParams;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/**
 * A client of a gateway's REST API and server-sent events, with a service for each resource. It is safe for concurrent use.
 *
 * <p>It repeats a request where that is safe, until its timeout: reads, requests with an {@code Idempotency-Key} (added wherever the
 * endpoint takes one), requests that could not be sent, and those that the gateway defers.
 *
 * <p>Methods block, and throw {@link DiminuendoException}. An interrupt ends them with a {@code CancellationException}.
 */
public final class DiminuendoClient extends Services {
  private DiminuendoClient(ClientOptions options) {
    super(new Caller(options));
  }

  /** Returns a builder for the gateway at an address such as {@code https://gateway.example}. */
  public static Builder builder(String url) {
    return new Builder(url);
  }

  /**
   * Runs a turn and returns its events, each once and in order, also across a restart of the gateway. The first is {@code TurnStarted},
   * and the last {@code TurnComplete}, {@code TurnStopped} or {@code TurnError}. Answer the agent's requests with {@link #allow},
   * {@link #reject} and {@link #answer}.
   *
   * <p>The turn continues if the stream is closed. Another call with the same {@code clientTurnId} returns its events from the start.
   */
  public EventStream<DurableEvent> streamTurn(String sessionId, NewTurn turn) {
    var log = sessions().events(sessionId, SessionsEventsParams.builder().limit(1).build());
    // Unlike an idempotency key, this ID is stored together with the turn.
    var identified = (ObjectNode) Json.tree(turn);
    identified.putIfAbsent("clientTurnId", Json.tree(UUID.randomUUID().toString()));
    var receipt = sessions().runTurn(sessionId, Json.convert(identified, NewTurn.class));
    long afterSeq = Boolean.TRUE.equals(receipt.duplicate()) ? 0 : log.lastSeq();
    var start = SessionsEventsStreamParams.builder().afterSeq(afterSeq).epoch(log.epoch()).build();
    return new EventStream<>(DurableEvent.class, new TurnSource(sessions().eventsStream(sessionId, start).source, receipt.turnId()));
  }

  /**
   * Allows a permission request once. Only the first answer to a request counts, and a later one is not an error: {@code ApprovalResolved}
   * reports the outcome. {@link SessionsService#answer} chooses any other option.
   *
   * @throws IllegalArgumentException if the request can only be allowed permanently
   */
  public void allow(PermissionRequested request) {
    var once = request.options().stream().filter(option -> option.kind().equals("allow_once")).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("The permission request cannot be allowed only once."));
    send(request.sessionId(), NewAnswer.builder().requestId(request.requestId()).optionId(once.optionId()));
  }

  /** Rejects a permission request, unless it has an answer already. */
  public void reject(PermissionRequested request) {
    send(request.sessionId(), NewAnswer.builder().requestId(request.requestId()).dismissed(true));
  }

  /** Answers or dismisses a question, unless it has an answer already. Sets the {@code requestId}. */
  public void answer(QuestionRequested question, NewAnswer.Builder answer) {
    send(question.sessionId(), answer.requestId(question.requestId()));
  }

  private void send(String sessionId, NewAnswer.Builder answer) {
    try {
      sessions().answer(sessionId, answer.build(), new CallOption(call -> call.isPatient = true));
    } catch (ApiException error) {
      if (!error.code().equals(ErrorCode.QUESTION_NOT_FOUND)) {
        throw error;
      }
    }
  }

  /** The options of a client. */
  public static final class Builder {
    private final String url;
    private HttpClient http;
    private Callable<String> token;
    private Duration timeout = Duration.ofSeconds(30);
    private Duration patience = Duration.ofMinutes(2);
    private Duration silence = Spec.HEARTBEAT_INTERVAL.plusSeconds(5);
    private Duration minDelay = Duration.ofMillis(250);
    private Duration maxDelay = Duration.ofSeconds(10);
    private Consumer<Retry> onRetry;

    private Builder(String url) {
      this.url = url;
    }

    /** Sets the API key or the access token. Null or an empty one is not sent. */
    public Builder token(String value) {
      return tokenFunction(() -> value);
    }

    /** Sets a function that returns a valid token. It is called for each attempt, on another thread. */
    public Builder tokenFunction(Callable<String> function) {
      token = function;
      return this;
    }

    /** Sets the HTTP client, for example with a proxy or certificates. It must not follow redirects, which turn a write into a read. */
    public Builder httpClient(HttpClient client) {
      http = client;
      return this;
    }

    /**
     * Limits a request with all its attempts, and the start of a stream. The default is 30 seconds. The time for which the gateway reports
     * that it is still working does not count.
     */
    public Builder timeout(Duration value) {
      timeout = value;
      return this;
    }

    /**
     * Sets how long work that has begun waits for a gateway that is unreachable: {@link TurnsService#run}, a slow request, and the answers
     * of {@link DiminuendoClient#allow} and its siblings. The default is 2 minutes.
     */
    public Builder patience(Duration value) {
      patience = value;
      return this;
    }

    /** Sets the time without data after which a stream reconnects and a download fails. By default, a heartbeat may be 5 seconds late. */
    public Builder silenceTimeout(Duration value) {
      silence = value;
      return this;
    }

    /** Sets the first and the longest delay between attempts. The defaults are 250 ms and 10 seconds. */
    public Builder backoff(Duration first, Duration longest) {
      minDelay = first;
      maxDelay = longest;
      return this;
    }

    /**
     * Sets a function that is called before a request is repeated or a stream is opened again. Without it, a gateway that has never
     * responded causes one warning of the logger {@code diminuendo}.
     */
    public Builder onRetry(Consumer<Retry> listener) {
      onRetry = Objects.requireNonNull(listener);
      return this;
    }

    /**
     * Creates the client. It sends no request.
     *
     * @throws IllegalArgumentException if the URL or an option is invalid
     */
    public DiminuendoClient build() {
      return new DiminuendoClient(new ClientOptions(url, http == null ? HttpClient.newHttpClient() : http, token,
          timeout.toMillis(), patience.toMillis(), silence.toMillis(), minDelay.toMillis(), maxDelay.toMillis(), onRetry));
    }
  }
}
