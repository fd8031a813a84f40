import { readFileSync } from "node:fs";
import type axe from "axe-core";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { type ConsolePage, expectNoOverflow, PHONE } from "./console-page.ts";

const AXE_SOURCE = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");

/** Returns what axe finds on a page, once nothing appears or moves any more: what is half transparent has too little contrast. */
export async function findings(page: Page, options: axe.RunOptions = {}): Promise<string[]> {
  await page.evaluate(async () => {
    const ending = document.getAnimations().filter(({ effect }) => effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY);
    await Promise.allSettled(ending.map(({ finished }) => finished));
  });
  if (await page.evaluate(() => !("axe" in globalThis))) await page.evaluate(AXE_SOURCE);
  // Only texts leave the page: transferring the whole result takes as long as the scan.
  return page.evaluate(async (options) => {
    const scope = globalThis as unknown as { axe: typeof axe };
    const { violations } = await scope.axe.run(document, { ...options, iframes: false, resultTypes: ["violations"] });
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 200)).join(" | ")}`);
  }, options);
}

/** Returns what axe finds in the light and the dark theme, which differ in their colours only. Leaves the page dark. */
export async function findingsInBothThemes(page: Page): Promise<string[]> {
  await page.emulateMedia({ colorScheme: "light" });
  const light = await findings(page);
  await page.emulateMedia({ colorScheme: "dark" });
  const dark = await findings(page, { runOnly: ["color-contrast", "link-in-text-block"] });
  return [...light, ...dark.map((finding) => `dark theme, ${finding}`)];
}

/** Expects that a page fits on a phone, and that axe finds nothing in both themes. */
export async function expectGoodPage({ page }: ConsolePage): Promise<void> {
  const viewport = page.viewportSize();
  expect(await findingsInBothThemes(page), page.url()).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  if (viewport !== null) await page.setViewportSize(viewport);
}
