import { browserName } from "../../../../packages/network/browser-name.ts";
import { ROOT } from "../page/root.ts";
import { canNotify, startWorker } from "./notifications.ts";
import { rest } from "./rest.ts";

/** Whether this browser can receive push messages. */
export const canPush = canNotify && "PushManager" in globalThis;

/** Name under which this browser keeps the ID of its device. */
const DEVICE = `console.device ${ROOT.pathname}`;

/** Whether this browser receives push messages of the gateway. */
export async function isPushed(): Promise<boolean> {
  const registration = await navigator.serviceWorker.getRegistration(ROOT.href);
  return canPush && ((await registration?.pushManager.getSubscription()) ?? null) !== null && deviceId() !== null;
}

/**
 * Registers this browser for push messages. The browser asks for its permission.
 *
 * @param key public key of the gateway
 * @throws DOMException if the person or the browser rejects
 */
export async function startPush(key: string): Promise<void> {
  const { pushManager } = await startWorker();
  // The browser rejects another key while there is a subscription.
  await (await pushManager.getSubscription())?.unsubscribe();
  const subscription = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key });
  const id = deviceId() ?? crypto.randomUUID();
  localStorage.setItem(DEVICE, id);
  const name = browserName(navigator.userAgent);
  await rest.me.writeDevice({ deviceId: id, body: { name, platform: "web", pushToken: JSON.stringify(subscription) } });
}

/** Ends the push messages to this browser. */
export async function endPush(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration(ROOT.href);
  await (await registration?.pushManager.getSubscription())?.unsubscribe();
  const id = deviceId();
  if (id === null) return;
  localStorage.removeItem(DEVICE);
  // It may have been removed on another device.
  await rest.me.deleteDevice({ deviceId: id }).catch(() => undefined);
}

function deviceId(): string | null {
  return localStorage.getItem(DEVICE);
}
