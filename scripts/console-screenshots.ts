/*
 * Takes the screenshots of the web console in `docs/images/`, with its own gateway and cluster. Run `node scripts/console-screenshots.ts`, and look
 * at each. The font is that of the system; Debian's package fonts-inter has the one of the present screenshots.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { BrowserContextOptions, Page } from "playwright-core";
import { DiminuendoClient } from "#sdk";
import { startBrowser } from "./bench/browser.ts";
import { startGateway } from "./bench/gateway-process.ts";
import { inTemporaryFolder } from "./bench/processes.ts";

const IMAGES = fileURLToPath(new URL("../docs/images", import.meta.url));
const CLUSTER = fileURLToPath(new URL("./cluster/main.ts", import.meta.url));
const FONT = ":root { --sans: Inter, system-ui, sans-serif }";
const DESK: BrowserContextOptions = { viewport: { width: 1280, height: 760 } };
const TALL: BrowserContextOptions = { viewport: { width: 1280, height: 900 } };
const PHONE: BrowserContextOptions = {
  viewport: { width: 390, height: 780 },
  deviceScaleFactor: 1.5,
  hasTouch: true,
  colorScheme: "dark",
};

/** Runs a turn up to the first event of a type, or to its end. Allows everything before. Returns the ID of its session. */
async function sessionUntil(client: DiminuendoClient, prompt: string, until: string): Promise<string> {
  const { session } = await client.createSession({ agentType: "coding-agent" });
  const joined = await client.join(session.id);
  for await (const event of await joined.runTurn(prompt)) {
    if (event.type === until) break;
    if (event.type === "permission_requested") await joined.answer(event.requestId, { optionId: "allow" });
  }
  return session.id;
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

await inTemporaryFolder(async (dataDir) => {
  const gateway = await startGateway(dataDir);
  const browser = await startBrowser();
  const url = `http://127.0.0.1:${gateway.port}`;
  const take = async (name: string, address: string, options: BrowserContextOptions, isReady: (page: Page) => Promise<void>) => {
    // The policy of the page forbids styles from elsewhere.
    const page = await (await browser.newContext({ ...options, bypassCSP: true })).newPage();
    await page.goto(address);
    await page.addStyleTag({ content: FONT });
    await isReady(page);
    // The titles of agents arrive after the sessions.
    await page.getByText("Coding agent (demo)").first().waitFor({ state: "attached" });
    await page.waitForLoadState("networkidle");
    await page.screenshot({ path: join(IMAGES, `${name}.png`), animations: "disabled" });
  };
  try {
    const client = new DiminuendoClient({ url });
    await client.connect();
    await sessionUntil(client, "/hello Ada", "turn_complete");
    await sessionUntil(client, "/plan a program for a party", "turn_complete");
    await sessionUntil(client, "Write a program, and ask whom it should greet", "question_requested");
    const waiting = await sessionUntil(client, "Write a program that greets people", "permission_requested");
    client.close();
    const hasBoth = (page: Page) => page.locator(".waiting").nth(1).waitFor();
    await take("console-home", url, DESK, hasBoth);
    await take("console-phone", url, PHONE, hasBoth);
    await take("console", `${url}/s/${waiting}`, DESK, (page) => page.locator(".request").waitFor());
    await afterTakeover((cluster) =>
      take("console-gateways", `${cluster}/settings/gateways`, TALL, (page) =>
        page.getByRole("listitem").filter({ hasText: "→" }).first().waitFor({ timeout: 60_000 }),
      ),
    );
  } finally {
    await browser.close();
    await gateway.end();
  }
}, 10 * 60_000);
