import type { DraftEvent } from "./events.ts";
import type { EventChange, RoomHooks } from "./hooks.ts";
import { HOOK_MS } from "./limits.ts";
import type { Room } from "./room.ts";
import { type ErrorHandler, RoomError, type RoomErrorCode } from "./room-error.ts";
import { withTimeLimit } from "./time-limit.ts";
import type { RoomClient } from "./wire.ts";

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

  /** @throws RoomError if the application does not admit the client */
  async beforeJoin(client: RoomClient, room: Room): Promise<void> {
    if (this.hooks.beforeJoin === undefined) return;
    try {
      await withTimeLimit(this.hooks.beforeJoin(client, room), HOOK_MS.beforeJoin);
    } catch (error) {
      throw this.#rejection(error, "beforeJoin", "JOIN_DENIED", "The application does not admit you to the room.");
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
