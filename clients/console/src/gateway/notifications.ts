import type { LandingStatus, PendingRequest, Session } from "#sdk";
import { preferences } from "../page/preferences.ts";
import { ROOT } from "../page/root.ts";
import { open } from "../page/router.ts";
import { pathOf, readPath } from "../page/routes.ts";
import type { NotificationTarget } from "../service-worker.ts";
import { firstPage } from "./session-groups.ts";

/** Address of the service worker, which shows the notifications. */
const WORKER = new URL("service-worker.js", ROOT).href;

/** Whether this browser can show notifications. It does so only for pages that are loaded with HTTPS, or from the same machine. */
export const canNotify = isSecureContext && "serviceWorker" in navigator && "Notification" in globalThis;

/** Trusted Types, as far as they are used here. Not all browsers have them. */
interface TrustedTypes {
  readonly trustedTypes?: {
    createPolicy(name: string, rules: { createScriptURL(url: string): string }): { createScriptURL(url: string): string };
  };
}

let worker: Promise<ServiceWorkerRegistration> | undefined;

// The service worker reports a tap on a notification.
if (canNotify) {
  navigator.serviceWorker.addEventListener("message", ({ data }: MessageEvent<NotificationTarget>) => open(readPath(data.path)));
}

/** Shows a notification of the browser about a request or a held landing, if the person wants them. A tap on it opens the session. */
export async function notify(session: Session, request: PendingRequest | LandingStatus): Promise<void> {
  if (!canNotify || !preferences.value.notifications || Notification.permission !== "granted") return;
  const [id, body] =
    "state" in request
      ? [request.id, `The landing is held. ${request.message ?? ""}`]
      : [request.requestId, request.type === "permission_requested" ? `The agent asks for permission: ${request.title}` : request.question];
  const data: NotificationTarget = { path: pathOf(firstPage(session)) };
  // The tag replaces an earlier notification of the same request, for instance of another tab.
  await (await startWorker()).showNotification(session.name, { body, tag: `${session.id} ${id}`, data });
}

/** Returns the service worker, which it starts at first. */
export function startWorker(): Promise<ServiceWorkerRegistration> {
  worker ??= register();
  return worker;
}

async function register(): Promise<ServiceWorkerRegistration> {
  // The only policy for Trusted Types that the page may have. It passes this one address.
  const policy = (globalThis as TrustedTypes).trustedTypes?.createPolicy("console", { createScriptURL: () => WORKER });
  await navigator.serviceWorker.register(policy?.createScriptURL(WORKER) ?? WORKER);
  return navigator.serviceWorker.ready;
}
