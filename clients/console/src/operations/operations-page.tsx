import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Readiness } from "#sdk";
import { groups } from "../gateway/sessions.ts";
import { duration, number } from "../page/format.ts";
import { ROOT } from "../page/root.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Chart } from "./chart.tsx";
import { answerTime, eventRate, metricSeries, periodOf } from "./metrics.ts";
import { metricsProblem, readiness, readinessProblem, samples, startSampling } from "./sampling.ts";

/** Page of the documentation that describes the metrics. */
const METRICS_PAGE = new URL("docs/reference/gateway/rest-operations#get-metrics", ROOT).href;

/** Health and load of the gateway. */
export function OperationsPage(): JSX.Element {
  useEffect(startSampling, []);
  const { value } = samples;
  const period = periodOf(value);
  const whole = (count: number) => number(Math.round(count));
  const failed = groups.value.recent.filter(({ failure, session }) => failure !== undefined || session.status === "error");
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
        <section>
          <h2>Dependencies</h2>
          <div class="card rows">
            {readinessProblem.value !== null && <p class="bad padded">{readinessProblem}</p>}
            {readiness.value === null && readinessProblem.value === null && <Skeleton lines={2} />}
            {readiness.value?.checks.map((check) => (
              <Check key={check.name} check={check} />
            ))}
          </div>
        </section>
        {failed.length > 0 && (
          <section>
            <h2>Sessions in error</h2>
            <div class="card rows">
              {failed.map(({ session, failure }) => (
                <div key={session.id} class="setting">
                  <div class="cut">
                    <Link to={{ page: "conversation", sessionId: session.id }}>{session.name}</Link>
                    {failure !== undefined && <p class="soft cut">{failure.message}</p>}
                  </div>
                  {failure !== undefined && <code>{failure.code}</code>}
                </div>
              ))}
            </div>
          </section>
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
