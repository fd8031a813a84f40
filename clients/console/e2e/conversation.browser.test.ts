import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { openConsole, waitUntilRead } from "./console-page.ts";

/** An image of one pixel. */
const PNG = Buffer.from("iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==", "base64");

/** Starts a task, and waits for its first permission request. */
async function startTask(page: Page, prompt: string): Promise<void> {
  await page.getByRole("textbox", { name: "Describe a task" }).fill(prompt);
  await page.keyboard.press("Enter");
  await page.getByRole("region", { name: "May the agent do this?" }).waitFor();
}

async function sendNext(page: Page, prompt: string): Promise<void> {
  const field = page.getByRole("textbox", { name: "Guide the agent while it works" });
  await field.fill(prompt);
  await field.press("Control+Enter");
}

/** Returns the conversation as it is read, without times. */
async function conversationOf(page: Page): Promise<string> {
  const text = await page.getByRole("log").innerText();
  return text.replaceAll(/\d+(\.\d+)? (ms|s)\b/g, "…");
}

test("two people change the queue of a session, and both see it at once", async () => {
  const gateway = await useGateway();
  const browser = await useBrowser();
  const ada = await openConsole(browser, gateway.url);
  await startTask(ada.page, "/hello Ada");
  const eve = await openConsole(browser, ada.page.url(), { reducedMotion: "no-preference" });
  await sendNext(ada.page, "/plan one");
  await sendNext(ada.page, "/plan two");
  const queue = eve.page.getByRole("list", { name: "Next tasks" });
  await queue.getByText("/plan two").waitFor();
  await queue.getByRole("button", { name: "Move up: /plan two" }).click();
  await ada.page.getByRole("button", { name: "Move up: /plan one" }).waitFor();
  const edit = queue.getByRole("button", { name: "Edit: /plan two" });
  await edit.click();
  await queue.getByRole("textbox").fill("/plan nothing");
  await queue.getByRole("textbox").press("Escape");
  await edit.click();
  expect(await queue.getByRole("textbox").inputValue()).toBe("/plan two");
  await queue.getByRole("textbox").fill("/plan three");
  await queue.getByRole("textbox").press("Enter");
  await ada.page.getByRole("button", { name: "Withdraw: /plan one" }).click();
  await queue.getByText("/plan one").waitFor({ state: "detached" });
  // The button that had the focus is gone.
  await ada.page.waitForFunction(() => document.activeElement?.closest(".queue"));
  expect(await queue.innerText()).toMatch(/^Next\s+\/plan three$/);
  // On a busy machine, no frame is drawn between the click and the first keys.
  await ada.page.clock.install();
  await ada.page.clock.pauseAt(Date.now() + 5000);
  for (const [name, key] of [
    ["Never", "Escape"],
    ["Greeting", "Enter"],
  ] as const) {
    await ada.page.getByRole("button", { name: "More actions" }).click();
    await ada.page.getByRole("button", { name: "Rename" }).click();
    await ada.page.keyboard.type(name);
    await ada.page.keyboard.press(key);
    await ada.page.getByRole("heading", { level: 1 }).waitFor();
  }
  await ada.page.clock.resume();
  await eve.page.getByRole("heading", { level: 1, name: "Greeting" }).waitFor();
  await waitUntilRead(eve.page);
  await eve.page.getByRole("button", { name: "Run it", exact: true }).click();
  await ada.page.locator(".prompt", { hasText: "/plan three" }).waitFor();
  await queue.waitFor({ state: "detached" });
  await expect.poll(async () => (await conversationOf(ada.page)) === (await conversationOf(eve.page))).toBe(true);
  expect(await conversationOf(ada.page)).not.toContain("/plan one");
  expect([...ada.complaints, ...eve.complaints]).toEqual([]);
});

/** Returns the IDs of what a list of the REST API has. */
async function idsOf(gateway: GatewayProcess, list: "files" | "sessions"): Promise<string[]> {
  const { items } = (await (await fetch(`${gateway.url}/api/v1/${list}`)).json()) as { items: { id: string }[] };
  return items.map(({ id }) => id);
}

test("an image stays with its draft and its prompt, also when the turn is run again or rewound", async () => {
  const gateway = await GatewayProcess.start();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, gateway.url);
  const attachImage = () => page.setInputFiles("input[type=file]", { name: "dot.png", mimeType: "image/png", buffer: PNG });
  const remove = page.getByRole("button", { name: "Remove dot.png" });
  const field = page.getByRole("textbox", { name: "Describe a task" });
  await attachImage();
  await page.waitForFunction(() => sessionStorage.getItem("files new")?.includes("dot.png"));
  await page.getByRole("link", { name: "Settings" }).first().click();
  await page.getByRole("heading", { name: "Settings" }).waitFor();
  await page.goBack();
  await remove.waitFor();
  await page.reload();
  await remove.waitFor();
  // A prompt that is rejected leaves no session, and keeps the draft.
  const [fileId] = await idsOf(gateway, "files");
  await fetch(`${gateway.url}/api/v1/files/${fileId}`, { method: "DELETE" });
  await field.fill("What is this?");
  await field.press("Enter");
  await page.getByRole("alert").waitFor();
  await expect.poll(() => field.inputValue()).toBe("What is this?");
  await expect.poll(() => idsOf(gateway, "sessions")).toEqual([]);
  await remove.click();
  await attachImage();
  await field.press("Enter");
  const image = page.locator(".prompt").getByRole("img", { name: "dot.png" });
  await image.waitFor();
  // Removing the file from the draft has freed its quota. A reload would cancel that request.
  const usage = async () => (await fetch(`${gateway.url}/api/v1/files/usage`)).json();
  await expect.poll(usage).toMatchObject({ deletedBytes: 0, files: 1 });
  await page.reload();
  await image.waitFor();
  await expect.poll(() => image.evaluate((element: HTMLImageElement) => element.naturalWidth)).toBe(1);
  // The turn has started, and does not end by itself.
  await page.getByRole("region", { name: "May the agent do this?" }).waitFor();
  expect(complaints).toEqual([]);
  await gateway.kill();
  await gateway.restart();
  await page.getByRole("button", { name: "Run it again" }).click();
  await image.nth(1).waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.getByRole("button", { name: "Rewind" }).nth(1).click();
  await page.getByRole("dialog").getByRole("button", { name: "Rewind" }).click();
  await remove.waitFor();
  await expect.poll(() => image.count()).toBe(1);
});

test("a turn that is rewound leaves the page, and its prompt can be changed", async () => {
  const gateway = await useGateway();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, gateway.url);
  await page.getByLabel("Agent", { exact: true }).selectOption("echo");
  await page.getByRole("textbox", { name: "Describe a task" }).fill("first");
  await page.keyboard.press("Enter");
  const field = page.getByRole("textbox", { name: "What should the agent do?" });
  const buttons = page.getByRole("button", { name: "Rewind" });
  await buttons.first().waitFor();
  await field.fill("second");
  await field.press("Enter");
  await buttons.nth(1).waitFor();
  await buttons.nth(1).click();
  await page.getByRole("dialog").getByRole("button", { name: "Rewind" }).click();
  await page.locator(".prompt", { hasText: "second" }).waitFor({ state: "detached" });
  await page.waitForFunction(() => document.querySelector("textarea")?.value === "second");
  expect(await page.locator(".prompt").count()).toBe(1);
  expect(complaints).toEqual([]);
});

test("a gateway that is killed in the middle of a turn and returns leaves the page as a new one would be", async () => {
  const gateway = await GatewayProcess.start();
  const browser = await useBrowser();
  const { page } = await openConsole(browser, gateway.url);
  await startTask(page, "/hello Ada");
  await page.setInputFiles("input[type=file]", { name: "dot.png", mimeType: "image/png", buffer: PNG });
  await page.getByText("Files go with the next task").waitFor();
  await page.getByRole("button", { name: "Remove dot.png" }).click();
  await page.getByText("Files go with the next task").waitFor({ state: "detached" });
  await page.clock.install();
  await gateway.kill();
  await page.getByText("Reconnecting … What you send waits until then.").waitFor();
  const field = page.getByRole("textbox", { name: "Guide the agent while it works" });
  await field.fill("/plan later");
  expect(await page.getByLabel("When the agent gets the message").inputValue()).toBe("now");
  await field.press("Control+Enter");
  const waiting = page.getByText("Will be sent when the connection is back:");
  await waiting.waitFor();
  // Longer than a call may take.
  await page.clock.fastForward(60_000);
  expect(await page.getByRole("alert").count()).toBe(0);
  await waiting.waitFor();
  await gateway.restart();
  await page.getByText("The gateway was restarted while the turn ran.").waitFor();
  await page.locator(".turn.finished", { hasText: "/plan later" }).getByText("Done").waitFor();
  const fresh = await openConsole(browser, page.url());
  await fresh.page.locator(".turn.finished", { hasText: "/plan later" }).getByText("Done").waitFor();
  await expect.poll(() => conversationOf(fresh.page)).toBe(await conversationOf(page));
  expect(fresh.complaints).toEqual([]);
});
