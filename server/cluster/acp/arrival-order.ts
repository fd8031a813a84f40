/** Starts the handlers of a connection's messages in the order of their arrival, although some have to wait for the database first. */
export class ArrivalOrder {
  #last: Promise<unknown> = Promise.resolve();

  /**
   * Calls a handler when all earlier ones were called, without waiting for their results.
   *
   * @param ready has to resolve before; its value is passed to the handler
   */
  start<Ready, Result>(ready: Ready | Promise<Ready>, handle: (value: Ready) => Result | Promise<Result>): Promise<Result> {
    const settled = Promise.allSettled([this.#last, ready]);
    // Without its value, which would keep all earlier ones in memory.
    this.#last = settled.then(() => undefined);
    return settled.then(([, outcome]) => (outcome.status === "fulfilled" ? handle(outcome.value) : Promise.reject(outcome.reason)));
  }
}
