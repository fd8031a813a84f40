package diminuendo;

import java.net.URI;
import java.net.http.HttpClient;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** The checked options of a client. Here and in the other internal classes, times are in milliseconds. */
record ClientOptions(String url, HttpClient http, Callable<String> token,
    long timeout, long patience, long silence, long minDelay, long maxDelay, Consumer<Retry> onRetry) {

  ClientOptions {
    if (url == null || !url.matches("https?://[^/?#@]+(/[^?#]*)?") || URI.create(url).getHost() == null) {
      throw new IllegalArgumentException("Invalid gateway URL: use http or https, a host and optionally a path.");
    }
    if (timeout <= 0 || patience < 0 || silence <= 0 || minDelay <= 0 || maxDelay <= 0) {
      throw new IllegalArgumentException("Timeouts and delays must be positive.");
    }
    if (http.followRedirects() != HttpClient.Redirect.NEVER) {
      throw new IllegalArgumentException("The HTTP client must not follow redirects.");
    }
    url = url.replaceAll("/+$", "");
  }

  /** Returns the time after which an attempt is abandoned, as its connection may be dead. It doubles, as the gateway may only be slow. */
  long probeAfter(int attempt) {
    return Math.max(5000, timeout / 6) << Math.min(attempt, 2);
  }

  /** Returns the delay after a failure. It is partly random, so that clients do not return all at once. */
  long backoff(int attempt, DiminuendoException failure) {
    long delay = Math.min(maxDelay, minDelay << Math.min(attempt, 16));
    return Math.max(failure.retryAfter().toMillis(), delay - ThreadLocalRandom.current().nextLong(delay / 2 + 1));
  }
}
