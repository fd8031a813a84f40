/** The end of a gateway's membership: once it has closed, the gateway must neither write nor let its agents work. */
export class Fence {
  readonly #listeners: ((reason: string, error?: unknown) => void)[] = [];
  readonly #closed = Promise.withResolvers<void>();
  #isClosed = false;
  #isDisarmed = false;

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Resolves after the listeners were called. */
  get closed(): Promise<void> {
    return this.#closed.promise;
  }

  onClose(listener: (reason: string, error?: unknown) => void): void {
    this.#listeners.push(listener);
  }

  /** Ignores `close` from now on. A gateway that leaves marks itself as gone, and a statement that is under way may find that mark. */
  disarm(): void {
    this.#isDisarmed = true;
  }

  /** Calls the listeners, once. */
  close(reason = "other gateways have taken over", error?: unknown): void {
    if (this.#isClosed || this.#isDisarmed) return;
    this.#isClosed = true;
    for (const listener of this.#listeners) listener(reason, error);
    this.#closed.resolve();
  }
}
