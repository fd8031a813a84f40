import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Readiness } from "#sdk";
import { trueStatus } from "../../../shared/true-status.ts";
import { groups } from "../gateway/sessions.ts";
import { duration, number } from "../page/format.ts";
import { ROOT } from "../page/root.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Link } from "../ui/link.tsx";
import { Section } from "../ui/row.tsx";
import { Skeleton } from "../ui/status.tsx";
import { answerTime, eventRate, type MetricSeries, metricSeries, type Period, periodOf } from "./metrics.ts";
import { metricsProblem, readiness, readinessProblem, samples, startSampling } from "./sampling.ts";

/** Page of the documentation that describes the metrics. */
const METRICS_PAGE = new URL("docs/reference/gateway/rest-operations/get-metrics", ROOT).href;

const CHART_WIDTH = 240;
const CHART_HEIGHT = 48;
/** Space above and below the line, so that all of its width is within the card. */
const CHART_MARGIN = 3;

/** Health and load of the gateway. */
export function OperationsPage(): JSX.Element {
  useEffect(startSampling, []);
  const { value } = samples;
  const period = periodOf(value);
  const whole = (count: number) => number(Math.round(count));
  const failed = groups.value.recent.filter((entry) => trueStatus(entry).kind === "failed");
  return (
    <SettingsFrame>
      <div class="operations">
        <p>{state()}</p>
        <section>
          <h2>
            Load <span class="soft">{lastMinutes(Math.round((period.to - period.from) / 60_000))}</span>
          </h2>
          {metricsProblem.value !== null && <p class="bad">{metricsProblem}</p>}
          {(metricsProblem.value === null || value.length > 0) && (
            <div class="charts">
              <Chart name="Connections" course={metricSeries(value, ({ connections }) => connections)} period={period} format={whole} />
              <Chart name="Running turns" course={metricSeries(value, ({ runningTurns }) => runningTurns)} period={period} format={whole} />
              <Chart name="Events a second" course={eventRate(value)} period={period} format={whole} />
              <Chart name="Time to answer, 95 %" course={answerTime(value)} period={period} format={duration} />
            </div>
          )}
        </section>
        <Section title="Dependencies">
          {readinessProblem.value !== null && <p class="bad padded">{readinessProblem}</p>}
          {readiness.value === null && readinessProblem.value === null && <Skeleton lines={2} />}
          {readiness.value?.checks.map((check) => (
            <Check key={check.name} check={check} />
          ))}
        </Section>
        {failed.length > 0 && (
          <Section title="Sessions in error">
            {failed.map(({ session, failure }) => (
              <div key={session.id} class="setting">
                <div class="cut">
                  <Link to={{ page: "conversation", sessionId: session.id }}>{session.name}</Link>
                  {failure !== undefined && <p class="soft cut">{failure.message}</p>}
                </div>
                {failure !== undefined && <code>{failure.code}</code>}
              </div>
            ))}
          </Section>
        )}
        <p class="soft">
          Prometheus reads the same numbers at /metrics, and OpenTelemetry collectors receive them. <a href={METRICS_PAGE}>Documentation</a>
        </p>
      </div>
    </SettingsFrame>
  );
}

function state(): JSX.Element {
  if (readinessProblem.value !== null) return <span class="soft">The state of the gateway is unknown</span>;
  if (readiness.value === null) return <span class="soft">Checking …</span>;
  return readiness.value.status === "ok" ? (
    <span class="good">The gateway is ready</span>
  ) : (
    <span class="bad">The gateway is not ready</span>
  );
}

function Check({ check: { name, status, latencyMs, required, reason } }: { check: Readiness["checks"][number] }): JSX.Element {
  return (
    <div class="setting">
      <div>
        <span>{name.charAt(0).toUpperCase() + name.slice(1)}</span>
        {reason !== undefined && <p class="soft">{reason}</p>}
        {status === "failed" && <p class="soft">{required ? "The gateway cannot work without it." : "The gateway works without it."}</p>}
      </div>
      <span class={status === "ok" ? "good" : "bad"}>{status === "ok" ? `Works, ${duration(latencyMs)}` : "Failed"}</span>
    </div>
  );
}

function lastMinutes(minutes: number): string {
  return minutes === 1 ? "in the last minute" : `in the last ${minutes} minutes`;
}

interface ChartProps {
  readonly name: string;
  readonly course: MetricSeries;
  /** The time that the line covers. It is the same for all charts of a page. */
  readonly period: Period;
  readonly format: (value: number) => string;
}

/** A number with a line for its recent values. */
function Chart({ name, course: { current, points }, period: { from, to }, format }: ChartProps): JSX.Element {
  const max = Math.max(1, ...points.map(({ value }) => value));
  const places = points.map(({ at, value }) => {
    const x = ((at - from) / (to - from)) * CHART_WIDTH;
    const y = CHART_HEIGHT - CHART_MARGIN - (value / max) * (CHART_HEIGHT - 2 * CHART_MARGIN);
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
        aria-label={`${name}, ${format(max)} at most`}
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
