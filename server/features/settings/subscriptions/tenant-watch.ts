import type { Change } from "#concordance-client";
import { Backoff } from "../../../../packages/async/backoff.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { StoreClient, StoreWatch } from "../store-connection.ts";

export interface TenantWatchOptions extends Pick<ModuleContext, "logger"> {
  readonly client: StoreClient;
  readonly namespace: string;
  /** Receives every change once, in order. */
  readonly onChange: (change: Change) => void;
  /**
   * Called after changes were missed that have been compacted. Returns the revision after which the watch continues. Retried if it
   * rejects.
   */
  readonly onGap: () => Promise<number>;
}

/** Delays before a failed watch is reopened. */
const BACKOFF = { firstMs: 100, maxMs: 10_000 };

/** Watch of a tenant's whole configuration. Reconnects until it is closed. */
export class TenantWatch {
  readonly #options: TenantWatchOptions;
  #opening = Promise.withResolvers<void>();
  #watch: StoreWatch | null = null;
  #isOpen = false;
  #wasOpen = false;
  #isClosed = false;
  #position = 0;

  constructor(options: TenantWatchOptions) {
    this.#options = options;
    void this.#run();
  }

  /** Resolves once every later change will be received. May never resolve. */
  get opened(): Promise<void> {
    return this.#opening.promise;
  }

  /** Whether no change has been missed. The store may still be unreachable. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** Current revision. All changes of lower revisions were received; further changes of this revision may follow. */
  get position(): number {
    return Math.max(this.#position, this.#watch?.revision ?? 0);
  }

  close(): void {
    this.#isClosed = true;
    this.#isOpen = false;
    this.#watch?.close();
  }

  async #run(): Promise<void> {
    const { client, namespace, logger } = this.#options;
    const backoff = new Backoff(BACKOFF);
    while (!this.#isClosed) {
      try {
        let since: number | null = null;
        if (this.#wasOpen) {
          since = await this.#options.onGap();
          this.#position = since;
        }
        const watch = client.watch(namespace, { ...(since === null ? {} : { since }), onChange: (change) => this.#take(change) });
        // Errors after the opening are handled below.
        watch.ended.catch(() => undefined);
        this.#watch = watch;
        await watch.opened;
        backoff.reset();
        this.#began(watch.revision ?? 0);
        await watch.ended;
      } catch (error) {
        if (this.#isClosed) return;
        logger.warn({ error, namespace }, "watch of the configuration store ended, reopening it");
      }
      this.#lost();
      if (this.#isClosed) return;
      await backoff.wait({ ref: false });
    }
  }

  #take(change: Change): void {
    if (this.#isClosed) return;
    this.#position = change.revision;
    this.#options.onChange(change);
  }

  #began(revision: number): void {
    this.#position = Math.max(this.#position, revision);
    this.#isOpen = true;
    this.#wasOpen = true;
    this.#opening.resolve();
  }

  #lost(): void {
    this.#watch = null;
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#opening = Promise.withResolvers();
  }
}
