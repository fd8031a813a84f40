// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The running turn of a session, without its text.
 * @param turnId Turn ID, assigned by the gateway.
 * @param startedAt Start of the turn, in Unix milliseconds.
 * @param isWaitingForWorker True while no worker can take the turn, as {@code agent.starting} reports with {@code workerLabels}. Absent otherwise. Optional.
 */
public record RunningTurn(
    String turnId,
    long startedAt,
    Boolean isWaitingForWorker) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private long startedAt;
    private Boolean isWaitingForWorker;

    private Builder() {}

    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** Start of the turn, in Unix milliseconds. */
    public Builder startedAt(long value) { this.startedAt = value; return this; }
    /** True while no worker can take the turn, as {@code agent.starting} reports with {@code workerLabels}. Absent otherwise. Optional. */
    public Builder isWaitingForWorker(boolean value) { this.isWaitingForWorker = value; return this; }

    public RunningTurn build() { return new RunningTurn(turnId, startedAt, isWaitingForWorker); }
  }
}
