// Generated from spec/gateway/client-messages.tsp by `npm run generate`. Do not edit.

import type { ReplyFields } from "../runtime/handler-types.ts";
import type { Validator } from "../runtime/validation.ts";
import type * as handler from "./handlers.ts";
import {
  serializeAck,
  serializeAuthenticated,
  serializeEvents,
  serializeFileContent,
  serializeFileHistory,
  serializeFileList,
  serializeHistory,
  serializeMemberList,
  serializePong,
  serializeRoomJoined,
  serializeSessionArchived,
  serializeSessionCreated,
  serializeSessionDeleted,
  serializeSessionList,
  serializeSessionUnarchived,
  serializeSessionUpdated,
  serializeStateSnapshot,
  serializeTriggered,
} from "./serializers.ts";
import type { Permission } from "./types.ts";
import * as validators from "./validators.js";

/** The `type` of a client message. */
export type MessageType =
  | "authenticate"
  | "list_sessions"
  | "create_session"
  | "rename_session"
  | "archive_session"
  | "unarchive_session"
  | "delete_session"
  | "join_session"
  | "leave_session"
  | "run_turn"
  | "stop_turn"
  | "steer"
  | "answer_question"
  | "get_history"
  | "get_events"
  | "ping"
  | "list_files"
  | "read_file"
  | "file_history"
  | "file_at_iteration"
  | "restore_file"
  | "rewind_session"
  | "start_conversation"
  | "manage_members"
  | "watch_sessions"
  | "unwatch_sessions"
  | "change_queued_turn"
  | "withdraw_turn"
  | "set_mode"
  | "set_option"
  | "attach_process"
  | "detach_process"
  | "write_process"
  | "resize_process"
  | "join_room"
  | "leave_room"
  | "subscribe_room"
  | "trigger";

/** Description of a message for the request pipeline. */
export interface MessageRow {
  readonly type: MessageType;
  /** Validates a message and fills in its defaults. */
  readonly validate: Validator;
  readonly permission: Permission | null;
  /** Permissions that the sender needs in addition. */
  readonly furtherPermissions?: readonly Permission[];
  /** Permissions by the value of a property, if they depend on one. */
  readonly permissionWhen: { readonly property: string; readonly byValue: Readonly<Record<string, Permission>> } | null;
  /** True if the spec states that the message requires no permission. */
  readonly isPublic: boolean;
  /** True if `sessionId` must belong to the caller's tenant. */
  readonly sessionScoped: boolean;
  readonly beforeAuthentication: boolean;
  /** True if visitors can send it. */
  readonly forVisitors?: true;
  /** The `type` of the reply. */
  readonly reply: string;
  readonly serializeReply: (reply: never) => string;
  readonly handle: <Call>(handlers: handler.Handlers<Call>, message: object, call: Call) => Promise<ReplyFields>;
}

/** All messages by `type`. */
export const MESSAGES: Readonly<Record<MessageType, MessageRow>> = {
  authenticate: {
    type: "authenticate",
    validate: validators.Authenticate,
    permission: null,
    permissionWhen: null,
    isPublic: true,
    sessionScoped: false,
    beforeAuthentication: true,
    forVisitors: true,
    reply: "authenticated",
    serializeReply: serializeAuthenticated,
    handle: (handlers, message, call) => handlers.connection.authenticate(message as handler.AuthenticateReceived, call),
  },
  list_sessions: {
    type: "list_sessions",
    validate: validators.ListSessions,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    reply: "session_list",
    serializeReply: serializeSessionList,
    handle: (handlers, message, call) => handlers.sessions.listSessions(message as handler.ListSessionsReceived, call),
  },
  create_session: {
    type: "create_session",
    validate: validators.CreateSession,
    permission: "session:create",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    reply: "session_created",
    serializeReply: serializeSessionCreated,
    handle: (handlers, message, call) => handlers.sessions.createSession(message as handler.CreateSessionReceived, call),
  },
  rename_session: {
    type: "rename_session",
    validate: validators.RenameSession,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "session_updated",
    serializeReply: serializeSessionUpdated,
    handle: (handlers, message, call) => handlers.sessions.renameSession(message as handler.RenameSessionReceived, call),
  },
  archive_session: {
    type: "archive_session",
    validate: validators.ArchiveSession,
    permission: "session:archive",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "session_archived",
    serializeReply: serializeSessionArchived,
    handle: (handlers, message, call) => handlers.sessions.archiveSession(message as handler.ArchiveSessionReceived, call),
  },
  unarchive_session: {
    type: "unarchive_session",
    validate: validators.UnarchiveSession,
    permission: "session:archive",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "session_unarchived",
    serializeReply: serializeSessionUnarchived,
    handle: (handlers, message, call) => handlers.sessions.unarchiveSession(message as handler.UnarchiveSessionReceived, call),
  },
  delete_session: {
    type: "delete_session",
    validate: validators.DeleteSession,
    permission: "session:delete",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "session_deleted",
    serializeReply: serializeSessionDeleted,
    handle: (handlers, message, call) => handlers.sessions.deleteSession(message as handler.DeleteSessionReceived, call),
  },
  join_session: {
    type: "join_session",
    validate: validators.JoinSession,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "state_snapshot",
    serializeReply: serializeStateSnapshot,
    handle: (handlers, message, call) => handlers.connection.joinSession(message as handler.JoinSessionReceived, call),
  },
  leave_session: {
    type: "leave_session",
    validate: validators.LeaveSession,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.connection.leaveSession(message as handler.LeaveSessionReceived, call),
  },
  run_turn: {
    type: "run_turn",
    validate: validators.RunTurn,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.runTurn(message as handler.RunTurnReceived, call),
  },
  stop_turn: {
    type: "stop_turn",
    validate: validators.StopTurn,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.stopTurn(message as handler.StopTurnReceived, call),
  },
  steer: {
    type: "steer",
    validate: validators.Steer,
    permission: "session:steer",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.steer(message as handler.SteerReceived, call),
  },
  answer_question: {
    type: "answer_question",
    validate: validators.AnswerQuestion,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.answerQuestion(message as handler.AnswerQuestionReceived, call),
  },
  get_history: {
    type: "get_history",
    validate: validators.GetHistory,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "history",
    serializeReply: serializeHistory,
    handle: (handlers, message, call) => handlers.history.getHistory(message as handler.GetHistoryReceived, call),
  },
  get_events: {
    type: "get_events",
    validate: validators.GetEvents,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "events",
    serializeReply: serializeEvents,
    handle: (handlers, message, call) => handlers.history.getEvents(message as handler.GetEventsReceived, call),
  },
  ping: {
    type: "ping",
    validate: validators.Ping,
    permission: null,
    permissionWhen: null,
    isPublic: true,
    sessionScoped: false,
    beforeAuthentication: false,
    forVisitors: true,
    reply: "pong",
    serializeReply: serializePong,
    handle: (handlers, message, call) => handlers.connection.ping(message as handler.PingReceived, call),
  },
  list_files: {
    type: "list_files",
    validate: validators.ListFiles,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "file_list",
    serializeReply: serializeFileList,
    handle: (handlers, message, call) => handlers.files.listFiles(message as handler.ListFilesReceived, call),
  },
  read_file: {
    type: "read_file",
    validate: validators.ReadFile,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "file_content",
    serializeReply: serializeFileContent,
    handle: (handlers, message, call) => handlers.files.readFile(message as handler.ReadFileReceived, call),
  },
  file_history: {
    type: "file_history",
    validate: validators.GetFileHistory,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "file_history",
    serializeReply: serializeFileHistory,
    handle: (handlers, message, call) => handlers.files.fileHistory(message as handler.GetFileHistoryReceived, call),
  },
  file_at_iteration: {
    type: "file_at_iteration",
    validate: validators.GetFileAtIteration,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "file_content",
    serializeReply: serializeFileContent,
    handle: (handlers, message, call) => handlers.files.fileAtIteration(message as handler.GetFileAtIterationReceived, call),
  },
  restore_file: {
    type: "restore_file",
    validate: validators.RestoreFile,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.restoring.restoreFile(message as handler.RestoreFileReceived, call),
  },
  rewind_session: {
    type: "rewind_session",
    validate: validators.RewindSession,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.restoring.rewindSession(message as handler.RewindSessionReceived, call),
  },
  start_conversation: {
    type: "start_conversation",
    validate: validators.StartConversation,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.conversations.startConversation(message as handler.StartConversationReceived, call),
  },
  manage_members: {
    type: "manage_members",
    validate: validators.ManageMembers,
    permission: null,
    permissionWhen: { property: "action", byValue: {"list":"member:read","add":"member:write","set_role":"member:write","remove":"member:delete"} },
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    reply: "member_list",
    serializeReply: serializeMemberList,
    handle: (handlers, message, call) => handlers.members.manageMembers(message as handler.ManageMembersReceived, call),
  },
  watch_sessions: {
    type: "watch_sessions",
    validate: validators.WatchSessions,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.activity.watchSessions(message as handler.WatchSessionsReceived, call),
  },
  unwatch_sessions: {
    type: "unwatch_sessions",
    validate: validators.UnwatchSessions,
    permission: "session:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.activity.unwatchSessions(message as handler.UnwatchSessionsReceived, call),
  },
  change_queued_turn: {
    type: "change_queued_turn",
    validate: validators.ChangeQueuedTurn,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.changeQueuedTurn(message as handler.ChangeQueuedTurnReceived, call),
  },
  withdraw_turn: {
    type: "withdraw_turn",
    validate: validators.WithdrawTurn,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.turns.withdrawTurn(message as handler.WithdrawTurnReceived, call),
  },
  set_mode: {
    type: "set_mode",
    validate: validators.SetMode,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.settings.setMode(message as handler.SetModeReceived, call),
  },
  set_option: {
    type: "set_option",
    validate: validators.SetOption,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.settings.setOption(message as handler.SetOptionReceived, call),
  },
  attach_process: {
    type: "attach_process",
    validate: validators.AttachProcess,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.processes.attachProcess(message as handler.AttachProcessReceived, call),
  },
  detach_process: {
    type: "detach_process",
    validate: validators.DetachProcess,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.processes.detachProcess(message as handler.DetachProcessReceived, call),
  },
  write_process: {
    type: "write_process",
    validate: validators.WriteProcess,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.processes.writeProcess(message as handler.WriteProcessReceived, call),
  },
  resize_process: {
    type: "resize_process",
    validate: validators.ResizeProcess,
    permission: "session:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: true,
    beforeAuthentication: false,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.processes.resizeProcess(message as handler.ResizeProcessReceived, call),
  },
  join_room: {
    type: "join_room",
    validate: validators.JoinRoom,
    permission: "room:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    forVisitors: true,
    reply: "room_joined",
    serializeReply: serializeRoomJoined,
    handle: (handlers, message, call) => handlers.rooms.joinRoom(message as handler.JoinRoomReceived, call),
  },
  leave_room: {
    type: "leave_room",
    validate: validators.LeaveRoom,
    permission: "room:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    forVisitors: true,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.rooms.leaveRoom(message as handler.LeaveRoomReceived, call),
  },
  subscribe_room: {
    type: "subscribe_room",
    validate: validators.SubscribeRoom,
    permission: "room:read",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    forVisitors: true,
    reply: "ack",
    serializeReply: serializeAck,
    handle: (handlers, message, call) => handlers.rooms.subscribeRoom(message as handler.SubscribeRoomReceived, call),
  },
  trigger: {
    type: "trigger",
    validate: validators.TriggerEvent,
    permission: "room:write",
    permissionWhen: null,
    isPublic: false,
    sessionScoped: false,
    beforeAuthentication: false,
    forVisitors: true,
    reply: "triggered",
    serializeReply: serializeTriggered,
    handle: (handlers, message, call) => handlers.rooms.trigger(message as handler.TriggerEventReceived, call),
  },
};
