import type { WebSocketRoute } from "playwright-core";
import { expect, test } from "vitest";
import { ConfigClient, DiminuendoClient } from "#sdk";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole, waitUntilRead } from "./console-page.ts";

test("a page shows its frame at once, grey lines while the gateway does not answer, and then tasks to try", async () => {
  const gateway = await useGateway();
  const { page } = await openConsole(await useBrowser(), gateway.url, { reducedMotion: "no-preference" });
  const silent: WebSocketRoute[] = [];
  let isSilent = true;
  await page.routeWebSocket(/\/ws$/, (socket) => {
    if (isSilent) silent.push(socket);
    else socket.connectToServer();
  });
  await page.reload();
  await page.getByRole("heading", { name: "What should be done?" }).waitFor();
  const lines = page.locator(".sidebar .skeleton");
  expect(await lines.evaluate((element) => element.getAnimations()[0]?.effect?.getTiming().delay)).toBe(300);
  await expect.poll(() => lines.evaluate((element) => getComputedStyle(element).opacity)).toBe("1");

  isSilent = false;
  await Promise.all(silent.map((socket) => socket.close({ code: 1012 })));
  const tasks = page.getByRole("list", { name: "Tasks to try" }).getByRole("button");
  await tasks.first().click();
  expect(await tasks.count()).toBe(3);
  expect(await page.getByRole("textbox", { name: "Describe a task" }).inputValue()).toBe(await tasks.first().textContent());
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "May the agent do this?" }).waitFor();
});

test("the list shows the stored sessions while their activity is late, and becomes live after a failed subscription", async () => {
  const gateway = await useGateway();
  const client = new DiminuendoClient({ url: gateway.url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "echo", name: "Stored" });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  let held: WebSocketRoute | undefined;
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const server = socket.connectToServer();
    server.onMessage((message) => {
      if (held === undefined && String(message).includes('"activity_synced"')) held = socket;
      else socket.send(message);
    });
  });
  await page.reload();
  await page.locator(".sidebar").getByRole("link", { name: "Stored" }).waitFor();
  await expect.poll(() => held).toBeDefined();
  held?.send(JSON.stringify({ type: "error", code: "OWNER_UNAVAILABLE", message: "Retry later.", messageType: "watch_sessions" }));
  await client.renameSession({ sessionId: session.id, name: "Live" });
  await page.locator(".sidebar").getByRole("link", { name: "Live" }).waitFor();
  client.close();
});

test("a part of a conversation that cannot be drawn shows its raw text, and the rest of the page works", async () => {
  const gateway = await useGateway();
  const client = new DiminuendoClient({ url: gateway.url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent" });
  await client.runTurn({ sessionId: session.id, text: "/hello Ada" });
  client.close();
  const { page } = await openConsole(await useBrowser(), gateway.url);
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const server = socket.connectToServer();
    // A diff without a text, as no gateway sends it.
    server.onMessage((message) => socket.send(String(message).replaceAll(/"newText":"(?:[^"\\]|\\.)*"/g, '"newText":5')));
  });
  await page.goto(`${gateway.url}/s/${session.id}`);
  await page.getByRole("log").locator("pre", { hasText: '"newText":5' }).waitFor();
  const answer = page.getByRole("button", { name: "Run it", exact: true });
  await answer.waitFor();
  await waitUntilRead(page);
  await answer.click();
  await page.getByText("Done: hello.mjs greets Ada.").waitFor();
});

test("an agent that is chosen before the stored preferences have arrived stays chosen, and is stored", async () => {
  const gateway = await useGateway();
  const otherDevice = new ConfigClient({ url: gateway.url });
  const stored = { scope: "user", key: "console.agent" } as const;
  await otherDevice.set({ ...stored, value: "coding-agent" });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  const chosen = Promise.withResolvers<void>();
  await page.route("**/preferences-sync.js", async (route) => {
    await chosen.promise;
    await route.continue();
  });
  await page.reload();
  const agent = page.getByLabel("Agent", { exact: true });
  await agent.selectOption("echo");
  chosen.resolve();
  await expect.poll(async () => (await otherDevice.get(stored))?.value).toBe("echo");
  expect(await agent.inputValue()).toBe("echo");
  otherDevice.close();
});

test("an answer that is given without a connection reaches the agent when there is one", async () => {
  const gateway = await useGateway();
  const { page } = await openConsole(await useBrowser(), gateway.url);
  await page.getByRole("textbox", { name: "Describe a task" }).fill("/hello Ada");
  await page.keyboard.press("Enter");
  await page.waitForURL(/\/s\//);
  const open: WebSocketRoute[] = [];
  let isAway = false;
  await page.routeWebSocket(/\/ws$/, (socket) => {
    if (isAway) return void socket.close({ code: 1012 });
    socket.connectToServer();
    open.push(socket);
  });
  await page.clock.install();
  await page.reload();
  const answer = page.getByRole("button", { name: "Run it", exact: true });
  await answer.waitFor();
  await waitUntilRead(page);
  isAway = true;
  await Promise.all(open.map((socket) => socket.close({ code: 1012 })));
  await page.getByText("Reconnecting … What you send waits until then.").waitFor();
  // The line above has moved the request.
  await waitUntilRead(page);
  await answer.click();
  // Longer than a call may take.
  await page.clock.fastForward(60_000);
  expect(await page.getByRole("alert").count()).toBe(0);
  isAway = false;
  await page.clock.fastForward(60_000);
  await page.getByText("Done: hello.mjs greets Ada.").waitFor();
});
