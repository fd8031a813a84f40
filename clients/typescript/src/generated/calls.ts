// Generated from spec/gateway/client-messages.tsp by `npm run generate`. Do not edit.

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

/** All client messages by `type`, with their replies. */
export interface Calls {
  authenticate: { message: Authenticate; reply: Authenticated };
  list_sessions: { message: ListSessions; reply: SessionList };
  create_session: { message: CreateSession; reply: SessionCreated };
  rename_session: { message: RenameSession; reply: SessionUpdated };
  archive_session: { message: ArchiveSession; reply: SessionArchived };
  unarchive_session: { message: UnarchiveSession; reply: SessionUnarchived };
  delete_session: { message: DeleteSession; reply: SessionDeleted };
  join_session: { message: JoinSession; reply: StateSnapshot };
  leave_session: { message: LeaveSession; reply: Ack };
  run_turn: { message: RunTurn; reply: Ack };
  stop_turn: { message: StopTurn; reply: Ack };
  steer: { message: Steer; reply: Ack };
  answer_question: { message: AnswerQuestion; reply: Ack };
  get_history: { message: GetHistory; reply: History };
  get_events: { message: GetEvents; reply: Events };
  ping: { message: Ping; reply: Pong };
  list_files: { message: ListFiles; reply: FileList };
  read_file: { message: ReadFile; reply: FileContent };
  file_history: { message: GetFileHistory; reply: FileHistory };
  file_at_iteration: { message: GetFileAtIteration; reply: FileContent };
  restore_file: { message: RestoreFile; reply: Ack };
  rewind_session: { message: RewindSession; reply: Ack };
  start_conversation: { message: StartConversation; reply: Ack };
  manage_members: { message: ManageMembers; reply: MemberList };
  watch_sessions: { message: WatchSessions; reply: Ack };
  unwatch_sessions: { message: UnwatchSessions; reply: Ack };
  change_queued_turn: { message: ChangeQueuedTurn; reply: Ack };
  withdraw_turn: { message: WithdrawTurn; reply: Ack };
  set_mode: { message: SetMode; reply: Ack };
  set_option: { message: SetOption; reply: Ack };
  attach_process: { message: AttachProcess; reply: Ack };
  detach_process: { message: DetachProcess; reply: Ack };
  write_process: { message: WriteProcess; reply: Ack };
  resize_process: { message: ResizeProcess; reply: Ack };
  join_room: { message: JoinRoom; reply: RoomJoined };
  leave_room: { message: LeaveRoom; reply: Ack };
  subscribe_room: { message: SubscribeRoom; reply: Ack };
  trigger: { message: TriggerEvent; reply: Triggered };
}

/** The `type` of a message. */
export type MessageType = keyof Calls;

/** Fields of a message, without `type` and `ref`. */
export type Fields<Type extends MessageType> = Omit<Calls[Type]["message"], "type" | "ref">;

/** Reply to a message. */
export type ReplyTo<Type extends MessageType> = Calls[Type]["reply"];

/**
 * Messages without side effects, which can be sent again if their reply was lost. If that depends on a property,
 * lists its name and the values for which it holds.
 */
export const READS: { readonly [type: string]: true | { readonly property: string; readonly values: readonly unknown[] } } = {
  list_sessions: true,
  join_session: true,
  leave_session: true,
  get_history: true,
  get_events: true,
  ping: true,
  list_files: true,
  read_file: true,
  file_history: true,
  file_at_iteration: true,
  manage_members: {"property":"action","values":["list"]},
  watch_sessions: true,
  unwatch_sessions: true,
  join_room: true,
  leave_room: true,
  subscribe_room: true,
};

/** Messages that take an `idempotencyKey`, with which they can be sent again. */
export const KEYED_MESSAGES: readonly string[] = ["create_session","rename_session","archive_session","unarchive_session","delete_session","stop_turn","steer","answer_question","restore_file","rewind_session","start_conversation","manage_members","change_queued_turn","withdraw_turn","set_mode","set_option"];
