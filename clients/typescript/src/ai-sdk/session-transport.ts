import type { ChatRequestOptions, ChatTransport, FinishReason, UIMessageChunk } from "ai";
import type { ChatMessage, ChatPart } from "../chat/chat-message.ts";
import { type Approval, type ChatOptions, type ChatState, SessionChat } from "../chat/session-chat.ts";
import { answerOf } from "../chat/view-messages.ts";
import type { DiminuendoClient } from "../gateway/client.ts";
import type { Answer } from "../gateway/session.ts";
import type { TurnComplete } from "../generated/types.ts";
import { SessionEndedError } from "../shared/errors.ts";
import type { SessionView, TurnEnding, TurnView } from "../view/session-view.ts";
import { CLEAR, chunksBetween } from "./part-chunks.ts";

const FINISH_REASONS: Readonly<Record<TurnComplete["stopReason"], FinishReason>> = {
  end_turn: "stop",
  max_tokens: "length",
  max_turn_requests: "length",
  refusal: "content-filter",
};

/** Options for `useChat` or a `Chat`. */
export interface SessionChatOptions {
  readonly id: string;
  readonly transport: SessionTransport;
  readonly messages: ChatMessage[];
  readonly sendAutomaticallyWhen: (chat: { messages: ChatMessage[] }) => boolean;
}

/** The functions of `useChat` that `sync` calls. */
export interface SyncedChat {
  setMessages(messages: ChatMessage[]): void;
  resumeStream(): Promise<void>;
}

type SendOptions = Parameters<ChatTransport<ChatMessage>["sendMessages"]>[0];

/**
 * Connects one chat of the AI SDK to a session.
 *
 * While a turn waits for a permission, the chat's status is `ready`, and a prompt fails with `TURN_IN_PROGRESS`. A turn that failed before
 * the page was loaded sets no `error`, but its answer has `metadata.end`. A request's `body` and `headers` are rejected. Tools run in the
 * session, so `onToolCall` is never called.
 */
export class SessionTransport implements ChatTransport<ChatMessage> {
  readonly resumeStreamIsReplay = true;
  readonly #sessionId: string;
  readonly #chat: SessionChat;
  readonly #onIdle = new Set<() => void>();
  /** Number of requests in progress. */
  #requests = 0;
  /** Number of responses in progress. */
  #responses = 0;
  /** The chat has changed its messages for a request that has failed. */
  #isStale = false;
  /** `seq` of the latest end of a turn that the chat knows. */
  #endedSeq = 0;

  private constructor(client: DiminuendoClient, sessionId: string, { lastTurns }: ChatOptions) {
    this.#sessionId = sessionId;
    // A queued prompt would block the chat, which could then not answer the running turn.
    this.#chat = new SessionChat(client, sessionId, "reject", lastTurns);
    this.#chat.subscribe(() => this.#notify());
  }

  /**
   * Connects the client, joins a session and reads its history: all of it, or its `lastTurns`.
   *
   * @throws GatewayError SESSION_NOT_FOUND, FORBIDDEN; TypeError if `lastTurns` is not a positive integer
   */
  static async open(client: DiminuendoClient, sessionId: string, options: ChatOptions = {}): Promise<SessionTransport> {
    const transport = new SessionTransport(client, sessionId, options);
    await transport.#chat.until(({ isLoading }) => !isLoading);
    transport.#endedSeq = transport.view.lastSeq;
    return transport;
  }

  /** The options that a chat needs, with the messages so far. */
  get options(): SessionChatOptions {
    const sendAutomaticallyWhen = ({ messages }: { messages: ChatMessage[] }) => this.#decisionsIn(messages).length > 0;
    return { id: this.#sessionId, transport: this, messages: this.#messages(), sendAutomaticallyWhen };
  }

  /** Everything that is known about the session, for example its plan and changed files. */
  get view(): SessionView {
    return this.#chat.state.view;
  }

  /** Whether the session has turns before the first message. */
  get hasEarlier(): boolean {
    return this.#chat.state.hasEarlier;
  }

  /** Keeps a chat up to date: resumes the running turn, and shows what others do. Returns a function that ends this. */
  sync(chat: SyncedChat): () => void {
    let shown: readonly ChatMessage[] | null = null;
    let shownFrom = this.view.firstSeq;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let resumed: ChatState | null = null;
    const update = () => {
      timer = undefined;
      // The chat has changed its messages for the request.
      if (this.#requests > 0) return;
      const { state } = this.#chat;
      const { messages, view, failure } = state;
      // Earlier turns do not wait for the end of a response, which finds its message by the ID.
      const isIdle = this.#responses === 0;
      if (view.firstSeq !== shownFrom || (isIdle && (messages !== shown || this.#isStale))) chat.setMessages(this.#messages());
      shownFrom = view.firstSeq;
      if (!isIdle) return;
      shown = messages;
      this.#isStale = false;
      // Resuming also reports a failure. Once for each state, because a chat that rejects the response would cause a loop.
      const hasUpdate = failure !== null || (this.#unfinishedTurnId() !== undefined && !awaitsApproval(view));
      if (!hasUpdate || state === resumed) return;
      resumed = state;
      void chat.resumeStream();
    };
    // The chat first processes the rest of a response.
    const schedule = () => {
      timer ??= setTimeout(update);
    };
    this.#onIdle.add(schedule);
    schedule();
    return () => {
      this.#onIdle.delete(schedule);
      clearTimeout(timer);
    };
  }

  /** Stops the running turn. `stop` of the chat only ends the response, because React also calls it when a component is removed. */
  readonly stop = (): Promise<void> => this.#chat.stop();

  /** Answers a question, or a permission request with any of its options. */
  readonly answer = (requestId: string, answer: Answer): Promise<void> => this.#chat.answer(requestId, answer);

  /** Loads `lastTurns` more turns before the first message, if there are any. `sync` shows them. Calls in the meantime load no more. */
  readonly loadEarlier = (): Promise<void> => this.#chat.loadEarlier();

  /** Leaves the session. The client stays connected. */
  close(): void {
    this.#onIdle.clear();
    this.#chat.close(new SessionEndedError("The transport is closed."));
  }

  /** For the chat: sends its last message or its decisions. */
  async sendMessages(options: SendOptions): Promise<ReadableStream<UIMessageChunk>> {
    this.#requests++;
    try {
      return this.#stream(await this.#send(options));
    } catch (error) {
      this.#isStale = true;
      throw error;
    } finally {
      this.#requests--;
      this.#notify();
    }
  }

  /** For the chat: repeats the last turn if it is running, or has ended since the chat last saw it. */
  async reconnectToStream(options: ChatRequestOptions): Promise<ReadableStream<UIMessageChunk> | null> {
    this.#check(options);
    const turnId = this.#unfinishedTurnId();
    return turnId === undefined ? null : this.#stream(turnId);
  }

  async #send(options: SendOptions): Promise<string> {
    const { trigger, messageId, messages } = options;
    const last = messages.at(-1);
    const isNew = trigger === "submit-message" && messageId === undefined;
    const decisions = isNew ? [] : this.#decisionsIn(messages);
    const turnId = this.view.activeTurn?.id;
    if (turnId !== undefined && decisions.length > 0) {
      this.#check(options);
      for (const decision of decisions) await this.#chat.approve(decision);
      return turnId;
    }
    if (last?.role === "assistant" && trigger === "submit-message" && !isNew) return last.id;
    if (last === undefined) throw new TypeError("There is no message to send.");
    return this.#chat.send(last, !isNew, () => this.#check(options));
  }

  #check({ body = {}, headers = {} }: ChatRequestOptions): void {
    const { failure } = this.#chat.state;
    if (failure !== null) throw failure;
    if (Object.keys(body).length > 0 || [...new Headers(headers)].length > 0) {
      throw new TypeError("A session takes no `body` or `headers` with a message. Give the token to the client.");
    }
  }

  #stream(turnId: string): ReadableStream<UIMessageChunk> {
    this.#responses++;
    return streamTurn(this.#chat, turnId, (ended) => {
      this.#endedSeq = ended?.end?.seq ?? this.#endedSeq;
      this.#responses--;
      this.#notify();
    });
  }

  #notify(): void {
    for (const listener of this.#onIdle) listener();
  }

  #unfinishedTurnId(): string | undefined {
    const last = this.view.turns.at(-1);
    return last?.end !== undefined && last.end.seq <= this.#endedSeq ? undefined : last?.id;
  }

  /** Returns the decisions in a chat that the session still waits for. */
  #decisionsIn(messages: readonly ChatMessage[]): Approval[] {
    const { activeTurn, requests } = this.view;
    const parts = messages.findLast(({ id }) => id === activeTurn?.id)?.parts ?? [];
    const decisions = parts.flatMap((part) => (part.type === "dynamic-tool" && part.state === "approval-responded" ? part.approval : []));
    return decisions.filter(({ id }) => requests.some(({ requestId }) => requestId === id));
  }

  /** Returns copies, because chats change their messages. */
  #messages(): ChatMessage[] {
    return this.#chat.state.messages.map((message) => ({ ...message, parts: message.parts.map((part) => ({ ...part })) }));
  }
}

/** Whether the running turn waits for a permission. The AI SDK sends a decision only after the response has ended. */
function awaitsApproval({ requests }: SessionView): boolean {
  return requests.some(({ type }) => type === "permission_requested");
}

/**
 * Returns the answer of a turn from its beginning, until it ends or waits for a permission.
 *
 * @param onClose called once, with the turn if its end was delivered
 */
function streamTurn(chat: SessionChat, turnId: string, onClose: (ended?: TurnView) => void): ReadableStream<UIMessageChunk> {
  let sent: readonly ChatPart[] | null = null;
  let unsubscribe: (() => void) | null = null;
  const close = (ended?: TurnView) => {
    if (unsubscribe === null) return;
    unsubscribe();
    unsubscribe = null;
    onClose(ended);
  };
  const update = (controller: ReadableStreamDefaultController<UIMessageChunk>) => {
    const { view, messages, failure } = chat.state;
    const turn = view.turns.findLast(({ id }) => id === turnId);
    const finish = (...chunks: UIMessageChunk[]) => {
      for (const chunk of chunks) controller.enqueue(chunk);
      controller.close();
      close(turn?.end === undefined ? undefined : turn);
    };
    if (turn !== undefined) {
      const { parts } = answerOf(turn);
      const start: UIMessageChunk[] = sent === null ? [{ type: "start", messageId: turnId, messageMetadata: { turnId } }, CLEAR] : [];
      for (const chunk of [...start, ...chunksBetween(sent ?? [], parts)]) controller.enqueue(chunk);
      sent = parts;
    }
    if (turn?.end !== undefined) finish(...endChunks(turn.end));
    else if (failure !== null) finish({ type: "error", errorText: failure.message });
    else if (turn !== undefined && awaitsApproval(view)) finish({ type: "finish", finishReason: "tool-calls" });
    else if (turn === undefined && !messages.some(({ metadata }) => metadata?.turnId === turnId)) {
      finish({ type: "error", errorText: "The turn was withdrawn or rewound." });
    }
  };
  return new ReadableStream({
    start(controller) {
      unsubscribe = chat.subscribe(() => update(controller));
      update(controller);
    },
    cancel: () => close(),
  });
}

function endChunks(end: TurnEnding): UIMessageChunk[] {
  const metadata: UIMessageChunk = { type: "message-metadata", messageMetadata: { end } };
  if (end.type === "turn_error") return [metadata, { type: "error", errorText: end.message }];
  if (end.type === "turn_complete" && end.emptyReason !== undefined) return [metadata, { type: "error", errorText: end.emptyReason }];
  return [metadata, { type: "finish", finishReason: end.type === "turn_complete" ? FINISH_REASONS[end.stopReason] : "other" }];
}
