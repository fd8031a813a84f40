import type { AcpGateway } from "../acp-gateway.ts";

/** Loads the ACP gateway when the first client connects, so that the server starts faster. */
export class AcpOnDemand {
  readonly #load: () => Promise<AcpGateway>;
  #gateway: Promise<AcpGateway> | null = null;

  constructor(load: () => Promise<AcpGateway>) {
    this.#load = load;
  }

  get(): Promise<AcpGateway> {
    this.#gateway ??= this.#load().catch((error: unknown) => {
      this.#gateway = null;
      throw error;
    });
    return this.#gateway;
  }

  /** Closes all connections. Resolves when they have closed. */
  async closeAll(): Promise<void> {
    await (await this.#gateway)?.closeAll();
  }

  async closeSession(sessionId: string): Promise<void> {
    (await this.#gateway)?.closeSession(sessionId);
  }
}
