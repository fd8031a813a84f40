import type { JSX } from "preact";
import type { UsageItem } from "#sdk";
import { roundedAmount } from "../../../shared/cost-text.ts";
import { number, percent } from "../page/format.ts";
import { totalTokens } from "./days.ts";

const HEIGHT = 120;
/** Part of its place that a bar fills. */
const FILLED = 0.76;

interface DayChartProps {
  readonly days: readonly UsageItem[];
  /** Whether turns are charged. The chart shows tokens if they are not, or cost nothing. */
  readonly isCharged: boolean;
}

/** A bar for each day, and the same as a table. */
export function DayChart({ days, isCharged }: DayChartProps): JSX.Element {
  const isByCredits = isCharged && days.some(({ credits }) => credits !== "0");
  const amountOf = (item: UsageItem) => (isByCredits ? Number(item.credits) : totalTokens(item));
  const values = days.map(amountOf);
  const max = Math.max(...values);
  const total = values.reduce((sum, value) => sum + value, 0);
  const name = isByCredits ? "Credits by day" : "Tokens by day";
  const [first, last] = [days[0]?.key, days.at(-1)?.key];
  return (
    <figure class="card usage-chart">
      <figcaption>
        {name} <strong>{number(total)}</strong>
      </figcaption>
      <svg
        viewBox={`0 0 ${days.length} ${HEIGHT}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`${name}: ${number(total)} in total, at most ${number(max)} on one day. The table below has all days.`}
      >
        {days.map((item, index) => {
          const height = max === 0 ? 0 : (amountOf(item) / max) * HEIGHT;
          return (
            <rect key={item.key} x={index + (1 - FILLED) / 2} width={FILLED} y={HEIGHT - height} height={height}>
              <title>{`${item.key}: ${number(amountOf(item))}`}</title>
            </rect>
          );
        })}
      </svg>
      <p class="soft usage-ends">
        <span>{first}</span>
        <span>{last}</span>
      </p>
      <details>
        <summary>Show the days as a table</summary>
        <UsageTable items={days.filter(({ turns }) => turns > 0).toReversed()} heading="Day (UTC)" nameless="" isCharged={isCharged} />
      </details>
    </figure>
  );
}

interface UsageTableProps {
  readonly items: readonly UsageItem[];
  /** Heading of the first column. */
  readonly heading: string;
  /** Shown for the item without a key. */
  readonly nameless: string;
  readonly isCharged: boolean;
  /** Names of items that the gateway does not know. */
  readonly names?: ReadonlyMap<string, string>;
}

export function UsageTable({ items, heading, nameless, isCharged, names }: UsageTableProps): JSX.Element {
  if (items.length === 0) return <p class="soft padded">No turns in this period.</p>;
  const hasUncharged = items.some(({ unchargedCredits }) => unchargedCredits !== undefined);
  const hasWrites = items.some(({ cacheWriteTokens }) => cacheWriteTokens !== undefined);
  return (
    <table class="usage-table">
      <thead>
        <tr>
          <th scope="col">{heading}</th>
          <th scope="col">Turns</th>
          <th scope="col">Tokens</th>
          {hasWrites && <th scope="col">Cache writes</th>}
          {isCharged && <th scope="col">Credits</th>}
          {hasUncharged && <th scope="col">Uncharged credits</th>}
        </tr>
      </thead>
      <tbody>
        {items.map((item) => (
          <tr key={item.key}>
            <th scope="row">{item.key === "" ? nameless : (names?.get(item.key) ?? item.name ?? item.key)}</th>
            <td>{number(item.turns)}</td>
            <td title={item.inputTokens === 0 ? undefined : `${percent(item.cachedInputTokens / item.inputTokens)} cached`}>
              {number(totalTokens(item))}
            </td>
            {hasWrites && <td>{number(item.cacheWriteTokens ?? 0)}</td>}
            {isCharged && <td>{roundedAmount(item.credits)}</td>}
            {hasUncharged && <td>{roundedAmount(item.unchargedCredits ?? "0")}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
