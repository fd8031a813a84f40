// Generated from spec/gateway/client-messages.tsp by `npm run generate`. Do not edit.

import type { Fields, MessageType, ReplyTo } from "./calls.ts";

/** Methods for all client messages. */
export abstract class GatewayMethods {
  /** Sends a message and resolves with its reply. */
  abstract request<Type extends MessageType>(type: Type, fields: Fields<Type>): Promise<ReplyTo<Type>>;

  /**
   * Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
   * open beyond the expiry of its token, send the message again with a new token of the same user.
   *
   * The reply is `authenticated`.
   */
  authenticate(fields: Fields<"authenticate">): Promise<ReplyTo<"authenticate">> {
    return this.request("authenticate", fields);
  }

  /**
   * Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others.
   *
   * Requires `session:read`. The reply is `session_list`.
   */
  listSessions(fields: Fields<"list_sessions"> = {}): Promise<ReplyTo<"list_sessions">> {
    return this.request("list_sessions", fields);
  }

  /**
   * Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`.
   *
   * Requires `session:create`. The reply is `session_created`.
   */
  createSession(fields: Fields<"create_session"> = {}): Promise<ReplyTo<"create_session">> {
    return this.request("create_session", fields);
  }

  /**
   * Renames a session.
   *
   * Requires `session:write`. The reply is `session_updated`.
   */
  renameSession(fields: Fields<"rename_session">): Promise<ReplyTo<"rename_session">> {
    return this.request("rename_session", fields);
  }

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
   * agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.
   *
   * Requires `session:archive`. The reply is `session_archived`.
   */
  archiveSession(fields: Fields<"archive_session">): Promise<ReplyTo<"archive_session">> {
    return this.request("archive_session", fields);
  }

  /**
   * Unarchives a session. Has no effect if the session is not archived.
   *
   * Requires `session:archive`. The reply is `session_unarchived`.
   */
  unarchiveSession(fields: Fields<"unarchive_session">): Promise<ReplyTo<"unarchive_session">> {
    return this.request("unarchive_session", fields);
  }

  /**
   * Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
   * For its creator, `session:delete_own` suffices.
   *
   * Requires `session:delete`. The reply is `session_deleted`.
   */
  deleteSession(fields: Fields<"delete_session">): Promise<ReplyTo<"delete_session">> {
    return this.request("delete_session", fields);
  }

  /**
   * Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
   * and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
   * `session_synced` follows at once. Joining a session again restarts from the given cursor.
   *
   * If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
   * and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
   * `joinedSessions` other sessions.
   *
   * Requires `session:read`. The reply is `state_snapshot`.
   */
  joinSession(fields: Fields<"join_session">): Promise<ReplyTo<"join_session">> {
    return this.request("join_session", fields);
  }

  /**
   * Unsubscribes the connection from a session. Has no effect if the connection has not joined it.
   *
   * Requires `session:read`. The reply is `ack`.
   */
  leaveSession(fields: Fields<"leave_session">): Promise<ReplyTo<"leave_session">> {
    return this.request("leave_session", fields);
  }

  /**
   * Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
   * turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
   * and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
   * archived.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  runTurn(fields: Fields<"run_turn">): Promise<ReplyTo<"run_turn">> {
    return this.request("run_turn", fields);
  }

  /**
   * Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
   * `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
   * with `NO_ACTIVE_TURN` if no turn is running.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  stopTurn(fields: Fields<"stop_turn">): Promise<ReplyTo<"stop_turn">> {
    return this.request("stop_turn", fields);
  }

  /**
   * Sends guidance to the agent during the running turn. An agent that cannot take guidance while it works is interrupted
   * and continues with the guidance. If the turn ends before the agent has taken it, see `untakenGuidance` of the turn's last event.
   * Fails with `NO_ACTIVE_TURN` if no turn is running.
   *
   * - Codex receives guidance without cancelling a running command or an open question.
   * The gateway infers from the steps of Codex when its model has read the guidance, so leave its feature `instant_interrupt` on.
   * - Claude Code receives guidance in the same way, but only when its tool call has ended, so that the session has all output. After
   * `guidanceHold` it moves the command to the background, whose output appears only if the agent reads it.
   * - Other agents receive guidance when their tool call has ended, or after `guidanceHold`. An open question is cancelled, unless the agent
   * announces `_session/steering`.
   *
   * If an agent answers guidance while its tool call is still open, the turn waits for that call until the agent has been silent for a
   * minute. If the agent cancels the turn itself, unread guidance is sent as a further prompt of the same turn. If the agent's host was
   * killed, the gateway sends the guidance again, unless the log shows that a tool call has ended and the model has continued since.
   *
   * Requires `session:steer`. The reply is `ack`.
   */
  steer(fields: Fields<"steer">): Promise<ReplyTo<"steer">> {
    return this.request("steer", fields);
  }

  /**
   * Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
   * options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
   * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  answerQuestion(fields: Fields<"answer_question">): Promise<ReplyTo<"answer_question">> {
    return this.request("answer_question", fields);
  }

  /**
   * Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   *
   * Requires `session:read`. The reply is `history`.
   */
  getHistory(fields: Fields<"get_history">): Promise<ReplyTo<"get_history">> {
    return this.request("get_history", fields);
  }

  /**
   * Returns events of the session's log, oldest first.
   *
   * Requires `session:read`. The reply is `events`.
   */
  getEvents(fields: Fields<"get_events">): Promise<ReplyTo<"get_events">> {
    return this.request("get_events", fields);
  }

  /**
   * Checks that the connection is alive.
   *
   * The reply is `pong`.
   */
  ping(fields: Fields<"ping"> = {}): Promise<ReplyTo<"ping">> {
    return this.request("ping", fields);
  }

  /**
   * Lists a folder of the session's workspace.
   *
   * Requires `session:read`. The reply is `file_list`.
   */
  listFiles(fields: Fields<"list_files">): Promise<ReplyTo<"list_files">> {
    return this.request("list_files", fields);
  }

  /**
   * Reads the current content of a file in the session's workspace.
   *
   * Requires `session:read`. The reply is `file_content`.
   */
  readFile(fields: Fields<"read_file">): Promise<ReplyTo<"read_file">> {
    return this.request("read_file", fields);
  }

  /**
   * Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
   * not report have none.
   *
   * Requires `session:read`. The reply is `file_history`.
   */
  fileHistory(fields: Fields<"file_history">): Promise<ReplyTo<"file_history">> {
    return this.request("file_history", fields);
  }

  /**
   * Reads a stored version of a file.
   *
   * Requires `session:read`. The reply is `file_content`.
   */
  fileAtIteration(fields: Fields<"file_at_iteration">): Promise<ReplyTo<"file_at_iteration">> {
    return this.request("file_at_iteration", fields);
  }

  /**
   * Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
   * with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
   *
   * It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  restoreFile(fields: Fields<"restore_file">): Promise<ReplyTo<"restore_file">> {
    return this.request("restore_file", fields);
  }

  /**
   * Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
   * not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
   * events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  rewindSession(fields: Fields<"rewind_session">): Promise<ReplyTo<"rewind_session">> {
    return this.request("rewind_session", fields);
  }

  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
   * same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  startConversation(fields: Fields<"start_conversation">): Promise<ReplyTo<"start_conversation">> {
    return this.request("start_conversation", fields);
  }

  /**
   * Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
   * Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
   * An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
   * who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.
   *
   * Requires `member:read` to list, `member:write` to add, `member:write` to set role, `member:delete` to remove. The reply is `member_list`.
   */
  manageMembers(fields: Fields<"manage_members">): Promise<ReplyTo<"manage_members">> {
    return this.request("manage_members", fields);
  }

  /**
   * Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
   * follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
   * queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
   * ones. `activity_synced` ends it, and live changes follow. No change is lost in between.
   *
   * Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
   * sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
   * `session_unarchived` and `session_deleted`.
   *
   * Requires `session:read`. The reply is `ack`.
   */
  watchSessions(fields: Fields<"watch_sessions"> = {}): Promise<ReplyTo<"watch_sessions">> {
    return this.request("watch_sessions", fields);
  }

  /**
   * Ends the subscription of `watch_sessions`. Has no effect if there is none.
   *
   * Requires `session:read`. The reply is `ack`.
   */
  unwatchSessions(fields: Fields<"unwatch_sessions"> = {}): Promise<ReplyTo<"unwatch_sessions">> {
    return this.request("unwatch_sessions", fields);
  }

  /**
   * Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
   * has started in the meantime.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  changeQueuedTurn(fields: Fields<"change_queued_turn">): Promise<ReplyTo<"change_queued_turn">> {
    return this.request("change_queued_turn", fields);
  }

  /**
   * Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
   * `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
   * turn has started in the meantime; `stop_turn` stops it then.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  withdrawTurn(fields: Fields<"withdraw_turn">): Promise<ReplyTo<"withdraw_turn">> {
    return this.request("withdraw_turn", fields);
  }

  /**
   * Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
   * which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  setMode(fields: Fields<"set_mode">): Promise<ReplyTo<"set_mode">> {
    return this.request("set_mode", fields);
  }

  /**
   * Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
   * option, or if the value is not valid for it.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  setOption(fields: Fields<"set_option">): Promise<ReplyTo<"set_option">> {
    return this.request("set_option", fields);
  }

  /**
   * Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
   * Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
   * subscription ends when the connection leaves the session, or its caller loses the permission.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  attachProcess(fields: Fields<"attach_process">): Promise<ReplyTo<"attach_process">> {
    return this.request("attach_process", fields);
  }

  /**
   * Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  detachProcess(fields: Fields<"detach_process">): Promise<ReplyTo<"detach_process">> {
    return this.request("detach_process", fields);
  }

  /**
   * Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
   * or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  writeProcess(fields: Fields<"write_process">): Promise<ReplyTo<"write_process">> {
    return this.request("write_process", fields);
  }

  /**
   * Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
   * towards `processInputsPerWindow` instead of `messagesPerWindow`.
   *
   * Requires `session:write`. The reply is `ack`.
   */
  resizeProcess(fields: Fields<"resize_process">): Promise<ReplyTo<"resize_process">> {
    return this.request("resize_process", fields);
  }

  /**
   * Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
   * subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.
   *
   * Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
   * `JOIN_DENIED` for the inbox of another member.
   *
   * Requires `room:read`. The reply is `room_joined`.
   */
  joinRoom(fields: Fields<"join_room">): Promise<ReplyTo<"join_room">> {
    return this.request("join_room", fields);
  }

  /**
   * Leaves a room. Has no effect if the connection has not joined it.
   *
   * Requires `room:read`. The reply is `ack`.
   */
  leaveRoom(fields: Fields<"leave_room">): Promise<ReplyTo<"leave_room">> {
    return this.request("leave_room", fields);
  }

  /**
   * Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room.
   *
   * Requires `room:read`. The reply is `ack`.
   */
  subscribeRoom(fields: Fields<"subscribe_room">): Promise<ReplyTo<"subscribe_room">> {
    return this.request("subscribe_room", fields);
  }

  /**
   * Sends an event to a room that the connection has joined, or to an inbox. The reply follows once the event is committed. The sender
   * receives its own event, before the reply, if it subscribes to it. Fails with `FORBIDDEN` if the connection has not joined the room.
   *
   * These messages count towards `triggersPerWindow` instead of `messagesPerWindow`. The reply to a droppable event does not wait for its commit.
   *
   * Droppable events can overtake other events or be overtaken, and missing them causes no `reset`. Only 2 to 256 KiB of them are on their
   * way to a client, depending on how fast it answers pings or polls. This also holds behind a proxy or another gateway. They pass through
   * the room's log, so a room that takes more than 64 MiB in two minutes keeps events without a `history` for a shorter time.
   *
   * `JoinedRoom` of the SDKs and the client of the rooms package never queue or repeat a droppable event. They drop it and return `seq: 0`
   * while offline, beyond 54 a second, or with 8 KiB unacknowledged. With `socket.io-client`, use `socket.volatile.emit`.
   *
   * Requires `room:write`. The reply is `triggered`.
   */
  trigger(fields: Fields<"trigger">): Promise<ReplyTo<"trigger">> {
    return this.request("trigger", fields);
  }
}
