/** A call that waits for its result. */
export interface PendingCall<Details> {
  readonly details: Details;
  resolve(result: unknown): void;
  reject(error: unknown): void;
}

/** Asks the other side to end a call when a signal is aborted. The call still waits for its result. */
export interface Cancellation {
  readonly signal: AbortSignal;
  readonly send: (id: number) => void;
}

/** ID of the last call. Unique in the process, so that a late result never belongs to the call of another channel. */
let lastId = 0;

/**
 * Calls to another thread or process: numbers them, and matches results to them. The owner chooses the transport and the messages.
 *
 * @typeParam Details data that the owner keeps with each call
 */
export class PendingCalls<Details = null> {
  readonly #calls = new Map<number, PendingCall<Details>>();

  get size(): number {
    return this.#calls.size;
  }

  /** Makes a call. Rejects with the error of `send`, if that throws. */
  call<Result>(details: Details, send: (id: number) => void, cancellation?: Cancellation): Promise<Result> {
    const id = ++lastId;
    const { promise, resolve, reject } = Promise.withResolvers<Result>();
    this.#calls.set(id, { details, resolve, reject });
    try {
      send(id);
    } catch (error) {
      this.take(id)?.reject(error);
      return promise;
    }
    if (cancellation === undefined) return promise;
    const { signal } = cancellation;
    const cancel = () => cancellation.send(id);
    if (signal.aborted) cancel();
    signal.addEventListener("abort", cancel);
    return promise.finally(() => signal.removeEventListener("abort", cancel));
  }

  /** Returns the details of a call; undefined if it has ended. */
  get(id: number): Details | undefined {
    return this.#calls.get(id)?.details;
  }

  /** Returns the IDs and details of all calls, oldest first. */
  list(): [id: number, details: Details][] {
    return [...this.#calls].map(([id, { details }]) => [id, details]);
  }

  /** Removes a call, which the caller then resolves or rejects. Returns undefined if it has ended. */
  take(id: number): PendingCall<Details> | undefined {
    const call = this.#calls.get(id);
    this.#calls.delete(id);
    return call;
  }

  /** Rejects all calls, because the other side is gone. */
  rejectAll(errorFor: (details: Details) => Error): void {
    for (const [id, details] of this.list()) this.take(id)?.reject(errorFor(details));
  }
}
