export type { Participant } from "../core/participant.ts";
export type { InputOf, NameOf, OutputOf, RoomConfig } from "../event-types.ts";
export type { EventMessage, NumberedMessage, Presence, RoomInfo } from "../protocol.ts";
export {
  type ClientConfig,
  type ConnectionState,
  type CreateRoomOptions,
  createDialogueClient,
  type DialogueClient,
  type DialogueClient as DialogueClientInstance,
  type DialogueTypes,
} from "./client.ts";
export { DialogueError } from "./dialogue-error.ts";
export type { RoomContext } from "./room-context.ts";
