import type { JSX } from "preact";
import type { MetricSeries, Period } from "./metrics.ts";

const WIDTH = 240;
const HEIGHT = 48;
/** Space above and below the line, so that all of its width is within the card. */
const MARGIN = 3;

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
    const x = ((at - from) / (to - from)) * WIDTH;
    const y = HEIGHT - MARGIN - (value / most) * (HEIGHT - 2 * MARGIN);
    return `${x.toFixed(1)},${y.toFixed(1)}`;
  });
  const [first = "", last = ""] = [places[0], places.at(-1)];
  return (
    <figure class="card chart">
      <figcaption>{name}</figcaption>
      <strong>{current === null ? "–" : format(current)}</strong>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" role="img" aria-label={`${name}, ${format(most)} at most`}>
        {places.length > 1 && (
          <>
            <polygon points={`${first.split(",")[0]},${HEIGHT} ${places.join(" ")} ${last.split(",")[0]},${HEIGHT}`} />
            <polyline points={places.join(" ")} vector-effect="non-scaling-stroke" />
          </>
        )}
      </svg>
    </figure>
  );
}
