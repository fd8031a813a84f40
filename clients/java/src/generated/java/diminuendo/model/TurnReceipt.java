// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of running a turn.
 * @param turnId The accepted turn. An earlier one if {@code duplicate} is true.
 * @param duplicate True if {@code clientTurnId} was used before. Nothing was started; {@code turnId} is the earlier turn. Optional.
 * @param queued True if the turn is queued behind other turns, or behind a change such as a commit. Optional.
 * @param position Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued. Optional.
 */
public record TurnReceipt(
    String turnId,
    Boolean duplicate,
    Boolean queued,
    Long position) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private Boolean duplicate;
    private Boolean queued;
    private Long position;

    private Builder() {}

    /** The accepted turn. An earlier one if {@code duplicate} is true. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** True if {@code clientTurnId} was used before. Nothing was started; {@code turnId} is the earlier turn. Optional. */
    public Builder duplicate(boolean value) { this.duplicate = value; return this; }
    /** True if the turn is queued behind other turns, or behind a change such as a commit. Optional. */
    public Builder queued(boolean value) { this.queued = value; return this; }
    /** Position in the turn queue, starting at 1. The running turn is not counted. Absent if the turn is not queued. Optional. */
    public Builder position(long value) { this.position = value; return this; }

    public TurnReceipt build() { return new TurnReceipt(turnId, duplicate, queued, position); }
  }
}
