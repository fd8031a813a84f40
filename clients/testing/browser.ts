import { accessSync, constants } from "node:fs";
import { delimiter, join } from "node:path";
import { type Browser, chromium } from "playwright-core";
import { onTestFinished } from "vitest";

/** Names of the browser's executable in different distributions. */
const NAMES = ["chromium", "chromium-browser", "google-chrome"];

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
  // Nobody sees the animations of the window. Pages have their own setting, `reducedMotion`.
  "--force-prefers-reduced-motion",
  "--animation-duration-scale=0",
  "--wm-window-animations-disabled",
  `--disable-features=${[...UNUSED_FEATURES, ...DISTURBING_FEATURES].join(",")}`,
];

let shared: Browser | undefined;

/** Returns the headless browser of this process, which ends with it. The pages and profiles that a test opens end with the test. */
export async function useBrowser(): Promise<Browser> {
  if (!shared?.isConnected()) shared = await launch();
  const browser = shared;
  onTestFinished(async () => {
    for (const context of browser.contexts()) await context.close();
  });
  return browser;
}

function launch(): Promise<Browser> {
  // Chromium's sandbox does not run as root. The tests open only the project's own pages.
  return chromium.launch({ executablePath: browserPath(), args: process.getuid?.() === 0 ? [...FLAGS, "--no-sandbox"] : FLAGS });
}

/** @throws Error if there is no browser. The test must then fail, not be skipped. */
function browserPath(): string {
  for (const folder of (process.env["PATH"] ?? "").split(delimiter)) {
    for (const name of NAMES) {
      const path = join(folder, name);
      if (isProgram(path)) return path;
    }
  }
  throw new Error(`No browser found on PATH (${NAMES.join(", ")}). Install Debian's package chromium.`);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
