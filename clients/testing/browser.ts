import { type Browser, chromium } from "playwright-core";
import { onTestFinished } from "vitest";
import { onPath } from "../../scripts/test/find-programs.ts";

/** Names of the whole browser in different distributions. */
const WHOLE = ["chromium", "chromium-browser", "google-chrome"];
/** Chromium without windows and notifications, which needs a fifth less time. */
const SHELL = "chromium-headless-shell";

/** Work that Chromium does for each window or navigation, such as loading its toolbar. It takes longer than a page of the console. */
const UNUSED_FEATURES = [
  "AutofillServerCommunication",
  "GlobalMediaControls",
  "InitialWebUI",
  "OptimizationGuideModelExecution",
  "RenderDocument",
  "SegmentationPlatform",
  "Translate",
  "WebUIReloadButton",
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxFullPopup",
  "PreloadTopChromeWebUI",
  "SpareRendererForSitePerProcess",
];
/** Features that Playwright switches off. Chromium reads only the last list of its command line. */
const DISTURBING_FEATURES = [
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "HttpsFirstBalancedModeAutoEnable",
  "LensOverlay",
  "MediaRouter",
  "PaintHolding",
  "ThirdPartyStoragePartitioning",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "OptimizationHints",
  "NetworkTimeServiceQuerying",
  "AimEnabled",
  "PreconnectToSearch",
];
const FLAGS = [
  // An emulated GPU is slower than none.
  "--disable-gpu",
  // Pages are closed before optimized code pays off.
  "--js-flags=--max-opt=1 --single-threaded-gc",
  // Nobody sees the animations of the window. Pages have their own setting, `reducedMotion`.
  "--force-prefers-reduced-motion",
  "--animation-duration-scale=0",
  "--wm-window-animations-disabled",
  `--disable-features=${[...UNUSED_FEATURES, ...DISTURBING_FEATURES].join(",")}`,
];

const browsers = new Map<string, Browser>();

/**
 * Returns a headless browser of this process, which ends with it. The pages and profiles that a test opens end with the test.
 *
 * @throws Error if there is no browser. The test must then fail, not be skipped.
 */
export async function useBrowser({ withNotifications = false } = {}): Promise<Browser> {
  const executablePath = withNotifications ? onPath(...WHOLE) : onPath(SHELL, ...WHOLE);
  if (executablePath === null) throw new Error(`No browser found on PATH (${WHOLE.join(", ")}). Install Debian's package chromium.`);
  // Chromium's sandbox does not run as root. The tests open only the project's own pages.
  const args = process.getuid?.() === 0 ? [...FLAGS, "--no-sandbox"] : FLAGS;
  const running = browsers.get(executablePath);
  const browser = running?.isConnected() ? running : await chromium.launch({ executablePath, args });
  browsers.set(executablePath, browser);
  onTestFinished(async () => {
    for (const context of browser.contexts()) await context.close();
  });
  return browser;
}
