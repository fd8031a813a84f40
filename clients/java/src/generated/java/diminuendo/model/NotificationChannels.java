// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Channels of each kind of notification. A kind that is missing has its default: none for {@code turnEnded}, {@code inbox} and {@code push} for
 * {@code turnFailed}, and otherwise all channels.
 * @param request An agent waits for an answer or a permission. Optional.
 * @param turnEnded A turn of the person ended while nobody had the session open. Optional.
 * @param jobDead A job failed permanently. Optional.
 * @param webhookDisabled A webhook was disabled. Optional.
 * @param automationFailed A run of an automation failed. Optional.
 * @param budgetExceeded A soft limit of the budget was exceeded. Optional.
 * @param approval An automation waits for a decision. Optional.
 * @param report An automation reports a result. Optional.
 * @param filesLost A session may have lost files. Optional.
 * @param turnFailed A turn of the person has failed, even if somebody has the session open. If {@code turnEnded} applies too, the person gets one notification
 * of that kind, by the channels of both. Optional.
 * @param landingHeld A landing that the person has approved is held. Optional.
 */
public record NotificationChannels(
    List<String> request,
    List<String> turnEnded,
    List<String> jobDead,
    List<String> webhookDisabled,
    List<String> automationFailed,
    List<String> budgetExceeded,
    List<String> approval,
    List<String> report,
    List<String> filesLost,
    List<String> turnFailed,
    List<String> landingHeld) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> request;
    private List<String> turnEnded;
    private List<String> jobDead;
    private List<String> webhookDisabled;
    private List<String> automationFailed;
    private List<String> budgetExceeded;
    private List<String> approval;
    private List<String> report;
    private List<String> filesLost;
    private List<String> turnFailed;
    private List<String> landingHeld;

    private Builder() {}

    /** An agent waits for an answer or a permission. Optional. */
    public Builder request(List<String> value) { this.request = value; return this; }
    /** A turn of the person ended while nobody had the session open. Optional. */
    public Builder turnEnded(List<String> value) { this.turnEnded = value; return this; }
    /** A job failed permanently. Optional. */
    public Builder jobDead(List<String> value) { this.jobDead = value; return this; }
    /** A webhook was disabled. Optional. */
    public Builder webhookDisabled(List<String> value) { this.webhookDisabled = value; return this; }
    /** A run of an automation failed. Optional. */
    public Builder automationFailed(List<String> value) { this.automationFailed = value; return this; }
    /** A soft limit of the budget was exceeded. Optional. */
    public Builder budgetExceeded(List<String> value) { this.budgetExceeded = value; return this; }
    /** An automation waits for a decision. Optional. */
    public Builder approval(List<String> value) { this.approval = value; return this; }
    /** An automation reports a result. Optional. */
    public Builder report(List<String> value) { this.report = value; return this; }
    /** A session may have lost files. Optional. */
    public Builder filesLost(List<String> value) { this.filesLost = value; return this; }
    /**
     * A turn of the person has failed, even if somebody has the session open. If {@code turnEnded} applies too, the person gets one notification
     * of that kind, by the channels of both. Optional.
     */
    public Builder turnFailed(List<String> value) { this.turnFailed = value; return this; }
    /** A landing that the person has approved is held. Optional. */
    public Builder landingHeld(List<String> value) { this.landingHeld = value; return this; }

    public NotificationChannels build() { return new NotificationChannels(request, turnEnded, jobDead, webhookDisabled, automationFailed, budgetExceeded, approval, report, filesLost, turnFailed, landingHeld); }
  }
}
