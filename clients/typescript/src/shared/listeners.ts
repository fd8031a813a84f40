/** A function called with each event. */
export type Listener<Event> = (event: Event) => void;

/** Event listeners by event type. */
export class Listeners<Events> {
  readonly #byType = new Map<string, Set<Listener<never>>>();

  /** Adds a listener. Returns a function that removes it. */
  on<Type extends keyof Events & string>(type: Type, listener: Listener<Events[Type]>): () => void {
    const listeners = this.#byType.get(type) ?? new Set();
    this.#byType.set(type, listeners.add(listener));
    return () => void listeners.delete(listener);
  }

  has(type: keyof Events & string): boolean {
    return (this.#byType.get(type)?.size ?? 0) > 0;
  }

  /** Calls the listeners of a type. If one throws, the others are still called and its error is reported as uncaught. */
  emit(type: string, event: unknown): void {
    const listeners = this.#byType.get(type);
    if (listeners === undefined) return;
    for (const listener of [...listeners]) {
      try {
        listener(event as never);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}
