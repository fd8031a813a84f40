package diminuendo;

import java.util.Objects;

/** A connection has failed. Whether the request took effect is unknown. */
public final class ConnectionException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  public ConnectionException(Throwable cause) {
    super("The gateway cannot be reached, or the connection was lost: " + Objects.requireNonNullElse(cause.getMessage(), cause), cause);
  }
}
