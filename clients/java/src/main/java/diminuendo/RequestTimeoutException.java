package diminuendo;

/** No attempt succeeded in time. The cause is the last failure. Whether the request took effect is unknown. */
public final class RequestTimeoutException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  public RequestTimeoutException(String endpoint, DiminuendoException cause) {
    super(endpoint + " timed out. " + cause.getMessage(), cause);
  }
}
