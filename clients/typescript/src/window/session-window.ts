import type { DiminuendoClient } from "../gateway/client.ts";
import type { JoinedSession } from "../gateway/session.ts";
import { untilAnswered } from "../gateway/until-answered.ts";
import { SessionEndedError } from "../shared/errors.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import { advance, keepLatest, prepend } from "../view/advance.ts";
import { EMPTY_VIEW, type SessionView, type ViewEvent } from "../view/session-view.ts";
import { EarlierTurns, type TurnLimit } from "./earlier-turns.ts";
import { withoutFirstItems, withoutFirstTurn, withStart } from "./long-turn.ts";

/** Number of events from which on the first turns are dropped while the person reads the last ones, and number of events that stay. */
const MAX_EVENTS = 5000;
const KEPT_EVENTS = 2000;

/** The loaded part of a session. Immutable. */
export interface WindowState {
  readonly view: SessionView;
  /** Whether `loadEarlier` has something to load. */
  readonly hasEarlier: boolean;
  readonly isLoadingEarlier: boolean;
  /** Reason why earlier turns could not be loaded at the last attempt; null if they could. */
  readonly earlierFailure: Error | null;
}

/** Receives the changes of a window. */
export interface WindowObserver {
  /** True while the person reads the end of the session. What happened long ago is dropped then. */
  readonly isFollowed?: boolean;
  /** Called once the turns are loaded, and after that for each change, with the events that have arrived since the last call. */
  changed(state: WindowState, events: readonly ViewEvent[]): void;
  /** The session can no longer be followed. */
  failed(error: Error): void;
}

/** Options of a window. */
interface WindowOptions extends TurnLimit {
  /** Returns a function that runs `update` later, once for any number of calls. By default it runs in the next task. */
  readonly batched?: (update: () => void) => () => void;
}

/** Connects a client, and follows a session from its last turns on, or from its first event. Loads earlier turns on request. */
export class SessionWindow {
  readonly #observer: WindowObserver;
  readonly #earlier: EarlierTurns;
  readonly #closing = new AbortController();
  readonly #schedule: () => void;
  #view = EMPTY_VIEW;
  /** Events that the observer has not received. The view has the first `#applied` of them. */
  #events: ViewEvent[] = [];
  #applied = 0;
  /** `seq` of the last event that had happened when the session was joined. */
  #syncedAt = 0;
  /** Whether the observer has received a view. */
  #isOpen = false;
  #loading: Promise<void> | null = null;
  #earlierFailure: Error | null = null;
  #maxEvents = MAX_EVENTS;
  /** ID of a turn whose first items were dropped; null if there was none. */
  #shortened: string | null = null;

  constructor(client: DiminuendoClient, sessionId: string, options: WindowOptions, observer: WindowObserver) {
    const { lastTurns, batched = oncePerTask } = options;
    const { signal } = this.#closing;
    this.#observer = observer;
    this.#earlier = new EarlierTurns(client, sessionId, options, signal);
    this.#schedule = batched(() => this.#update());
    void this.#follow(client, sessionId, lastTurns).catch(async (error: Error) => {
      await this.#loading?.catch(() => undefined);
      if (signal.aborted) return;
      this.close(error);
      observer.failed(error);
    });
  }

  /** Leaves the session. The observer receives nothing more. */
  close(reason?: Error): void {
    this.#closing.abort(reason);
  }

  /**
   * Loads the turns before the view, if it is open and there are any. Calls in the meantime load no more.
   *
   * @throws GatewayError, or the reason why the window is closed
   */
  async loadEarlier(): Promise<void> {
    this.#closing.signal.throwIfAborted();
    if (this.#loading === null && this.#isOpen && this.#hasEarlier) {
      this.#earlierFailure = null;
      this.#loading = this.#load()
        .catch((error: Error) => {
          this.#earlierFailure = error;
          throw error;
        })
        .finally(() => {
          this.#loading = null;
          this.#update();
        });
      this.#publish([]);
    }
    await this.#loading;
  }

  get #isShortened(): boolean {
    return this.#view.turns[0]?.id === this.#shortened;
  }

  get #hasEarlier(): boolean {
    return this.#view.firstSeq > 1 || this.#isShortened;
  }

  /** Rejects when the session ends. */
  async #follow(client: DiminuendoClient, sessionId: string, lastTurns: number | undefined): Promise<void> {
    if (lastTurns !== undefined && !(Number.isInteger(lastTurns) && lastTurns > 0)) {
      throw new TypeError("lastTurns must be a positive integer. Omit it to load all turns.");
    }
    const { signal } = this.#closing;
    let cursor: Partial<Cursor> = lastTurns === undefined ? { afterSeq: 0 } : {};
    await untilAnswered(client, async () => {
      await client.connect();
      signal.throwIfAborted();
      const session = await client.join(sessionId, cursor);
      if (signal.aborted) return session.leave();
      signal.addEventListener("abort", () => void session.leave());
      try {
        await this.#receive(session);
      } finally {
        cursor = session.cursor;
      }
    });
    throw new SessionEndedError("The session was deleted, or the client was closed.");
  }

  async #receive(session: JoinedSession): Promise<void> {
    const { snapshot } = session;
    this.#syncedAt = snapshot.lastSeq;
    if (this.#view === EMPTY_VIEW) {
      // The snapshot has what earlier turns have set. New events wait in the session meanwhile.
      this.#view = advance(EMPTY_VIEW, [snapshot]);
      if (this.#hasEarlier) await this.#load();
    }
    this.#events.push(snapshot);
    this.#update();
    try {
      for await (const event of session.events()) {
        if (event.type === "reset") this.#syncedAt = event.snapshot.lastSeq;
        this.#events.push(event);
        this.#schedule();
      }
    } finally {
      this.#update();
    }
  }

  async #load(): Promise<void> {
    do {
      const isShortened = this.#isShortened;
      const later = () => (isShortened ? withoutFirstTurn(this.#view) : this.#view);
      const { firstSeq } = later();
      const { events, start } = await this.#earlier.read(later());
      // The log was replaced in the meantime.
      if (later().firstSeq !== firstSeq) return;
      this.#view = withStart(prepend(later(), events), start);
      this.#shortened = null;
      // Turns with little to see may all be on the screen. They would be loaded again at once.
      if (this.#isOpen) this.#maxEvents = this.#view.lastSeq - this.#view.firstSeq + MAX_EVENTS;
    } while (this.#view.turns.length === 0 && this.#hasEarlier);
  }

  #update(): void {
    // A shortened turn is being read again, up to the last event of the view.
    if (this.#loading !== null && this.#isShortened) return;
    this.#view = advance(this.#view, this.#events.slice(this.#applied));
    this.#applied = this.#events.length;
    if (this.#observer.isFollowed && this.#loading === null) this.#dropOldest();
    if (!this.#isSynced) return;
    const events = this.#events;
    [this.#events, this.#applied] = [[], 0];
    if (events.some(({ type }) => type === "reset")) this.#earlierFailure = null;
    this.#publish(events);
    // Otherwise the session would look empty. The state reports a failure.
    if (this.#view.turns.length === 0 && events.some(({ type }) => type === "session_rewound")) this.loadEarlier().catch(() => undefined);
  }

  /** False during a replay. Half a history would look like a running turn. */
  get #isSynced(): boolean {
    return this.#view.lastSeq >= this.#syncedAt;
  }

  #publish(events: readonly ViewEvent[]): void {
    if (!this.#isSynced || this.#closing.signal.aborted) return;
    this.#isOpen = true;
    const earlier = { hasEarlier: this.#hasEarlier, isLoadingEarlier: this.#loading !== null, earlierFailure: this.#earlierFailure };
    this.#observer.changed({ view: this.#view, ...earlier }, events);
  }

  /** Drops what happened long ago. Otherwise a window that stays open needs more and more memory. */
  #dropOldest(): void {
    const isLong = this.#view.lastSeq - this.#view.firstSeq > this.#maxEvents;
    if (isLong) this.#maxEvents = MAX_EVENTS;
    const latest = isLong ? keepLatest(this.#view, KEPT_EVENTS) : this.#view;
    this.#view = withoutFirstItems(latest);
    if (this.#view !== latest) this.#shortened = this.#view.activeTurn?.id ?? null;
  }
}

function oncePerTask(update: () => void): () => void {
  let isDue = false;
  return () => {
    if (isDue) return;
    isDue = true;
    setTimeout(() => {
      isDue = false;
      update();
    });
  };
}
