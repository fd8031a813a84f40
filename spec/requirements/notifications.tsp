using Protocol;

namespace Diminuendo;

/** Notifications on connections. */
@requirements("gateway")
enum InboxRules {
  /**
   * With the default notification settings, whoever has started a turn receives `inbox_item` when its agent has waited for an answer for
   * some time, and again, with `closedAt`, when somebody has answered.
   */
  `WS-INBOX-1`,
}

/** Notifications over HTTP. */
@requirements("rest")
enum RestNotificationRules {
  /** An inbox contains the notifications of the caller alone, newest first. An item of somebody else fails with `NOT_FOUND`. */
  `REST-INBOX-1`,

  /** `unread` counts an item until it is read, by itself or with all others. Archived items are listed apart. */
  `REST-INBOX-2`,

  /** The notification settings are those that the caller has written last, with the default channels for each kind that they lack. */
  `REST-NOTIFICATIONS-1`,
}
