import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { useBrowser } from "../testing/browser.ts";
import { shareGateway } from "../testing/gateway-process.ts";

const sharedGateway = shareGateway();

/** Records a page's requests and errors. */
function watched(page: Page) {
  const requested: string[] = [];
  const complaints: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  page.on("console", (message) => {
    if (message.type() === "error") complaints.push(message.text());
  });
  page.on("pageerror", (error) => complaints.push(error.message));
  return { requested, complaints };
}

const PAGES = [
  "",
  "/guides/console",
  "/reference/gateway/messages",
  "/reference/gateway/rest-sessions/post-apiv1sessions",
  "/reference/concordance/stream",
];

/** Returns the contrast of two colours according to WCAG 2. Runs in the page. */
function contrastOf(element: Element, ground: Element): number {
  const canvas = document.createElement("canvas").getContext("2d") as CanvasRenderingContext2D;
  const luminance = (color: string) => {
    canvas.fillStyle = color;
    canvas.fillRect(0, 0, 1, 1);
    const [r = 0, g = 0, b = 0] = [...canvas.getImageData(0, 0, 1, 1).data].map((value) => {
      const part = value / 255;
      return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
    });
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  };
  const [a, b] = [luminance(getComputedStyle(element).color), luminance(getComputedStyle(ground).backgroundColor)];
  return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
}

test("the reference is readable on a phone and on a desk, light and dark, loads nothing from elsewhere, and complains of nothing", async () => {
  const gateway = await sharedGateway();
  const page = await (await useBrowser()).newPage();
  const { requested, complaints } = watched(page);
  for (const path of PAGES) {
    await page.goto(`${gateway.url}/docs${path}`);
    for (const width of [360, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      for (const colorScheme of ["light", "dark"] as const) {
        await page.emulateMedia({ colorScheme });
        // Nothing may be wider than the window. Wide content scrolls on its own.
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
        const contrast = await page.evaluate(`(${contrastOf})(document.querySelector("main a"), document.body)`);
        expect(contrast).toBeGreaterThan(4.5);
      }
    }
  }
  expect(requested.filter((url) => !url.startsWith(gateway.url) && !url.startsWith("data:"))).toEqual([]);
  expect(complaints).toEqual([]);
});

test("the reference is walked by keyboard: a page, its contents, a heading, a wide example", async () => {
  const gateway = await sharedGateway();
  const page = await (await useBrowser()).newPage({ viewport: { width: 360, height: 800 } });
  await page.goto(`${gateway.url}/docs`);
  const focused = () => page.evaluate(() => document.activeElement?.textContent ?? "");
  const tabTo = async (text: string) => {
    for (let count = 0; count < 100 && (await focused()) !== text; count += 1) await page.keyboard.press("Tab");
    expect(await focused()).toBe(text);
    await page.keyboard.press("Enter");
  };
  await tabTo("WebSocket messages");
  await page.waitForURL(`${gateway.url}/docs/reference/gateway/messages`);
  await tabTo("On this page");
  await tabTo("run_turn");
  await page.waitForURL(/#run_turn$/);
  expect(await page.locator("#run_turn").evaluate((heading) => heading.getBoundingClientRect().top)).toBeLessThan(200);
  const example = page.locator("pre").first();
  await example.focus();
  expect(await example.evaluate((block) => block === document.activeElement)).toBe(true);
});

test("the search finds messages, fields and close codes, and keeps the query for the way back", async () => {
  const gateway = await sharedGateway();
  const page = await (await useBrowser()).newPage();
  const { complaints } = watched(page);
  await page.goto(`${gateway.url}/docs#search`);
  const results = page.locator("#search-results li");
  for (const [query, first] of [
    ["run_turn", "run_turn"],
    ["clientTurnId", "run_turn"],
    ["4408", "Close codes"],
  ] as const) {
    await page.getByRole("searchbox").fill(query);
    await results.filter({ hasText: first }).first().waitFor();
  }
  for (const [query, first] of [
    ["stop a turn", "POST /api/v1/sessions/{sessionId}/stop"],
    ["approve", "POST /api/v1/sessions/{sessionId}/answers"],
    ["cancel", "POST /api/v1/sessions/{sessionId}/stop"],
    ["pagination", "Paging"],
    ["page through sessions", "Paging"],
    ["cancel job", "POST /api/v1/jobs/{jobId}/cancel"],
    ["upload file", "POST /api/v1/files"],
    ["how do I remove projects?", "DELETE /api/v1/projects/{projectId}"],
    ["post /api/v1/turns", "POST /api/v1/turns"],
    ["/api/v1/sessions/{sessionId}/turns", "POST /api/v1/sessions/{sessionId}/turns"],
    ["idempot", "Idempotency"],
    ["NewSession", "NewSession"],
    ["run_turn", "run_turn"],
  ] as const) {
    await page.getByRole("searchbox").fill(query);
    await expect.poll(() => results.first().locator("strong").textContent(), { message: query }).toBe(first);
  }
  await page.keyboard.press("Enter");
  await page.waitForURL(/messages#run_turn$/);
  await page.goBack();
  await results.filter({ hasText: "run_turn" }).first().waitFor();
  await page.getByRole("searchbox").fill("no such thing");
  await page.getByText("No results.").waitFor();
  expect(complaints).toEqual([]);
});

test("the anchor of a type or endpoint leads to its page, which has an entry in the sidebar and coloured code", async () => {
  const gateway = await sharedGateway();
  const page = await (await useBrowser()).newPage();
  for (const [from, to] of [
    ["gateway/types#sessionid", "gateway/types/sessionid"],
    ["concordance/rest#get-metrics", "concordance/rest/get-metrics"],
    ["gateway/rest-sessions#post-apiv1turns", "gateway/rest-sessions/post-apiv1turns"],
  ]) {
    await page.goto(`${gateway.url}/docs/reference/${from}`, { waitUntil: "commit" });
    await page.waitForURL(`${gateway.url}/docs/reference/${to}`);
  }
  const entry = page.locator("nav [aria-current]");
  expect(await entry.textContent()).toBe("Runs a turn to its end");
  expect(await entry.evaluate((link) => link.getBoundingClientRect().bottom < innerHeight)).toBe(true);
  const colours = await page.locator("pre span").evaluateAll((spans) => spans.map((span) => getComputedStyle(span).color));
  expect(new Set(colours).size).toBeGreaterThan(2);
});

test("examples keep the chosen language, and can be sent: a form, JSON and a stream", async () => {
  const gateway = await sharedGateway();
  const page = await (await useBrowser()).newPage();
  const { complaints } = watched(page);
  await page.goto(`${gateway.url}/docs`);
  await page.getByRole("button", { name: "Python" }).click();
  await page.goto(`${gateway.url}/docs/reference/gateway/rest-files/post-apiv1files`);
  expect(await page.locator("pre:visible").first().textContent()).toContain(`SyncRestClient("${gateway.url}"`);
  await page.locator(".languages").first().getByText("Try it").click();
  const form = page.locator("form:visible");
  for (const [request, response] of [
    [await form.locator("textarea").inputValue(), /^201 .*"notes\.txt"/s],
    ["GET /api/v1/activity\naccept: text/event-stream", /event: activity_synced/],
    ['POST /api/v1/turns\ncontent-type: application/json\n\n{"agentType":"echo","text":"Hi"}', /"text": "Hi"/],
    ["GET health", /must have a method and a path/],
  ] as const) {
    await form.locator("textarea").fill(request);
    await form.getByRole("button", { name: "Send" }).click();
    await form.locator("pre", { hasText: response }).waitFor();
  }
  expect(complaints).toEqual([]);
});
