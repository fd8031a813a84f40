namespace Diminuendo;

/** Entries about sessions. Their subject is `sessions/{sessionId}`. */
@journalEntries
model SessionEntries {
  /** A session was created. */
  @withoutContent
  `session.created`: {
    agentType: AgentType;

    /** Session that it was forked from. */
    forkedFrom?: SessionId;
  };

  /** A session was imported with its log. There are no entries about the turns in that log. */
  @withoutContent
  `session.imported`: {
    agentType: AgentType;

    /** The import that has added it. */
    importId: JobId;
  };

  /** The name, the project or the metadata of a session was changed. */
  @withoutContent
  `session.updated`: {};

  /** The audience of a session was changed, or the users who are invited. */
  @withoutContent
  `session.access_changed`: {
    visibility: SessionVisibility;
  };

  /** An administrator opened a private session to which they were not invited. */
  @withoutContent
  `session.opened`: {
    /** User who created the session. */
    owner: UserId;
  };

  /** A session was archived. */
  @withoutContent
  `session.archived`: {};

  /** An archived session was opened again. */
  @withoutContent
  `session.unarchived`: {};

  /** A session was deleted. */
  @withoutContent
  `session.deleted`: {};

  /** A session was rewound to the beginning of a turn. */
  @withoutContent
  `session.rewound`: {
    /** First turn that was removed from the conversation. */
    turnId: TurnId;
  };

  /** A user started a new conversation in a session. */
  @withoutContent
  `session.conversation_started`: {
    /** Agent type of the new conversation. */
    agentType: AgentType;
  };

  /** A user restored an earlier version of a file in the workspace. */
  `session.file_restored`: {
    /** The new version of the file. */
    iteration: Iteration;
  };

  /** A user saved a file in the workspace. */
  `session.file_saved`: {
    /** The new version of the file. */
    iteration: Iteration;
  };

  /** A user discarded changes of a file in the workspace. */
  @withoutContent
  `session.changes_discarded`: {
    discardId: DiscardId;
  };

  /** A user undid a discard. */
  @withoutContent
  `session.changes_restored`: {
    discardId: DiscardId;
  };

  /** The session lost its worker or its database, and may have lost changes to files. See `files_lost`. */
  @withoutContent
  `session.files_lost`: {
    /** The files include the effects of all events up to this one. */
    afterSeq: Count;

    /** Number of events that were lost with the database. */
    lostEvents?: Count;
  };

  /** A user committed files of the workspace. */
  @withoutContent
  `session.committed`: {
    commit: GitObjectId;
  };

  /** A user updated the session's branch, or ended an unfinished operation of git. */
  @withoutContent
  `session.branch_updated`: {
    /** Commit that is checked out afterwards. */
    commit: GitObjectId;
  };

  /** A user brought a commit into the repository's folder, or pushed it. */
  @withoutContent
  `session.delivered`: {
    commit: GitObjectId;

    /** Way of the delivery, as in the event `commit.delivered`. */
    how: "branch" | "merge" | "apply" | "push";
  };

  /** A user changed the mode or the options of the agent. */
  `session.settings_changed`: {};

  /** A user moved a queued turn, or changed its prompt. */
  @withoutContent
  `session.queue_changed`: {
    /** Turn with a new prompt. Absent if no prompt was changed. */
    turnId?: TurnId;

    /** Length of the new prompt in UTF-16 code units. */
    textLength?: Count;
  };

  /** A turn started. */
  @withoutContent
  `turn.started`: {
    turnId: TurnId;

    /** Length of the prompt in UTF-16 code units. */
    textLength: Count;
  };

  /** A user sent guidance to a running turn. */
  @withoutContent
  `turn.steered`: {
    turnId: TurnId;

    /** Length of the guidance in UTF-16 code units. */
    textLength: Count;
  };

  /** A turn ended. */
  @withoutContent
  `turn.completed`: {
    turnId: TurnId;

    /** Reason why the agent ended the turn, as in the event `turn_complete`. */
    stopReason: "end_turn" | "max_tokens" | "max_turn_requests" | "refusal";

    /** True if the prompt led to nothing: its `turn_complete` has an `emptyReason`. */
    isEmpty?: boolean;

    usage: TurnUsage;

    /** True if work is pending in the background. The agent is not done then, and the end of another turn follows. */
    continues?: boolean;
  };

  /** A turn was stopped. */
  @withoutContent
  `turn.stopped`: {
    turnId: TurnId;
    usage: TurnUsage;
  };

  /** A user withdrew a queued turn before it started. */
  @withoutContent
  `turn.withdrawn`: {
    turnId: TurnId;
  };

  /** A turn failed. */
  @withoutContent
  `turn.failed`: {
    turnId: TurnId;
    code: ErrorCode;

    /** Present if the session is paused, and another turn will continue the work: `timed` at a known time, `held` once a person acts. */
    pause?: "timed" | "held";
  };

  /** An agent asked a question. */
  @withoutContent
  `question.asked`: RequestData;

  /** A question was answered. */
  @withoutContent
  `question.answered`: {
    ...RequestData;

    /** Whether the user declined to answer. */
    dismissed: boolean;
  };

  /** An agent asked for a permission. */
  @withoutContent
  `permission.asked`: {
    ...RequestData;
    kind?: ToolKind;
  };

  /** A permission was granted or rejected. */
  @withoutContent
  `permission.answered`: {
    ...RequestData;
    approved: boolean;
  };
}

/** Data of entries about questions and permission requests. */
model RequestData {
  turnId: TurnId;
  requestId: RequestId;
}
