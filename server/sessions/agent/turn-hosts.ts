import type { TurnHost } from "../../agents/runtime/turn-host.ts";

/**
 * Assigns to each open turn the client that serves its file and terminal requests. A tool client serves only the turn that it was set for,
 * until the turn ends.
 */
export class TurnHosts {
  /** Open turns with their tool clients; null if the gateway serves the requests. */
  readonly #hosts = new Map<string, TurnHost | null>();
  readonly #changed: (turnId: string) => void;

  /** @param changed called when a turn has another tool client */
  constructor(changed: (turnId: string) => void = () => undefined) {
    this.#changed = changed;
  }

  /** Adds an accepted turn. */
  open(turnId: string): void {
    this.#hosts.set(turnId, null);
  }

  /** Sets the tool client of a turn. No-op if the turn has ended. */
  set(turnId: string, host: TurnHost): void {
    if (this.#hosts.has(turnId)) this.#replace(turnId, host);
  }

  /**
   * Removes the tool client of a turn.
   *
   * @param host if given, removes only this tool client
   */
  release(turnId: string, host?: TurnHost): void {
    const present = this.#hosts.get(turnId);
    if (present && (host === undefined || host === present)) this.#replace(turnId, null);
  }

  /** Returns the tool client of a turn; null if the gateway serves its requests. */
  of(turnId: string): TurnHost | null {
    return this.#hosts.get(turnId) ?? null;
  }

  /** Removes a turn that has ended. */
  close(turnId: string): void {
    this.#hosts.delete(turnId);
  }

  #replace(turnId: string, host: TurnHost | null): void {
    this.#hosts.set(turnId, host);
    this.#changed(turnId);
  }
}
