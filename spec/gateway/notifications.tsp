using Protocol;

namespace Diminuendo;

/** Kinds of events that people are notified of. New versions of the gateway add kinds. */
union NotificationKind {
  string,

  /** An agent has waited for an answer or a permission for some time. */
  request: "request",

  /** A turn of the person ended while nobody had the session open. */
  turnEnded: "turnEnded",

  /** A turn of the person has failed, has led to nothing, or is paused until somebody continues it. */
  turnFailed: "turnFailed",

  /** A session of the person may have lost changes to files together with its worker. */
  filesLost: "filesLost",

  /** A job failed permanently. */
  jobDead: "jobDead",

  /** A webhook was switched off, because it failed for too long. */
  webhookDisabled: "webhookDisabled",

  /** A run of an automation failed. */
  automationFailed: "automationFailed",

  /** The budget of the tenant or of the person is spent. */
  budgetExceeded: "budgetExceeded",

  /** An automation waits for a decision of the person. */
  approval: "approval",

  /** A landing that the person has approved is held, or has begun to wait for something other than its work. */
  landingHeld: "landingHeld",

  /** An automation reports a result, or a job of tasks has come to rest. */
  report: "report",

  /** A disk of the gateway is almost full. Only operators receive it, by all channels. */
  diskLow: "diskLow",

  /** The person has asked for a test. */
  test: "test",
}

/** ID of an item of an inbox, assigned by the gateway. */
scalar InboxItemId extends Uuid;

/** A notification in the inbox of a person. */
model InboxEntry {
  /** ID of the item. */
  itemId: InboxItemId;

  kind: NotificationKind;

  /** Title of the item: the name of what it is about, for example of the session. */
  @maxLength(200)
  title: string;

  /** The question of the agent, or what has happened. The report of an automation is Markdown. */
  @maxLength(10000)
  text: string;

  /** Path of the resource that the item is about, for example `sessions/{sessionId}`. */
  @maxLength(512)
  subject: string;

  /** Session that the item refers to. */
  sessionId?: SessionId;

  /** The question or permission request that waits. Only for `request`. */
  requestId?: RequestId;

  /** Automation run that created the item. */
  runId?: Uuid;

  /** Creation time. */
  createdAt: Instant;

  /** Time at which the person has read it; null if they have not. */
  readAt: Instant | null;

  /** Time at which nothing was left to do, because somebody has answered or the agent stopped waiting. Null while it is open. */
  closedAt: Instant | null;

  /** Time at which the person has archived it; null if they have not. */
  archivedAt: Instant | null;
}

/** A new item arrived in the inbox of the caller, or an item has changed. Sent to all connections of the person. */
@event
@chapter("Inbox")
model InboxItem {
  type: "inbox_item";
  ...InboxEntry;

  /** Number of items in the inbox that are neither read nor closed. */
  unread: Count;
}

/** Several items in the inbox of the caller have changed. Read it again. Sent to all connections of the person. */
@event
@chapter("Inbox")
model InboxChanged {
  type: "inbox_changed";

  /** Number of items in the inbox that are neither read nor closed. */
  unread: Count;
}

/** Answer that a notification offers as a button. */
model PushChoice {
  /** Text of the button. */
  @maxLength(64)
  label: string;

  /** Value of the field `choice` in the form that is sent to `answerPath`. */
  @maxLength(16)
  value: string;
}

/** Message that a browser receives by web push, as JSON. Later messages with the same `tag` replace earlier ones. */
@published
model PushMessage {
  /** Identifies what the notification is about. */
  @maxLength(1024)
  tag: string;

  /** If true, somebody has answered: remove the notification. `text` says so. */
  closed: boolean;

  /** Name of what the notification is about. */
  @maxLength(200)
  title: string;

  /** The question of the agent, or what has happened. Cut if it is long. */
  @maxLength(4096)
  text: string;

  /** Path of the resource that it is about, as in `InboxEntry`. */
  @maxLength(512)
  subject: string;

  /** Path, below the address of the gateway, to which a form with an answer can be sent by POST. Valid for 24 hours. */
  @maxLength(2048)
  answerPath?: string;

  /** At most two answers that can be given without seeing more. Granting a permission is not among them. */
  @maxItems(2)
  choices?: PushChoice[];
}
