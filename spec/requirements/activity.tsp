using Protocol;

namespace Diminuendo;

/** Reports about all sessions of a tenant. */
@requirements("gateway")
enum ActivityRules {
  /**
   * After the reply to `watch_sessions`, the server sends `session_activity` for each session that the caller may see and whose turn is
   * running or queued, then `activity_synced`.
   */
  `WS-ACTIVITY-1`,

  /**
   * A connection that watches sessions receives `session_activity` when the status of a session that it may see changes, without joining
   * it.
   */
  `WS-ACTIVITY-2`,

  /**
   * `session_activity` of a session that waits contains the open questions and permission requests with their options, and
   * `answer_question` answers them without joining the session.
   */
  `WS-ACTIVITY-3`,

  /** The activity of a session is sent to members of its tenant only. */
  `WS-ACTIVITY-4`,
}

/** The same over HTTP, and the outcome of a session's latest turn. */
@requirements("rest")
enum RestActivityRules {
  /**
   * `GET /api/v1/activity` lists the sessions at work with the requests that wait for an answer; with
   * `Accept: text/event-stream` it streams `session_activity`, first for the sessions at work, then for every change.
   */
  `REST-ACTIVITY-1`,

  /** After a turn has failed, its session has `failure` with the ID of that turn, until the next turn starts or the session is rewound. */
  `REST-FAILURE-1`,

  /** A prompt that was sent with `writtenBy` has it in the messages of its session. */
  `REST-AUTHOR-1`,
}
