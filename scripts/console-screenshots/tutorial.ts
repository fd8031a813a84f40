import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { userDataFolder } from "../../clients/cli/gateway/local-gateway.ts";
import { ADD_SHIPPING, createShop, FIX_TOTAL, PLAN_DISCOUNTS, startShopModel } from "./shop.ts";

const COMMAND = fileURLToPath(new URL("../../clients/cli/diminuendo.js", import.meta.url));
const run = promisify(execFile);

/** Receives the page at each moment of which the tutorial has a picture. */
type PictureTaker = (name: string, page: Page) => Promise<void>;

/**
 * Does the steps of docs/start/tutorial.md in a new shop, with a scripted model.
 *
 * @param home receives the shop and the gateway's data
 * @returns the folder of the shop
 */
export async function followTutorial(page: Page, home: string, take: PictureTaker): Promise<string> {
  const PATH = dirname(process.execPath) + delimiter + process.env["PATH"];
  const options = { cwd: join(home, "shop"), env: { PATH, HOME: home, BROWSER: "none", DIMINUENDO_PORT: "0" } };
  (await createShop(options.cwd)).close();
  await run("git", ["remote", "remove", "origin"], options);
  const model = await startShopModel();
  const agent = { runtime: "ensemble", api: "openai", url: model.url, model: "scripted" };
  const agents = { assistant: { ...agent, title: "Assistant", default: true }, reviewer: { ...agent, title: "Second assistant" } };
  await mkdir(userDataFolder(options.env), { recursive: true, mode: 0o700 });
  await writeFile(join(userDataFolder(options.env), "agents.json"), JSON.stringify(agents));
  try {
    // Without a terminal, the command needs an option to start a gateway.
    const { stdout } = await run(process.execPath, [COMMAND, "--no-sandbox"], options);
    await page.goto(stdout.match(/http:\/\/\S+/g)?.at(-1) ?? "");
    await useConsole(page, take);
    return options.cwd;
  } finally {
    await model.close();
    await run(process.execPath, [COMMAND, "stop"], options);
  }
}

async function useConsole(page: Page, take: PictureTaker): Promise<void> {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const goHome = () => page.getByRole("link", { name: "New task" }).first().click();
  const start = async (task: string) => {
    await page.locator(".new-task textarea").fill(task);
    await page.keyboard.press("Enter");
    await page.waitForURL("**/s/**");
  };

  await page.getByText("Review the proposed commands").click();
  await button("Accept").waitFor();
  await take("tutorial-setup", page);
  await button("Accept").click();
  await button("Accept").waitFor({ state: "detached" });

  for (const task of [ADD_SHIPPING, FIX_TOTAL]) {
    await start(task);
    await goHome();
  }
  await page.getByRole("link", { name: "Look at it" }).nth(1).waitFor();
  await take("tutorial-tasks", page);
  for (const task of [ADD_SHIPPING, FIX_TOTAL]) {
    await page.getByRole("link", { name: task }).first().click();
    await page.getByRole("heading", { name: task, level: 1 }).waitFor();
    await answer(page, "Allow all edits in this session");
  }
  await answer(page, "Allow once");

  await page.getByText(/^Done ·/).waitFor();

  await button("Review").click();
  await page.getByRole("dialog").getByLabel("Reviewer").selectOption("reviewer");
  await button("Start the review").click();
  await button("Send 1 finding to the author").waitFor();
  await take("tutorial-review", page);
  await button("Send 1 finding to the author").click();
  await page.getByRole("region", { name: "Review", exact: true }).getByText("1 fixed").waitFor();

  await goHome();
  await button("Land several sessions of shop").click();
  for (const index of [0, 1]) await page.getByRole("dialog").getByRole("checkbox").nth(index).check();
  await button("Approve and land").click();
  await page.getByRole("heading", { name: "2 of 2 landed." }).waitFor();
  await take("tutorial-landed", page);
  await button("Dismiss").click();

  await start(PLAN_DISCOUNTS);
  await button("Copy answer").waitFor();
  await button("More actions").click();
  await page.getByText("Split into tasks").click();
  await button("Propose tasks").click();
  await page.getByText("No person will read this work").waitFor();
  await take("tutorial-plan", page);
  await button("Approve and start 3 tasks").click();
  await page.locator(".landing-job").getByText("3 of 3 landed.").waitFor({ timeout: 120_000 });
  await take("tutorial-job", page);
}

/** Presses an option of a request until it is gone. The console ignores answers for a moment after a request has appeared or moved. */
async function answer(page: Page, name: string): Promise<void> {
  const option = await page.getByRole("button", { name }).elementHandle();
  const isGone = ([button, text]: readonly [Element | null, string]) => {
    if (!(button instanceof HTMLElement && button.isConnected && button.textContent.includes(text))) return true;
    button.click();
    return false;
  };
  await page.waitForFunction(isGone, [option, name] as const, { polling: 200 });
}
