import type { DiminuendoClient } from "../gateway/client.ts";
import type { Answer, JoinedSession, TurnOptions } from "../gateway/session.ts";
import { SessionEndedError } from "../shared/errors.ts";
import { advance } from "../view/advance.ts";
import { EMPTY_VIEW, type SessionView, type ViewEvent } from "../view/session-view.ts";
import type { ChatMessage } from "./chat-message.ts";
import { clientTurnIdFor, promptIdOf, promptOf } from "./prompt.ts";
import { messagesOf } from "./view-messages.ts";

/** A session as a chat. Immutable. */
export interface ChatState {
  readonly view: SessionView;
  /** The messages of the log, the queued prompts, and prompts of this chat that the log does not have yet. */
  readonly messages: ChatMessage[];
  /** True until the history is complete, or cannot be read. */
  readonly isLoading: boolean;
  /** Reason why the session cannot be followed; null while it can. */
  readonly failure: Error | null;
}

/** A decision about a permission request, as in the AI SDK. */
export interface Approval {
  readonly id: string;
  readonly approved: boolean;
  /** Not supported: agents receive only the decision. */
  readonly reason?: string | undefined;
}

type WhenBusy = NonNullable<TurnOptions["whenBusy"]>;

const LOADING: ChatState = { view: EMPTY_VIEW, messages: [], isLoading: true, failure: null };

/** The state and the actions of a chat, for any framework. The session is joined while there are subscribers. */
export class SessionChat {
  readonly #client: DiminuendoClient;
  readonly #sessionId: string;
  readonly #whenBusy: WhenBusy;
  readonly #subscribers = new Set<() => void>();
  /** Prompts that the view does not have yet, by `clientTurnId`. */
  readonly #outgoing = new Map<string, ChatMessage>();
  /** The latest prompt, if it could not be sent. It stays in the chat, so that `regenerate` repeats it and not the turn before. */
  #unsent: ChatMessage | null = null;
  #state = LOADING;
  #following: AbortController | null = null;

  constructor(client: DiminuendoClient, sessionId: string, whenBusy: WhenBusy) {
    this.#client = client;
    this.#sessionId = sessionId;
    this.#whenBusy = whenBusy;
  }

  get state(): ChatState {
    return this.#state;
  }

  /** Calls a function after each change of the state. Returns a function that ends this. */
  readonly subscribe = (subscriber: () => void): (() => void) => {
    this.#subscribers.add(subscriber);
    this.#following ??= this.#follow();
    return () => {
      this.#subscribers.delete(subscriber);
      if (this.#subscribers.size > 0) return;
      this.#following?.abort();
      this.#following = null;
    };
  };

  /** Resolves when a condition holds. Rejects if the session cannot be followed. */
  until(holds: (state: ChatState) => boolean): Promise<void> {
    return new Promise((resolve, reject) => {
      const check = () => {
        const { failure } = this.#state;
        if (failure !== null) reject(failure);
        else if (holds(this.#state)) resolve();
        else return;
        unsubscribe();
      };
      const unsubscribe = this.subscribe(check);
      check();
    });
  }

  /** Leaves the session permanently. */
  close(reason: Error): void {
    this.#following?.abort();
    this.#publish({ isLoading: false, failure: reason });
  }

  /**
   * Runs a turn. Resolves with its ID when the gateway has accepted it.
   *
   * @param replaces whether to first rewind the turn of the message with the same ID, if there is one
   * @param check throws if the message must not be sent
   */
  async send(message: ChatMessage, replaces = false, check?: () => void): Promise<string> {
    const sessionId = this.#sessionId;
    const isSame = ({ start }: SessionView["turns"][number]) => start !== undefined && promptIdOf(start) === message.id;
    const earlier = replaces ? this.#state.view.turns.findLast(isSame)?.start : undefined;
    let isRewound = false;
    let clientTurnId = "";
    this.#unsent = null;
    try {
      // Checked first, so that a bad prompt rewinds nothing.
      check?.();
      const { text, attachments } = promptOf(message, earlier?.attachments ?? []);
      clientTurnId = clientTurnIdFor(message.id);
      if (earlier !== undefined) {
        await this.#client.rewindSession({ sessionId, turnId: earlier.turnId });
        isRewound = true;
        await this.until(({ view }) => view.turns.every(({ id }) => id !== earlier.turnId));
      }
      this.#outgoing.set(clientTurnId, { ...message, metadata: { delivery: "sending" } });
      this.#publish({});
      const files = attachments.length === 0 ? {} : { attachments };
      const { turnId = "", queued } = await this.#client.runTurn({ sessionId, text, clientTurnId, whenBusy: this.#whenBusy, ...files });
      if (this.#outgoing.has(clientTurnId)) {
        this.#outgoing.set(clientTurnId, { ...message, metadata: { turnId, delivery: queued ? "queued" : "sending" } });
      }
      return turnId;
    } catch (error) {
      this.#outgoing.delete(clientTurnId);
      if (earlier === undefined || isRewound) this.#unsent = { ...message, metadata: { delivery: "failed" } };
      throw error;
    } finally {
      this.#publish({});
    }
  }

  /** Rewinds the turn of a message, by default the last one, and runs its prompt again. */
  async regenerate(messageId?: string): Promise<string> {
    const { messages } = this.#state;
    const message = messages.findLast(({ id }) => messageId === undefined || id === messageId);
    const turnId = message?.metadata?.turnId;
    const prompt =
      message?.role === "user" ? message : messages.find(({ role, metadata }) => role === "user" && metadata?.turnId === turnId);
    if (message === undefined || prompt === undefined) throw new TypeError("There is no prompt to run again.");
    const delivery = prompt.metadata?.delivery;
    if (delivery === "sending" || delivery === "queued") throw new TypeError("The prompt has not run yet.");
    return this.send(prompt, true);
  }

  /** Stops the running turn, also if its prompt is still on its way. */
  async stop(): Promise<void> {
    if (this.#state.view.activeTurn === null && this.#outgoing.size === 0) return;
    await this.#client.stopTurn({ sessionId: this.#sessionId });
  }

  /** Answers a question or permission request. Resolves when the state shows the answer. */
  async answer(requestId: string, answer: Answer): Promise<void> {
    await this.#client.answerQuestion({ ...answer, sessionId: this.#sessionId, requestId });
    await this.until(({ view }) => view.requests.every((request) => request.requestId !== requestId));
  }

  /** Allows or rejects something once. Does nothing if the request was answered in the meantime. */
  async approve({ id, approved, reason }: Approval): Promise<void> {
    if (reason) throw new TypeError("An approval cannot have a `reason`. Send it as a message.");
    const request = this.#state.view.requests.find(({ requestId }) => requestId === id);
    if (request?.type !== "permission_requested") return;
    const option = request.options.find(({ kind }) => kind === (approved ? "allow_once" : "reject_once"));
    if (option === undefined && approved)
      throw new TypeError("The agent does not offer to allow this once. Choose an option with `answer`.");
    await this.answer(id, option === undefined ? { dismissed: true } : { optionId: option.optionId });
  }

  #follow(): AbortController {
    const following = new AbortController();
    const observer = {
      changed: (view: SessionView, events: readonly ViewEvent[]) => this.#changed(view, events),
      failed: (failure: Error) => this.#publish({ isLoading: false, failure }),
    };
    void followView(this.#client, this.#sessionId, observer, following.signal);
    return following;
  }

  #changed(view: SessionView, events: readonly ViewEvent[]): void {
    for (const event of events) {
      if (event.type === "reset") this.#outgoing.clear();
      // The view omits turns that were withdrawn.
      if (event.type === "turn_started") this.#outgoing.delete(event.clientTurnId ?? "");
    }
    for (const { clientTurnId = "" } of view.queue) this.#outgoing.delete(clientTurnId);
    this.#publish({ view, isLoading: false, failure: null });
  }

  #publish(change: Partial<ChatState>): void {
    const state = { ...this.#state, ...change };
    const logged = messagesOf(state.view);
    // A prompt whose reply was lost may have run after all.
    if (logged.some(({ id }) => id === this.#unsent?.id)) this.#unsent = null;
    const messages = [...logged, ...this.#outgoing.values(), ...(this.#unsent === null ? [] : [this.#unsent])];
    const isSame = messages.length === state.messages.length && messages.every((message, index) => message === state.messages[index]);
    this.#state = isSame ? state : { ...state, messages };
    for (const subscriber of [...this.#subscribers]) subscriber();
  }
}

/** Receives the changes of a session. */
interface ViewObserver {
  /** Called once the whole log is read, and after that for each batch of events. */
  changed(view: SessionView, events: readonly ViewEvent[]): void;
  /** The session can no longer be followed. */
  failed(error: Error): void;
}

/** Connects the client, and follows a session from its first event until the signal is aborted. Never rejects. */
async function followView(client: DiminuendoClient, sessionId: string, observer: ViewObserver, signal: AbortSignal): Promise<void> {
  try {
    await client.connect();
    if (signal.aborted) return;
    const session = await client.join(sessionId, { afterSeq: 0 });
    if (signal.aborted) return await session.leave();
    signal.addEventListener("abort", () => void session.leave());
    await deliverViews(session, observer, signal);
    throw new SessionEndedError("The session was deleted, or the client was closed.");
  } catch (error) {
    if (!signal.aborted) observer.failed(error as Error);
  }
}

async function deliverViews(session: JoinedSession, observer: ViewObserver, signal: AbortSignal): Promise<void> {
  let view = EMPTY_VIEW;
  let batch: ViewEvent[] = [session.snapshot];
  let applied = 0;
  let loadedAt = session.snapshot.lastSeq;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    view = advance(view, batch.slice(applied));
    applied = batch.length;
    // Half a history would look like a running turn.
    if (view.lastSeq < loadedAt || signal.aborted) return;
    const events = batch;
    [batch, applied] = [[], 0];
    observer.changed(view, events);
  };
  flush();
  try {
    for await (const event of session.events()) {
      if (event.type === "reset") loadedAt = event.snapshot.lastSeq;
      batch.push(event);
      timer ??= setTimeout(flush);
    }
  } finally {
    flush();
  }
}
