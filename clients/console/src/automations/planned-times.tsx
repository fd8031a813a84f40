import type { JSX } from "preact";
import { OWN_ZONE } from "./trigger-words.ts";

const days = new Intl.DateTimeFormat("en", { weekday: "short", day: "numeric", month: "short" });
const clock = new Intl.DateTimeFormat("en", { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });

/** Planned times of runs in the person's own time zone, by day. */
export function PlannedTimes({ times }: { times: readonly string[] }): JSX.Element {
  const byDay = Map.groupBy(times, (time) => days.format(Date.parse(time)));
  return (
    <>
      <dl class="planned-times">
        {[...byDay].map(([day, timesOfDay]) => (
          <div key={day}>
            <dt>{day}</dt>
            <dd>
              {timesOfDay.map((time) => (
                <time key={time} dateTime={time}>
                  {clock.format(Date.parse(time))}
                </time>
              ))}
            </dd>
          </div>
        ))}
      </dl>
      <p class="soft zone">In your time zone, {OWN_ZONE}</p>
    </>
  );
}
