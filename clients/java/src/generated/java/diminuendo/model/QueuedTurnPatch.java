// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for changing a queued turn. Omitted fields stay unchanged.
 * @param text New prompt. Optional.
 * @param position New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Optional.
 */
public record QueuedTurnPatch(
    String text,
    Long position) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private Long position;

    private Builder() {}

    /** New prompt. Optional. */
    public Builder text(String value) { this.text = value; return this; }
    /** New position in the queue, starting at 1. A position beyond the end moves the turn to the end. Optional. */
    public Builder position(long value) { this.position = value; return this; }

    public QueuedTurnPatch build() { return new QueuedTurnPatch(text, position); }
  }
}
