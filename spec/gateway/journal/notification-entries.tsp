namespace Diminuendo;

/** Entries about notifications. */
@journalEntries
model NotificationEntries {
  /** A person was notified. The subject is the person, `members/{userId}`. */
  `notification.created`: NotificationData;

  /** A person has read or archived a notification. The subject is the person, `members/{userId}`. */
  `notification.read`: NotificationData;

  /** A person has marked all notifications as read. The subject is the person, `members/{userId}`. */
  `notification.all_read`: {};

  /** Nothing is left to do about some notifications. The subject is that of the notifications, for example `sessions/{sessionId}`. */
  `notification.closed`: {
    /** Identifies the notifications: for a request of an agent, its `requestId`. */
    @maxLength(512)
    key: string;
  };
}

/** Data of entries about a notification. */
model NotificationData {
  itemId: InboxItemId;
}
