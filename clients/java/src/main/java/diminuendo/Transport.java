package diminuendo;

import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Sends requests, and repeats them where that is safe. */
final class Transport {
  /** Speed of uploads that time limits allow for, in bytes per millisecond. */
  private static final long SLOWEST_UPLINK = 128;
  private static final long WARN_AFTER = 5000;
  private static final Pattern WAIT = Pattern.compile("(?i)\\bwait\\s*=\\s*\"?(\\d{1,9})");
  private static final ExecutorService TOKEN_THREADS =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("diminuendo-token").factory());

  final ClientOptions options;
  /** True once the address has responded. Until then, a wrong address must fail without patience. */
  volatile boolean hasContact;
  /** True once the gateway has responded, or the client has warned that it does not. */
  private final AtomicBoolean isQuiet = new AtomicBoolean();

  Transport(ClientOptions options) {
    this.options = options;
  }

  /** Sends a request until it has a response that {@code accept} takes, or it may not be repeated. That function owns the body. */
  <T> T retry(Call call, Function<Response, T> accept) {
    long expected = expectedTime(call);
    long giveUpAt = Waiter.now() + options.timeout() + expected;
    boolean isWaiting = false;
    DiminuendoException failure = null;
    for (int attempt = 0; ; attempt++) {
      try {
        long deadline = isWaiting ? Waiter.now() + options.timeout() + expected : giveUpAt;
        return accept.apply(send(call, deadline, expected + (call.isRepeatable() ? options.probeAfter(attempt) : options.timeout())));
      } catch (DiminuendoException error) {
        failure = RetryRules.moreTelling(failure, error);
        call.mayHaveArrived |= RetryRules.isUncertain(error);
        call.conflicts += RetryRules.isConflict(error) ? 1 : 0;
        if (!isWaiting && (call.isPatient || call.mode == Call.Mode.JOB && (call.mayHaveArrived || hasContact))) {
          giveUpAt = Waiter.now() + options.patience();
          isWaiting = true;
        }
        long delay = options.backoff(attempt, error);
        boolean mayRepeat = RetryRules.mayRepeat(call, error);
        if (!mayRepeat || Waiter.now() + delay >= giveUpAt) {
          boolean isLate = RetryRules.isTimeout(error) || mayRepeat && error instanceof ConnectionException;
          throw isLate ? new RequestTimeoutException(call.endpoint, failure) : error;
        }
        pause(call, error, delay);
      }
    }
  }

  /** Makes one attempt, whose response has to begin within a limit and to end by the deadline. */
  Response send(Call call, long deadline, long limit) {
    authorize(call, deadline);
    var body = new TimedBody(call.waiter, deadline, options.silence());
    try {
      var response = exchange(call, body, Math.min(limit, deadline - Waiter.now()));
      hasContact = true;
      isQuiet.compareAndSet(false, response.status() < 502);
      if (!response.answers(call)) {
        throw response.error();
      }
      call.onResponse.accept(response.headers());
      return response;
    } catch (RuntimeException error) {
      body.close();
      throw error;
    }
  }

  void pause(Call call, DiminuendoException error, long delay) {
    if (options.onRetry() != null) {
      options.onRetry().accept(new Retry(call.endpoint, error, Duration.ofMillis(delay)));
    }
    warnOfNoContact(error.getMessage());
    call.waiter.sleep(delay);
  }

  /** Reports a wrong address long before the timeout. Attempts continue, because the gateway may be starting. */
  private void warnOfNoContact(String reason) {
    if (options.onRetry() == null && !isQuiet.getAndSet(true)) {
      System.getLogger("diminuendo").log(System.Logger.Level.WARNING, options.url() + " has not responded yet, still trying. " + reason);
    }
  }

  /** Returns the time that the upload and the preferred wait may take. */
  private static long expectedTime(Call call) {
    var wait = WAIT.matcher(call.headers.getOrDefault("Prefer", ""));
    return (wait.find() ? Long.parseLong(wait.group(1)) * 1000 : 0) + call.content.contentLength() / SLOWEST_UPLINK;
  }

  private Response exchange(Call call, TimedBody body, long limit) {
    var silence = new CompletableFuture<String>();
    silence.completeOnTimeout(TimedBody.SILENT, expectedTime(call) + WARN_AFTER, TimeUnit.MILLISECONDS).thenAccept(this::warnOfNoContact);
    try {
      var received = call.waiter.await(options.http().sendAsync(call.toRequest(options.url()), info -> body), limit);
      return new Response(received.statusCode(), received.headers(), body);
    } catch (TimeoutException error) {
      throw new ConnectionException(new HttpTimeoutException(TimedBody.SILENT));
    } catch (ExecutionException error) {
      throw error.getCause() instanceof CancellationException cancelled ? cancelled : new ConnectionException(error.getCause());
    } finally {
      silence.cancel(false);
    }
  }

  private void authorize(Call call, long deadline) {
    try {
      var token = options.token() == null ? null : call.waiter.await(TOKEN_THREADS.submit(options.token()), deadline - Waiter.now());
      call.header("Authorization", token == null || token.isEmpty() ? null : "Bearer " + token);
    } catch (TimeoutException error) {
      throw new DiminuendoException("The token function did not return.", error);
    } catch (ExecutionException error) {
      throw new DiminuendoException("The token function failed: " + error.getCause(), error.getCause());
    }
  }
}
