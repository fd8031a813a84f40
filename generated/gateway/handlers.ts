// Generated from spec/gateway/client-messages.tsp by `npm run generate`. Do not edit.

import type { ReplyBody, WithDefaults } from "../runtime/handler-types.ts";

import type {
  Ack,
  AnswerQuestion,
  ArchiveSession,
  AttachProcess,
  Authenticate,
  Authenticated,
  ChangeQueuedTurn,
  CreateSession,
  DeleteSession,
  DetachProcess,
  Events,
  FileContent,
  FileHistory,
  FileList,
  GetEvents,
  GetFileAtIteration,
  GetFileHistory,
  GetHistory,
  History,
  JoinRoom,
  JoinSession,
  LeaveRoom,
  LeaveSession,
  ListFiles,
  ListSessions,
  ManageMembers,
  MemberList,
  Ping,
  Pong,
  ReadFile,
  RenameSession,
  ResizeProcess,
  RestoreFile,
  RewindSession,
  RoomJoined,
  RunTurn,
  SessionArchived,
  SessionCreated,
  SessionDeleted,
  SessionList,
  SessionUnarchived,
  SessionUpdated,
  SetMode,
  SetOption,
  StartConversation,
  StateSnapshot,
  Steer,
  StopTurn,
  SubscribeRoom,
  TriggerEvent,
  Triggered,
  UnarchiveSession,
  UnwatchSessions,
  WatchSessions,
  WithdrawTurn,
  WriteProcess,
} from "./types.ts";

/** `authenticate` after validation, with defaults filled in. */
export type AuthenticateReceived = Authenticate;

/** `list_sessions` after validation, with defaults filled in. */
export type ListSessionsReceived = WithDefaults<ListSessions, "includeArchived" | "limit">;

/** `create_session` after validation, with defaults filled in. */
export type CreateSessionReceived = WithDefaults<CreateSession, "name">;

/** `rename_session` after validation, with defaults filled in. */
export type RenameSessionReceived = RenameSession;

/** `archive_session` after validation, with defaults filled in. */
export type ArchiveSessionReceived = ArchiveSession;

/** `unarchive_session` after validation, with defaults filled in. */
export type UnarchiveSessionReceived = UnarchiveSession;

/** `delete_session` after validation, with defaults filled in. */
export type DeleteSessionReceived = DeleteSession;

/** `join_session` after validation, with defaults filled in. */
export type JoinSessionReceived = JoinSession;

/** `leave_session` after validation, with defaults filled in. */
export type LeaveSessionReceived = LeaveSession;

/** `run_turn` after validation, with defaults filled in. */
export type RunTurnReceived = WithDefaults<RunTurn, "whenBusy">;

/** `stop_turn` after validation, with defaults filled in. */
export type StopTurnReceived = StopTurn;

/** `steer` after validation, with defaults filled in. */
export type SteerReceived = Steer;

/** `answer_question` after validation, with defaults filled in. */
export type AnswerQuestionReceived = WithDefaults<AnswerQuestion, "dismissed">;

/** `get_history` after validation, with defaults filled in. */
export type GetHistoryReceived = WithDefaults<GetHistory, "limit">;

/** `get_events` after validation, with defaults filled in. */
export type GetEventsReceived = WithDefaults<GetEvents, "afterSeq" | "limit">;

/** `ping` after validation, with defaults filled in. */
export type PingReceived = Ping;

/** `list_files` after validation, with defaults filled in. */
export type ListFilesReceived = WithDefaults<ListFiles, "path" | "depth">;

/** `read_file` after validation, with defaults filled in. */
export type ReadFileReceived = ReadFile;

/** `file_history` after validation, with defaults filled in. */
export type GetFileHistoryReceived = GetFileHistory;

/** `file_at_iteration` after validation, with defaults filled in. */
export type GetFileAtIterationReceived = GetFileAtIteration;

/** `restore_file` after validation, with defaults filled in. */
export type RestoreFileReceived = RestoreFile;

/** `rewind_session` after validation, with defaults filled in. */
export type RewindSessionReceived = WithDefaults<RewindSession, "confirm">;

/** `start_conversation` after validation, with defaults filled in. */
export type StartConversationReceived = StartConversation;

/** `manage_members` after validation, with defaults filled in. */
export type ManageMembersReceived = ManageMembers;

/** `watch_sessions` after validation, with defaults filled in. */
export type WatchSessionsReceived = WithDefaults<WatchSessions, "recent">;

/** `unwatch_sessions` after validation, with defaults filled in. */
export type UnwatchSessionsReceived = UnwatchSessions;

/** `change_queued_turn` after validation, with defaults filled in. */
export type ChangeQueuedTurnReceived = ChangeQueuedTurn;

/** `withdraw_turn` after validation, with defaults filled in. */
export type WithdrawTurnReceived = WithdrawTurn;

/** `set_mode` after validation, with defaults filled in. */
export type SetModeReceived = SetMode;

/** `set_option` after validation, with defaults filled in. */
export type SetOptionReceived = SetOption;

/** `attach_process` after validation, with defaults filled in. */
export type AttachProcessReceived = AttachProcess;

/** `detach_process` after validation, with defaults filled in. */
export type DetachProcessReceived = DetachProcess;

/** `write_process` after validation, with defaults filled in. */
export type WriteProcessReceived = WriteProcess;

/** `resize_process` after validation, with defaults filled in. */
export type ResizeProcessReceived = ResizeProcess;

/** `join_room` after validation, with defaults filled in. */
export type JoinRoomReceived = JoinRoom;

/** `leave_room` after validation, with defaults filled in. */
export type LeaveRoomReceived = LeaveRoom;

/** `subscribe_room` after validation, with defaults filled in. */
export type SubscribeRoomReceived = SubscribeRoom;

/** `trigger` after validation, with defaults filled in. */
export type TriggerEventReceived = TriggerEvent;

export interface ConnectionHandlers<Call> {
  /**
   * Authenticates the connection. In dev mode any token but a room token yields the same identity. To keep the connection
   * open beyond the expiry of its token, send the message again with a new token of the same user.
   */
  readonly authenticate: (message: AuthenticateReceived, call: Call) => Promise<ReplyBody<Authenticated>>;

  /**
   * Subscribes the connection to the events of a session. After the reply, the events after `afterSeq` follow in order
   * and each exactly once, then `session_synced`, then live events. Without `afterSeq` nothing is replayed, so
   * `session_synced` follows at once. Joining a session again restarts from the given cursor.
   *
   * If the log cannot be read, an `error` with this `messageType` and without `ref` takes the place of `session_synced`,
   * and the connection is no longer subscribed. Fails with `INVALID_STATE` if the connection has already joined
   * `joinedSessions` other sessions.
   */
  readonly joinSession: (message: JoinSessionReceived, call: Call) => Promise<ReplyBody<StateSnapshot>>;

  /** Unsubscribes the connection from a session. Has no effect if the connection has not joined it. */
  readonly leaveSession: (message: LeaveSessionReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /** Checks that the connection is alive. */
  readonly ping: (message: PingReceived, call: Call) => Promise<ReplyBody<Pong>>;
}

export interface SessionsHandlers<Call> {
  /** Lists the tenant's sessions, most recently updated first. One that is updated before its page is read follows after all others. */
  readonly listSessions: (message: ListSessionsReceived, call: Call) => Promise<ReplyBody<SessionList>>;

  /** Creates a session. Its agent starts with the first turn, unless the session was prepared by `PUT /api/v1/prepared-session`. */
  readonly createSession: (message: CreateSessionReceived, call: Call) => Promise<ReplyBody<SessionCreated>>;

  /** Renames a session. */
  readonly renameSession: (message: RenameSessionReceived, call: Call) => Promise<ReplyBody<SessionUpdated>>;

  /**
   * Archives a session. Archived sessions accept no turns and are omitted from lists by default. Shuts down an idle
   * agent. Fails with `TURN_IN_PROGRESS` while a turn is running or queued. Archiving an archived session has no effect.
   */
  readonly archiveSession: (message: ArchiveSessionReceived, call: Call) => Promise<ReplyBody<SessionArchived>>;

  /** Unarchives a session. Has no effect if the session is not archived. */
  readonly unarchiveSession: (message: UnarchiveSessionReceived, call: Call) => Promise<ReplyBody<SessionUnarchived>>;

  /**
   * Deletes a session permanently, including its log and workspace. A running turn is stopped and the agent is shut down.
   * For its creator, `session:delete_own` suffices.
   */
  readonly deleteSession: (message: DeleteSessionReceived, call: Call) => Promise<ReplyBody<SessionDeleted>>;
}

export interface TurnsHandlers<Call> {
  /**
   * Runs a turn: sends a prompt to the session's agent and starts the agent if necessary. The reply `ack` means that the
   * turn is accepted and recorded; it is sent before the turn's `turn_started`. Each turn has exactly one `turn_started`
   * and exactly one end: `turn_complete`, `turn_stopped` or `turn_error`. Fails with `SESSION_ARCHIVED` if the session is
   * archived.
   */
  readonly runTurn: (message: RunTurnReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Stops the running turn. The agent is asked to end the turn and is killed if it does not do so within
   * `agentStopTimeout`. After a turn that has completed with `background`, it ends that work by shutting the agent down. Otherwise it fails
   * with `NO_ACTIVE_TURN` if no turn is running.
   */
  readonly stopTurn: (message: StopTurnReceived, call: Call) => Promise<ReplyBody<Ack>>;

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
   */
  readonly steer: (message: SteerReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Answers a question or permission request of the agent. A question takes `answers`, or `optionId` if it offers
   * options; a permission request takes `optionId`. Only the first answer counts; later ones fail with
   * `QUESTION_NOT_FOUND`. If the tenant has the setting `sessions.approvers`, others than these can only reject a permission request.
   */
  readonly answerQuestion: (message: AnswerQuestionReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Changes the text of a queued turn, or moves the turn within the queue. Fails with `TURN_NOT_QUEUED` and changes nothing if the turn
   * has started in the meantime.
   */
  readonly changeQueuedTurn: (message: ChangeQueuedTurnReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Withdraws a queued turn, and releases the credits reserved for it. The agent never receives it. Once the turns before it have ended,
   * `turn_started` and `turn_stopped` with `withdrawn: true` close it in the log. Fails with `TURN_NOT_QUEUED` and changes nothing if the
   * turn has started in the meantime; `stop_turn` stops it then.
   */
  readonly withdrawTurn: (message: WithdrawTurnReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface HistoryHandlers<Call> {
  /**
   * Returns the messages of the conversation. Pages go from newest to oldest; messages within a page are in chronological
   * order.
   */
  readonly getHistory: (message: GetHistoryReceived, call: Call) => Promise<ReplyBody<History>>;

  /** Returns events of the session's log, oldest first. */
  readonly getEvents: (message: GetEventsReceived, call: Call) => Promise<ReplyBody<Events>>;
}

export interface FilesHandlers<Call> {
  /** Lists a folder of the session's workspace. */
  readonly listFiles: (message: ListFilesReceived, call: Call) => Promise<ReplyBody<FileList>>;

  /** Reads the current content of a file in the session's workspace. */
  readonly readFile: (message: ReadFileReceived, call: Call) => Promise<ReplyBody<FileContent>>;

  /**
   * Lists the stored versions of a file, oldest first. Deleted files keep their versions. Files that `file_changed` does
   * not report have none.
   */
  readonly fileHistory: (message: GetFileHistoryReceived, call: Call) => Promise<ReplyBody<FileHistory>>;

  /** Reads a stored version of a file. */
  readonly fileAtIteration: (message: GetFileAtIterationReceived, call: Call) => Promise<ReplyBody<FileContent>>;
}

export interface RestoringHandlers<Call> {
  /**
   * Restores a stored version of a file. It becomes the newest version, and `file_restored` reports it. The agent is not informed. Fails
   * with `TURN_IN_PROGRESS` while a turn is running or queued, and with `FILE_TOO_LARGE` if the content of the version is not stored.
   *
   * It replaces symlinks that are in its way, but no other files. A version without a `mode` gets the permissions of the present file.
   */
  readonly restoreFile: (message: RestoreFileReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Rewinds a turn and all later ones. The conversation and the files of the workspace are then as before that turn, and the agent does
   * not remember the rewound turns. `session_rewound` reports it, followed by a `file_restored` for each changed file. The log keeps all
   * events. Fails with `TURN_IN_PROGRESS` while a turn is running or queued, and with `NOT_FOUND` if the conversation has no such turn.
   */
  readonly rewindSession: (message: RewindSessionReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface ConversationsHandlers<Call> {
  /**
   * Starts a new conversation on the same files. The agent then knows none of the earlier turns. `conversation.started` reports it. Does the
   * same as `POST /api/v1/sessions/{sessionId}/conversations`, and fails in the same way.
   */
  readonly startConversation: (message: StartConversationReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface MembersHandlers<Call> {
  /**
   * Lists, adds or removes members of the tenant, or changes their roles. The reply lists the members after the change.
   * Only an owner can add, change or remove an owner, and the last owner cannot be removed or demoted (`LAST_OWNER`).
   * An API key, or a member with a custom role, must have all permissions of the role that is assigned, and of the member
   * who is changed or removed. `remove` does the same as `DELETE /api/v1/members/{userId}`.
   */
  readonly manageMembers: (message: ManageMembersReceived, call: Call) => Promise<ReplyBody<MemberList>>;
}

export interface ActivityHandlers<Call> {
  /**
   * Subscribes the connection to the activity of all sessions of the tenant, without joining them. After the reply, the current state
   * follows, with one `session_activity` for each session: first those that wait for an answer, then the others whose turn is running,
   * queued, or was interrupted by the end of the gateway, or that have work in the background or a pause, then the most recently updated
   * ones. `activity_synced` ends it, and live changes follow. No change is lost in between.
   *
   * Send the message again after a reconnect, or at any time, to receive the current state again. New, renamed, archived and deleted
   * sessions are reported to every connection of the tenant, as `session_created`, `session_updated`, `session_archived`,
   * `session_unarchived` and `session_deleted`.
   */
  readonly watchSessions: (message: WatchSessionsReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /** Ends the subscription of `watch_sessions`. Has no effect if there is none. */
  readonly unwatchSessions: (message: UnwatchSessionsReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface SettingsHandlers<Call> {
  /**
   * Changes the mode of the session's agent. Starts the agent if necessary. The reply is sent once the agent has confirmed the change,
   * which `settings.updated` reports. Fails with `INVALID_MESSAGE` if the agent does not have the mode.
   */
  readonly setMode: (message: SetModeReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Changes an option of the session's agent. Otherwise like `set_mode`. Fails with `INVALID_MESSAGE` if the agent does not have the
   * option, or if the value is not valid for it.
   */
  readonly setOption: (message: SetOptionReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface ProcessesHandlers<Call> {
  /**
   * Subscribes to the screen of a process. A `process.screen` with `snapshot` follows the reply, also if the connection is attached already.
   * Fails with `INVALID_STATE` unless the connection has joined the session, and with `NOT_FOUND` if the process does not exist. The
   * subscription ends when the connection leaves the session, or its caller loses the permission.
   */
  readonly attachProcess: (message: AttachProcessReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /** Unsubscribes from the screen of a process. The process continues. Succeeds also if the connection is not attached. */
  readonly detachProcess: (message: DetachProcessReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Sends keys or pasted text to the terminal of a process. The input is not stored. Fails with `INVALID_STATE` if the process has exited,
   * or has left more than `processInputBytes` unread. Counts towards `processInputsPerWindow` instead of `messagesPerWindow`.
   */
  readonly writeProcess: (message: WriteProcessReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /**
   * Changes the size of the terminal of a process, for all attached connections. Fails with `INVALID_STATE` if the process has exited. Counts
   * towards `processInputsPerWindow` instead of `messagesPerWindow`.
   */
  readonly resizeProcess: (message: ResizeProcessReceived, call: Call) => Promise<ReplyBody<Ack>>;
}

export interface RoomsHandlers<Call> {
  /**
   * Joins a room. After `room_joined`, the events after `afterSeq` follow, then `room_synced`, then live events. No event that the client
   * subscribes to is lost or sent twice in between, except that droppable ones are not replayed. A client that is rejected receives nothing of the room.
   *
   * Fails with `ROOM_NOT_FOUND` for a private room that the caller may not see, with `ROOM_FULL` if it holds `maxSize` other people, and with
   * `JOIN_DENIED` for the inbox of another member.
   */
  readonly joinRoom: (message: JoinRoomReceived, call: Call) => Promise<ReplyBody<RoomJoined>>;

  /** Leaves a room. Has no effect if the connection has not joined it. */
  readonly leaveRoom: (message: LeaveRoomReceived, call: Call) => Promise<ReplyBody<Ack>>;

  /** Replaces the names of the events that the connection receives in a room. Fails with `FORBIDDEN` if it has not joined the room. */
  readonly subscribeRoom: (message: SubscribeRoomReceived, call: Call) => Promise<ReplyBody<Ack>>;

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
   */
  readonly trigger: (message: TriggerEventReceived, call: Call) => Promise<ReplyBody<Triggered>>;
}

/** Handlers for all messages, implemented by the gateway. `Call` is the context of a request. */
export interface Handlers<Call> {
  readonly connection: ConnectionHandlers<Call>;
  readonly sessions: SessionsHandlers<Call>;
  readonly turns: TurnsHandlers<Call>;
  readonly history: HistoryHandlers<Call>;
  readonly files: FilesHandlers<Call>;
  readonly restoring: RestoringHandlers<Call>;
  readonly conversations: ConversationsHandlers<Call>;
  readonly members: MembersHandlers<Call>;
  readonly activity: ActivityHandlers<Call>;
  readonly settings: SettingsHandlers<Call>;
  readonly processes: ProcessesHandlers<Call>;
  readonly rooms: RoomsHandlers<Call>;
}
