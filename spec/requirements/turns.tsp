using Protocol;

namespace Diminuendo;

/** Turns, the files of a session, and members. */
@requirements("gateway")
enum TurnRules {
  /** `ack` of `run_turn` names the turn and leaves before its `turn_started`. */
  `WS-TURN-1`,

  /**
   * An accepted turn has exactly one `turn_started`, its first event, and exactly one end: `turn_complete`, `turn_stopped`
   * or `turn_error`; nothing of the turn comes after its end.
   */
  `WS-TURN-2`,

  /**
   * `run_turn` with a `clientTurnId` that was used in that session starts nothing: `ack` names the first turn, with
   * `duplicate: true`.
   */
  `WS-TURN-3`,

  /** `run_turn` while a turn runs, with `whenBusy` `reject` or none, is `TURN_IN_PROGRESS`. */
  `WS-TURN-4`,

  /** With `whenBusy` `queue` the turn is acknowledged with `queued: true` and its `position`, and turns run in that order. */
  `WS-TURN-5`,

  /** `queuedTurns` turns may wait; one more is `QUEUE_FULL`. */
  `WS-TURN-6`,

  /** With `whenBusy` `interrupt` the running turn is stopped, then the new one runs. */
  `WS-TURN-7`,

  /** Queued turns survive a restart of the server. */
  `WS-TURN-8`,

  /** `run_turn` on an archived session is `SESSION_ARCHIVED`. */
  `WS-TURN-9`,

  /** `run_turn` on an inactive session activates it first. */
  `WS-TURN-10`,

  /** `turn_complete` repeats the whole text that was streamed, and tells stop reason and usage. */
  `WS-TURN-11`,

  /** A turn that the balance does not cover is `INSUFFICIENT_CREDITS`, before any agent is called. */
  `WS-TURN-12`,

  /** Events of a turn carry its `turnId`. */
  `WS-TURN-13`,

  /** At most 20 attachments are taken, and an agent gets them. */
  `WS-TURN-14`,

  /**
   * `stop_turn` ends the running turn with `turn_stopped`, which repeats the text so far; without a running turn it is
   * `NO_ACTIVE_TURN`.
   */
  `WS-STOP-TURN-1`,

  /** `steer` is recorded as `steered` in the running turn; without a running turn it is `NO_ACTIVE_TURN`. */
  `WS-STEER-1`,

  /**
   * `answer_question` answers an open question, recorded as `question_answered`, and an open permission, recorded as
   * `approval_resolved`; each once.
   */
  `WS-ASK-1`,

  /** `answer_question` for an unknown or settled request is `QUESTION_NOT_FOUND`. */
  `WS-ASK-2`,

  /** `dismissed: true` declines a question and rejects a permission. */
  `WS-ASK-3`,

  /** While an agent waits for an answer the session is `waiting`, and a client that joins is told the open request. */
  `WS-ASK-4`,

  /**
   * An agent that crashes, hangs or cannot be started ends its turn with `turn_error` and the code that says so, and hurts
   * no other session.
   */
  `WS-AGENT-1`,

  /** Thinking has a start and a completion, and empty thinking produces nothing. */
  `WS-AGENT-2`,

  /** A tool call is started, named with its complete input, and ends with exactly one `tool_result` or `tool_error`. */
  `WS-AGENT-3`,

  /** `list_files` lists the workspace below `path`, to `depth`. */
  `WS-FILE-1`,

  /** `read_file` returns the content as text or base64, with its size and hash. */
  `WS-FILE-2`,

  /** `file_history` lists the iterations of a file, and `file_at_iteration` returns the content of one. */
  `WS-FILE-3`,

  /** A missing file is `FILE_NOT_FOUND`, a missing iteration `ITERATION_NOT_FOUND`. */
  `WS-FILE-4`,

  /** `..`, absolute paths, NUL and links that leave the workspace are `PATH_OUTSIDE_WORKSPACE`. */
  `WS-FILE-5`,

  /** A file larger than `fileBytes` is `FILE_TOO_LARGE`. */
  `WS-FILE-6`,

  /** A change of a file in a turn is a `file_changed` event with path, iteration, size and hash. */
  `WS-FILE-7`,

  /** The first user ever seen in a tenant is its owner; later ones become `member`. */
  `WS-MEMBER-1`,

  /**
   * `manage_members` lists, adds, changes and removes members, answered with `member_list`, and announces each change as
   * `member_updated` to the tenant.
   */
  `WS-MEMBER-2`,

  /** Removing or demoting the last owner is `LAST_OWNER`. */
  `WS-MEMBER-3`,

  /** An unknown member is `MEMBER_NOT_FOUND`. */
  `WS-MEMBER-4`,

  /** An admin can neither make, demote nor remove an owner. */
  `WS-MEMBER-5`,

  /** A changed role applies at once to connections that are open, and a removed member is closed with 4403. */
  `WS-MEMBER-6`,

  /** With `AUTO_JOIN_ROLE=none` a user who is no member is refused with `FORBIDDEN`. */
  `WS-MEMBER-7`,

  /** Every message needs the permission that the spec names: a role without it gets `FORBIDDEN`, and nothing has changed. */
  `WS-ROLE-1`,

  /** Every role may do what the table of roles grants it. */
  `WS-ROLE-2`,
}
