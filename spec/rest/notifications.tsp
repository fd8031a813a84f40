using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Notifications", #{ description: "The caller's inbox, and how the gateway reaches them elsewhere." })
namespace Diminuendo;

/** Way to reach a person. */
enum NotificationChannel {
  /** The inbox, which every client can show. */
  inbox,

  /** An email to the address of the person. Requires an SMTP server. */
  email,

  /** A message to the browsers of the person that have registered for it. */
  push,

  /** A POST request to the person's own `webhookUrl`. */
  webhook,
}

/**
 * Channels of each kind of notification. A kind that is missing has its default: none for `turnEnded`, `inbox` and `push` for
 * `turnFailed`, and otherwise all channels.
 */
model NotificationChannels {
  /** An agent waits for an answer or a permission. */
  @maxItems(4)
  request?: NotificationChannel[];

  /** A turn of the person ended while nobody had the session open. */
  @maxItems(4)
  turnEnded?: NotificationChannel[];

  /** A job failed permanently. */
  @maxItems(4)
  jobDead?: NotificationChannel[];

  /** A webhook was disabled. */
  @maxItems(4)
  webhookDisabled?: NotificationChannel[];

  /** A run of an automation failed. */
  @maxItems(4)
  automationFailed?: NotificationChannel[];

  /** A soft limit of the budget was exceeded. */
  @maxItems(4)
  budgetExceeded?: NotificationChannel[];

  /** An automation waits for a decision. */
  @maxItems(4)
  approval?: NotificationChannel[];

  /** An automation reports a result. */
  @maxItems(4)
  report?: NotificationChannel[];

  /** A session may have lost files. */
  @maxItems(4)
  filesLost?: NotificationChannel[];

  /**
   * A turn of the person has failed, even if somebody has the session open. If `turnEnded` applies too, the person gets one notification
   * of that kind, by the channels of both.
   */
  @maxItems(4)
  turnFailed?: NotificationChannel[];

  /** A landing that the person has approved is held. */
  @maxItems(4)
  landingHeld?: NotificationChannel[];
}

/** Hours in which emails, push messages and webhooks wait. The inbox is always up to date. */
model QuietHours {
  /** Start time, in the time zone of the settings. */
  from: TimeOfDay;

  /** End. If it is not after `from`, it is on the next day. */
  to: TimeOfDay;

  /** Whether requests of agents and approvals are sent nevertheless. */
  exceptRequests?: boolean = false;
}

/**
 * Notification settings of a person. Stored as the preference `notifications`.
 *
 * A `request` goes to the owners of the tenant if the person who started the turn has left it. Any answer closes all notifications about
 * the request. `turnFailed` is sent after the same delay as a request. The sessions of an automation send it only for pauses, because a
 * failed run has its own notification.
 *
 * `landingHeld` goes to the member who approved the landing last, and is closed when somebody continues the landing, or it ends. If that
 * member can no longer continue it, it goes to the creator of the session, or else to the owners who can see the session. The turns of its
 * task, its repairs and its reviewers notify only of requests and pauses. Waiting for other tasks notifies nobody.
 *
 * The approvers of a `job` get one `report` when each of its landings has ended, is held, or waits behind a held one of that job. It covers
 * the sessions that they can see. A member gets none if their own stop has brought the job to rest.
 *
 * Emails show HTML in the reports and questions of automations as text, and images as links. Like webhooks, push services must be public or
 * in a network of `WEBHOOK_ALLOW`.
 */
model NotificationSettings {
  /** Channels by kind of notification. */
  channels?: NotificationChannels = #{};

  quietHours?: QuietHours;

  /** Time zone of the quiet hours. */
  timeZone?: TimeZone = "UTC";

  /**
   * URL that receives a `WebhookNotification` for each notification, for example an incoming webhook of a chat. Addresses in private networks
   * fail, unless the operator permits them.
   */
  @maxLength(2048)
  @pattern("^https?://")
  @secret
  webhookUrl?: string;
}

/**
 * Body of the requests to a person's `webhookUrl`.
 *
 * The gateway shortens a message to 5,000 characters for Rocket.Chat. Discord also gets the field `content`, with 2,000 characters. A
 * workflow of Teams also gets an Adaptive Card, with 8,000. Google Chat gets only `text`, with 4,000. Programs should read `title` and
 * `message`, in which mentions are not broken by zero-width spaces.
 */
@published
model WebhookNotification {
  /** The whole notification as text, with its URL. Many chats show this field. */
  @maxLength(20000)
  text: string;

  itemId: InboxItemId;

  /** Kind of the notification, as in `InboxEntry`. */
  @maxLength(64)
  kind: string;

  /** Name of what the notification is about. */
  @maxLength(200)
  title: string;

  /** The question of the agent, or what has happened. */
  @maxLength(10000)
  message: string;

  /** Path of the resource that it is about, as in `InboxEntry`. */
  @maxLength(512)
  subject: string;

  /** Creation time. */
  createdAt: Instant;

  /** Page of the web console about it. Absent if the gateway does not know its own address. */
  @maxLength(4096)
  url?: string;
}

/** State of the channels by which the caller can be reached. */
model ReachableChannels {
  /** Address that emails are sent to; null if there is no SMTP server, or the person has no confirmed address. */
  email: string | null;

  /** Number of browsers that have registered for push messages. */
  pushDevices: Count;

  /** Public key (VAPID) with which browsers register, in URL-safe Base64. */
  pushKey: string;
}

/** Request body for a test. */
model NotificationTest {
  channel: NotificationChannel;
}

/** Result of a test. */
model NotificationTestResult {
  /** Number of recipients that have accepted the notification: of devices for `push`, otherwise 1. */
  recipients: Count;
}

@route("/api/v1/me/notifications")
@tag("Notifications")
interface Notifications {
  /** Returns the caller's notification settings. */
  @summary("Returns notification settings")
  @get
  @permission(Permission.configRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  read(): Versioned<NotificationSettings> | NotModified | Problem;

  /** Replaces the caller's notification settings. */
  @summary("Replaces notification settings")
  @put
  @permission(Permission.configWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  replace(...VersionedRequest, @body body: NotificationSettings): Versioned<NotificationSettings> | Problem;

  /** Returns the channels by which the caller can be reached. */
  @summary("Returns notification channels")
  @get
  @route("/channels")
  @permission(Permission.configRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  channels(): {
    @body body: ReachableChannels;
  } | Problem;

  /**
   * Sends a notification to the caller at once, even in quiet hours. Fails with `INVALID_STATE` if the channel is not set up, and with
   * `INTEGRATION_UNAVAILABLE` if nobody accepts the notification.
   */
  @summary("Sends a test notification")
  @post
  @route("/test")
  @permission(Permission.configWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFLICT, ErrorCode.INVALID_STATE, ErrorCode.INTEGRATION_UNAVAILABLE,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  test(...IdempotentRequest, @body body: NotificationTest): NotificationTestResult | Problem;
}
