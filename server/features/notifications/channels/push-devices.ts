import type { PushSubscription } from "web-push";
import { isWriteConflict } from "../../../core/request/resource.ts";
import { isRecord } from "../../../core/util/is-record.ts";
import { parsedJson } from "../../../core/util/parsed-json.ts";
import type { ConfigStore } from "../../settings/config-store.ts";
import { allDevices, devicePlaces } from "../../settings/devices/device-records.ts";
import { writeRecord } from "../../settings/indexed-records.ts";
import type { Recipient } from "./message.ts";

/** A device that has registered for push messages. */
export interface PushDevice {
  readonly subscription: PushSubscription;
  /** Removes the registration, unless the device has registered again. */
  forget(): Promise<void>;
}

/** Number of bytes of a browser's public key, and the least number of its secret. */
const KEY_BYTES = { p256dh: 65, auth: 16 };
/** Actor of the changes that the gateway makes itself. */
const SYSTEM_ACTOR = "system";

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
export async function pushDevices(store: ConfigStore, owner: Recipient): Promise<PushDevice[]> {
  if (!(await store.mayHaveEntries())) return [];
  const tenant = await store.tenant(owner.tenantId);
  const places = devicePlaces(owner);
  return (await allDevices(tenant, places)).flatMap(({ device, version }) => {
    const subscription = parseSubscription(device.pushToken);
    if (subscription === null) return [];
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
