import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, inject, test } from "vitest";
import { DiminuendoClient } from "#sdk";
import { Work } from "../../../server/files/workspace/testing/work.ts";
import { useGateway } from "../../../server/test/fixtures/shared-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { shareGateway } from "../../testing/gateway-process.ts";
import { openConsole } from "./console-page.ts";

const TURNS = 25;

const AGENTS_FILE = join(inject("runFolder"), "fast-agent.json");
const fast = { runtime: "acp", command: process.execPath, args: [fileURLToPath(new URL("fast-agent.ts", import.meta.url))] };
await writeFile(AGENTS_FILE, JSON.stringify({ fast }));
const gateway = shareGateway({ AGENTS_FILE });

test("a long session opens at its end, and shows the rest as people scroll up, without a jump", async () => {
  const { url } = await gateway();
  const client = new DiminuendoClient({ url });
  await client.connect();
  const { session } = await client.createSession({ agentType: "fast" });
  const joined = await client.join(session.id);
  for (let turn = 1; turn <= TURNS; turn++) await (await joined.runTurn(`tools 30 3 ${turn}`)).ended;
  client.close();

  const { page, complaints } = await openConsole(await useBrowser(), url);
  let isRejected = true;
  let historyRequests = 0;
  await page.routeWebSocket(/\/ws$/, (socket) => {
    const server = socket.connectToServer();
    socket.onMessage((message) => {
      const { type, ref } = JSON.parse(String(message));
      // The first request opens the session.
      if (!isRejected || type !== "get_history" || ++historyRequests === 1) server.send(message);
      else socket.send(JSON.stringify({ type: "error", ref, code: "INTERNAL", message: "The disk is full." }));
    });
  });
  await page.goto(`${url}/s/${session.id}`);
  const prompts = page.locator(".prompt");
  await prompts.getByText(`tools 30 3 ${TURNS}`).waitFor({ state: "attached" });
  expect(await prompts.count()).toBeLessThan(TURNS);
  const log = page.getByRole("log");
  expect(await log.evaluate((element) => element.scrollHeight - element.scrollTop - element.clientHeight)).toBeLessThan(2);

  // At the very start, where the next turns are added above the first one.
  const first = await prompts.first().locator("p").textContent();
  await log.evaluate((element) => element.scrollTo(0, 0));
  const problem = page.getByRole("alert").filter({ hasText: "Earlier turns were not loaded. The disk is full." });
  await problem.waitFor();
  const count = await prompts.count();
  isRejected = false;
  await problem.getByRole("button", { name: "Try again" }).click();
  await problem.waitFor({ state: "detached" });
  await page.waitForFunction((before) => document.querySelectorAll(".prompt").length > before, count);
  const place = async () => (await prompts.getByText(first ?? "", { exact: true }).boundingBox())?.y ?? -1;
  await expect.poll(async () => Math.floor((await place()) / 200)).toBe(0);
  while ((await prompts.count()) < TURNS) {
    await log.evaluate((element) => element.scrollTo(0, 0));
    await page.waitForTimeout(50);
  }
  expect(await prompts.first().locator("p").textContent()).toBe("tools 30 3 1");
  expect(complaints).toEqual([]);
});

test("a reader who leaves for another page while an answer grows comes back to the same line", async () => {
  const work = await Work.begin(useGateway);
  const paragraphs = (name: string) => Array.from({ length: 60 }, (_, index) => `${name} ${index}\n\n`).join("");
  for (const name of ["First", "Second", "Third"]) await work.turn(async ({ output }) => output.text(paragraphs(name)));
  const { page, complaints } = await openConsole(await useBrowser(), `${work.gateway.url}/s/${work.sessionId}`);
  const log = page.getByRole("log");
  // Rectangles would mislead: the paragraphs of a turn that is not drawn extend beyond its estimated height.
  const topLine = () =>
    log.evaluate((element) => {
      const { left, top, width } = element.getBoundingClientRect();
      const lines = [4, 20].map((offset) => document.elementFromPoint(left + width / 2, top + offset)?.closest("p"));
      return lines.find(Boolean)?.textContent;
    });
  await work.turn(async ({ output }) => {
    output.text(paragraphs("Running"));
    await log.getByText("Running 59").hover();
    await page.mouse.wheel(0, -400);
    await expect
      .poll(() => log.evaluate((element) => element.scrollHeight - element.scrollTop - element.clientHeight))
      .toBeGreaterThan(398);
    await page.locator(".to-end").waitFor();
    const line = await topLine();
    expect(line).toMatch(/^Running/);
    await page.getByRole("link", { name: "Inbox" }).click();
    await log.waitFor({ state: "detached" });
    output.text(paragraphs("Meanwhile"));
    await page.goBack();
    output.text(paragraphs("Later"));
    await log.getByText("Later 59").waitFor();
    await expect.poll(topLine).toBe(line);
  });
  expect(complaints).toEqual([]);
});

test("a text of 2,000 words a second stays at its end, and is whole when it is done", async () => {
  const { url } = await gateway();
  const { page, complaints } = await openConsole(await useBrowser(), url);
  await page.getByLabel("Agent", { exact: true }).selectOption("fast");
  await page.getByRole("textbox", { name: "Describe a task" }).fill("text 6000 2000");
  await page.keyboard.press("Enter");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  const log = page.getByRole("log");
  await expect.poll(() => log.evaluate((element) => element.scrollHeight - element.scrollTop - element.clientHeight)).toBeLessThan(2);
  // The text repeats after 27 words; each repetition has one block of code.
  expect(await page.locator(".turn .code").count()).toBe(Math.floor(6000 / 27));
  expect(complaints).toEqual([]);
});

test("a turn of thousands of steps keeps its end on the page, and people get the rest when they scroll up", async () => {
  const { url } = await gateway();
  const browser = await useBrowser();
  const { page, complaints } = await openConsole(browser, url);
  await page.getByLabel("Agent", { exact: true }).selectOption("fast");
  await page.getByRole("textbox", { name: "Describe a task" }).fill("tools 1000 1");
  await page.keyboard.press("Enter");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  const fresh = await openConsole(browser, page.url());
  for (const { page: shown } of [{ page }, fresh]) {
    await shown.getByText("Read 1000 files so far.").waitFor();
    await shown.locator(".prompt", { hasText: "tools 1000 1" }).waitFor({ state: "attached" });
    // The steps that are loaded, but not drawn.
    const hidden = shown.locator(".earlier-parts");
    const count = async () => Number(((await hidden.textContent()) ?? "").replaceAll(/\D/g, ""));
    expect(await count()).toBeLessThan(1800);
    const log = shown.getByRole("log");
    await expect
      .poll(async () => {
        await log.evaluate((element) => element.scrollTo(0, element.scrollTop === 0 ? 1 : 0));
        return count();
      })
      .toBe(1800);
  }
  expect([...complaints, ...fresh.complaints]).toEqual([]);
});

test("of a long output, the page has the end, and saves the whole", async () => {
  const { url } = await gateway();
  const { page, complaints } = await openConsole(await useBrowser(), url);
  await page.getByLabel("Agent", { exact: true }).selectOption("fast");
  await page.getByRole("textbox", { name: "Describe a task" }).fill("print 100000");
  await page.keyboard.press("Enter");
  await page.locator(".turn-end", { hasText: "Done" }).waitFor();
  await page.locator(".call > summary").click();
  const terminal = page.locator(".terminal");
  expect(await terminal.locator("pre").innerText()).toMatch(/^98001\n.*\n100000$/s);
  const [download] = await Promise.all([page.waitForEvent("download"), terminal.getByRole("button", { name: "Save all output" }).click()]);
  const saved = await readFile(await download.path(), "utf8");
  expect(saved).toBe(Array.from({ length: 100_000 }, (_, index) => `${index + 1}\n`).join(""));
  expect(complaints).toEqual([]);
});
