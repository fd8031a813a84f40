import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { signInAgentEntry } from "../../../server/agents/acp/testing/start-test-agent.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a session whose turn has failed continues with a sign-in of the gateway, and then with a personal key", async () => {
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(
    agentsFile,
    JSON.stringify({ coder: { ...signInAgentEntry(), passEnv: ["OPENAI_API_KEY"], title: "Coder", default: true } }),
  );
  const gateway = await GatewayProcess.start({ AGENTS_FILE: agentsFile });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  await page.getByRole("option", { name: "Coder" }).waitFor({ state: "attached" });
  const task = page.getByRole("textbox", { name: "Describe a task" });
  await task.fill("Hello");
  await task.press("Enter");
  await page.getByText("The agent has no key and is not signed in.").first().waitFor();
  await page.getByText("Not signed in", { exact: true }).filter({ visible: true }).waitFor();
  const session = page.url();
  await page.getByRole("link", { name: "Use your own key or sign-in" }).click();
  await page.getByRole("button", { name: "Sign in to Coder" }).click();
  await page.getByLabel("Code from that page").fill("right-own");
  await page.getByRole("button", { name: "Send code" }).click();
  await page.getByText("Signed in.").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Sign out of Coder" }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.getByRole("button", { name: "Sign out of Coder" }).click();
  await page.getByRole("button", { name: "Sign out", exact: true }).click();
  await page.getByRole("button", { name: "Sign in to Coder" }).waitFor();

  await page.goto(`${gateway.url}/settings/agents`);
  await page.getByRole("button", { name: "Sign in Coder" }).click();
  const link = page.getByRole("link", { name: "Open the sign-in page at provider.example" });
  expect(await link.getAttribute("href")).toBe("https://provider.example/authorize?state=1");
  await page.getByLabel("Code from that page").fill("right-code");
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.getByRole("button", { name: "Send code" }).click();
  await page.getByText("Signed in.").waitFor();

  await page.goto(session);
  await page.locator(".composer textarea").fill("Again");
  await page.locator(".composer textarea").press("Enter");
  await page.getByText("Signed in as ada@example.com (Pro)").waitFor({ state: "attached" });
  await page.getByText("right-code").first().waitFor();

  await page.goto(`${gateway.url}/settings/my-keys`);
  await page.getByRole("button", { name: "Add OPENAI_API_KEY" }).click();
  await page.locator("dialog textarea:focus").fill("personal-key-own");
  await page.getByRole("button", { name: "Save" }).click();
  await page.getByRole("button", { name: "Replace OPENAI_API_KEY" }).waitFor();
  await page.goto(session);
  await page.locator(".composer textarea").fill("Once more");
  await page.locator(".composer textarea").press("Enter");
  await page.getByText("key: own").first().waitFor();
});
