import { execFile } from "node:child_process";
import { cp, mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { ConsoleMessage, Page } from "playwright-core";
import { createServer, type ViteDevServer } from "vite";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { SessionHelpers } from "#sdk/react/index";
import { findings } from "../clients/console/e2e/accessibility.ts";
import { expectNoOverflow, PHONE } from "../clients/console/e2e/console-page.ts";
import { useBrowser } from "../clients/testing/browser.ts";
import { shareGateway } from "../clients/testing/gateway-process.ts";
import { testClient } from "../clients/typescript/src/testing/test-client.ts";
import { InstalledPackage } from "../scripts/build/testing/installed-package.ts";

/** In the page `actions.html`. */
declare const chat: SessionHelpers;

const ROOT = join(import.meta.dirname, "..");
const EXAMPLE = join(import.meta.dirname, "react-chat");
const gateway = shareGateway();
let installed: InstalledPackage;
let server: ViteDevServer;

/** Copies the example into a project with the packed SDK, and serves it as `npm start` does, with React's checks. */
beforeAll(async () => {
  const { url } = await gateway();
  installed = await InstalledPackage.make("clients/typescript");
  const { project } = installed;
  await cp(EXAMPLE, project, { recursive: true });
  const { dependencies, devDependencies } = JSON.parse(await readFile(join(project, "package.json"), "utf8"));
  for (const name of [...Object.keys({ ...dependencies, ...devDependencies }), "@ai-sdk/react"]) {
    await mkdir(dirname(join(project, "node_modules", name)), { recursive: true });
    await symlink(join(ROOT, "node_modules", name), join(project, "node_modules", name));
  }
  await writeFile(join(project, ".env"), `VITE_GATEWAY_URL=${url}\n`);
  await addUseChatPage(project, url);
  await addActionsPage(project);
  server = await createServer({ root: project, logLevel: "error", server: { host: "127.0.0.1", port: 0, watch: null } });
  await server.listen();
});

afterAll(async () => {
  await server?.close();
  await installed?.[Symbol.asyncDispose]();
});

/** Adds the same page with the guide's program for `useChat` in place of the hook. */
async function addUseChatPage(project: string, url: string): Promise<void> {
  const read = (path: string) => readFile(join(ROOT, path), "utf8");
  const [, program = ""] = /```tsx\n(.*?)```/s.exec(await read("docs/guides/front-ends.md")) ?? [];
  await writeFile(join(project, "agent-chat.ts"), program.replace("http://127.0.0.1:8080", url));
  const source = (await read("examples/react-chat/chat.tsx"))
    .replace(/import \{ useSession \}.*/, 'import { useAgentChat } from "./agent-chat";')
    .replace(/useSession\(.*/, "useAgentChat();");
  await writeFile(join(project, "use-chat.tsx"), source);
  await writeFile(join(project, "use-chat.html"), (await read("examples/react-chat/index.html")).replace("chat.tsx", "use-chat.tsx"));
}

/** Adds the same page, which also hands the hook's result to the test. */
async function addActionsPage(project: string): Promise<void> {
  const read = (name: string) => readFile(join(EXAMPLE, name), "utf8");
  const source = (await read("chat.tsx")).replace(/useSession\(.*\)/, "Object.assign(globalThis, { chat: $& }).chat");
  await writeFile(join(project, "actions.tsx"), source);
  await writeFile(join(project, "actions.html"), (await read("index.html")).replace("chat.tsx", "actions.tsx"));
}

async function openPage(path: string): Promise<Page> {
  const page = await (await useBrowser()).newPage();
  page.setDefaultTimeout(300_000);
  const complaints: string[] = [];
  page.on("pageerror", (error) => complaints.push(error.message));
  // While the gateway restarts, the browser logs each attempt to connect, and the request that asks why it failed.
  const isOfRestart = (message: ConsoleMessage) => message.text().includes("WebSocket") || message.location().url.endsWith("/ws");
  page.on("console", (message) => message.type() === "error" && !isOfRestart(message) && complaints.push(message.text()));
  onTestFinished(() => expect(complaints).toEqual([]));
  await page.goto(`${server.resolvedUrls?.local[0]}${path}`);
  return page;
}

async function send(page: Page, text: string): Promise<void> {
  await page.getByLabel("Prompt").fill(text);
  await page.getByRole("button", { name: "Send" }).click();
}

const textsOf = (page: Page) =>
  page.locator("article").evaluateAll((all) => all.map((one) => [...one.querySelectorAll(".text")].map((p) => p.textContent).join("")));

test("the chat has 30 lines, and it and the guide's program are well typed", async () => {
  expect((await readFile(join(EXAMPLE, "chat.tsx"), "utf8")).trimEnd().split("\n").length).toBeLessThanOrEqual(30);
  await promisify(execFile)(join(ROOT, "node_modules/.bin/tsc"), ["-p", installed.project]).catch(({ stdout }) => expect.fail(stdout));
});

test("the example creates a session, stops a turn, queues a prompt, and is usable on a phone", async () => {
  const page = await openPage("");
  await send(page, "/hello Ada");
  await page.getByRole("button", { name: "Allow" }).waitFor();
  await send(page, "And again");
  await page.locator(".user").getByText("And again").waitFor();
  await page.reload();
  await page.locator(".user").getByText("And again").waitFor();
  await page.getByRole("button", { name: "Stop" }).click();
  await page.locator("article").nth(3).getByRole("button", { name: "Deny" }).click();
  await page.getByRole("button", { name: "Skip" }).click();
  await page.getByText("greets world").waitFor();
  expect(await page.locator(".user").allTextContents()).toEqual(["/hello Ada", "And again"]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
});

test("the hook sends files, regenerates and edits, and reports what it cannot send", async () => {
  const client = testClient((await gateway()).url);
  await client.connect();
  const page = await openPage(`actions.html#${(await client.createSession({ agentType: "echo" })).session.id}`);
  const answerId = () => page.evaluate(() => (chat.status === "ready" ? chat.messages[1]?.id : undefined));
  await page.getByLabel("Prompt").waitFor();
  expect(await page.evaluate(() => chat.sendMessage({ text: "One", files: [new File(["Grüße"], "a.txt")] }))).toBe(true);
  await expect.poll(answerId).toBeDefined();
  const first = await answerId();
  expect(await page.evaluate(() => chat.regenerate())).toBe(true);
  await expect.poll(async () => ((await answerId()) ?? first) !== first).toBe(true);
  expect(await textsOf(page)).toEqual(["One", "One"]);
  expect(await page.evaluate(() => chat.view.turns[0]?.start?.attachments)).toMatchObject([{ name: "a.txt", size: 7 }]);

  const replaceWithLargeFile = () =>
    chat.sendMessage({ text: "Large", files: [new File([new Uint8Array(13e6)], "b")], messageId: chat.messages[0]?.id ?? "" });
  expect(await page.evaluate(replaceWithLargeFile)).toBe(false);
  expect(await page.getByRole("alert").textContent()).toMatch(/must not exceed 16 MiB/);
  expect(await textsOf(page)).toEqual(["One", "One"]);
  expect(await page.evaluate(() => chat.sendMessage({ text: "Two", messageId: chat.messages[0]?.id ?? "" }))).toBe(true);
  await expect.poll(() => textsOf(page)).toEqual(["Two", "Two"]);
  expect(await page.getByRole("alert").count()).toBe(0);
});

describe.each([
  { name: "useSession", path: "" },
  { name: "useChat", path: "use-chat.html" },
])("$name", ({ path }) => {
  async function start() {
    const client = testClient((await gateway()).url);
    await client.connect();
    const sessionId = (await client.createSession({ agentType: "coding-agent" })).session.id;
    return { session: await client.join(sessionId), page: await openPage(`${path}#${sessionId}`) };
  }

  test("reloads in mid-turn and at an approval neither lose nor double text", async () => {
    const { session, page } = await start();
    const end = new Promise<string>((resolve) => session.on("turn_complete", ({ finalText }) => resolve(finalText)));
    await send(page, "/hello Ada");
    await page.locator(".reasoning").waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Allow" }).waitFor();
    await page.reload();
    await page.getByRole("button", { name: "Allow" }).click();
    await page.getByText("greets Ada").waitFor();
    await expect.poll(() => textsOf(page)).toEqual(["/hello Ada", await end]);
    expect(await page.locator(".reasoning").count()).toBe(1);
    expect(await page.locator(".output-available").count()).toBe(3);
  });

  test("a long chat opens at its end, and shows earlier turns on request", async () => {
    const client = testClient((await gateway()).url);
    await client.connect();
    const session = await client.join((await client.createSession({ agentType: "echo" })).session.id);
    const prompts = Array.from({ length: 21 }, (_, index) => `${index}`);
    for (const prompt of prompts) await (await session.runTurn(prompt)).ended;
    const page = await openPage(`${path}#${session.id}`);
    const earlier = page.getByRole("button", { name: "Show earlier turns" });
    await earlier.waitFor();
    expect(await page.locator(".user").allTextContents()).toEqual(prompts.slice(1));
    const last = await page.locator("article").last().boundingBox();
    expect(last?.y).toBeLessThan(page.viewportSize()?.height ?? 0);
    await earlier.click();
    await earlier.waitFor({ state: "detached" });
    expect(await page.locator(".user").allTextContents()).toEqual(prompts);
  });

  test("a turn of somebody else appears, and its failure is shown", async () => {
    const { session, page } = await start();
    await page.getByLabel("Prompt").waitFor();
    const turn = await session.runTurn("/hello Maria");
    await page.getByRole("button", { name: "Allow" }).waitFor();
    const texts = await textsOf(page);
    expect(texts).toEqual(["/hello Maria", expect.stringMatching(/^I write.*Shall I run it\?\s*$/s)]);
    await (await gateway()).restart();
    expect(await turn.ended).toMatchObject({ type: "turn_error", message: await page.getByRole("alert").textContent() });
    expect(await textsOf(page)).toEqual(texts);
    expect(await page.getByRole("button", { name: "Allow" }).count()).toBe(0);
  });
});
