using Protocol;

namespace Diminuendo;

/** Restored files, and rewound turns. */
@requirements("gateway")
enum RewindRules {
  /**
   * After `rewind_session` the conversation, and the files whose earlier state is stored, are as before the given turn. The log keeps all
   * events.
   */
  `WS-REWIND-1`,

  /** `rewind_session` and `restore_file` fail with `TURN_IN_PROGRESS` while a turn runs, and change nothing. */
  `WS-REWIND-2`,

  /** After `restore_file` the newest version of the file has the content of the given one, and everyone receives `file_restored`. */
  `WS-REWIND-3`,

  /** `rewind_session` does not delete a file whose state before the given turn is unknown, and `session_rewound` reports the file. */
  `WS-REWIND-4`,
}

/** The preview of a rewind, and private files in it. */
@requirements("rest")
enum RestRewindRules {
  /** `GET /api/v1/sessions/{sessionId}/rewind` names the files that a rewind would delete, restore and leave, and changes none. */
  `REST-REWIND-1`,

  /** `file_changed` has the `formerPermissions` of a file that not everybody could read, and a rewind gives them back to the file. */
  `REST-REWIND-2`,
}
