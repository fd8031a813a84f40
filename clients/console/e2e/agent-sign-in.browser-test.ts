import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { signInAgentEntry } from "../../../server/agents/acp/testing/start-test-agent.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("an operator signs an agent in, and the session whose turn has failed continues", async () => {
  const agentsFile = join(await temporaryFolder(), "agents.json");
  await writeFile(agentsFile, JSON.stringify({ coder: { ...(await signInAgentEntry()), title: "Coder", default: true } }));
  const gateway = await GatewayProcess.start({ AGENTS_FILE: agentsFile });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  await page.getByRole("option", { name: "Coder" }).waitFor({ state: "attached" });
  const task = page.getByRole("textbox", { name: "Describe a task" });
  await task.fill("Hello");
  await task.press("Enter");
  await page.getByText("The agent has no key and is not signed in.").first().waitFor();
  await page.getByText("Not signed in", { exact: true }).filter({ visible: true }).waitFor();
  const session = page.url();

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
});
