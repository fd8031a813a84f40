import type { PushSubscription } from "web-push";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ConfigStore } from "../../settings/config-store.ts";
import type { Channel, Message, Recipient } from "./message.ts";
import { pushDevices } from "./push-devices.ts";
import type { PushKeys } from "./push-keys.ts";
import { pushMessageOf, pushTopic } from "./push-message.ts";

export interface PushChannelOptions extends Pick<ModuleContext, "log"> {
  readonly store: ConfigStore;
  readonly keys: Pick<PushKeys, "get">;
  /** Devices name the URLs of their push services themselves, so it must contact none in private networks. */
  readonly fetch: typeof fetch;
  /** Address of the gateway, which identifies the sender to push services; null if it is unknown. */
  readonly publicUrl: string | null;
}

/** Time for which push services keep a message for a device that is off, in seconds: as long as its answer links are valid. */
const KEPT_SECONDS = 24 * 60 * 60;
/** Statuses of a push service that say that the device has ended its registration. */
const GONE = new Set([404, 410]);
/** Subject of the signature if the gateway has no address with HTTPS. Browsers accept no registration then, except on the same machine. */
const NO_ADDRESS = "https://localhost";

/** Notifies people by the browsers that they have registered (RFC 8030). */
export class PushChannel implements Channel {
  readonly #options: PushChannelOptions;

  constructor(options: PushChannelOptions) {
    this.#options = options;
  }

  /** Returns the number of devices that a person has registered. @throws GatewayError CONFIG_UNAVAILABLE */
  async devicesOf(owner: Recipient): Promise<number> {
    return (await pushDevices(this.#options.store, owner)).length;
  }

  send(to: Recipient, message: Message): Promise<number> {
    return this.#send(to, message, null);
  }

  /** Removes a notification from the devices, because nothing is left to do. @param text says so, for devices that show it */
  close(to: Recipient, message: Message, text: string): Promise<number> {
    return this.#send(to, message, text);
  }

  async #send(to: Recipient, message: Message, closed: string | null): Promise<number> {
    const devices = await pushDevices(this.#options.store, to);
    if (devices.length === 0) return 0;
    const payload = pushMessageOf(message, closed);
    const topic = pushTopic(message.key);
    const accepted = await Promise.all(
      devices.map(async ({ subscription, forget }) => {
        const status = await this.#post(to, subscription, payload, topic);
        if (GONE.has(status)) await forget();
        return status >= 200 && status < 300;
      }),
    );
    const count = accepted.filter(Boolean).length;
    if (count > 0) return count;
    if ((await pushDevices(this.#options.store, to)).length === 0) return 0;
    throw new GatewayError("INTEGRATION_UNAVAILABLE", "No push service accepts the message. The log of the gateway has the reason.");
  }

  /** Sends a message to a device. Returns the status; 0 if the push service cannot be reached. */
  async #post(to: Recipient, subscription: PushSubscription, payload: string, topic: string): Promise<number> {
    const { keys, fetch, publicUrl, log } = this.#options;
    const { generateRequestDetails } = await import("web-push");
    const subject = publicUrl?.startsWith("https:") ? new URL(publicUrl).origin : NO_ADDRESS;
    try {
      const { endpoint, method, headers, body } = generateRequestDetails(subscription, payload, {
        vapidDetails: { subject, ...(await keys.get()) },
        TTL: KEPT_SECONDS,
        urgency: "high",
        topic,
      });
      const sent = Object.entries(headers).filter(([name]) => name.toLowerCase() !== "content-length");
      const response = await fetch(endpoint, {
        method,
        headers: sent.map(([name, value]): [string, string] => [name, String(value)]),
        body: new Uint8Array(body),
      });
      if (!response.ok && !GONE.has(response.status)) {
        log.warn({ tenantId: to.tenantId, status: response.status }, "a push service rejected a message");
      }
      return response.status;
    } catch (error) {
      log.warn({ tenantId: to.tenantId, error }, "a push message failed");
      return 0;
    }
  }
}
