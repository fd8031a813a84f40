import type { ModuleContext } from "../../core/modules/module.ts";
import type { Membership } from "../../core/request/membership.ts";
import { VisitorAccess } from "../../core/request/visitor.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";

export interface DenialsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  /** Time during which repeated denials are counted, in ms. */
  windowMs?: number;
}

/** A rejected request. */
export interface Denial {
  membership: Membership;
  /** IP address of the client. */
  address: string;
  /** See `CallContext`. */
  correlationId: string;
  /** Message, endpoint or method. */
  action: string;
}

/** Denials of the same kind since the last entry. */
interface Repeated {
  last: Denial;
  count: number;
}

const WINDOW_MS = 60_000;

/**
 * Records rejected requests in the journal of the tenant: the first one of a caller and an action at once, further ones together at the
 * end of the minute.
 */
export class Denials {
  readonly #options: DenialsOptions;
  readonly #repeated = new Map<string, Repeated>();
  readonly #timers = new Set<NodeJS.Timeout>();

  constructor(options: DenialsOptions) {
    this.#options = options;
  }

  /** Records a denial in the background. Ignores visitors, so that strangers cannot fill the journal. */
  add(denial: Denial): void {
    if (denial.membership instanceof VisitorAccess) return;
    const key = JSON.stringify([denial.membership.tenantId, denial.membership.actor, denial.action]);
    const repeated = this.#repeated.get(key);
    if (repeated !== undefined) {
      repeated.last = denial;
      repeated.count++;
      return;
    }
    void this.#record(denial, 1);
    this.#wait(key, denial);
  }

  /** Records what was counted. Call it before the storage is closed. */
  async close(): Promise<void> {
    for (const timer of this.#timers) clearTimeout(timer);
    const rest = [...this.#repeated.values()].filter(({ count }) => count > 0);
    this.#repeated.clear();
    await Promise.all(rest.map(({ last, count }) => this.#record(last, count)));
  }

  #wait(key: string, last: Denial): void {
    this.#repeated.set(key, { last, count: 0 });
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      const repeated = this.#repeated.get(key);
      this.#repeated.delete(key);
      if (repeated === undefined || repeated.count === 0) return;
      void this.#record(repeated.last, repeated.count);
      this.#wait(key, repeated.last);
    }, this.#options.windowMs ?? WINDOW_MS);
    timer.unref();
    this.#timers.add(timer);
  }

  async #record({ membership, address, correlationId, action }: Denial, count: number): Promise<void> {
    const { tenantId, userId, actor } = membership;
    const entry = eventEntry(
      { actor, address, correlationId },
      {
        type: "access.denied",
        subject: `members/${userId}`,
        data: { action, count },
        before: null,
        after: null,
      },
    );
    try {
      await this.#options.storage.transact({ kind: "registry", tenantId }, [entry]);
    } catch (error) {
      this.#options.logger.warn({ tenantId, error }, "failed to record a denial in the journal");
    }
  }
}
