import type { JSX } from "preact";
import { rest } from "../gateway/rest.ts";
import { comparisonsText as text } from "../texts/comparisons.ts";
import { later } from "../ui/later.tsx";
import { isActive } from "./comparison-state.ts";
import { useRefreshed } from "./use-refreshed.ts";

/** Number of the latest comparisons that the start page considers. */
const LATEST = 5;

const ComparisonCard = later(async () => (await import("./comparison-card.tsx")).ComparisonCard, true);

/** The latest comparisons that run or wait for a choice. */
export function OpenComparisons(): JSX.Element | null {
  const { value, reload } = useRefreshed(
    async () => (await rest.comparisons.list({ limit: LATEST })).body.items,
    (items) => items.some(isActive),
  );
  const shown = value?.filter((comparison) => isActive(comparison) || comparison.state === "ready") ?? [];
  if (shown.length === 0) return null;
  return (
    <section class="open-comparisons">
      <h2>{shown.some(isActive) ? text.comparisons : text.states.ready}</h2>
      {shown.map((comparison) => (
        <ComparisonCard key={comparison.id} comparison={comparison} isBrief onChange={reload} />
      ))}
    </section>
  );
}
