package diminuendo;

/** The end of a turn can no longer be determined, because its session was deleted or the log was replaced. */
public final class TurnLostException extends DiminuendoException {
  private static final long serialVersionUID = 1;

  public TurnLostException(String message) {
    super(message, null);
  }
}
