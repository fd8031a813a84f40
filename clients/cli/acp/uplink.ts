import { reconnectDelay } from "#sdk/shared/reconnect";
import type { LinkLoss } from "./link-loss.ts";

/** Side effects of an uplink. */
export interface UplinkPorts {
  /** Starts a connection. `opened` or `lost` reports the result. */
  connect(token: string | null): void;
  /** Closes the connection or cancels the attempt to open it, without further reports. */
  disconnect(): void;
  /** Returns the current token from the bridge's options; null if there is none. */
  readToken(): string | null;
  /** Runs a function after a delay in ms. Returns a function that cancels it. */
  schedule(delayMs: number, run: () => void): () => void;
  /** Returns the time of a monotonic clock, in ms. */
  now(): number;
  /** Returns a random number from 0 to 1. */
  random(): number;
  /** Logs a problem. @param isNew false if it only repeats an earlier message */
  note(message: string, isNew?: boolean): void;
}

/** Receives the events of an uplink. */
export interface UplinkOwner {
  /** A connection was opened. No messages were sent on it yet. */
  connected(): void;
  /** The connection was lost or could not be opened. The uplink reconnects, unless `rejected` follows. */
  lost(loss: LinkLoss): void;
  /** The gateway rejected the token, or requires one. */
  rejected(reason: string): void;
  /** The gateway was not reachable in time. Called for the first connection only. */
  unreachable(reason: string): void;
}

/** Time limit for the first connection, in ms. */
const FIRST_CONNECTION_MS = 10_000;
/** Duration after which a connection counts as stable, in ms. Its loss resets the delay between attempts. */
const LASTING_MS = 5_000;
const BACKOFF = { minDelayMs: 100, maxDelayMs: 5_000 };

/** Keeps the bridge connected to the gateway, and manages the token. */
export class Uplink {
  readonly #ports: UplinkPorts;
  readonly #owner: UplinkOwner;
  #token: string | null = null;
  /** Whether the editor has set or removed the token. The bridge's own token is then not used, as it may belong to another user. */
  #isEditorsToken = false;
  #isWanted = false;
  #isRejected = false;
  /** Whether no connection was initialized yet. */
  #isFirst = false;
  /** Number of consecutive connections that were lost before they were stable. */
  #attempt = 0;
  #openSince: number | null = null;
  #cancelConnect: () => void = () => undefined;
  #cancelFirst: () => void = () => undefined;
  #lastReason = "it does not respond";

  constructor(ports: UplinkPorts, owner: UplinkOwner) {
    this.#ports = ports;
    this.#owner = owner;
  }

  get isRejected(): boolean {
    return this.#isRejected;
  }

  /** Connects for the first time. */
  start(): void {
    this.#isFirst = true;
    this.#token = this.#ports.readToken();
    this.#isEditorsToken = false;
    this.#cancelFirst = this.#ports.schedule(FIRST_CONNECTION_MS, () => {
      this.stop();
      this.#owner.unreachable(this.#lastReason);
    });
    this.#begin();
  }

  /** The first connection was initialized. */
  established(): void {
    this.#isFirst = false;
    this.#cancelFirst();
  }

  /** Disconnects. `start` connects again. */
  stop(): void {
    this.#isWanted = false;
    this.#isRejected = false;
    this.#openSince = null;
    this.#cancelConnect();
    this.#cancelFirst();
    this.#ports.disconnect();
  }

  /** Connects with another token after the last one was rejected. */
  retry(token: string): void {
    this.authenticated(token);
    this.#begin();
  }

  /** The gateway accepted a token. It is used for later connections. */
  authenticated(token: string): void {
    this.#token = token;
    this.#isEditorsToken = token !== this.#ports.readToken();
  }

  /** The editor has logged out. */
  loggedOut(): void {
    this.#token = null;
    this.#isEditorsToken = true;
  }

  /** A connection was opened. */
  opened(): void {
    this.#openSince = this.#ports.now();
    this.#owner.connected();
  }

  /** The connection was lost or could not be opened. */
  lost(loss: LinkLoss): void {
    if (!this.#isWanted) return;
    this.#lastReason = loss.reason;
    if (this.#openSince !== null && this.#ports.now() - this.#openSince >= LASTING_MS) this.#attempt = 0;
    this.#openSince = null;
    this.#owner.lost(loss);
    // The owner may have stopped the uplink.
    if (!this.#isWanted) return;
    if (loss.isRejection) this.#rejected(loss.reason);
    else this.#connectAfter(loss);
  }

  /** Closes a connection that could not be initialized. @param isRejection whether the token was rejected */
  reject(reason: string, isRejection: boolean): void {
    this.#ports.disconnect();
    this.lost({ reason, reconnect: "soon", isRejection });
  }

  #begin(): void {
    this.#isWanted = true;
    this.#isRejected = false;
    this.#attempt = 0;
    this.#ports.connect(this.#token);
  }

  #connectAfter({ reconnect, reason }: LinkLoss): void {
    const loss = { error: new Error(reason), reconnect, retryAfterMs: 0 };
    const attempt = this.#attempt++;
    const delay = reconnectDelay(loss, attempt, BACKOFF, this.#ports.random()) ?? BACKOFF.maxDelayMs;
    this.#ports.note(`${reason}; the next attempt is in ${Math.round(delay)} ms`, attempt === 0);
    this.#cancelConnect = this.#ports.schedule(delay, () => this.#ports.connect(this.#token));
  }

  #rejected(reason: string): void {
    const fresh = this.#isEditorsToken ? null : this.#ports.readToken();
    if (fresh !== null && fresh !== this.#token) {
      this.#token = fresh;
      this.#ports.connect(fresh);
    } else if (this.#isFirst && this.#token !== null) {
      // Without a token the editor can still initialize, and learn how to authenticate.
      this.#token = null;
      this.#isEditorsToken = true;
      this.#ports.connect(null);
    } else {
      this.#isWanted = false;
      this.#isRejected = true;
      this.#ports.note(`${reason}; the gateway requires another token`);
      this.#owner.rejected(reason);
    }
  }
}
