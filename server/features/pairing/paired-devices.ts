import { LRUCache } from "lru-cache";
import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { PairedDevice, PairingLink } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import { found } from "../../core/request/resource.ts";
import { hashOfToken, newToken } from "../../core/security/tokens.ts";
import { type Actor, BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists, syncPath } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";

/** Path of pairing links. The token follows it. */
export const LINK_PATH = "/pair/";
const MAX_LINKS = 100;

/** Something that a device has started or directed, and that its revocation stops. */
export interface DeviceWork {
  readonly kind: "terminal" | "turn" | "automation" | "run" | "landing" | "review" | "comparison" | "merge";
  readonly id: string;
  readonly sessionId?: string | undefined;
}

interface PairingState {
  /** Devices by the hashes of their cookies. */
  readonly devices: Readonly<Record<string, PairedDevice>>;
  /** Work by the ID of its device. A revoked device has an entry until its work is stopped. */
  readonly work: Readonly<Record<string, readonly DeviceWork[]>>;
  /** Port for tunnels; absent until the first attempt to pair. */
  readonly port?: number;
  /** Port to which the gateway's route in Tailscale leads. */
  readonly tailscaleTarget?: number;
}

/** Stores the paired devices in a file that backups omit, so that no restore admits a revoked device again. */
export class PairedDevices {
  /** Called with the ID of each device that is revoked. The revocation waits for them. */
  readonly onRevoked = new Set<(id: string) => void | Promise<void>>();
  readonly #context: ModuleContext;
  /** Unused links by the hashes of their tokens. */
  readonly #links = new LRUCache<string, { origin: string; expiresAt: number }>({ max: MAX_LINKS });
  readonly #writes = new SerialQueue();
  #state: PairingState = { devices: {}, work: {} };

  constructor(context: ModuleContext) {
    this.#context = context;
  }

  get state(): PairingState {
    return this.#state;
  }

  get all(): PairedDevice[] {
    return Object.values(this.#state.devices);
  }

  async load(): Promise<void> {
    this.#state = { ...this.#state, ...JSON.parse((await readIfExists(this.#context.storage.layout.pairedDevices)) ?? "{}") };
  }

  /** Applies a change once it is durable. */
  update(change: (state: PairingState) => Partial<PairingState>): Promise<void> {
    const { layout } = this.#context.storage;
    return this.#writes.run("state", async () => {
      const state = { ...this.#state, ...change(this.#state) };
      await replaceFile(layout.pairedDevices, JSON.stringify(state));
      await syncPath(layout.root);
      this.#state = state;
    });
  }

  has(id: string): boolean {
    return this.all.some((device) => device.id === id);
  }

  withSecret(secret: string): PairedDevice | undefined {
    return this.#state.devices[hashOfToken(secret)];
  }

  async createLink(origin: string, actor: Actor): Promise<PairingLink> {
    const [token, expiresAt] = [newToken(), this.#context.now() + LIMITS.pairingTime];
    await this.#record(actor, "link_created", "links");
    this.#links.set(hashOfToken(token), { origin, expiresAt });
    return { link: `${origin}${LINK_PATH}${token}`, expiresAt: new Date(expiresAt).toISOString() };
  }

  /** Returns the origin of a link; undefined if it is unknown, used or expired. */
  originOfLink(token: string): string | undefined {
    const link = this.#links.get(hashOfToken(token));
    return link !== undefined && this.#context.now() < link.expiresAt ? link.origin : undefined;
  }

  /** Invalidates a link, and returns the secret of a new device. @throws GatewayError NOT_FOUND */
  async pair(token: string, name: string): Promise<string> {
    const origin = found(this.originOfLink(token), "link");
    this.#links.delete(hashOfToken(token));
    const device = { id: uuidv7(), name, origin, createdAt: new Date(this.#context.now()).toISOString() };
    const secret = newToken();
    await this.update(({ devices }) => ({ devices: { ...devices, [hashOfToken(secret)]: device } }));
    await this.#record(BY_GATEWAY, "created", device.id);
    return secret;
  }

  /** @throws GatewayError NOT_FOUND */
  async revoke(id: string, actor: Actor): Promise<void> {
    await this.update(({ devices, work }) => {
      const hash = found(
        Object.keys(devices).find((key) => devices[key]?.id === id),
        "paired device",
      );
      const { [hash]: _, ...others } = devices;
      return { devices: others, work: { [id]: [], ...work } };
    });
    await Promise.all([...[...this.onRevoked].map((listener) => listener(id)), this.#record(actor, "deleted", id)]);
  }

  async #record(actor: Actor, event: "link_created" | "created" | "deleted", id: string): Promise<void> {
    const { platform, now } = this.#context;
    await platform.transact([platformEvent(actor, { type: `paired_device.${event}`, subject: `paired-devices/${id}`, data: {} }, now())]);
  }
}
