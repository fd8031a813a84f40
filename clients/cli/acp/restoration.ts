import type { OpenCall } from "./open-calls.ts";
import type { RestoringCall } from "./open-resources.ts";
import { errorCodeName, retryDelayOf } from "./rejection.ts";
import type { Fields, Outcome } from "./rpc-message.ts";

/** Side effects of a restoration. */
export interface RestorationPorts {
  /** Sends a call of the bridge itself. It is not answered if the connection is lost. */
  callGateway(method: string, params: Fields, answered: (outcome: Outcome) => void): void;
  /** Runs a function after a delay in ms, unless the connection is lost before. */
  later(delayMs: number, run: () => void): void;
  note(message: string): void;
  /** A session or subscription was restored, or cannot be. Calls that need it no longer have to wait. */
  restored(restoring: RestoringCall, outcome: Outcome): void;
}

/**
 * Restores sessions and subscriptions on a connection, independently of each other, so that a slow session delays only its own
 * calls.
 */
export class Restoration {
  readonly #ports: RestorationPorts;
  /** Sessions and subscriptions that are not restored yet, each with the editor's call that opens it, if any. */
  readonly #closed = new Map<string, OpenCall | null>();

  constructor(ports: RestorationPorts) {
    this.#ports = ports;
  }

  /** Whether calls that need a session or subscription must wait. @param resource null if a call needs none */
  isClosed(resource: string | null): boolean {
    return resource !== null && this.#closed.has(resource);
  }

  /** Restores a session or subscription with a call of the bridge. */
  begin(restoring: RestoringCall): void {
    this.#closed.set(restoring.resource, null);
    this.#attempt(restoring, restoring.params);
  }

  /** A call of the editor opens the session or subscription. */
  beginBy(call: OpenCall, resource: string): void {
    this.#closed.set(resource, call);
  }

  /** A call of the editor was answered. Returns whether it was opening the session or subscription. */
  endBy(call: OpenCall, resource: string | null): boolean {
    if (resource === null || this.#closed.get(resource) !== call) return false;
    this.#closed.delete(resource);
    return true;
  }

  /** The connection was lost. */
  lost(): void {
    this.#closed.clear();
  }

  #attempt(restoring: RestoringCall, params: Fields): void {
    this.#ports.callGateway(restoring.method, params, (outcome) => {
      const delay = retryDelayOf(outcome);
      if (delay !== null) {
        this.#ports.later(delay, () => this.#attempt(restoring, params));
        return;
      }
      // The connection is about to close. Restore on the next one.
      if (errorCodeName(outcome) === "SHUTTING_DOWN") return;
      const { note, instead } = restoring.answered(outcome) ?? {};
      if (note !== undefined) this.#ports.note(note);
      if (instead !== undefined) {
        this.#attempt(restoring, instead);
        return;
      }
      this.#closed.delete(restoring.resource);
      this.#ports.restored(restoring, outcome);
    });
  }
}
