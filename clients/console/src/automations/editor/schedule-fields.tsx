import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { ScheduleTrigger } from "#sdk";
import { Choice, FieldRow, TextField } from "../../ui/fields.tsx";
import { cronOf, DAY_NAMES, readCron, type SimpleSchedule, WEEKDAYS, type Weekday } from "../simple-schedule.ts";
import { OWN_ZONE } from "../trigger-words.ts";

const FREQUENCIES = [
  ["hour", "Every hour"],
  ["day", "Every day"],
  ["weekdays", "On weekdays"],
  ["week", "On some days of the week"],
  ["month", "Every month"],
  ["cron", "By a cron pattern"],
] as const;

type Frequency = (typeof FREQUENCIES)[number][0];

const WORKDAYS = WEEKDAYS.slice(0, 5);
const ZONES = [OWN_ZONE, ...Intl.supportedValuesOf("timeZone").filter((zone) => zone !== OWN_ZONE && zone !== "UTC"), "UTC"];

interface ScheduleFieldsProps {
  readonly trigger: ScheduleTrigger;
  readonly onChange: (trigger: ScheduleTrigger) => void;
}

/** The times of a schedule, by days and hours or as a cron pattern. */
export function ScheduleFields({ trigger, onChange }: ScheduleFieldsProps): JSX.Element {
  const { cron, timeZone } = trigger;
  const schedule = readCron(cron);
  const [isPattern, setPattern] = useState(schedule === null);
  const way = isPattern || schedule === null ? "cron" : scheduleFrequency(schedule);
  const set = (next: SimpleSchedule) => onChange({ ...trigger, cron: cronOf(next) });
  const choose = (next: Frequency) => {
    setPattern(next === "cron");
    if (next !== "cron") set(scheduleFor(next, schedule));
  };
  return (
    <>
      <FieldRow>
        <Choice label="Repeat" value={way} choices={FREQUENCIES} onChange={choose} />
        {way !== "cron" && schedule !== null && <TimeFields schedule={schedule} onChange={set} />}
        {way === "cron" && (
          <TextField
            label="Cron pattern"
            value={cron}
            hint="Minute, hour, day of the month, month, day of the week"
            onChange={(next) => onChange({ ...trigger, cron: next })}
          />
        )}
        {way !== "hour" && <ZoneChoice value={timeZone} onChange={(next) => onChange({ ...trigger, timeZone: next })} />}
      </FieldRow>
      {way === "week" && schedule?.every === "week" && (
        <DaysField days={schedule.days} onChange={(days) => days.length > 0 && set({ ...schedule, days })} />
      )}
    </>
  );
}

function TimeFields({ schedule, onChange }: { schedule: SimpleSchedule; onChange: (schedule: SimpleSchedule) => void }): JSX.Element {
  if (schedule.every === "hour") {
    const set = (value: string) => onChange({ every: "hour", minute: within(value, 0, 59) });
    return <TextField label="Minute" value={String(schedule.minute)} onChange={set} input={{ type: "number", min: 0, max: 59 }} />;
  }
  return (
    <>
      {schedule.every === "month" && (
        <TextField
          label="Day"
          value={String(schedule.day)}
          onChange={(day) => onChange({ ...schedule, day: within(day, 1, 31) })}
          input={{ type: "number", min: 1, max: 31 }}
        />
      )}
      <TimeField label="Time" value={schedule.time} onChange={(time) => onChange({ ...schedule, time })} />
    </>
  );
}

/** A time of the day. An incomplete one changes nothing. */
export function TimeField({ label, value, onChange }: { label: string; value: string; onChange: (time: string) => void }): JSX.Element {
  return <TextField label={label} value={value} onChange={(time) => time !== "" && onChange(time)} input={{ type: "time" }} />;
}

export function ZoneChoice({ value, onChange }: { value: string; onChange: (zone: string) => void }): JSX.Element {
  return (
    <Choice label="Time zone" value={value} choices={ZONES.map((zone) => [zone, zone.replaceAll("_", " ")] as const)} onChange={onChange} />
  );
}

/** Days of the week as switches beside each other. */
export function DaysField({ days, onChange }: { days: readonly Weekday[]; onChange: (days: readonly Weekday[]) => void }): JSX.Element {
  return (
    <fieldset class="days">
      <legend class="unseen">Days</legend>
      {WEEKDAYS.map((day) => (
        <label key={day}>
          <input
            type="checkbox"
            aria-label={DAY_NAMES[day]}
            checked={days.includes(day)}
            onChange={({ currentTarget }) =>
              onChange(WEEKDAYS.filter((other) => (other === day ? currentTarget.checked : days.includes(other))))
            }
          />
          <span aria-hidden="true">{DAY_NAMES[day].slice(0, 3)}</span>
        </label>
      ))}
    </fieldset>
  );
}

function scheduleFrequency(schedule: SimpleSchedule): Frequency {
  return schedule.every === "week" && schedule.days.join() === WORKDAYS.join() ? "weekdays" : schedule.every;
}

/** Returns a schedule of another kind, at the same time. */
function scheduleFor(way: Exclude<Frequency, "cron">, before: SimpleSchedule | null): SimpleSchedule {
  const time = before !== null && "time" in before ? before.time : "09:00";
  if (way === "hour") return { every: "hour", minute: 0 };
  if (way === "weekdays") return { every: "week", days: WORKDAYS, time };
  if (way === "week") return { every: "week", days: ["MON"], time };
  return way === "month" ? { every: "month", day: 1, time } : { every: "day", time };
}

function within(value: string, min: number, max: number): number {
  return Math.min(max, Math.max(min, Math.trunc(Number(value)) || min));
}
