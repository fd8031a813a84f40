import type { JSX } from "preact";
import { isActive, openComparisons, reloadComparisons } from "../gateway/open-comparisons.ts";
import { lazy } from "../ui/lazy.tsx";

const MAX_CARDS = 5;

const ComparisonCard = lazy(async () => (await import("./comparison-card.tsx")).ComparisonCard, true);

/** The latest comparisons that run or wait for a choice. */
export function OpenComparisons(): JSX.Element | null {
  const shown = openComparisons.value.slice(0, MAX_CARDS);
  if (shown.length === 0) return null;
  return (
    <section class="open-comparisons">
      <h2>{shown.some(isActive) ? "Comparisons" : "Ready to compare"}</h2>
      {shown.map((comparison) => (
        <ComparisonCard key={comparison.id} comparison={comparison} isBrief onChange={reloadComparisons} />
      ))}
    </section>
  );
}
