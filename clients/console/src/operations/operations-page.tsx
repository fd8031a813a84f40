import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import type { Readiness } from "#sdk";
import { groups } from "../gateway/sessions.ts";
import { duration, number } from "../page/format.ts";
import { ROOT } from "../page/root.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { text } from "../texts/en.ts";
import { operationsText } from "../texts/operations.ts";
import { Link } from "../ui/link.tsx";
import { Skeleton } from "../ui/status.tsx";
import { Chart } from "./chart.tsx";
import { answerTime, courseOf, eventRate, periodOf } from "./metrics.ts";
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
            {operationsText.load} <span class="soft">{operationsText.lastMinutes(Math.round((period.to - period.from) / 60_000))}</span>
          </h2>
          {metricsProblem.value !== null && <p class="bad">{metricsProblem}</p>}
          {(metricsProblem.value === null || value.length > 0) && (
            <div class="charts">
              <Chart
                name={operationsText.connections}
                course={courseOf(value, ({ connections }) => connections)}
                period={period}
                format={whole}
              />
              <Chart
                name={operationsText.runningTurns}
                course={courseOf(value, ({ runningTurns }) => runningTurns)}
                period={period}
                format={whole}
              />
              <Chart name={operationsText.eventsPerSecond} course={eventRate(value)} period={period} format={whole} />
              <Chart name={operationsText.timeToAnswer} course={answerTime(value)} period={period} format={duration} />
            </div>
          )}
        </section>
        <section>
          <h2>{operationsText.dependencies}</h2>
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
            <h2>{operationsText.sessionsInError}</h2>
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
          {operationsText.metricsForOthers} <a href={METRICS_PAGE}>{operationsText.documentation}</a>
        </p>
      </div>
    </SettingsFrame>
  );
}

function state(): JSX.Element {
  if (readinessProblem.value !== null) return <span class="soft">{operationsText.isUnknown}</span>;
  if (readiness.value === null) return <span class="soft">{operationsText.checking}</span>;
  return readiness.value.status === "ok" ? (
    <span class="good">{operationsText.isReady}</span>
  ) : (
    <span class="bad">{operationsText.isNotReady}</span>
  );
}

function Check({ check: { name, status, latencyMs, required, reason } }: { check: Readiness["checks"][number] }): JSX.Element {
  return (
    <div class="setting">
      <div>
        <span>{operationsText.dependency(name)}</span>
        {reason !== undefined && <p class="soft">{reason}</p>}
        {status === "failed" && <p class="soft">{required ? operationsText.isRequired : operationsText.isOptional}</p>}
      </div>
      <span class={status === "ok" ? "good" : "bad"}>{status === "ok" ? operationsText.worksIn(duration(latencyMs)) : text.failed}</span>
    </div>
  );
}
