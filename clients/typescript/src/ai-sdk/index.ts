export type { ChatData, ChatMessage, ChatMetadata, ChatPart } from "../chat/chat-message.ts";
export type { ChatOptions } from "../chat/session-chat.ts";
export { messagesOf } from "../chat/view-messages.ts";
export { type SessionChatOptions, SessionTransport, type SyncedChat } from "./session-transport.ts";
