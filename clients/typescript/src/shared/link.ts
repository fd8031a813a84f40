import { ClosedError } from "./errors.ts";
import { type Backoff, type Disconnect, FirstContact, Outage, reconnectDelay } from "./reconnect.ts";
import { MAX_TIMER_MS } from "./time-limit.ts";
import type { TokenSource } from "./token.ts";

/** Connection state of a client. */
export type ClientState = "connecting" | "authenticating" | "open" | "waiting" | "closed";

/** A change of the client's connection state. */
export interface StateChange {
  readonly state: ClientState;
  readonly previous: ClientState;
  /** The error that ended the connection or closed the client; null if there was none. */
  readonly error: Error | null;
  /** Delay before the next attempt to connect, in ms; null unless the state is `waiting`. */
  readonly retryInMs: number | null;
}

export interface LinkOptions<Received, Connection extends LinkedConnection> {
  readonly token: TokenSource | undefined;
  readonly backoff: Backoff;
  /** Time limit for the token function, in ms. */
  readonly handshakeTimeoutMs: number;
  /** Time after which a link that only reaches another server gives up, and one without observers writes a warning, in ms. */
  readonly requestTimeoutMs: number;
  /** Opens a connection. It must not call its owner before this function returns. */
  readonly connect: (token: string | null, owner: ConnectionOwner<Received>) => Connection;
}

/** Receives the events of a link. */
export interface LinkOwner<Received, Connection extends LinkedConnection> {
  changed(change: StateChange): void;
  /** Whether anybody listens to the changes. */
  isObserved(): boolean;
  /** A connection is open. @param token the token that it was authenticated with */
  connected(connection: Connection, token: string | null): void;
  /** The open connection was lost. */
  disconnected(): void;
  /** @param size length of its JSON, in characters */
  received(message: Received, size: number): void;
  /** The link was closed and does not reconnect. */
  closed(reason: ClosedError): void;
}

/** Duration after which a connection counts as stable, in ms. Its loss resets the delay between attempts. */
const LASTING_MS = 5000;

/** Keeps a client connected: opens a new connection whenever the last one is lost, until it is closed. */
export class Link<Received, Connection extends LinkedConnection> {
  readonly #options: LinkOptions<Received, Connection>;
  readonly #owner: LinkOwner<Received, Connection>;
  #state: ClientState = "closed";
  #connection: Connection | null = null;
  /** Number of the current attempt to connect. */
  #generation = 0;
  /** Incremented when a token is used, and when the link is closed. A token that was requested before is discarded. */
  #round = 0;
  /** Whether a connection was open since the link was opened. */
  #hasOpened = false;
  readonly #outage: Outage;
  readonly #firstContact = new FirstContact("the gateway");
  /** Number of consecutive connections that were lost before they were stable. */
  #attempt = 0;
  #openSince: number | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #opening: PromiseWithResolvers<void> | null = null;

  constructor(options: LinkOptions<Received, Connection>, owner: LinkOwner<Received, Connection>) {
    this.#options = options;
    this.#owner = owner;
    this.#outage = new Outage(options.requestTimeoutMs);
  }

  get state(): ClientState {
    return this.#state;
  }

  /** Resolves when a connection is open. Rejects with ClosedError if the link is closed before. */
  open(): Promise<void> {
    if (this.#state === "open") return Promise.resolve();
    this.#opening ??= Promise.withResolvers();
    const { promise } = this.#opening;
    // Callers need not await the promise: the change of state reports the error as well.
    promise.catch(() => undefined);
    if (this.#state === "closed") {
      globalThis.addEventListener?.("online", this.#online);
      this.#attempt = 0;
      this.#hasOpened = false;
      this.#outage.end();
      this.#outage.start();
      void this.#connect();
    }
    return promise;
  }

  /** @param error the reason; null if the caller closed the client */
  close(error: Error | null): void {
    if (this.#state === "closed") return;
    globalThis.removeEventListener?.("online", this.#online);
    const reason = new ClosedError(error === null ? "The client was closed." : `The client was closed: ${error.message}`, { cause: error });
    const opening = this.#opening;
    const previous = this.#state;
    this.#drop();
    this.#round++;
    this.#opening = null;
    this.#state = "closed";
    opening?.reject(reason);
    this.#owner.closed(reason);
    this.#owner.changed({ state: "closed", previous, error, retryInMs: null });
  }

  async #connect(): Promise<void> {
    const generation = ++this.#generation;
    const round = this.#round;
    const { token: source, handshakeTimeoutMs } = this.#options;
    const fail = (error: Error) => {
      if (generation === this.#generation) this.#lost({ error, reconnect: "soon", retryAfterMs: 0 });
    };
    this.#timer = setTimeout(
      () => fail(new Error(`The token function did not return within ${handshakeTimeoutMs} ms.`)),
      handshakeTimeoutMs,
    );
    this.#change("connecting");
    try {
      // Get the token first, because the gateway allows little time for authentication.
      const token = typeof source === "function" ? await source() : (source ?? null);
      // A late token is as good as any, for example if the function has waited for a person to sign in.
      if (round === this.#round && this.#state === "waiting") this.#change("connecting");
      if (round === this.#round) this.#connectWith(token);
    } catch (error) {
      fail(error as Error);
    }
  }

  #connectWith(token: string | null): void {
    clearTimeout(this.#timer);
    this.#round++;
    this.#generation++;
    try {
      const connection: Connection = this.#options.connect(
        token,
        this.#ownerOf(() => connection, token),
      );
      this.#connection = connection;
    } catch (error) {
      this.#lost({ error: error as Error, reconnect: "soon", retryAfterMs: 0 });
    }
  }

  #ownerOf(connection: () => Connection, token: string | null): ConnectionOwner<Received> {
    return {
      authenticating: () => this.#change("authenticating"),
      opened: () => {
        this.#openSince = performance.now();
        this.#hasOpened = true;
        this.#firstContact.isQuiet = true;
        this.#outage.end();
        this.#change("open");
        this.#opening?.resolve();
        this.#opening = null;
        // A listener of the change may have closed the client.
        if (this.#connection === connection()) this.#owner.connected(connection(), token);
      },
      received: (message, size) => this.#owner.received(message, size),
      lost: (loss) => this.#lost(loss),
    };
  }

  #lost(loss: Disconnect): void {
    const wasOpen = this.#openSince !== null;
    if (this.#openSince !== null && performance.now() - this.#openSince >= LASTING_MS) this.#attempt = 0;
    const delay = reconnectDelay(loss, this.#attempt++, this.#options.backoff, Math.random());
    if (delay === null || (loss.isMisdirected === true && !this.#hasOpened && delay >= this.#outage.leftMs)) {
      this.close(loss.error);
      return;
    }
    this.#drop();
    this.#timer = setTimeout(() => void this.#connect(), Math.min(delay, MAX_TIMER_MS));
    if (!this.#owner.isObserved()) {
      this.#firstContact.warn(loss.error.message);
      this.#outage.warn(loss.error);
    }
    if (wasOpen) this.#owner.disconnected();
    this.#change("waiting", loss.error, delay);
  }

  #drop(): void {
    clearTimeout(this.#timer);
    this.#generation++;
    this.#openSince = null;
    this.#connection?.close();
    this.#connection = null;
  }

  #change(state: ClientState, error: Error | null = null, retryInMs: number | null = null): void {
    const previous = this.#state;
    this.#state = state;
    this.#owner.changed({ state, previous, error, retryInMs });
  }

  /** The browser is online again: reconnects without further delay, or checks whether the open connection still works. */
  readonly #online = (): void => {
    if (this.#state === "waiting") {
      clearTimeout(this.#timer);
      void this.#connect();
    } else if (this.#state === "open") {
      this.#connection?.checkLiveness();
    }
  };
}

/** A connection managed by a Link. */
export interface LinkedConnection {
  /** Closes the connection without notifying its owner. */
  close(): void;
  /** Checks whether the connection still works, as the network may have changed. It is closed unless the gateway responds soon. */
  checkLiveness(): void;
}

/** Receives the events of a connection. */
export interface ConnectionOwner<Received> {
  /** The connection is authenticating. */
  authenticating(): void;
  /** The connection is open and accepts messages. */
  opened(): void;
  /** @param size length of its JSON, in characters */
  received(message: Received, size: number): void;
  /** The connection was lost. No further events follow. */
  lost(loss: Disconnect): void;
}
