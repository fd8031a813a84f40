import type { ChatStatus, FileUIPart } from "ai";
import { useMemo, useState, useSyncExternalStore } from "react";
import type { ChatMessage } from "../chat/chat-message.ts";
import { readFiles } from "../chat/prompt.ts";
import { type Approval, type ChatOptions, type ChatState, SessionChat } from "../chat/session-chat.ts";
import type { DiminuendoClient } from "../gateway/client.ts";
import type { Answer } from "../gateway/session.ts";
import { randomId } from "../shared/random-id.ts";
import type { SessionView } from "../view/session-view.ts";

/** A prompt to send. */
export interface NewMessage {
  readonly text: string;
  readonly files?: Iterable<File | FileUIPart>;
  /** An earlier prompt that this one replaces. Its turn and all later ones are rewound. */
  readonly messageId?: string;
}

/** The actions of a session. Each resolves with whether it has succeeded; if not, `error` has the reason. */
export interface SessionActions {
  /** Runs a turn, after those that are running or queued. */
  sendMessage(message: NewMessage): Promise<boolean>;
  /** Rewinds the turn of a message, by default the last one, and runs its prompt again. */
  regenerate(options?: { readonly messageId?: string }): Promise<boolean>;
  /** Stops the running turn. */
  stop(): Promise<boolean>;
  /** Allows or rejects something once. */
  addToolApprovalResponse(approval: Approval): Promise<boolean>;
  /** Answers a question, or a permission request with any of its options. */
  answer(requestId: string, answer: Answer): Promise<boolean>;
  /** Loads `lastTurns` more turns before the first message, if there are any. Calls in the meantime load no more. */
  loadEarlier(): Promise<boolean>;
}

/** A session as a chat, with the names of the AI SDK's `useChat`. */
export interface SessionHelpers extends SessionActions {
  readonly messages: ChatMessage[];
  /** `streaming` while a turn is running, also if it waits for an answer. */
  readonly status: ChatStatus;
  /** Reason why the session cannot be followed, or why the last action or the last turn has failed. */
  readonly error: Error | undefined;
  /** True until the history is loaded: all of it, or its `lastTurns`. */
  readonly isLoading: boolean;
  /** Whether the session has turns before the first message. */
  readonly hasEarlier: boolean;
  /** True while earlier turns are being loaded. */
  readonly isLoadingEarlier: boolean;
  /** Everything that is known about the session, for example its plan and changed files. */
  readonly view: SessionView;
}

/** Follows a session while the component is mounted. Connects the client, which must be the same in each render. */
export function useSession(client: DiminuendoClient, sessionId: string, { lastTurns }: ChatOptions = {}): SessionHelpers {
  const chat = useMemo(() => new SessionChat(client, sessionId, "queue", lastTurns), [client, sessionId, lastTurns]);
  const read = () => chat.state;
  const state = useSyncExternalStore(chat.subscribe, read, read);
  const [failed, setFailed] = useState<{ chat: SessionChat; error: Error | undefined }>();
  const actions = useMemo(() => actionsOf(chat, (error) => setFailed({ chat, error })), [chat]);
  const { messages, isLoading, hasEarlier, isLoadingEarlier, view, failure } = state;
  const end = messages.at(-1)?.metadata?.end;
  const turnError = useMemo(() => (end?.type === "turn_error" ? new Error(end.message, { cause: end }) : undefined), [end]);
  const error = failure ?? (failed?.chat === chat ? failed.error : undefined) ?? turnError;
  return { ...actions, messages, status: chatStatus(state, error), error, isLoading, hasEarlier, isLoadingEarlier, view };
}

function chatStatus({ view, messages, failure }: ChatState, error: Error | undefined): ChatStatus {
  if (failure !== null) return "error";
  if (view.activeTurn !== null) return "streaming";
  if (messages.some(({ metadata }) => metadata?.delivery === "sending" || metadata?.delivery === "queued")) return "submitted";
  return error === undefined ? "ready" : "error";
}

function actionsOf(chat: SessionChat, setError: (error: Error | undefined) => void): SessionActions {
  const attempt = async (action: () => Promise<unknown>) => {
    setError(undefined);
    try {
      await action();
      return true;
    } catch (error) {
      setError(error as Error);
      return false;
    }
  };
  const send = async ({ text, files = [], messageId }: NewMessage) => {
    const isKnown = chat.state.messages.some(({ id, role }) => id === messageId && role === "user");
    if (messageId !== undefined && !isKnown) throw new TypeError(`There is no prompt with the ID "${messageId}".`);
    const parts = [...(await readFiles(files)), { type: "text" as const, text }];
    await chat.send({ id: messageId ?? randomId(), role: "user", parts }, isKnown);
  };
  return {
    sendMessage: (message) => attempt(() => send(message)),
    regenerate: (options) => attempt(() => chat.regenerate(options?.messageId)),
    stop: () => attempt(() => chat.stop()),
    addToolApprovalResponse: (approval) => attempt(() => chat.approve(approval)),
    answer: (requestId, answer) => attempt(() => chat.answer(requestId, answer)),
    loadEarlier: () => attempt(() => chat.loadEarlier()),
  };
}
