import { setTimeout as delay } from "node:timers/promises";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { Connection, HookResponse, Integration } from "../../core/modules/integration.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SignedRequest } from "../../core/security/signature-schemes.ts";
import { OwnedElsewhereError, type Peer, Unreachable } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { IntegrationStore } from "./integration-store.ts";

export interface ConnectionHoldersOptions extends Pick<ModuleContext, "gate" | "gateways" | "logger"> {
  readonly store: Pick<IntegrationStore, "find">;
  readonly find: (name: string) => Integration;
  /** Returns a connection with its secrets; null if there is none, or if it cannot be read. */
  readonly connectionOf: (tenantId: string, name: string) => Promise<Connection | null>;
}

/** Identifies the connection of a tenant to a service. */
interface ConnectionKey {
  readonly tenantId: string;
  readonly name: string;
}

/** A request of a service as it is passed on. The body is in Base64. */
type PassedRequest = ConnectionKey & Pick<SignedRequest, "headers"> & { readonly body: string };

/** Kind of the claims. */
const KIND = "integration";
/** Topic of the notification that a connection needs another gateway. */
const RELEASED = "integration.released";
const RECEIVE = "integration.receive";
const UPDATE = "integration.update";
/** Maximum time that a change waits for the gateway that has the connection, in ms. */
const APPLY_MS = 2000;
/** Delay before a connection is looked at again after a failure, in ms. */
const RETRY_MS = 2000;
/** Number of gateways that a request is passed on to, one after the other. */
const HOPS = 3;

/** Keeps each connection with conversations open on exactly one gateway of a cluster, and passes the requests of its service on to that one. */
export class ConnectionHolders {
  readonly #options: ConnectionHoldersOptions;
  /** Connections that this gateway has claimed. Their sealed secrets differ after each change, unlike their version, which failures change too. */
  readonly #held = new Map<string, ConnectionKey & { readonly secrets: string | null }>();
  readonly #updates = new SerialQueue();
  #isLeaving = false;

  constructor(options: ConnectionHoldersOptions) {
    this.#options = options;
    const { gateways } = options;
    gateways.adopt(KIND, ({ key, tenantId }) => {
      const adopted = { tenantId, name: key.slice(key.lastIndexOf("/") + 1) };
      if (!this.#held.has(key)) this.#held.set(key, { ...adopted, secrets: null });
      return this.update(adopted);
    });
    gateways.subscribe<ConnectionKey>(RELEASED, (released) => void this.update(released));
    gateways.serve<PassedRequest>(RECEIVE, async ({ headers, body, ...key }) => {
      const holder = await this.#holderOf(key);
      if (holder !== null) throw new OwnedElsewhereError(claimKey(key), holder);
      return options.find(key.name).receive?.(key.tenantId, { headers, body: Buffer.from(body, "base64") });
    });
    gateways.serve<ConnectionKey>(UPDATE, (key) => this.update(key));
    gateways.onDrain(() => this.#handOver());
  }

  /** Opens, replaces or closes a connection as its stored state demands, unless another gateway has it. Never rejects. */
  async update(key: ConnectionKey): Promise<void> {
    try {
      await this.#holderOf(key);
    } catch (error) {
      if (this.#isLeaving) return;
      this.#options.logger.warn({ tenantId: key.tenantId, error }, "opening a connection to another service failed");
      void delay(RETRY_MS, undefined, { ref: false }).then(() => this.update(key));
    }
  }

  /** Waits briefly until a stored change is in effect, on whichever gateway has the connection. Never rejects. */
  async applied(key: ConnectionKey): Promise<void> {
    const applying = this.#holderOf(key)
      .then((holder) => holder && this.#options.gateways.call(holder, UPDATE, key))
      // The notification of the change also leads to `update`, which logs a failure and retries.
      .catch(() => undefined);
    await waitAtMost(applying, APPLY_MS);
  }

  /**
   * Passes a request of a service on to the gateway that has the connection.
   *
   * @returns null if this gateway has to handle it
   * @throws GatewayError INTEGRATION_UNAVAILABLE while the connection moves. Services send the request again.
   */
  async pass(key: ConnectionKey, { headers, body }: SignedRequest): Promise<HookResponse | null> {
    const { gateways } = this.#options;
    let holder = await this.#holderOf(key);
    if (holder === null) return null;
    for (let hops = 0; hops < HOPS; hops++) {
      try {
        return await gateways.call<HookResponse>(holder, RECEIVE, { ...key, headers, body: body.toString("base64") });
      } catch (error) {
        if (error instanceof Unreachable) break;
        if (!(error instanceof OwnedElsewhereError)) throw error;
        holder = error.owner;
      }
    }
    throw new GatewayError("INTEGRATION_UNAVAILABLE", "The connection is moving to another gateway. Retry later.");
  }

  /** Opens no more connections. Other gateways adopt those of this one when it leaves. */
  close(): void {
    this.#isLeaving = true;
  }

  /** Closes all connections, and leaves them to the other gateways. */
  async #handOver(): Promise<void> {
    this.close();
    await Promise.all([...this.#held.values()].map(({ tenantId, name }) => this.update({ tenantId, name })));
  }

  /** Updates a connection. Returns the other gateway that has it; null if there is none. */
  #holderOf({ tenantId, name }: ConnectionKey): Promise<Peer | null> {
    const { gateways, store, find, connectionOf, gate } = this.#options;
    const key = claimKey({ tenantId, name });
    return this.#updates.run(key, async () => {
      const stored = gate.isActive(tenantId) ? await store.find(tenantId, name) : null;
      if (stored === null || this.#isLeaving) {
        await this.#release({ tenantId, name });
        return stored === null ? null : (gateways.others[0] ?? null);
      }
      if (this.#held.get(key)?.secrets === stored.secrets) return null;
      try {
        await gateways.claim({ key, tenantId });
      } catch (error) {
        if (error instanceof OwnedElsewhereError) return error.owner;
        throw error;
      }
      this.#held.set(key, { tenantId, name, secrets: null });
      await find(name).changed?.(tenantId, await connectionOf(tenantId, name));
      this.#held.set(key, { tenantId, name, secrets: stored.secrets });
      return null;
    });
  }

  async #release(released: ConnectionKey): Promise<void> {
    const { gateways, find } = this.#options;
    const key = claimKey(released);
    if (!this.#held.has(key)) return;
    this.#held.set(key, { ...released, secrets: null });
    await find(released.name).changed?.(released.tenantId, null);
    await gateways.release(key);
    this.#held.delete(key);
    // Also after a disconnect: the service may have been connected again while this gateway still had the claim.
    await gateways.publish(RELEASED, released);
  }
}

function claimKey({ tenantId, name }: ConnectionKey): string {
  return `${KIND}/${tenantId}/${name}`;
}
