/*
 * Takes the screenshots of the web console in `docs/images/`, with its own gateway and cluster. Run
 * `node scripts/console-screenshots/main.ts`, and look at each. The font is that of the system; Debian's package fonts-inter has the one of the
 * present screenshots.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { BrowserContextOptions, Page } from "playwright-core";
import { DiminuendoClient, RestClient } from "#sdk";
import { startBrowser } from "../bench/browser.ts";
import { startGateway } from "../bench/gateway-process.ts";
import { inTemporaryFolder } from "../bench/processes.ts";
import { advanceShop, createShop, FIX_TOTAL, startShopModel } from "./shop.ts";
import { followTutorial } from "./tutorial.ts";

const IMAGES = fileURLToPath(new URL("../../docs/images", import.meta.url));
const CLUSTER = fileURLToPath(new URL("../cluster/main.ts", import.meta.url));
const PROGRAMS = fileURLToPath(new URL("../../node_modules/.bin", import.meta.url));
const ADD_FONT = 'addEventListener("DOMContentLoaded", () => document.documentElement.style.setProperty("--sans", "Inter, system-ui"))';
const DESK: BrowserContextOptions = { viewport: { width: 1280, height: 760 } };
const WIDE: BrowserContextOptions = { viewport: { width: 1520, height: 900 } };
const TALL: BrowserContextOptions = { viewport: { width: 1280, height: 900 } };
const PHONE: BrowserContextOptions = {
  viewport: { width: 390, height: 780 },
  deviceScaleFactor: 1.5,
  hasTouch: true,
  colorScheme: "dark",
};

async function save(name: string, page: Page): Promise<void> {
  await page.waitForLoadState("networkidle");
  await page.screenshot({ path: join(IMAGES, `${name}.png`), animations: "disabled" });
}

/** Runs a turn up to the first event of a type, or to its end. Allows everything before. Returns the ID of its session. */
async function sessionUntil(client: DiminuendoClient, prompt: string, until: string, existing?: string): Promise<string> {
  const sessionId = existing ?? (await client.createSession({ agentType: "coding-agent" })).session.id;
  const joined = await client.join(sessionId);
  for await (const event of await joined.runTurn(prompt)) {
    if (event.type === until) break;
    if (event.type === "permission_requested") await joined.answer(event.requestId, { optionId: "allow" });
  }
  return sessionId;
}

/** Starts the application, opens a terminal, docks both below the changes, and comments on a line. */
async function review(page: Page): Promise<void> {
  const click = (role: "link" | "button", name: string) => page.locator(".pane").getByRole(role, { name }).first().click();
  await click("link", "Preview");
  await click("button", "Start");
  await page.frameLocator("iframe").getByText("€37.50").waitFor();
  await click("button", "Show Preview below");
  await click("link", "Terminal");
  await click("button", "Show Terminal below");
  await click("button", "New terminal");
  await page
    .getByRole("textbox", { name: /^Shell/ })
    .and(page.locator(":focus"))
    .waitFor({ state: "attached" });
  const screen = page.locator(".terminal-view:visible .xterm-rows");
  await screen.getByText(/\S/).first().waitFor();
  await page.keyboard.type("PS1='shop $ '; clear\n");
  await screen.getByText(/^shop \$/).waitFor();
  await page.keyboard.type("git status -s\n");
  await screen.getByText("test/").waitFor();
  await page.getByRole("button", { name: "Line 8: comment", exact: true }).first().click();
  await page.getByPlaceholder("What should change here?").fill("Saved carts have no quantity. Default to 1.");
  await click("button", "Done");
  await page.locator(".pane").getByText("cart.js", { exact: true }).first().click();
  await page
    .getByText(/^Edited cart/)
    .first()
    .click();
  await page.mouse.move(0, 0);
}

/** Starts a cluster with a session on each gateway, kills one of them, and calls a function with the cluster's URL. */
async function afterTakeover(use: (url: string) => Promise<void>): Promise<void> {
  const cluster = spawn(process.execPath, [CLUSTER, "--port", "0", "--gateways", "3"], { stdio: ["pipe", "pipe", "inherit"] });
  const exited = once(cluster, "exit");
  try {
    for await (const line of createInterface({ input: cluster.stdout })) {
      const url = /^Console +(\S+)$/.exec(line)?.[1];
      if (url === undefined) continue;
      for (const prompt of ["Write a greeting", "Write a farewell", "Write an invitation"]) {
        const client = new DiminuendoClient({ url });
        await client.connect();
        await sessionUntil(client, prompt, "permission_requested");
        client.close();
      }
      cluster.stdin.write("kill 1\n");
      return await use(url);
    }
    throw new Error("The cluster did not start.");
  } finally {
    cluster.kill("SIGINT");
    await exited;
  }
}

await inTemporaryFolder(async (folder) => {
  const [shop, agents] = [join(folder, "shop"), join(folder, "agents.json")];
  const remote = await createShop(shop);
  const model = await startShopModel();
  const assistant = { runtime: "ensemble", api: "openai", url: model.url, model: "scripted", title: "Assistant" };
  await writeFile(agents, JSON.stringify({ assistant }));
  const gateway = await startGateway(join(folder, "data"), 0, {
    AGENTS_FILE: agents,
    HOME: folder,
    PATH: PROGRAMS + delimiter + process.env["PATH"],
  });
  const browser = await startBrowser();
  const url = `http://127.0.0.1:${gateway.port}`;
  const open = async (options: BrowserContextOptions) => {
    const page = await browser.newPage(options);
    await page.addInitScript(ADD_FONT);
    return page;
  };
  const take = async (name: string, address: string, options: BrowserContextOptions, isReady: (page: Page) => Promise<void>) => {
    const page = await open(options);
    await page.goto(address);
    await isReady(page);
    // The titles of agents arrive after the sessions.
    await page.getByText("Coding agent (demo)").first().waitFor({ state: "attached" });
    await save(name, page);
  };
  try {
    await followTutorial(await open(DESK), join(folder, "home"), save);
    const client = new DiminuendoClient({ url });
    await client.connect();
    await sessionUntil(client, "/hello Ada", "turn_complete");
    await sessionUntil(client, "/plan a program for a party", "turn_complete");
    await sessionUntil(client, "Write a program, and ask whom it should greet", "question_requested");
    await sessionUntil(client, "Write a program that greets people", "permission_requested");
    const rest = new RestClient({ url });
    const { body: repository } = await rest.repositories.create({ body: { kind: "folder", location: shop } });
    const { body: task } = await rest.sessions.create({
      body: { agentType: "assistant", name: "Fix the cart total", source: { repositoryId: repository.id } },
    });
    await sessionUntil(client, FIX_TOTAL, "turn_complete", task.id);
    client.close();
    await rest.sessionBranchNames.rename({ sessionId: task.id, body: { name: "fix-cart-total" } });
    advanceShop(shop);
    await rest.sessionBranch.read({ sessionId: task.id, fetch: true });
    const hasBoth = (page: Page) => page.locator(".waiting").nth(1).waitFor();
    await take("console-home", url, DESK, (page) => hasBoth(page).then(() => page.locator(".source-bar select").first().waitFor()));
    await take("console-phone", url, PHONE, hasBoth);
    await take("console", `${url}/s/${task.id}`, WIDE, review);
    await afterTakeover((cluster) =>
      take("console-gateways", `${cluster}/settings/gateways`, TALL, (page) =>
        page.getByRole("listitem").filter({ hasText: "→" }).first().waitFor({ timeout: 60_000 }),
      ),
    );
  } finally {
    await browser.close();
    await gateway.end();
    await model.close();
    remote.close();
  }
}, 10 * 60_000);
