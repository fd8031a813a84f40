import type { JSX } from "preact";
import type { MetricSeries, Period } from "./metrics.ts";

const CHART_WIDTH = 240;
const CHART_HEIGHT = 48;
/** Space above and below the line, so that all of its width is within the card. */
const CHART_MARGIN = 3;

interface ChartProps {
  readonly name: string;
  readonly course: MetricSeries;
  /** The time that the line covers. It is the same for all charts of a page. */
  readonly period: Period;
  readonly format: (value: number) => string;
}

/** A number with a line for its recent values. */
export function Chart({ name, course: { current, points }, period: { from, to }, format }: ChartProps): JSX.Element {
  const most = Math.max(1, ...points.map(({ value }) => value));
  const places = points.map(({ at, value }) => {
    const x = ((at - from) / (to - from)) * CHART_WIDTH;
    const y = CHART_HEIGHT - CHART_MARGIN - (value / most) * (CHART_HEIGHT - 2 * CHART_MARGIN);
    return `${x.toFixed(1)},${y.toFixed(1)}`;
  });
  const [first = "", last = ""] = [places[0], places.at(-1)];
  return (
    <figure class="card chart">
      <figcaption>{name}</figcaption>
      <strong>{current === null ? "–" : format(current)}</strong>
      <svg
        viewBox={`0 0 ${CHART_WIDTH} ${CHART_HEIGHT}`}
        preserveAspectRatio="none"
        role="img"
        aria-label={`${name}, ${format(most)} at most`}
      >
        {places.length > 1 && (
          <>
            <polygon points={`${first.split(",")[0]},${CHART_HEIGHT} ${places.join(" ")} ${last.split(",")[0]},${CHART_HEIGHT}`} />
            <polyline points={places.join(" ")} vector-effect="non-scaling-stroke" />
          </>
        )}
      </svg>
    </figure>
  );
}
