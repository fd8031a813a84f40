// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for starting a comparison.
 * @param text Text of the prompt.
 * @param attachments Files sent with the text. Optional.
 * @param seq Sequence number of the last event that the attempts begin with. By default, they begin with the whole log. Optional.
 * @param attempts Attempts to start. An agent may occur several times.
 * @param permissions Policy for the agents' permission requests, as in {@code TurnRequest}. Values: {@code ask}, {@code allow}, {@code reject}. Default: {@code "ask"}. Optional.
 */
public record NewComparison(
    String text,
    List<Attachment> attachments,
    Long seq,
    List<NewAttempt> attempts,
    String permissions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private List<Attachment> attachments;
    private Long seq;
    private List<NewAttempt> attempts;
    private String permissions;

    private Builder() {}

    /** Text of the prompt. */
    public Builder text(String value) { this.text = value; return this; }
    /** Files sent with the text. Optional. */
    public Builder attachments(List<Attachment> value) { this.attachments = value; return this; }
    /** Sequence number of the last event that the attempts begin with. By default, they begin with the whole log. Optional. */
    public Builder seq(long value) { this.seq = value; return this; }
    /** Attempts to start. An agent may occur several times. */
    public Builder attempts(List<NewAttempt> value) { this.attempts = value; return this; }
    /** Policy for the agents' permission requests, as in {@code TurnRequest}. Values: {@code ask}, {@code allow}, {@code reject}. Default: {@code "ask"}. Optional. */
    public Builder permissions(String value) { this.permissions = value; return this; }

    public NewComparison build() { return new NewComparison(Objects.requireNonNull(text, "text is required"), attachments, seq, Objects.requireNonNull(attempts, "attempts is required"), permissions); }
  }
}
