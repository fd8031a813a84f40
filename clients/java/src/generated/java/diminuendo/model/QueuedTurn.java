// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A turn that waits for other turns to end.
 * @param turnId Turn ID, assigned by the gateway.
 * @param clientTurnId The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional.
 * @param text The prompt.
 * @param userId User who sent the prompt.
 * @param writtenBy {@code gateway} if the gateway has written the prompt on behalf of {@code userId}. A change of the text removes it. Optional.
 * @param attachments Files that were sent with the prompt. Optional.
 * @param truncated True if the text is cut and the attachments are omitted, because the queued turns exceed {@code listBytes}. Optional.
 */
public record QueuedTurn(
    String turnId,
    String clientTurnId,
    String text,
    String userId,
    String writtenBy,
    List<Media> attachments,
    Boolean truncated) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String turnId;
    private String clientTurnId;
    private String text;
    private String userId;
    private String writtenBy;
    private List<Media> attachments;
    private Boolean truncated;

    private Builder() {}

    /** Turn ID, assigned by the gateway. */
    public Builder turnId(String value) { this.turnId = value; return this; }
    /** The {@code clientTurnId} of the {@code run_turn} message, if it had one. Optional. */
    public Builder clientTurnId(String value) { this.clientTurnId = value; return this; }
    /** The prompt. */
    public Builder text(String value) { this.text = value; return this; }
    /** User who sent the prompt. */
    public Builder userId(String value) { this.userId = value; return this; }
    /** {@code gateway} if the gateway has written the prompt on behalf of {@code userId}. A change of the text removes it. Optional. */
    public Builder writtenBy(String value) { this.writtenBy = value; return this; }
    /** Files that were sent with the prompt. Optional. */
    public Builder attachments(List<Media> value) { this.attachments = value; return this; }
    /** True if the text is cut and the attachments are omitted, because the queued turns exceed {@code listBytes}. Optional. */
    public Builder truncated(boolean value) { this.truncated = value; return this; }

    public QueuedTurn build() { return new QueuedTurn(turnId, clientTurnId, text, userId, writtenBy, attachments, truncated); }
  }
}
