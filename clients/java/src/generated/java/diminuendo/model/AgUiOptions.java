// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Options of an AG-UI run.
 * @param whenBusy Behaviour if another turn is running or queued, as in {@code NewTurn}. By default {@code reject}, and {@code queue} for a run with {@code resume}. Values: {@code reject}, {@code queue}, {@code interrupt}. Optional.
 * @param whenDisconnected Effect on the caller's turn if the client closes the stream, as a stop button does. By default {@code continue}. Values: {@code continue}, {@code stop}. Optional.
 * @param replacesMessageId ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer. Optional.
 * @param confirmRewind Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with {@code CONFLICT}. Optional.
 */
public record AgUiOptions(
    String whenBusy,
    String whenDisconnected,
    String replacesMessageId,
    Boolean confirmRewind) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String whenBusy;
    private String whenDisconnected;
    private String replacesMessageId;
    private Boolean confirmRewind;

    private Builder() {}

    /** Behaviour if another turn is running or queued, as in {@code NewTurn}. By default {@code reject}, and {@code queue} for a run with {@code resume}. Values: {@code reject}, {@code queue}, {@code interrupt}. Optional. */
    public Builder whenBusy(String value) { this.whenBusy = value; return this; }
    /** Effect on the caller's turn if the client closes the stream, as a stop button does. By default {@code continue}. Values: {@code continue}, {@code stop}. Optional. */
    public Builder whenDisconnected(String value) { this.whenDisconnected = value; return this; }
    /** ID of a prompt that the last message replaces. Its turn and all later ones are rewound. The message's own ID regenerates the answer. Optional. */
    public Builder replacesMessageId(String value) { this.replacesMessageId = value; return this; }
    /** Confirms an edit or regeneration that undoes work in the workspace, or prompts from elsewhere. Otherwise it fails with {@code CONFLICT}. Optional. */
    public Builder confirmRewind(boolean value) { this.confirmRewind = value; return this; }

    public AgUiOptions build() { return new AgUiOptions(whenBusy, whenDisconnected, replacesMessageId, confirmRewind); }
  }
}
