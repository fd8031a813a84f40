// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#notifications}. */
public final class NotificationsService {
  private final Caller caller;

  NotificationsService(Caller caller) { this.caller = caller; }

  /**
   * Returns the caller's notification settings.
   * <p>{@code GET /api/v1/me/notifications}. Requires {@code config:read}.
   */
  public NotificationSettings read(CallOption... options) {
    return caller.fetch(NotificationSettings.class, new Call("GET", "/api/v1/me/notifications", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Replaces the caller's notification settings.
   * <p>{@code PUT /api/v1/me/notifications}. Requires {@code config:write}.
   */
  public NotificationSettings replace(NotificationSettings body, CallOption... options) {
    return caller.fetch(NotificationSettings.class, new Call("PUT", "/api/v1/me/notifications", Call.Mode.PLAIN, options, 200).json(body));
  }

  /**
   * Returns the channels by which the caller can be reached.
   * <p>{@code GET /api/v1/me/notifications/channels}. Requires {@code config:read}.
   */
  public ReachableChannels channels(CallOption... options) {
    return caller.fetch(ReachableChannels.class, new Call("GET", "/api/v1/me/notifications/channels", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Sends a notification to the caller at once, even in quiet hours. Fails with {@code INVALID_STATE} if the channel is not set up, and with
   * {@code INTEGRATION_UNAVAILABLE} if nobody accepts the notification.
   * <p>{@code POST /api/v1/me/notifications/test}. Requires {@code config:write}.
   */
  public NotificationTestResult test(NotificationTest body, CallOption... options) {
    return caller.fetch(NotificationTestResult.class, new Call("POST", "/api/v1/me/notifications/test", Call.Mode.KEYED, options, 200).json(body));
  }
}
