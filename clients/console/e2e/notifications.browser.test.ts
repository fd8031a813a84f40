import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";
import { nextNotification } from "./next-notification.ts";

test("a hidden page notifies of a request, and a tap on the notification opens its session", async () => {
  const gateway = await useGateway();
  const browser = await useBrowser({ withNotifications: true });
  const { page, complaints } = await openConsole(browser, `${gateway.url}/settings/notifications`, { permissions: ["notifications"] });
  await page.getByRole("switch", { name: "Notify me when an agent needs me" }).check();
  // The choice is stored when the browser has given its permission.
  await page.waitForFunction(() => localStorage.getItem("console.preferences")?.includes('"notifications":true'));
  // The page stays in its first second, before it loads what it needs later.
  await page.addInitScript(() => {
    const start = setTimeout;
    Object.assign(globalThis, { setTimeout: (run: () => void, ms = 0) => (ms < 1000 ? start(run, ms) : 0) });
  });
  await page.reload();
  await page.getByRole("switch", { name: "Notify me when an agent needs me", checked: true }).waitFor();
  await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
  const client = new DiminuendoClient({ url: gateway.url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent", name: "Greet Ada" });
  await page.getByRole("link", { name: "Greet Ada" }).waitFor();
  const started = page.context().waitForEvent("serviceworker");
  await nextNotification(page, () => client.runTurn({ sessionId: session.id, text: "/hello Ada" }));
  const worker = await started;
  const shown = () =>
    page.evaluate(async () => {
      const notifications = await (await navigator.serviceWorker.ready).getNotifications();
      return notifications.map(({ title, body }) => `${title}: ${body}`);
    });
  await expect.poll(shown).toEqual(["Greet Ada: The agent asks for permission: Run node hello.mjs"]);
  // Headless browsers have no place where people tap on notifications.
  await worker.evaluate(async () => {
    const scope = globalThis as unknown as { registration: ServiceWorkerRegistration } & EventTarget;
    const [notification] = await scope.registration.getNotifications();
    scope.dispatchEvent(
      Object.assign(new Event("notificationclick"), { notification, waitUntil: (work: Promise<unknown>) => work.catch(() => {}) }),
    );
  });
  await page.getByRole("region", { name: "May the agent do this?" }).waitFor();
  expect(page.url()).toBe(`${gateway.url}/s/${session.id}`);
  expect(await shown()).toEqual([]);
  client.close();
  expect(complaints).toEqual([]);
});

test("quiet hours stay on if the gateway rejects their removal", async () => {
  const gateway = await useGateway();
  await gateway.request("PUT", "/api/v1/me/notifications", { body: { quietHours: { from: "22:00", to: "07:00" } } });
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/settings/notifications`);
  const toggle = page.getByRole("switch", { name: "Quiet hours", checked: true });
  await toggle.waitFor();
  const json = { type: "about:blank", title: "Forbidden", status: 403, code: "FORBIDDEN", detail: "No." };
  await page.route("**/me/notifications", (route) =>
    route.request().method() === "PUT" ? route.fulfill({ status: 403, contentType: "application/problem+json", json }) : route.continue(),
  );
  await toggle.click();
  await page.getByRole("alert").getByText("No.").waitFor();
  expect(await toggle.count()).toBe(1);
});

test("the first click on Test after typing a URL sends a test", async () => {
  const { page } = await openConsole(await useBrowser(), `${(await useGateway()).url}/settings/notifications`);
  await page.getByRole("textbox", { name: "Webhook" }).fill("https://chat.example/hook");
  const sent = new Promise((resolve) => page.route("**/notifications/test", (route) => route.abort().then(resolve)));
  await page.getByRole("button", { name: "Test: Webhook" }).click({ delay: 30 });
  await sent;
});
