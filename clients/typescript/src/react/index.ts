export type { ChatData, ChatMessage, ChatMetadata, ChatPart } from "../chat/chat-message.ts";
export type { Approval, ChatOptions } from "../chat/session-chat.ts";
export { type NewMessage, type SessionActions, type SessionHelpers, useSession } from "./use-session.ts";
