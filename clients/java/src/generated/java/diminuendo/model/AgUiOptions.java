// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Options of an AG-UI run.
 * @param whenBusy Behaviour if another turn is running or queued, as in {@code NewTurn}. By default {@code reject}, and {@code queue} for a run with {@code resume}. Values: {@code reject}, {@code queue}, {@code interrupt}. Optional.
 */
public record AgUiOptions(
    String whenBusy) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String whenBusy;

    private Builder() {}

    /** Behaviour if another turn is running or queued, as in {@code NewTurn}. By default {@code reject}, and {@code queue} for a run with {@code resume}. Values: {@code reject}, {@code queue}, {@code interrupt}. Optional. */
    public Builder whenBusy(String value) { this.whenBusy = value; return this; }

    public AgUiOptions build() { return new AgUiOptions(whenBusy); }
  }
}
