/** Functions of the application that are called when something happens. */
export class Handlers<Args extends unknown[]> {
  readonly #handlers = new Set<{ readonly handler: (...args: Args) => unknown }>();

  /** Adds a function. Returns one that removes it. */
  add(handler: (...args: Args) => unknown): () => void {
    const entry = { handler };
    this.#handlers.add(entry);
    return () => void this.#handlers.delete(entry);
  }

  /** Calls all. The error of one is thrown later, as that of an event listener is, so that the others and the client continue. */
  call(...args: Args): void {
    for (const { handler } of [...this.#handlers]) {
      try {
        handler(...args);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}
