import type { CDPSession, Page } from "playwright-core";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { type ReceivedPush, TestPushService } from "../../../server/features/notifications/testing/push-service.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findings } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";
import { nextNotification } from "./next-notification.ts";

/** Lets a page register at the push service of the test: browsers reach their own only over the internet. */
async function usePushService(page: Page, { token }: TestPushService): Promise<void> {
  await page.evaluate((json) => {
    let subscription: object | null = null;
    PushManager.prototype.subscribe = async () => {
      subscription = { toJSON: () => JSON.parse(json), unsubscribe: async () => true };
      return subscription as PushSubscription;
    };
    PushManager.prototype.getSubscription = async () => subscription as PushSubscription | null;
  }, token);
}

/** Returns a function that hands decrypted messages to the service worker of a page, as the browser itself does. */
async function deliverTo(page: Page): Promise<(push: ReceivedPush | undefined) => Promise<void>> {
  const devtools: CDPSession = await page.context().newCDPSession(page);
  const registered = new Promise<string>((resolve) => {
    devtools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations: [first] }) => first && resolve(first.registrationId));
  });
  await devtools.send("ServiceWorker.enable");
  const worker = page.context().serviceWorkers()[0] ?? (await page.context().waitForEvent("serviceworker"));
  return async (push) => {
    const data = JSON.stringify(push?.message);
    const message = { origin: new URL(page.url()).origin, registrationId: await registered, data };
    await nextNotification(worker, () => devtools.send("ServiceWorker.deliverPushMessage", message));
  };
}

/** Returns the notifications that the browser shows. */
function shownOn(page: Page) {
  return page.evaluate(async () => {
    const notifications = await (await navigator.serviceWorker.ready).getNotifications();
    return notifications.map((notification) => {
      const { title, body, actions = [] } = notification as Notification & { actions?: { title: string }[] };
      return [title, body, ...actions.map((action) => action.title)];
    });
  });
}

test("a browser registers for push messages, and the button of one answers an agent, which clears all notifications", async () => {
  const push = await TestPushService.start();
  const gateway = await GatewayProcess.start({ REMINDER_SECONDS: "1", WEBHOOK_ALLOW: "127.0.0.1" });
  const browser = await useBrowser({ withNotifications: true });
  const { page, complaints } = await openConsole(browser, `${gateway.url}/settings/notifications`, { permissions: ["notifications"] });
  await usePushService(page, push);
  await page.getByRole("switch", { name: "Push messages in this browser" }).check();
  await page.getByText("1 browser is registered.").waitFor();
  await page.getByRole("button", { name: "Test: Push" }).click();
  const deliver = await deliverTo(page);
  await deliver(await push.changes.until(() => push.received[0]));
  await expect.poll(() => shownOn(page)).toEqual([["Diminuendo", "This is a test. Notifications reach you here."]]);
  expect(await findings(page)).toEqual([]);

  const client = new DiminuendoClient({ url: gateway.url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent", name: "Greet Ada" });
  await client.runTurn({ sessionId: session.id, text: "/hello Ada" });
  await deliver(await push.changes.until(() => push.received[1]));
  await expect.poll(() => shownOn(page)).toContainEqual(["Greet Ada", expect.stringContaining("node hello.mjs"), "Do not run it"]);
  await page.getByRole("link", { name: "Inbox, 1 unread" }).click();
  await page.getByRole("main").getByRole("link", { name: "Greet Ada" }).first().waitFor();
  expect(await findings(page)).toEqual([]);

  // Headless browsers have no place where people press the buttons of notifications.
  const [worker] = page.context().serviceWorkers();
  await worker?.evaluate(async (title) => {
    const scope = globalThis as unknown as { registration: ServiceWorkerRegistration } & EventTarget;
    const notification = (await scope.registration.getNotifications()).find((shown) => shown.title === title);
    const action = (notification as unknown as { actions: { action: string }[] }).actions[0]?.action;
    const waitUntil = (work: Promise<unknown>) => work.catch(() => undefined);
    scope.dispatchEvent(Object.assign(new Event("notificationclick"), { action, notification, waitUntil }));
  }, session.name);
  const cleared = await push.changes.until(() => push.received[2]);
  expect(cleared.message).toMatchObject({ closed: true });
  await deliver(cleared);
  await expect.poll(async () => (await shownOn(page)).map(([title]) => title)).not.toContain("Greet Ada");
  await page.getByRole("main").getByText("Done ·").waitFor();
  await page.getByRole("link", { name: "Inbox", exact: true }).waitFor();
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.goBack();
  await page.getByRole("checkbox", { name: "An agent waits for my answer: Email" }).waitFor();
  await expectNoOverflow(page);
  client.close();
  expect(complaints).toEqual([]);
});
