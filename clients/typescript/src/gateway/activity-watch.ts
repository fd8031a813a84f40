import type { Error as ErrorEvent, Session, SessionActivity } from "../generated/types.ts";
import { GatewayError } from "../shared/errors.ts";
import type { DiminuendoClient } from "./client.ts";

/** Options of an ActivityWatch. */
export interface ActivityWatchOptions {
  /** Number of most recently updated sessions to include beside those at work; see `watch_sessions`. */
  readonly recent?: number;
  /** Called after every change, and when the sessions are first known. */
  readonly onChange?: (sessions: ReadonlyMap<string, SessionActivity>) => void;
  /** Called if the gateway rejects the subscription, or ends it with an error. */
  readonly onError?: (error: Error) => void;
}

/**
 * The sessions of the tenant that are at work or were updated recently, by ID, with what they wait for. Stays up to date, also across
 * reconnects, without joining the sessions. `client.answerQuestion` answers a request.
 */
export class ActivityWatch {
  readonly #client: DiminuendoClient;
  readonly #options: ActivityWatchOptions;
  readonly #listeners: readonly (() => void)[];
  #sessions: ReadonlyMap<string, SessionActivity> = new Map();
  /** The current state while the gateway is sending it; otherwise null. */
  #incoming: Map<string, SessionActivity> | null = null;

  /** Starts to watch. A client that is not connected starts when it is. */
  constructor(client: DiminuendoClient, options: ActivityWatchOptions = {}) {
    this.#client = client;
    this.#options = options;
    const renew = ({ session }: { session: Session }) => this.#set({ ...(this.#known(session.id) ?? idle(session)), session });
    this.#listeners = [
      client.on("state", ({ state }) => state === "open" && this.#start()),
      client.on("session_activity", (activity) => this.#set(activity)),
      client.on("activity_synced", () => this.#synced()),
      client.on("error", (event) => this.#failed(event)),
      client.on("session_created", renew),
      client.on("session_updated", renew),
      client.on("session_unarchived", renew),
      client.on("session_archived", ({ session }) => this.#remove(session.id)),
      client.on("session_deleted", ({ sessionId }) => this.#remove(sessionId)),
    ];
    if (client.state === "open") this.#start();
  }

  /** The sessions by ID. Every change replaces the map, and the objects of the sessions that have changed. */
  get sessions(): ReadonlyMap<string, SessionActivity> {
    return this.#sessions;
  }

  /** Ends the subscription. */
  close(): void {
    for (const remove of this.#listeners) remove();
    // A connection that is lost meanwhile has ended the subscription, too.
    if (this.#client.state === "open") this.#client.unwatchSessions().catch(() => undefined);
  }

  #start(): void {
    this.#incoming = new Map();
    const { recent, onError } = this.#options;
    this.#client.watchSessions(recent === undefined ? {} : { recent }).catch((error: Error) => {
      // A lost connection is replaced, and the subscription is renewed then.
      if (this.#client.state === "open") onError?.(error);
    });
  }

  /** Handles an error that follows the reply, while the gateway reads the current state. It has ended the subscription. */
  #failed(event: ErrorEvent): void {
    if (event.messageType !== "watch_sessions" || event.ref !== undefined) return;
    // The gateway has already waited for a takeover, so no delay is needed.
    if (event.code === "OWNER_UNAVAILABLE") this.#start();
    else this.#options.onError?.(new GatewayError(event));
  }

  #known(sessionId: string): SessionActivity | undefined {
    return (this.#incoming ?? this.#sessions).get(sessionId);
  }

  #set(activity: SessionActivity): void {
    if (activity.session.archived) this.#remove(activity.session.id);
    else if (this.#incoming !== null) this.#incoming.set(activity.session.id, activity);
    else this.#replace(new Map(this.#sessions).set(activity.session.id, activity));
  }

  #remove(sessionId: string): void {
    this.#incoming?.delete(sessionId);
    const rest = new Map(this.#sessions);
    if (rest.delete(sessionId)) this.#replace(rest);
  }

  #synced(): void {
    if (this.#incoming === null) return;
    const sessions = this.#incoming;
    this.#incoming = null;
    this.#replace(sessions);
  }

  #replace(sessions: ReadonlyMap<string, SessionActivity>): void {
    this.#sessions = sessions;
    this.#options.onChange?.(sessions);
  }
}

/** Returns the activity of a session in which nothing runs or waits. Pure. */
export function idle(session: Session): SessionActivity {
  const failure = session.failure && { failure: session.failure };
  return { type: "session_activity", session, activeTurn: null, pendingRequests: [], pendingCount: 0, queuedTurns: 0, ...failure };
}
