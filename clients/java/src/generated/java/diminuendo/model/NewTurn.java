// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for running a turn. The fields are those of the message {@code run_turn}.
 * @param text Text of the prompt.
 * @param writtenBy Set it to {@code gateway} when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. Optional.
 * @param clientTurnId Turn ID chosen by the client. A turn that is sent again with the same ID is not run again. Optional.
 * @param whenBusy Behaviour if another turn is running or queued: fail with {@code TURN_IN_PROGRESS}, queue the turn, or stop the running turn and
 * run this one next.
 * <p>Values: {@code reject}, {@code queue}, {@code interrupt}. Default: {@code "reject"}. Optional.
 * @param whenLimited Behaviour at a usage limit of the agent.
 * <ul>
 * <li>{@code wait} (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
 * <li>{@code fail}: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
 * </ul> Optional.
 * @param attachments Files sent with the text. Optional.
 */
public record NewTurn(
    String text,
    String writtenBy,
    String clientTurnId,
    String whenBusy,
    String whenLimited,
    List<Attachment> attachments) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private String writtenBy;
    private String clientTurnId;
    private String whenBusy;
    private String whenLimited;
    private List<Attachment> attachments;

    private Builder() {}

    /** Text of the prompt. */
    public Builder text(String value) { this.text = value; return this; }
    /** Set it to {@code gateway} when passing on a prompt that the gateway has written, such as that for conflicts. Clients then show it as such. Optional. */
    public Builder writtenBy(String value) { this.writtenBy = value; return this; }
    /** Turn ID chosen by the client. A turn that is sent again with the same ID is not run again. Optional. */
    public Builder clientTurnId(String value) { this.clientTurnId = value; return this; }
    /**
     * Behaviour if another turn is running or queued: fail with {@code TURN_IN_PROGRESS}, queue the turn, or stop the running turn and
     * run this one next.
     * <p>Values: {@code reject}, {@code queue}, {@code interrupt}. Default: {@code "reject"}. Optional.
     */
    public Builder whenBusy(String value) { this.whenBusy = value; return this; }
    /**
     * Behaviour at a usage limit of the agent.
     * <ul>
     * <li>{@code wait} (default): wait while the limit is known to be reached. If it ends the turn, the session pauses and continues the work later.
     * <li>{@code fail}: send the turn to the agent even if the session is paused. If it fails, its work is not continued. Other turns still wait.
     * </ul> Optional.
     */
    public Builder whenLimited(String value) { this.whenLimited = value; return this; }
    /** Files sent with the text. Optional. */
    public Builder attachments(List<Attachment> value) { this.attachments = value; return this; }

    public NewTurn build() { return new NewTurn(Objects.requireNonNull(text, "text is required"), writtenBy, clientTurnId, whenBusy, whenLimited, attachments); }
  }
}
