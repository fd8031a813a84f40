import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { findings } from "../../clients/console/e2e/accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "../../clients/console/e2e/console-page.ts";
import { useBrowser } from "../../clients/testing/browser.ts";
import { startWaitingTurn } from "../../server/features/gateways/testing/waiting-turn.ts";
import { TestClient } from "../../server/test/fixtures/test-client.ts";
import { queryOnce } from "./postgres.ts";

const MAIN = fileURLToPath(new URL("main.ts", import.meta.url));
/** Makes the script start the bundled gateway. */
const USE_BUNDLE = new URL("../test/use-bundle.ts", import.meta.url).href;

test("npm run cluster starts gateways, the console shows where the session of a killed one went, and Ctrl-C removes everything", async () => {
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  // A busy machine must cause no takeover. The next gateway on a data folder declares the one before gone without waiting.
  const env = { PATH, NODE_COMPILE_CACHE, TAKEOVER_TIME: "600000", DRAIN_DELAY: "0" };
  const script = spawn(process.execPath, ["--import", USE_BUNDLE, MAIN, "--port", "0", "--gateways", "1"], {
    env,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(script, "exit");
  onTestFinished(async () => void (script.kill() && (await exited)));
  let output = "";
  script.stdout.on("data", (chunk) => {
    output += String(chunk);
  });
  const printed = async (pattern: RegExp) => {
    await expect.poll(() => output).toMatch(pattern);
    return pattern.exec(output)?.[1] ?? "";
  };
  const browser = await useBrowser();
  const url = await printed(/^Console +(\S+)\n/m);
  const folder = await printed(/^Logs +(.+)\n/m);
  const { sessionId } = await startWaitingTurn(await TestClient.connect(url));
  // The name is stored in the background.
  await expect.poll(async () => (await fetch(`${url}/api/v1/sessions/${sessionId}`)).json()).toMatchObject({ name: "Write a greeting" });
  script.stdin.write("env\n");
  const database = await printed(/DATABASE_URL='(.+)'/);
  await expect(queryOnce(database.replace(/:\w+@/, ":wrong@"), "SELECT")).rejects.toThrow("password authentication failed");
  script.stdin.write("kill 1\n");
  await printed(/Gateway 1 was ended by SIGKILL/);
  script.stdin.write("start\n");
  const successor = await printed(/SIGKILL\.\n +gateway 1 +(\S+) /);

  const { page, complaints } = await openConsole(browser, `${url}/settings/gateways`, { reducedMotion: "reduce" });
  await page.getByText(/^Lost, /).waitFor();
  await page
    .getByRole("listitem")
    .filter({ hasText: `→ ${successor}` })
    .getByRole("link", { name: "Write a greeting" })
    .waitFor();
  await page.getByText("0 running turns · 1 session").waitFor();
  expect(await findings(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByRole("button", { name: `Drain ${successor}` }).click();
  await page.getByText("No other gateway is serving.").waitFor();
  expect(complaints).toEqual([]);
  await page.getByRole("dialog").getByRole("button", { name: "Drain" }).click();
  await printed(/Gateway 1 has exited with 0/);
  await page.getByText("This page is not up to date").waitFor();

  script.kill("SIGINT");
  expect(await exited).toEqual([0, null]);
  expect(existsSync(folder)).toBe(false);
});
