import type { Committed } from "./event-log.ts";
import { Topics } from "./topics.ts";

/** Receives the events of logs. */
export interface LogSubscriber {
  /** Delivers events that were just committed. */
  deliverEvents(committed: Committed): void;
  /** Called after the last delivery of a batch: write what was buffered. */
  flush(): void;
  /** Called when a log was deleted. No more events of it follow. */
  leave(logId: string): void;
}

/** Distributes the events of logs to their subscribers, which write once per batch. */
export class LogBroadcaster<Subscriber extends LogSubscriber = LogSubscriber> {
  readonly #logs = new Topics<Subscriber>();

  joinLog(logId: string, subscriber: Subscriber): void {
    this.#logs.add(logId, subscriber);
  }

  leaveLog(logId: string, subscriber: Subscriber): void {
    this.#logs.remove(logId, subscriber);
  }

  /** Removes a deleted log and its subscribers. */
  removeLog(logId: string): void {
    for (const subscriber of this.participants(logId)) subscriber.leave(logId);
    this.#logs.delete(logId);
  }

  /** Returns the subscribers of a log. */
  participants(logId: string): ReadonlySet<Subscriber> {
    return this.#logs.of(logId);
  }

  /** Delivers the events of a commit. */
  publish(committed: readonly Committed[]): void {
    const only = committed.length === 1 ? committed[0] : undefined;
    if (only !== undefined) {
      for (const subscriber of this.participants(only.logId)) {
        subscriber.deliverEvents(only);
        subscriber.flush();
      }
      return;
    }
    const reached = new Set<Subscriber>();
    for (const run of committed) {
      for (const subscriber of this.participants(run.logId)) {
        subscriber.deliverEvents(run);
        reached.add(subscriber);
      }
    }
    for (const subscriber of reached) subscriber.flush();
  }
}
