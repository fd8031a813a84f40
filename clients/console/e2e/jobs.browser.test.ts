import { expect, test } from "vitest";
import { changeJob, storeJob } from "../../../server/test/fixtures/stored-job.ts";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("the page shows what runs and what has failed, and runs it again", async () => {
  const gateway = await GatewayProcess.start();
  const { page, complaints } = await openConsole(await useBrowser(), "about:blank");
  await page.clock.install();
  // A jump of the clock would time out a socket that is still connecting.
  const isConnected = new Promise((resolve) => {
    page.on("websocket", (socket) => socket.url().endsWith("/acp") && socket.once("framereceived", resolve));
  });
  await page.goto(`${gateway.url}/settings/jobs`);
  await isConnected;
  await page.getByText("There are no jobs.").waitFor();
  const store = (type: string, columns: Parameters<typeof changeJob>[3]) => {
    const id = storeJob(gateway.dataDir, "dev", { type, userId: "jonas" });
    changeJob(gateway.dataDir, "dev", id, columns);
  };
  const ended = { ended_at: Date.now(), run_at: null };
  store("tenant.export", { state: "running", owner: "other", run_at: null, progress: 0.4, message: "Copying sessions" });
  store("tenant.import", { state: "dead", attempt: 10, error: "The archive has no manifest.", ...ended });
  store("webhook.deliver", { state: "done", attempt: 1, progress: 1, ...ended });
  store("automation.run", { attempt: 0 });
  // The page notices by itself.
  await page.clock.fastForward(10_000);
  await page.getByText("Copying sessions").waitFor();
  expect(await page.getByRole("progressbar", { name: "Progress of Tenant: export" }).getAttribute("value")).toBe("0.4");
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);

  await page.getByRole("button", { name: "Actions for Automation: run" }).click();
  await page.getByRole("button", { name: "Cancel the job" }).click();
  await page.getByText("Cancelled", { exact: true }).last().waitFor();
  await page.getByLabel("Show").selectOption("dead");
  await page.getByText("The archive has no manifest.").waitFor();
  await page.getByRole("button", { name: "Run all again" }).click();
  // This gateway imports nothing.
  await page.getByLabel("Show").selectOption("queued");
  await page.clock.fastForward(10_000);
  await page.getByText("The job waits for a gateway whose version knows its type.").waitFor();
  expect(complaints).toEqual([]);
});
