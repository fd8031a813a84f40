import { expect, test } from "vitest";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

test("a person sees that no sandbox is possible, with cause and remedy", async () => {
  const gateway = await GatewayProcess.start({ SANDBOX: "auto", SANDBOX_COMMAND: "false {runner} {workspace} {home}" });
  const { page } = await openConsole(await useBrowser(), gateway.url);
  await page.getByText("No sandbox: Coding agent (demo) can work with the gateway's rights.").waitFor();
  await page.getByRole("link", { name: "How to get one" }).click();
  await page.getByText("No sandbox. SANDBOX_COMMAND has failed to start a sandbox. Correct the error").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
});
