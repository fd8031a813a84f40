package diminuendo;

import diminuendo.model.RequestProgress;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/** An option of one call. */
public final class CallOption {
  final Consumer<Call> change;

  CallOption(Consumer<Call> change) {
    this.change = change;
  }

  /** Sets a header of the request. */
  public static CallOption header(String name, String value) {
    Objects.requireNonNull(value, name);
    return new CallOption(call -> call.header(name, value));
  }

  /** Replaces the random key of a call, so that another process can repeat the call without effect. */
  public static CallOption idempotencyKey(String key) {
    return header(Call.IDEMPOTENCY_KEY, key);
  }

  /** Makes a change fail with {@code VERSION_CONFLICT} unless the resource still has this {@code ETag}. */
  public static CallOption ifMatch(String etag) {
    return header("If-Match", etag);
  }

  /** Makes a wait, such as {@link LandingsService#waitFor}, continue while the work needs a person. */
  public static CallOption untilFinal() {
    return new CallOption(call -> call.untilFinal = true);
  }

  /** Ends a wait with a {@link RequestTimeoutException} after some time. The work continues. */
  public static CallOption maxWait(Duration limit) {
    return new CallOption(call -> call.maxWait = limit.toMillis());
  }

  /** Passes the headers of a successful response, such as its {@code ETag}, to a function. */
  public static CallOption onResponse(Consumer<HttpHeaders> listener) {
    return new CallOption(call -> call.onResponse = listener);
  }

  /** Sets a function that is called about every two seconds while a slow request, such as a commit, runs. */
  public static CallOption onProgress(Consumer<RequestProgress> listener) {
    return new CallOption(call -> call.onProgress = listener);
  }
}
