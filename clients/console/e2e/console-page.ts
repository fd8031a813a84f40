import type { Browser, BrowserContextOptions, Page, Request } from "playwright-core";
import { expect } from "vitest";

/** Widths of a desk and of a phone. */
export const DESK = { width: 1280, height: 800 };
export const PHONE = { width: 390, height: 844 };

/** A page of the console, and everything that the browser complained about. */
export interface ConsolePage {
  readonly page: Page;
  /** Errors and warnings on the browser's console, and failed requests. */
  readonly complaints: string[];
}

/** Opens a page of the console in its own browser profile, by default without animations: a spinner takes a third of a core. */
export async function openConsole(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<ConsolePage> {
  const context = await browser.newContext({ viewport: DESK, reducedMotion: "reduce", ...options });
  context.setDefaultTimeout(300_000);
  const page = await context.newPage();
  const complaints: string[] = [];
  // Without the digits of the URL, which tests would mistake for a status.
  const complain = (text: string, place: string) => isIgnored(text, place) || complaints.push(`${text} ${place.replace(/\d+/g, "#")}`);
  page.on("console", (message) => {
    if (message.type() !== "error" && message.type() !== "warning") return;
    // This message does not say which request it is about, so `onConflict` reports it.
    if (!message.text().includes("responded with a status of 409")) complain(message.text(), message.location().url);
  });
  onConflict(page, (request) => complain(`409 for ${request.method()}`, request.url()));
  page.on("pageerror", (error) => complaints.push(error.message));
  page.on("requestfailed", (request) => {
    const reason = request.failure()?.errorText;
    // The page was left before the request had ended.
    if (reason !== "net::ERR_ABORTED" && !isIgnored(reason ?? "", request.url())) complaints.push(`${request.url()} ${reason}`);
  });
  await page.goto(url);
  return { page, complaints };
}

/** Whether a failure is that of a preparation, which is sent or not by the speed of a test. A fault of the gateway always counts. */
function isIgnored(failure: string, url: string): boolean {
  return url.endsWith("/prepared-session") && !failure.includes("status of 500");
}

/** Reports requests that get the status 409. Omits the SDK's repetitions of a slow request, which get it until that one is answered. */
function onConflict(page: Page, report: (request: Request) => void): void {
  const pending = new Set<Request>();
  const repetitions = new WeakSet<Request>();
  const keyOf = (request: Request) => request.headers()["idempotency-key"];
  page.on("request", (request) => {
    if (keyOf(request) === undefined) return;
    if ([...pending].some((first) => keyOf(first) === keyOf(request))) repetitions.add(request);
    else pending.add(request);
  });
  page.on("requestfailed", (request) => pending.delete(request));
  page.on("response", (response) => {
    const request = response.request();
    pending.delete(request);
    if (response.status() === 409 && !repetitions.has(request)) report(request);
  });
}

/** Waits until requests that are shown can be answered. The page counts the time itself, so that a busy machine does not shorten it. */
export async function waitUntilRead(page: Page): Promise<void> {
  await page.evaluate(async () => {
    for (let step = 0; step < 8; step++) await new Promise((resolve) => setTimeout(resolve, 100));
  });
}

/** Expects that nothing is wider than the screen. */
export async function expectNoOverflow(page: Page): Promise<void> {
  // Media queries report a new size of the window only with the next frame, and the page is drawn again after that.
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(width, page.url()).toBeLessThanOrEqual(page.viewportSize()?.width ?? 0);
}

/** Gives a page a virtual authenticator in place of a fingerprint reader. */
export async function addAuthenticator(page: Page): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  await devtools.send("WebAuthn.addVirtualAuthenticator", {
    options: { protocol: "ctap2", transport: "internal", hasResidentKey: true, hasUserVerification: true, isUserVerified: true },
  });
}
