/*
 * Shows the notifications of the console: on phones, pages cannot do this themselves, and push messages arrive while no page is open. It
 * handles no requests, so the browser always loads pages from the gateway.
 */

import type { PushMessage } from "#sdk";
import { pathOf, readPath } from "./page/routes.ts";
import { routeAbout } from "./page/subjects.ts";

/** The parts of a worker's global scope that are used here. TypeScript has no types for pages and for workers at once. */
interface WorkerScope {
  readonly registration: Pick<ServiceWorkerRegistration, "scope" | "showNotification" | "getNotifications">;
  readonly clients: {
    matchAll(options: { readonly type: "window"; readonly includeUncontrolled: true }): Promise<readonly WindowClient[]>;
    openWindow(url: string): Promise<unknown>;
  };
  addEventListener(type: "notificationclick", listener: (event: NotificationClick) => void): void;
  addEventListener(type: "push", listener: (event: PushEvent) => void): void;
}

interface WindowClient {
  readonly url: string;
  postMessage(message: NotificationTarget): void;
  focus(): Promise<unknown>;
}

interface NotificationClick {
  /** Value of the button; empty for a tap on the notification itself. */
  readonly action?: string;
  readonly notification: Pick<Notification, "close" | "data">;
  waitUntil(work: Promise<unknown>): void;
}

interface PushEvent {
  readonly data: { json(): unknown } | null;
  waitUntil(work: Promise<unknown>): void;
}

/** Data of a notification. */
export interface NotificationTarget {
  /** Path of the page about it, relative to the gateway. */
  readonly path: string;
  /** Path that takes the answers of its buttons. */
  readonly answerPath?: string;
}

const worker = globalThis as unknown as WorkerScope;

worker.addEventListener("push", (event) => {
  event.waitUntil(show(event.data?.json() as PushMessage));
});

worker.addEventListener("notificationclick", (event) => {
  event.notification.close();
  const target = event.notification.data as NotificationTarget;
  event.waitUntil(event.action ? answer(target, event.action) : openPage(target));
});

async function show({ tag, closed, title, text, subject, answerPath, choices = [] }: PushMessage): Promise<void> {
  const { registration } = worker;
  const path = pathOf(routeAbout(subject) ?? { page: "inbox" });
  const data: NotificationTarget = { path, ...(answerPath === undefined ? {} : { answerPath }) };
  const actions = choices.map(({ label, value }) => ({ action: value, title: label }));
  // Browsers want every push message to show something, also one that says that nothing is left to do.
  const options = { body: text, tag, data, actions, silent: closed, requireInteraction: actions.length > 0 };
  await registration.showNotification(title, options);
  if (closed) for (const notification of await registration.getNotifications({ tag })) notification.close();
}

/** Sends the answer of a button. Opens the page if the gateway does not accept it. */
async function answer(target: NotificationTarget, choice: string): Promise<void> {
  const url = new URL(target.answerPath ?? "", worker.registration.scope);
  // A redirect, as to the sign-in page of a proxy, would end with the status 200 although the gateway has received nothing.
  const answered = await fetch(url, { method: "POST", body: new URLSearchParams({ choice }), redirect: "error" }).catch(() => null);
  if (answered?.ok !== true) await openPage(target);
}

/** Opens a path in the page that was used last, or in a new one. */
async function openPage(target: NotificationTarget): Promise<void> {
  const { scope } = worker.registration;
  const pages = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const page = pages.find(({ url }) => url.startsWith(scope) && readPath(url.slice(scope.length)).page !== "unknown");
  if (page === undefined) {
    await worker.clients.openWindow(`${scope}${target.path}`);
    return;
  }
  page.postMessage(target);
  await page.focus();
}
