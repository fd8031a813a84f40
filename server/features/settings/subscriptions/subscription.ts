import type { Permission } from "../../../../generated/gateway/types.ts";
import type { Membership } from "../../../core/request/membership.ts";
import type { ConfigSubscriber } from "../config-caller.ts";

/** Maximum number, and total length, of notifications that are queued until a subscription is live. */
const MAX_WAITING = 10_000;
const MAX_WAITING_LENGTH = 32 * 1024 * 1024;

/** Subscription of one connection to one namespace. */
export class Subscription {
  readonly #subscriber: ConfigSubscriber;
  readonly #membership: Membership;
  readonly #permission: Permission;
  /** Changes up to this revision are skipped. */
  #after = 0;
  /** Notifications queued until it is live; null afterwards. */
  #waiting: { readonly revision: number; readonly notification: string }[] | null = [];
  #waitingLength = 0;
  #droppedUpTo = 0;
  #isRestarted = false;
  #isOver = false;

  /** Creates a subscription that queues its notifications until `goLive`. */
  constructor(subscriber: ConfigSubscriber, membership: Membership, permission: Permission) {
    this.#subscriber = subscriber;
    this.#membership = membership;
    this.#permission = permission;
  }

  /** Whether it has caught up, so that changes are sent at once. */
  get isLive(): boolean {
    return this.#waiting === null && !this.#isOver;
  }

  get isOver(): boolean {
    return this.#isOver;
  }

  /** Highest revision dropped from a full queue, which the catch-up has to send; 0 if nothing was dropped. */
  get droppedUpTo(): number {
    return this.#droppedUpTo;
  }

  /** Whether the store was reset while it was queuing, so that the catch-up has to send all entries. */
  get isRestarted(): boolean {
    return this.#isRestarted;
  }

  /** Sends or queues the notification of a change. */
  deliver(revision: number, notification: string): void {
    if (this.#isOver) return;
    if (this.#waiting === null) {
      if (revision > this.#after) this.send(notification);
      return;
    }
    this.#waiting.push({ revision, notification });
    this.#waitingLength += notification.length;
    if (this.#waiting.length <= MAX_WAITING && this.#waitingLength <= MAX_WAITING_LENGTH) return;
    this.#drop();
    this.#droppedUpTo = revision;
  }

  /** Sends a notification if the caller still has permission to read it. */
  send(notification: string): void {
    if (!this.#isOver && this.#membership.may(this.#permission)) this.#subscriber.notify(notification);
  }

  /** Marks it as caught up to a revision, and sends the queue. */
  goLive(after: number): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = null;
    this.#after = after;
    for (const { revision, notification } of waiting) this.deliver(revision, notification);
  }

  /** Resets it after a reset of the store, which may continue at a lower revision. The differences are sent next. */
  restart(revision: number): void {
    if (this.#waiting === null) {
      this.#after = revision - 1;
      return;
    }
    this.#drop();
    this.#isRestarted = true;
  }

  /** Clears the queue, as all entries are about to be sent. */
  startOver(): void {
    if (this.#waiting === null) return;
    this.#drop();
    this.#droppedUpTo = 0;
    this.#isRestarted = false;
  }

  /** Stops all notifications. */
  end(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#waiting = null;
  }

  #drop(): void {
    this.#waiting = [];
    this.#waitingLength = 0;
  }
}
