import type { Logger } from "../../core/observability/logger.ts";
import type { Gateways } from "../../core/util/gateways.ts";

/** Codes of the errors of a connection to a process or machine that has ended. */
const LOSS_CODES: readonly unknown[] = ["ECONNREFUSED", "ECONNRESET", "EPIPE", "EHOSTUNREACH"];

/** Logs the failures of relayed requests, except those of an owner that is lost: the gateway that declares it gone logs that once. */
export class RelayFailures {
  readonly #gateways: Pick<Gateways, "others">;
  /** IDs of the owners that seem lost. */
  readonly #suspects = new Set<string>();
  readonly #timeoutMs: number;

  /** @param timeoutMs time within which a lost owner is declared gone */
  constructor(gateways: Pick<Gateways, "others">, timeoutMs: number) {
    this.#gateways = gateways;
    this.#timeoutMs = timeoutMs;
  }

  report(owner: string, error: unknown, logger: Pick<Logger, "warn">): void {
    const warn = () => logger.warn({ error, owner }, "relaying a request failed");
    if (this.#isMember(owner) && !isLoss(error)) {
      warn();
      return;
    }
    if (this.#suspects.has(owner)) return;
    // An owner that stays in the cluster was not lost: its address or the network is at fault.
    this.#suspects.add(owner);
    setTimeout(() => {
      this.#suspects.delete(owner);
      if (this.#isMember(owner)) warn();
    }, this.#timeoutMs).unref();
  }

  #isMember(id: string): boolean {
    return this.#gateways.others.some((peer) => peer.id === id);
  }
}

function isLoss(error: unknown): boolean {
  return error instanceof Error && "code" in error && LOSS_CODES.includes(error.code);
}
