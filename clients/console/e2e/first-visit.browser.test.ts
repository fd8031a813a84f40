import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Browser, Page, WebSocketRoute } from "playwright-core";
import { expect, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { testAgentEntry } from "../../../server/agents/acp/testing/start-test-agent.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess, shareGateway } from "../../testing/gateway-process.ts";
import { DESK, openConsole, PHONE, waitUntilRead } from "./console-page.ts";

const OTHER_EPOCH = "11111111-1111-4111-8111-111111111111";

const gateway = shareGateway();

/** Starts a task with the agent that is chosen at first, and returns when its page is open. */
async function startTask(page: Page, prompt: string): Promise<void> {
  const field = page.getByRole("textbox", { name: "Describe a task" });
  await field.fill(prompt);
  await field.press("Enter");
  await page.waitForURL(/\/s\/[\da-f-]{36}$/);
}

const openedOn = async (browser: Browser, viewport: typeof DESK) => openConsole(browser, (await gateway()).url, { viewport });

test("a first visit leads to a finished turn by keyboard alone, with its permission and its question answered", async () => {
  const browser = await useBrowser();
  const { page, complaints } = await openedOn(browser, DESK);
  // The text field has the focus, so that a new user can simply type.
  await page.waitForFunction(() => document.activeElement?.tagName === "TEXTAREA");
  await page.keyboard.type("Write a greeting");
  await page.keyboard.press("Enter");
  const permission = page.getByRole("region", { name: "May the agent do this?" });
  await permission.waitFor();
  expect(await permission.locator(".subject").textContent()).toContain("node hello.mjs");
  // A key that comes too soon counts for nothing.
  await waitUntilRead(page);
  await page.keyboard.press("Escape");
  await page.keyboard.press("1");
  // What follows the answer is text again, and no key that opens another page.
  await page.keyboard.type("now");
  expect(await page.locator(".composer textarea").inputValue()).toBe("now");
  const name = page.getByRole("region", { name: "Whom should the program greet?" }).getByLabel("Name");
  await name.fill("Ada");
  await waitUntilRead(page);
  await name.press("Enter");
  await page.getByText("Done: hello.mjs greets Ada.").waitFor();
  const log = page.getByRole("log");
  expect(await log.textContent()).toMatch(/Hello, world!.*allowed by|allowed by.*Hello, world!/s);
  await page.getByRole("link", { name: "Plan", exact: true }).click();
  await page.getByRole("complementary", { name: "Workspace" }).getByText("4 of 4").waitFor();
  expect(complaints).toEqual([]);
});

test("a plan without steps is shown as no plan", async () => {
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ planner: testAgentEntry([], { default: true }) }));
  const { page } = await openConsole(await useBrowser(), (await GatewayProcess.start({ AGENTS_FILE })).url);
  await startTask(page, 'updates [{"sessionUpdate":"plan","entries":[]}]');
  await page.goto(`${page.url()}/plan`);
  await page.locator(".turn-end").waitFor();
  expect(await page.locator(".pane-scroller.panel").textContent()).toContain("The agent has made no plan.");
});

test("a permission is answered from the list of a phone, and the page of a colleague follows", async () => {
  const browser = await useBrowser();
  const desk = await openedOn(browser, DESK);
  await startTask(desk.page, "/hello Grace");
  await desk.page.getByRole("region", { name: "May the agent do this?" }).waitFor();
  const client = new DiminuendoClient({ url: (await gateway()).url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "coding-agent", name: "Next" });
  await client.runTurn({ sessionId: session.id, text: "/hello Eve" });
  client.close();
  const phone = await openedOn(browser, PHONE);
  const answers = phone.page.getByRole("button", { name: "Run it", exact: true });
  for (const index of [1, 0])
    await phone.page
      .getByRole("button", { name: /^Details: / })
      .nth(index)
      .click();
  await waitUntilRead(phone.page);
  /** Taps the second card as soon as it takes the place of the first one. Returns whether that was an answer. */
  const tappedTooSoon = phone.page.evaluate(
    () =>
      new Promise<boolean>((resolve) => {
        const cards = document.getElementsByClassName("waiting");
        new MutationObserver((_, observer) => {
          if (cards.length !== 1) return;
          observer.disconnect();
          const button = cards[0]?.querySelector<HTMLButtonElement>(".options button");
          button?.click();
          setTimeout(() => resolve(button?.disabled ?? true), 50);
        }).observe(document.body, { childList: true, subtree: true });
      }),
  );
  await answers.first().click();
  await desk.page.getByText("Done: hello.mjs greets Grace.").waitFor();
  expect(await desk.page.getByRole("region", { name: "May the agent do this?" }).count()).toBe(0);
  expect(await tappedTooSoon).toBe(false);
  await waitUntilRead(phone.page);
  await answers.click();
  await answers.waitFor({ state: "detached" });
  expect([...desk.complaints, ...phone.complaints]).toEqual([]);
});

test("text that tries to be HTML stays text, and a link that is a script is none", async () => {
  const browser = await useBrowser();
  const { page, complaints } = await openedOn(browser, DESK);
  await page.getByLabel("Agent").selectOption("echo");
  const prompt = "<img src=x onerror=alert(1)> [run](javascript:alert(1)) **bold** <script>alert(1)</script>";
  await startTask(page, prompt);
  const answer = page.locator(".turn .prose").last();
  await answer.getByText("bold").waitFor();
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  expect(await answer.textContent()).toContain("<img src=x onerror=alert(1)> run bold <script>alert(1)</script>");
  expect(await answer.locator("img, script, a").count()).toBe(0);
  expect(complaints).toEqual([]);
});

test("an archived session is found by its name and in the list, and continues when it is unarchived", async () => {
  // Without another session, the list shows archived ones unasked.
  const client = new DiminuendoClient({ url: (await gateway()).url });
  await client.connect();
  await client.createSession({ agentType: "echo", name: "Other" });
  client.close();
  const browser = await useBrowser();
  const { page, complaints } = await openedOn(browser, DESK);
  await page.getByLabel("Agent").selectOption("echo");
  await startTask(page, "Put the lighthouse away");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  await page.getByRole("button", { name: "More actions" }).click();
  await page.getByRole("button", { name: "Archive", exact: true }).click();
  await page.getByText("This session is archived.").waitFor();
  await page.reload();
  const list = page.getByRole("navigation", { name: "Sessions" });
  await list.getByRole("button", { name: "Show archived sessions" }).click();
  await list.getByRole("link", { name: /lighthouse/ }).waitFor();
  await page.getByRole("link", { name: "Diminuendo" }).click();
  await page.getByRole("searchbox", { name: "Find a session" }).fill("lighthouse");
  await list.getByRole("link", { name: /lighthouse.*Archived/ }).click();
  await page.getByRole("button", { name: "Unarchive" }).first().click();
  await page.getByRole("textbox", { name: "What should the agent do?" }).waitFor();
  expect(complaints).toEqual([]);
});

test("a session whose log was replaced says so at its end, where people read", async () => {
  const browser = await useBrowser();
  const { page } = await openedOn(browser, DESK);
  await page.getByLabel("Agent").selectOption("echo");
  await startTask(page, "Hello");
  const connections: WebSocketRoute[] = [];
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const server = socket.connectToServer();
    const isFirst = connections.push(socket) === 1;
    // To the gateway, a page that returns with another epoch knows the log from before a backup was restored.
    socket.onMessage((message) => server.send(isFirst ? message : String(message).replace(/"epoch":"[^"]+"/, `"epoch":"${OTHER_EPOCH}"`)));
  });
  await page.reload();
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  await connections[0]?.close({ code: 1012 });
  const reason = page.getByText("The log of this session was replaced");
  await reason.waitFor();
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  await reason.getByRole("button", { name: "Close" }).click();
  await reason.waitFor({ state: "detached" });
});
