import { expect, test } from "vitest";
import { useBrowser } from "../../testing/browser.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { openConsole } from "./console-page.ts";

const SAMPLE_INTERVAL_MS = 5000;

test("behind a proxy that blocks the metrics, the page says so and still shows the dependencies", async () => {
  const gateway = await GatewayProcess.start();
  const browser = await useBrowser();
  const { page } = await openConsole(browser, "about:blank");
  await page.clock.install();
  await page.goto(gateway.url);
  let answer = { status: 403, body: "Forbidden" };
  await page.route("**/metrics", (route) => route.fulfill(answer));
  await page.getByRole("link", { name: "Settings" }).click();
  await page.getByRole("link", { name: "Load and health" }).click();
  await page.getByText("A reverse proxy answers at /metrics instead of the gateway (HTTP 403).").waitFor();
  await page.getByText("The gateway is ready").waitFor();
  expect(await page.locator(".chart").count()).toBe(0);
  answer = { status: 200, body: "<!doctype html><title>Sign in</title>" };
  await page.clock.fastForward(SAMPLE_INTERVAL_MS);
  await page.getByText("(HTTP 200)").waitFor();
  await page.unroute("**/metrics");
  await page.clock.fastForward(SAMPLE_INTERVAL_MS);
  await page.locator(".chart").nth(3).waitFor();
  await page.getByRole("link", { name: "Documentation" }).click();
  await page.getByRole("heading", { name: /metrics/ }).waitFor();
});

test("below a path, the console and its links to the documentation work", async () => {
  const gateway = await GatewayProcess.start({ PUBLIC_URL: "http://127.0.0.1/gateway" });
  const browser = await useBrowser();
  const context = await browser.newContext();
  const page = await context.newPage();
  const below = `${gateway.url}/gateway/`;
  await page.goto(`${below}operations`);
  await page.getByText("The gateway is ready").waitFor();
  await page.getByRole("link", { name: "Documentation" }).click();
  await page.getByRole("heading", { name: /metrics/ }).waitFor();
  expect(page.url()).toContain(`${below}docs/`);
});
