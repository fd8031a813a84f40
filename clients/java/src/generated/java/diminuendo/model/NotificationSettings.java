// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Notification settings of a person. Stored as the preference {@code notifications}.
 * <p>A {@code request} goes to the owners of the tenant if the person who started the turn has left it. Any answer closes all notifications about
 * the request. {@code turnFailed} is sent after the same delay as a request. The sessions of an automation send it only for pauses, because a
 * failed run has its own notification.
 * <p>{@code landingHeld} goes to the member who approved the landing last, and is closed when somebody continues the landing, or it ends. If that
 * member can no longer continue it, it goes to the creator of the session, or else to the owners who can see the session. The turns of its
 * task, its repairs and its reviewers notify only of requests and pauses. Waiting for other tasks notifies nobody.
 * <p>The approvers of a {@code job} get one {@code report} when each of its landings has ended, is held, or waits behind a held one of that job. It covers
 * the sessions that they can see. A member gets none if their own stop has brought the job to rest.
 * <p>Emails show HTML in the reports and questions of automations as text, and images as links. Like webhooks, push services must be public or
 * in a network of {@code WEBHOOK_ALLOW}.
 * @param channels Channels by kind of notification. Default: <code>{}</code>. Optional.
 * @param quietHours Hours in which emails, push messages and webhooks wait. The inbox is always up to date. Optional.
 * @param timeZone Time zone of the quiet hours. Default: {@code "UTC"}. Optional.
 * @param webhookUrl URL that receives a {@code WebhookNotification} for each notification, for example an incoming webhook of a chat. Addresses in private networks
 * fail, unless the operator permits them. Optional.
 */
public record NotificationSettings(
    NotificationChannels channels,
    QuietHours quietHours,
    String timeZone,
    String webhookUrl) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NotificationSettings[channels=" + channels + ", quietHours=" + quietHours + ", timeZone=" + timeZone + ", webhookUrl=" + (webhookUrl == null ? null : "***") + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private NotificationChannels channels;
    private QuietHours quietHours;
    private String timeZone;
    private String webhookUrl;

    private Builder() {}

    /** Channels by kind of notification. Default: <code>{}</code>. Optional. */
    public Builder channels(NotificationChannels value) { this.channels = value; return this; }
    /** Hours in which emails, push messages and webhooks wait. The inbox is always up to date. Optional. */
    public Builder quietHours(QuietHours value) { this.quietHours = value; return this; }
    /** Time zone of the quiet hours. Default: {@code "UTC"}. Optional. */
    public Builder timeZone(String value) { this.timeZone = value; return this; }
    /**
     * URL that receives a {@code WebhookNotification} for each notification, for example an incoming webhook of a chat. Addresses in private networks
     * fail, unless the operator permits them. Optional.
     */
    public Builder webhookUrl(String value) { this.webhookUrl = value; return this; }

    public NotificationSettings build() { return new NotificationSettings(channels, quietHours, timeZone, webhookUrl); }
  }
}
