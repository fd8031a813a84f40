import { hash } from "node:crypto";
import type { PushSubscription } from "web-push";
import type { PushMessage } from "../../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isWriteConflict } from "../../../core/request/resource.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { shortened } from "../../../core/util/text.ts";
import type { PairedDevices } from "../../pairing/paired-devices.ts";
import type { ConfigStore } from "../../settings/config-store.ts";
import { allDevices, devicePlaces } from "../../settings/devices/device-records.ts";
import { writeRecord } from "../../settings/indexed-records.ts";
import { answerPath, type Channel, type Message, notificationReason, type Recipient } from "./message.ts";
import type { PushKeys } from "./push-keys.ts";

/** Number of bytes of a browser's public key, and the least number of its secret. */
const KEY_BYTES = { p256dh: 65, auth: 16 };
/** Actor of the changes that the gateway makes itself. */
const SYSTEM_ACTOR = "system";

/** Maximum size of a message in bytes: what is left of the 4,096 that push services accept after encryption. */
export const PUSH_BYTES = 3993;
/** Number of buttons that browsers show. */
const MAX_BUTTONS = 2;
const TITLE_LENGTH = 200;
const TOPIC_LENGTH = 32;

export interface PushChannelOptions extends Pick<ModuleContext, "logger"> {
  readonly store: ConfigStore;
  readonly paired: Pick<PairedDevices, "all">;
  readonly keys: Pick<PushKeys, "get">;
  /** Devices name the URLs of their push services themselves, so it must contact none in private networks. */
  readonly fetch: typeof fetch;
  /** Address of the gateway, which identifies the sender to push services; null if it is unknown. */
  readonly publicUrl: string | null;
}

/** Time for which push services keep a message for a device that is off, in seconds: as long as its answer links are valid. */
const KEPT_SECONDS = 24 * 60 * 60;
/** Statuses of a push service that indicate that the device has ended its registration. */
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
    return (await pushDevices(this.#options, owner)).length;
  }

  send(to: Recipient, message: Message): Promise<number> {
    return this.#send(to, message, null);
  }

  /** Removes a notification from the devices, because nothing is left to do. @param text says so, for devices that show it */
  close(to: Recipient, message: Message, text: string): Promise<number> {
    return this.#send(to, message, text);
  }

  async #send(to: Recipient, message: Message, closed: string | null): Promise<number> {
    const devices = await pushDevices(this.#options, to);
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
    if ((await pushDevices(this.#options, to)).length === 0) return 0;
    throw new GatewayError("INTEGRATION_UNAVAILABLE", "No push service accepts the message. The log of the gateway has the reason.");
  }

  /** Sends a message to a device. Returns the status; 0 if the push service cannot be reached. */
  async #post(to: Recipient, subscription: PushSubscription, payload: string, topic: string): Promise<number> {
    const { keys, fetch, publicUrl, paired, logger } = this.#options;
    const { generateRequestDetails } = await import("web-push");
    // Apple's push service rejects `NO_ADDRESS`.
    const subject = publicUrl?.startsWith("https:") ? new URL(publicUrl).origin : (paired.all.at(-1)?.origin ?? NO_ADDRESS);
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
        logger.warn({ tenantId: to.tenantId, status: response.status }, "a push service rejected a message");
      }
      return response.status;
    } catch (error) {
      logger.warn({ tenantId: to.tenantId, error }, "a push message failed");
      return 0;
    }
  }
}

/** A device that has registered for push messages. */
interface PushDevice {
  readonly subscription: PushSubscription;
  /** Removes the registration, unless the device has registered again. */
  forget(): Promise<void>;
}

/** Returns the push subscription in the token of a device; null if the token is of another kind. Pure. */
export function parseSubscription(pushToken: string | undefined): PushSubscription | null {
  const token = parsedJson(pushToken ?? "");
  if (!isRecord(token) || !isRecord(token["keys"]) || typeof token["endpoint"] !== "string") return null;
  const { endpoint } = token;
  const { p256dh, auth } = token["keys"];
  const isWeb = URL.canParse(endpoint) && /^https?:$/.test(new URL(endpoint).protocol);
  if (!isWeb || typeof p256dh !== "string" || typeof auth !== "string") return null;
  const isUsable = decodedLength(p256dh) === KEY_BYTES.p256dh && decodedLength(auth) >= KEY_BYTES.auth;
  return isUsable ? { endpoint, keys: { p256dh, auth } } : null;
}

/** Returns the devices of a person that take push messages. @throws GatewayError CONFIG_UNAVAILABLE */
async function pushDevices({ store, paired }: PushChannelOptions, owner: Recipient): Promise<PushDevice[]> {
  if (!(await store.mayHaveEntries())) return [];
  const tenant = await store.tenant(owner.tenantId);
  const places = devicePlaces(owner);
  return (await allDevices(tenant, places)).flatMap(({ device, version }) => {
    const subscription = parseSubscription(device.pushToken);
    const isRevoked = device.pairedDeviceId !== undefined && !paired.all.some(({ id }) => id === device.pairedDeviceId);
    if (subscription === null || isRevoked) return [];
    const forget = async () => {
      const { pushToken: _, ...rest } = device;
      await writeRecord(tenant, places, device.id, rest, version, SYSTEM_ACTOR).catch((error: unknown) => {
        if (!isWriteConflict(error)) throw error;
      });
    };
    return [{ subscription, forget }];
  });
}

function decodedLength(base64: string): number {
  return Buffer.from(base64, "base64url").length;
}

/** Returns the message for a browser, which fits into the limit. Pure. @param closed text that says that nothing is left to do */
export function pushMessageOf({ entry, key, answer }: Message, closed: string | null = null): string {
  const { kind, title, text, subject } = entry;
  const choices = answer?.choices ?? [];
  const message: PushMessage = {
    tag: key,
    closed: closed !== null,
    title: shortened(title || notificationReason(kind), TITLE_LENGTH),
    text: "",
    subject,
    // More answers than buttons are given on the page.
    ...(answer === null || choices.length === 0 || choices.length > MAX_BUTTONS
      ? {}
      : { answerPath: answerPath(answer.token), choices: choices.map(({ label, value }) => ({ label: shortened(label, 50), value })) }),
  };
  return withText(message, closed ?? text);
}

/** Returns the name under which a push service replaces an older message that it could not deliver yet. Pure. */
export function pushTopic(key: string): string {
  return hash("sha256", key, "base64url").slice(0, TOPIC_LENGTH);
}

/** Adds as much of a text as fits. */
function withText(message: PushMessage, text: string): string {
  for (let length = text.length; ; length = Math.floor(length * 0.8)) {
    const json = JSON.stringify({ ...message, text: shortened(text.toWellFormed(), length) });
    if (Buffer.byteLength(json) <= PUSH_BYTES || length === 0) return json;
  }
}
