import { retryDelay } from "./backoff.ts";
import type { Connection } from "./connection.ts";

/** State of a node address. */
export class Node {
  readonly address: string;
  /** Whether the address was configured by the caller, not learned from the cluster. */
  readonly isConfigured: boolean;
  /** ID reported by the connected node. */
  id: string | null = null;
  /** ID of the cluster member with this address, as reported by the cluster. */
  memberId: string | null = null;
  /** The current connection, opening or open. */
  connection: Connection | null = null;
  /** Time at which the connection was started, by `performance.now()`. */
  connectingSince = 0;
  /** Whether a status request is pending. */
  isStatusPending = false;
  /** Time of the last status request, by `performance.now()`. */
  statusRequestedAt = 0;
  /** Time since which the node reports no leader; null if it reports one or has not reported yet. */
  leaderlessSince: number | null = null;
  /** Time since which the node is unreachable; null if it is reachable or was not tried. */
  unreachableSince: number | null = null;
  /** The last connection error. */
  problem: string | null = null;
  #failures = 0;
  #cooldownUntil = 0;
  #avoidedUntil = 0;

  constructor(address: string, isConfigured: boolean) {
    this.address = address;
    this.isConfigured = isConfigured;
  }

  /** The connection if it is open, else null. */
  get open(): Connection | null {
    return this.connection?.isOpen === true ? this.connection : null;
  }

  /** Whether a connection may be started: none exists, and the delay after the last failure has passed. */
  get mayConnect(): boolean {
    return this.connection === null && performance.now() >= this.#cooldownUntil;
  }

  get isAvoided(): boolean {
    return this.#avoidedUntil > 0 && performance.now() < this.#avoidedUntil;
  }

  /** Prefers other nodes for some time. */
  avoid(ms: number): void {
    this.#avoidedUntil = performance.now() + ms;
  }

  opened(): void {
    this.id = null;
    this.isStatusPending = false;
    this.leaderlessSince = null;
    this.#failures = 0;
    this.unreachableSince = null;
    this.problem = null;
  }

  /** @returns whether the error differs from the last one */
  closed(problem: string): boolean {
    const hasChanged = problem !== this.problem;
    const now = performance.now();
    this.connection = null;
    this.unreachableSince ??= now;
    this.problem = problem;
    this.#cooldownUntil = now + retryDelay(this.#failures, Math.random());
    this.#failures += 1;
    return hasChanged;
  }
}
