import { GatewayError } from "../../core/request/gateway-error.ts";

/** Rejects new work once the gateway is shutting down. */
export class Lifecycle {
  #ending = false;

  get isEnding(): boolean {
    return this.#ending;
  }

  /** Starts the shutdown: `check` throws from now on. */
  end(): void {
    this.#ending = true;
  }

  /** @throws GatewayError SHUTTING_DOWN */
  check(): void {
    if (this.#ending) throw new GatewayError("SHUTTING_DOWN", "The gateway is shutting down. Reconnect later.");
  }
}
