const NOBODY: ReadonlySet<never> = new Set();

/** Subscribers by topic. */
export class Topics<Subscriber> {
  readonly #topics = new Map<string, Set<Subscriber>>();

  add(topic: string, subscriber: Subscriber): void {
    const subscribers = this.#topics.get(topic);
    if (subscribers === undefined) this.#topics.set(topic, new Set([subscriber]));
    else subscribers.add(subscriber);
  }

  remove(topic: string, subscriber: unknown): void {
    const subscribers = this.#topics.get(topic);
    subscribers?.delete(subscriber as Subscriber);
    if (subscribers?.size === 0) this.#topics.delete(topic);
  }

  /** Removes a topic with its subscribers. */
  delete(topic: string): void {
    this.#topics.delete(topic);
  }

  /** Returns the subscribers of a topic. */
  of(topic: string): ReadonlySet<Subscriber> {
    return this.#topics.get(topic) ?? NOBODY;
  }
}
