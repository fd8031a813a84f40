import type { Storage } from "../../../core/storage/storage.ts";

/** Notifies runs that work in this process that somebody has decided one of their steps. */
export class Decisions {
  readonly #waiting = new Map<string, PromiseWithResolvers<void>>();

  /** Resolves at the next decision of a run. */
  next(runId: string): Promise<void> {
    const waiting = this.#waiting.get(runId) ?? Promise.withResolvers<void>();
    this.#waiting.set(runId, waiting);
    return waiting.promise;
  }

  /** Call it when a decision is stored. */
  announce(runId: string): void {
    const waiting = this.#waiting.get(runId);
    this.#waiting.delete(runId);
    waiting?.resolve();
  }

  /** Announces the decisions that other gateways store. */
  follow(storage: Pick<Storage, "onNotification">): void {
    storage.onNotification("automation_step.decided", ({ runId }) => this.announce(runId));
  }

  /** Call it when a run does not wait any more. */
  forget(runId: string): void {
    this.#waiting.delete(runId);
  }
}
