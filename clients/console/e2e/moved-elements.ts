import type { Page } from "playwright-core";

/** Returns the elements that have moved since the page was opened, as the browser reports them. */
export function movedElements(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: "layout-shift", buffered: true });
    const shifts = observer.takeRecords() as unknown as { sources: { node: Element | null }[] }[];
    return shifts.flatMap(({ sources }) => sources.map(({ node }) => `${node?.className}: ${node?.textContent}`));
  });
}
