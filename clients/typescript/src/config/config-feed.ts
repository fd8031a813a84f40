import type { ConfigSubscribed, ConfigUnsubscribeParams, ConfigUpdate } from "../generated/types.ts";
import { RequestTimeoutError } from "../shared/errors.ts";
import { ConfigError } from "./config-errors.ts";
import type { SubscriptionHandle } from "./config-subscription.ts";

/** Side effects of a feed. */
export interface FeedPorts {
  /** Subscribes on the current connection. @throws the error of the call */
  subscribe(target: ConfigTarget, since: number | null): Promise<ConfigSubscribed>;
  /** Unsubscribes. No changes arrive after the response. @throws the error of the call */
  unsubscribe(target: ConfigTarget): Promise<unknown>;
  /** Returns the delay before the next attempt, in ms. @param attempt number of consecutive failed attempts */
  retryDelay(attempt: number): number;
  /** The feed has no subscriptions left. */
  unused(): void;
}

/**
 * The changes of one scope, shared by all subscriptions to it. The gateway allows one subscription for each connection and scope.
 * When a subscription needs older changes, the feed subscribes again from there, and the others skip what they have received
 * already.
 */
export class ConfigFeed {
  readonly target: ConfigTarget;
  readonly #ports: FeedPorts;
  readonly #handles = new Set<SubscriptionHandle>();
  /** Incremented when a connection is lost. Operations started on an older one are abandoned. */
  #generation = 0;
  #isConnected = false;
  #isSubscribed = false;
  #isBusy = false;
  /** Another change was requested while the feed was busy. */
  #hasNewRequest = false;
  #retry: ReturnType<typeof setTimeout> | undefined;
  #failures = 0;

  constructor(target: ConfigTarget, ports: FeedPorts) {
    this.target = target;
    this.#ports = ports;
  }

  /** Whether the feed is subscribed on the current connection. */
  get isLive(): boolean {
    return this.#isSubscribed;
  }

  add(handle: SubscriptionHandle): void {
    this.#handles.add(handle);
    this.#wake();
  }

  remove(handle: SubscriptionHandle): void {
    this.#handles.delete(handle);
    this.#wake();
  }

  connected(): void {
    this.#isConnected = true;
    this.#wake();
  }

  disconnected(): void {
    this.#generation++;
    this.#isConnected = false;
    this.#isBusy = false;
    this.#failures = 0;
    clearTimeout(this.#retry);
    this.#suspend();
  }

  receive(update: ConfigUpdate): void {
    for (const handle of this.#handles) handle.take(update);
  }

  /** The gateway has sent every change up to a revision. The next subscription resumes there. */
  reached(revision: number): void {
    if (this.#isSubscribed) for (const handle of this.#handles) handle.reached(revision);
  }

  /** Ends all subscriptions. @param error the reason; null if the caller closed the client */
  end(error: Error | null): void {
    for (const handle of [...this.#handles]) handle.end(error);
  }

  #wake(): void {
    if (this.#isBusy) this.#hasNewRequest = true;
    else if (this.#isConnected) void this.#synchronize(this.#generation);
    else if (this.#handles.size === 0) this.#ports.unused();
  }

  /** Subscribes and unsubscribes until the gateway sends the changes that are needed. Never rejects. */
  async #synchronize(generation: number): Promise<void> {
    clearTimeout(this.#retry);
    this.#isBusy = true;
    this.#hasNewRequest = false;
    let error: Error | null = null;
    try {
      while (await this.#step()) if (generation !== this.#generation) return;
    } catch (failure) {
      error = failure as Error;
    }
    // The result belongs to an earlier connection.
    if (generation !== this.#generation) return;
    this.#isBusy = false;
    if (error !== null) this.#failed(error);
    else if (this.#hasNewRequest) this.#wake();
    else if (this.#handles.size === 0) this.#ports.unused();
    else this.#failures = 0;
  }

  /** @returns whether a call was needed */
  async #step(): Promise<boolean> {
    const joining = [...this.#handles].filter(({ isLive }) => !isLive);
    const isSuperfluous = this.#handles.size === 0 || joining.some(({ since }) => since !== null);
    if (this.#isSubscribed && isSuperfluous) {
      const generation = this.#generation;
      await this.#ports.unsubscribe(this.target);
      // No changes of the old subscription arrive after the response.
      if (generation === this.#generation) this.#suspend();
      return true;
    }
    if (joining.length === 0) return false;
    const generation = this.#generation;
    for (const handle of joining) handle.requested();
    const { revision = 0 } = await this.#ports.subscribe(this.target, this.#isSubscribed ? null : this.#since());
    if (generation !== this.#generation) return true;
    this.#isSubscribed = true;
    for (const handle of joining) handle.confirmed(revision);
    return true;
  }

  /** Returns the lowest revision from which a subscription needs changes; null if none asks for past changes. */
  #since(): number | null {
    const wanted = [...this.#handles].flatMap(({ since }) => (since === null ? [] : [since]));
    return wanted.length === 0 ? null : Math.min(...wanted);
  }

  #suspend(): void {
    this.#isSubscribed = false;
    for (const handle of this.#handles) handle.suspended();
  }

  #failed(error: Error): void {
    const isUnanswered = error instanceof RequestTimeoutError;
    // The subscription may exist. It must be ended before a new one can start.
    if (isUnanswered) this.#isSubscribed = true;
    if (isUnanswered || (error instanceof ConfigError && error.retryable)) {
      this.#retry = setTimeout(() => this.#wake(), this.#ports.retryDelay(this.#failures++));
      return;
    }
    // If past changes were compacted, only the subscriptions that asked for them fail.
    const since = error instanceof ConfigError && error.code === "COMPACTED" ? this.#since() : null;
    this.#isSubscribed = false;
    this.#isBusy = true;
    for (const handle of [...this.#handles]) if (since === null || handle.since === since) handle.end(error);
    this.#isBusy = false;
    this.#wake();
  }
}

/** A configuration scope with the ID that it requires. */
export type ConfigTarget = ConfigUnsubscribeParams;

/** Extracts the scope and its ID from parameters. */
export function targetOf({ scope, sessionId, projectId, deviceId }: ConfigTarget): ConfigTarget {
  return {
    scope,
    ...(sessionId === undefined ? {} : { sessionId }),
    ...(projectId === undefined ? {} : { projectId }),
    ...(deviceId === undefined ? {} : { deviceId }),
  };
}

/** Returns a key that is equal for equal scopes. UUIDs are case-insensitive. */
export function targetKey({ scope, sessionId = "", projectId = "", deviceId = "" }: ConfigTarget): string {
  return JSON.stringify([scope, sessionId.toLowerCase(), projectId.toLowerCase(), deviceId]);
}
