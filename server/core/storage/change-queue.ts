import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Change, ChangeOutcome } from "./requests.ts";

interface PendingChange {
  change: Change;
  resolve: (changedRows: number[]) => void;
  reject: (error: unknown) => void;
}

/** Collects the changes of an event-loop tick, and those that arrive while others are committed, so that they share one sync. */
export class ChangeQueue {
  readonly #apply: (changes: Change[]) => Promise<ChangeOutcome[]>;
  readonly #onApplied: (change: Change) => void;
  #pending: PendingChange[] = [];
  /** Number of batches that are being committed. */
  #committing = 0;

  /** @param onApplied called for each change that has taken effect, before the promise of `add` is resolved */
  constructor(apply: (changes: Change[]) => Promise<ChangeOutcome[]>, onApplied: (change: Change) => void) {
    this.#apply = apply;
    this.#onApplied = onApplied;
  }

  /** Returns the number of changed rows of each statement. */
  add(change: Change): Promise<number[]> {
    return new Promise((resolve, reject) => {
      this.#pending.push({ change, resolve, reject });
      if (this.#pending.length === 1) this.#flushSoon();
    });
  }

  /** Sends the collected changes now. Call it before anything that must happen after them. */
  flush(): void {
    const pending = this.#pending;
    if (pending.length === 0) return;
    this.#pending = [];
    this.#committing++;
    this.#apply(pending.map(({ change }) => change))
      .then(
        (outcomes) => {
          for (const [index, { change, resolve, reject }] of pending.entries()) {
            const outcome = outcomes[index] as ChangeOutcome;
            if (Array.isArray(outcome)) {
              this.#onApplied(change);
              resolve(outcome);
            } else reject(new StorageError(outcome.failure, outcome.message));
          }
        },
        (error: unknown) => {
          for (const { reject } of pending) reject(error);
        },
      )
      .finally(() => {
        this.#committing--;
        if (this.#pending.length > 0) this.#flushSoon();
      });
  }

  #flushSoon(): void {
    setImmediate(() => {
      if (this.#committing === 0) this.flush();
    });
  }
}
