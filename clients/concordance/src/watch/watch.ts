import type { Change, ClusterId, Revision } from "../generated/types.ts";
import { ChangeBuffer } from "./change-buffer.ts";
import { type StartPosition, Subscription } from "./subscription.ts";
import type { WatchConnections } from "./watch-connections.ts";

/**
 * A watch of a namespace and those nested in it. It yields each change exactly once. A loop over it ends when the watch is closed.
 * It throws a CompactedError if missed changes are no longer available, and a ConcordanceError if the cluster rejects the watch.
 */
export interface Watch extends AsyncIterableIterator<Change, undefined> {
  readonly namespace: string;
  /**
   * Revision from which a later watch can resume, also in another process: pass it as `since`. All changes up to it were processed.
   * It excludes the revision of the current change, as more changes may share it. Null until the watch has started, unless it was
   * started with `since`.
   */
  readonly revision: Revision | null;
  /**
   * Cluster that the revision belongs to. Pass it with `since`, so that a revision of a cluster that was replaced is not used in the new
   * one. Null until the watch has started.
   */
  readonly clusterId: ClusterId | null;
  /** Resolves when the watch is active: it delivers every later change. Rejects if it ends before. */
  readonly opened: Promise<void>;
  /** Resolves when the watch was closed. Rejects with the error that ended it, which may come from `onChange`. */
  readonly ended: Promise<void>;
  /** Closes the watch and discards changes that were not read. */
  close(): void;
}

/** A function called with each change. The next call waits until a returned promise settles. */
export type OnChange = (change: Change) => unknown;

export class WatchHandle implements Watch {
  readonly namespace: string;
  readonly opened: Promise<void>;
  readonly ended: Promise<void>;
  readonly #buffer: ChangeBuffer;
  readonly #subscription: Subscription;

  constructor(connections: WatchConnections, namespace: string, start: StartPosition, onChange?: OnChange) {
    this.namespace = namespace;
    this.#buffer = new ChangeBuffer(start.since, () => this.#subscription.taken());
    this.#subscription = new Subscription(connections, namespace, start, this.#buffer);
    this.opened = this.#subscription.opened;
    this.ended = onChange === undefined ? this.#subscription.ended : this.#each(onChange);
  }

  get revision(): Revision | null {
    return this.#buffer.revision;
  }

  get clusterId(): ClusterId | null {
    return this.#subscription.clusterId;
  }

  next(): Promise<IteratorResult<Change, undefined>> {
    return this.#buffer.next();
  }

  return(): Promise<IteratorResult<Change, undefined>> {
    this.close();
    return Promise.resolve({ done: true, value: undefined });
  }

  close(): void {
    this.#subscription.close();
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async #each(onChange: OnChange): Promise<void> {
    for await (const change of this) await onChange(change);
  }
}
