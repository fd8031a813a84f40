package diminuendo;

import diminuendo.model.ErrorCode;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Decides which failures another attempt follows. */
final class RetryRules {
  /** Number of conflicts without a delay after which a request is repeated. A gateway of 0.4.0 reports a running attempt in that way. */
  private static final int DOUBTED_CONFLICTS = 2;

  private RetryRules() {}

  /** Returns whether it is safe and useful to send a request again. */
  static boolean mayRepeat(Call call, DiminuendoException failure) {
    if (failure instanceof ApiException rejection) {
      return rejection.problem().turn() == null && mayRepeatRejected(call, rejection);
    }
    boolean isTemporary = failure instanceof UnexpectedResponseException response
        ? isTemporary(response.status())
        : failure instanceof ConnectionException && !hasCause(failure, CertificateException.class) || isTimeout(failure);
    return isTemporary && (call.isRepeatable() || !isUncertain(failure));
  }

  /** Returns whether a request may have taken effect in spite of a failure. */
  static boolean isUncertain(DiminuendoException failure) {
    if (failure instanceof UnexpectedResponseException response) {
      return response.status() != 429;
    }
    return failure instanceof ConnectionException && !hasCause(failure, ConnectException.class);
  }

  /** Returns whether a proxy that responds with a status may pass on a later request. */
  static boolean isTemporary(int status) {
    return status == 429 || status >= 502;
  }

  static boolean isConflict(DiminuendoException failure) {
    return failure instanceof ApiException rejection && rejection.code().equals(ErrorCode.CONFLICT);
  }

  static boolean isTimeout(DiminuendoException failure) {
    return failure.getCause() instanceof HttpTimeoutException || failure.getCause() instanceof TimeoutException;
  }

  /** Returns the later of two failures, unless that is only an attempt that a time limit has cut short. */
  static DiminuendoException moreTelling(DiminuendoException earlier, DiminuendoException later) {
    return earlier != null && isTimeout(later) ? earlier : later;
  }

  private static boolean mayRepeatRejected(Call call, ApiException rejection) {
    if (isConflict(rejection)) {
      // An earlier attempt may still be in progress. Its response is available afterwards.
      boolean hasDelay = !rejection.retryAfter().isZero();
      boolean isRunning = hasDelay || call.conflicts <= DOUBTED_CONFLICTS;
      return call.mode == Call.Mode.KEYED && call.mayHaveArrived && isRunning || call.mode == Call.Mode.JOB && hasDelay;
    }
    // After other errors, a service behind the gateway may have applied the change, and the key is released.
    boolean isUnprocessed = rejection.status() == 429
        || List.of(ErrorCode.SHUTTING_DOWN, ErrorCode.OWNER_UNAVAILABLE).contains(rejection.code());
    boolean isUnavailable = rejection.status() == 503 || rejection.status() == 0;
    return rejection.isRetryable() && (isUnprocessed || isUnavailable && call.isRead());
  }

  private static boolean hasCause(Throwable error, Class<?> type) {
    return error != null && (type.isInstance(error) || hasCause(error.getCause(), type));
  }
}
