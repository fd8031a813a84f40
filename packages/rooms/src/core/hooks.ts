import type { DraftEvent, RoomEvent } from "./events.ts";
import { HOOK_MS } from "./limits.ts";
import type { Room } from "./room.ts";
import { type ErrorHandler, RoomError, type RoomErrorCode } from "./room-error.ts";
import { withTimeLimit } from "./time-limit.ts";
import type { RoomClient } from "./wire.ts";

type Notified = void | Promise<void>;

/** Change of an event by a hook. The schema of the event checks the new data. */
export interface EventChange {
  readonly data?: unknown;
  readonly meta?: object;
}

/**
 * Functions of the application that take part in what happens. Those that begin with `before` reject it by throwing: clients get the
 * message of a `RoomError`, while other errors are only reported to the application.
 */
export interface RoomHooks {
  /** Decides whether a client may enter a room. Time limit: 2 s. */
  beforeJoin?(client: RoomClient, room: Room): Notified;
  /** Decides whether an event is sent, or changes it. Later events of the room wait. Time limit: 200 ms. */
  beforeEach?(event: DraftEvent, room: Room): Notified | EventChange | Promise<EventChange | undefined>;
  /** @param recipients number of connections that the event was sent to */
  afterEach?(event: RoomEvent, room: Room, recipients: number): Notified;
  onConnected?(client: RoomClient): Notified;
  onDisconnected?(client: RoomClient): Notified;
  onJoined?(client: RoomClient, room: Room): Notified;
  onLeft?(client: RoomClient, room: Room): Notified;
  onCreated?(room: Room): Notified;
  onUpdated?(room: Room): Notified;
  onDeleted?(room: Room): Notified;
  /** Called with stored events of one name that have left the history, because there are newer ones or the room was deleted. Newest first. */
  onEvicted?(room: Room, eventName: string, events: RoomEvent[]): Notified;
  /** Returns events that are older than the stored ones, newest first. Both numbers count from the newest of them. */
  loadOlder?(room: Room, eventName: string, start: number, end: number): Promise<readonly RoomEvent[]>;
}

/** Hooks that are only notified. */
type NotifiedHook = Exclude<keyof RoomHooks, "beforeJoin" | "beforeEach" | "loadOlder">;

/** Calls the hooks of an application, each within its time limit. */
export class HookRunner {
  readonly hooks: RoomHooks;
  readonly #onError: ErrorHandler;

  constructor(hooks: RoomHooks, onError: ErrorHandler) {
    this.hooks = hooks;
    this.#onError = onError;
  }

  /** @throws RoomError if the application does not admit the client; INTERNAL if the hook fails or is late */
  async beforeJoin(client: RoomClient, room: Room): Promise<void> {
    if (this.hooks.beforeJoin === undefined) return;
    try {
      await withTimeLimit(this.hooks.beforeJoin(client, room), HOOK_MS.beforeJoin);
    } catch (error) {
      throw this.#rejection(error, "beforeJoin", "INTERNAL", "The application could not check your access to the room. Try again.");
    }
  }

  /** Returns a promise only if the hook does. @throws RoomError if the application rejects the event */
  beforeEach(event: DraftEvent, room: Room): EventChange | undefined | Promise<EventChange | undefined> {
    const reject = (error: unknown): never => {
      throw this.#rejection(error, "beforeEach", "VALIDATION_FAILED", "The application has rejected the event.");
    };
    try {
      const change = this.hooks.beforeEach?.(event, room) as EventChange | undefined | Promise<EventChange | undefined>;
      return change instanceof Promise ? withTimeLimit(change, HOOK_MS.beforeEach).catch(reject) : change;
    } catch (error) {
      return reject(error);
    }
  }

  /** Notifies a hook. Reports its failure. */
  notify<Name extends NotifiedHook>(name: Name, ...args: Parameters<NonNullable<RoomHooks[Name]>>): void {
    const hook = this.hooks[name] as ((...args: unknown[]) => void | Promise<void>) | undefined;
    if (hook === undefined) return;
    void (async () => withTimeLimit(hook.apply(this.hooks, args), HOOK_MS.others))().catch((error: unknown) => this.#onError(error, name));
  }

  #rejection(error: unknown, hook: string, code: RoomErrorCode, message: string): RoomError {
    if (error instanceof RoomError) return error;
    this.#onError(error, hook);
    return new RoomError(code, message);
  }
}
