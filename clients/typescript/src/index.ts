export {
  ConfigClient,
  type ConfigClientEventMap,
  type ConfigClientOptions,
  type ConfigListing,
  type ListParams,
  type SubscribeOptions,
} from "./config/config-client.ts";
export { ConfigError, ConfigOutcomeUnknownError } from "./config/config-errors.ts";
export type { ConfigSubscription, OnUpdate } from "./config/config-subscription.ts";
export { ActivityWatch, type ActivityWatchOptions } from "./gateway/activity-watch.ts";
export { type ClientEventMap, type ClientOptions, DiminuendoClient } from "./gateway/client.ts";
export type { QueueChange } from "./gateway/known-queue.ts";
export type { Answer, JoinedSession, TurnOptions } from "./gateway/session.ts";
export type { Reset, SessionItem } from "./gateway/session-log.ts";
export type { Ended, SessionEventMap } from "./gateway/session-stream.ts";
export type { Turn, TurnEnd, TurnEvent } from "./gateway/turn.ts";
export type { Fields, MessageType, ReplyTo } from "./generated/calls.ts";
export { CLOSE_CODES, RECONNECT, type Reconnect } from "./generated/close-codes.ts";
export { ERROR_CODES, type ErrorCodeFacts } from "./generated/error-codes.ts";
export type { DurableEventMap, EventMap, EventType, ServerEvent } from "./generated/events.ts";
export type * from "./generated/types.ts";
export { PROTOCOL_VERSION, SUBPROTOCOL_PREFIX, SUPPORTED_VERSIONS } from "./generated/versions.ts";
export type { ActivityItem, StreamItem } from "./rest/event-stream.ts";
export type { AuditItem, FollowAuditInput, FollowJournalInput, JournalItem } from "./rest/journal-stream.ts";
export type { Answer as RestAnswer, RequestOptions, RestFiles, RestPages, WaitOptions } from "./rest/rest-caller.ts";
export { RestClient } from "./rest/rest-client.ts";
export { RestError } from "./rest/rest-errors.ts";
export type { RestOptions, Retry } from "./rest/rest-transport.ts";
export type { UploadOptions, UploadSource } from "./rest/upload-file.ts";
export { JoinedRoom, type JoinRoomOptions, type TriggerOptions } from "./rooms/joined-room.ts";
export type { RoomEnded, RoomEventMap, RoomItem, RoomReset } from "./rooms/room-stream.ts";
export type { ConnectingOptions } from "./shared/connection-options.ts";
export * from "./shared/errors.ts";
export type { ClientState, StateChange } from "./shared/link.ts";
export type { Listener } from "./shared/listeners.ts";
export type { Backoff } from "./shared/reconnect.ts";
export type { Cursor } from "./shared/session-cursor.ts";
export type { TokenSource } from "./shared/token.ts";
