import { SerialQueue } from "../../../core/util/queues.ts";

/** Something that is open while a tenant is connected to a service. */
interface Connection {
  close(): Promise<void>;
}

/** The open connections of all tenants to a service, one for each tenant. */
export class TenantConnections<Open extends Connection> {
  readonly #open = new Map<string, Open>();
  readonly #changes = new SerialQueue();
  #isClosing = false;

  get(tenantId: string): Open | null {
    return this.#open.get(tenantId) ?? null;
  }

  /** Closes the connection of a tenant, and then opens the new one. @param open null if there is none */
  async replace(tenantId: string, open: (() => Open) | null): Promise<void> {
    await this.#changes.run(tenantId, async () => {
      await this.#open.get(tenantId)?.close();
      this.#open.delete(tenantId);
      if (open !== null && !this.#isClosing) this.#open.set(tenantId, open());
    });
  }

  async closeAll(): Promise<void> {
    this.#isClosing = true;
    await Promise.all([...this.#open.keys()].map((tenantId) => this.replace(tenantId, null)));
  }
}
