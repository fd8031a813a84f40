export type { RoomAction } from "./core/rooms.ts";
export type {
  EventDefinition,
  EventHistoryConfig,
  IdentifiedRoomConfig,
  InputOf,
  NameOf,
  OutputOf,
  RoomConfig,
  RoomConfigs,
} from "./event-types.ts";
export type { EventMessage, NumberedMessage } from "./protocol.ts";
export type { CorsConfig, DialogueConfig, DialogueContext, HooksConfig } from "./server/config.ts";
export type { ConnectedClient } from "./server/connected-client.ts";
export { defineEvent, getEventByName, isEventAllowed, validateEventData } from "./server/define-event.ts";
export { type ClientRooms, createDialogue, type Dialogue } from "./server/dialogue.ts";
export { createHistoryManager, type HistoryManager, type HistoryManagerConfig } from "./server/history-manager.ts";
export type { AuthData, AuthenticateResult, JwtClaims } from "./server/identity.ts";
export { createDefaultLogger, createSilentLogger, type LogEntry, type Logger } from "./server/logger.ts";
export { createRateLimiter, type RateLimiter, type RateLimiterConfig } from "./server/rate-limiter.ts";
export { Err, Ok, type Result } from "./server/result.ts";
export type { Room, TriggerResult } from "./server/room.ts";
export { createRuntimeAdapter, detectRuntime, type Runtime, type RuntimeAdapter, type RuntimeStartOptions } from "./server/runtime.ts";
