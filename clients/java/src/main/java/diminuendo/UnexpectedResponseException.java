package diminuendo;

import java.time.Duration;

/** A response is not the gateway's, such as the page of a proxy. Whether the request took effect is unknown. */
public final class UnexpectedResponseException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  private final int status;
  private final Duration retryAfter;

  public UnexpectedResponseException(int status, Duration retryAfter) {
    this(status, ".", retryAfter);
  }

  UnexpectedResponseException(int status, String detail, Duration retryAfter) {
    super("Unexpected response: HTTP " + status + detail, null);
    this.status = status;
    this.retryAfter = retryAfter;
  }

  /** Returns the HTTP status. */
  public int status() {
    return status;
  }

  @Override
  public Duration retryAfter() {
    return retryAfter;
  }
}
