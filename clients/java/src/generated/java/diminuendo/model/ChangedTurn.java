// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * New text of a queued turn.
 * @param turnId Turn ID, assigned by the gateway.
 * @param text The new prompt.
 */
public record ChangedTurn(
    String turnId,
    String text) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private String text;

    private Builder() {}

    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The new prompt. */
    public Builder text(String value) { this.text = value; return this; }

    public ChangedTurn build() { return new ChangedTurn(turnId, text); }
  }
}
