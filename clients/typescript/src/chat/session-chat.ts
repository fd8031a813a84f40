import type { DiminuendoClient } from "../gateway/client.ts";
import type { Answer, TurnOptions } from "../gateway/session.ts";
import { EMPTY_VIEW, type SessionView, type ViewEvent } from "../view/session-view.ts";
import { SessionWindow, type WindowState } from "../window/session-window.ts";
import type { ChatMessage } from "./chat-message.ts";
import { clientTurnIdFor, promptIdOf, promptOf } from "./prompt.ts";
import { messagesOf } from "./view-messages.ts";

/** Options of a chat. */
export interface ChatOptions {
  /**
   * Number of turns with which the chat opens, and which `loadEarlier` adds. A positive integer. By default it has all turns.
   *
   * The view's `files` and `workspaceEvents` cover only the loaded turns; the rest of it is complete. Rewound turns do not count. If a
   * rewind removes all loaded turns, the chat loads earlier ones.
   */
  readonly lastTurns?: number | undefined;
}

/** A session as a chat. Immutable. */
export interface ChatState extends Pick<WindowState, "view" | "hasEarlier" | "isLoadingEarlier"> {
  /** The messages of the log, the queued prompts, and prompts of this chat that the log does not have yet. */
  readonly messages: ChatMessage[];
  /** True until the history is loaded, or cannot be read. */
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

const LOADING: ChatState = { view: EMPTY_VIEW, messages: [], isLoading: true, failure: null, hasEarlier: false, isLoadingEarlier: false };

/** The state and the actions of a chat, for any framework. The session is joined while there are subscribers. */
export class SessionChat {
  readonly #client: DiminuendoClient;
  readonly #sessionId: string;
  readonly #whenBusy: WhenBusy;
  readonly #lastTurns: number | undefined;
  readonly #subscribers = new Set<() => void>();
  /** Prompts that the view does not have yet, by `clientTurnId`. */
  readonly #outgoing = new Map<string, ChatMessage>();
  /** The latest prompt, if it could not be sent. It stays in the chat, so that `regenerate` repeats it and not the turn before. */
  #unsent: ChatMessage | null = null;
  #state = LOADING;
  #window: SessionWindow | null = null;

  constructor(client: DiminuendoClient, sessionId: string, whenBusy: WhenBusy, lastTurns: number | undefined) {
    this.#client = client;
    this.#sessionId = sessionId;
    this.#whenBusy = whenBusy;
    this.#lastTurns = lastTurns;
  }

  get state(): ChatState {
    return this.#state;
  }

  /** Calls a function after each change of the state. Returns a function that ends this. */
  readonly subscribe = (subscriber: () => void): (() => void) => {
    this.#subscribers.add(subscriber);
    this.#window ??= this.#follow();
    return () => {
      this.#subscribers.delete(subscriber);
      if (this.#subscribers.size > 0) return;
      this.#window?.close();
      this.#window = null;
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
    this.#window?.close(reason);
    this.#publish({ isLoading: false, isLoadingEarlier: false, failure: reason });
  }

  /** Loads the turns before the first message. Resolves when the state has them, or when nobody follows the session any more. */
  async loadEarlier(): Promise<void> {
    const opened = this.#window;
    try {
      await opened?.loadEarlier();
    } catch (error) {
      if (this.#window === opened) throw error;
    }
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
    const { activeTurn } = this.#state.view;
    if (this.#outgoing.size > 0) await this.#client.stopTurn({ sessionId: this.#sessionId });
    else if (activeTurn !== null) await this.#client.stopTurn({ sessionId: this.#sessionId, turnId: activeTurn.id });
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

  #follow(): SessionWindow {
    const observer = {
      changed: (state: WindowState, events: readonly ViewEvent[]) => this.#changed(state, events),
      failed: (failure: Error) => this.#publish({ isLoading: false, failure }),
    };
    return new SessionWindow(this.#client, this.#sessionId, { lastTurns: this.#lastTurns }, observer);
  }

  #changed({ view, hasEarlier, isLoadingEarlier }: WindowState, events: readonly ViewEvent[]): void {
    for (const event of events) {
      if (event.type === "reset") this.#outgoing.clear();
      // The view omits turns that were withdrawn.
      if (event.type === "turn_started") this.#outgoing.delete(event.clientTurnId ?? "");
    }
    for (const { clientTurnId = "" } of view.queue) this.#outgoing.delete(clientTurnId);
    this.#publish({ view, hasEarlier, isLoadingEarlier, isLoading: false, failure: null });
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
