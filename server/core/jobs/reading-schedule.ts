import type { NotificationSource } from "../storage/change-notifications.ts";
import type { Gateways } from "../util/gateways.ts";
import { isResponsible } from "../util/gateways.ts";
import { isRoutine } from "./routine-entries.ts";

/** Delay before new entries are read, so that those of one request are read together, in ms. */
const SOON_MS = 20;
/** Minimum time between two readings of routine entries, in ms. A reading costs about as much as a turn. */
const ROUTINE_MS = 250;
/** Interval of looks for entries that their gateway has not read, although it was not reported as gone, in ms. */
const REVIEW_MS = 30_000;

/** Tenants with unread entries of this gateway. They are read together, and so share round trips. */
interface Pending {
  readonly tenantIds: Set<string>;
  /** Minimum time between two readings. */
  readonly pauseMs: number;
  /** Time of the last reading, on the clock of `performance.now()`. */
  readAt: number;
  timer?: NodeJS.Timeout | undefined;
}

/**
 * Decides when this gateway of a cluster reads which journals. A gateway reads after it has added entries, so that others have no work with
 * its turns. The one that is responsible for a tenant reads what is left.
 */
export class ReadingSchedule {
  readonly #gateways: Gateways;
  readonly #read: (tenantId: string) => void;
  /** Tenants whose journals this gateway has left to another one. */
  readonly #left = new Set<string>();
  readonly #urgent: Pending = { tenantIds: new Set(), pauseMs: 0, readAt: Number.NEGATIVE_INFINITY };
  readonly #routine: Pending = { tenantIds: new Set(), pauseMs: ROUTINE_MS, readAt: Number.NEGATIVE_INFINITY };
  readonly #reviewing = setInterval(() => this.#review(), REVIEW_MS).unref();

  constructor(gateways: Gateways, read: (tenantId: string) => void) {
    this.#gateways = gateways;
    this.#read = read;
    const review = () => this.#review();
    // Its last entries may not have arrived yet.
    gateways.onGone(() => void gateways.sync().then(review, review));
  }

  /** Reads a journal whose unread entries may be of any gateway, if this one is responsible for it. */
  open(tenantId: string): void {
    if (!isResponsible(this.#gateways, tenantId)) {
      this.#left.add(tenantId);
      return;
    }
    this.#left.delete(tenantId);
    this.#read(tenantId);
  }

  /** Notes a new entry of any gateway. */
  added(type: string, { tenantId, isOwn }: NotificationSource): void {
    // The journal of the platform has no readers.
    if (tenantId === "") return;
    if (isOwn) this.#readLater(tenantId, isRoutine(type) ? this.#routine : this.#urgent);
    else this.#left.add(tenantId);
  }

  close(): void {
    clearInterval(this.#reviewing);
    for (const { timer } of [this.#urgent, this.#routine]) clearTimeout(timer);
  }

  #readLater(tenantId: string, pending: Pending): void {
    pending.tenantIds.add(tenantId);
    const delayMs = Math.max(SOON_MS, pending.readAt + pending.pauseMs - performance.now());
    pending.timer ??= setTimeout(() => this.#readPending(pending), delayMs).unref();
  }

  #readPending(pending: Pending): void {
    pending.timer = undefined;
    pending.readAt = performance.now();
    for (const tenantId of pending.tenantIds) {
      for (const { tenantIds } of [this.#urgent, this.#routine]) tenantIds.delete(tenantId);
      this.#read(tenantId);
    }
  }

  #review(): void {
    for (const tenantId of this.#left) this.open(tenantId);
  }
}
