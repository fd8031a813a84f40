import type { AutomationTrigger } from "#sdk";
import { counted } from "../page/format.ts";
import { DAY_NAMES, readCron, type SimpleSchedule } from "./simple-schedule.ts";

/** Names of the services whose signatures a webhook trigger checks. */
export const SCHEME_NAMES = { none: "any service", github: "GitHub", slack: "Slack", stripe: "Stripe", standard: "Standard Webhooks" };

const SUFFIXES: Readonly<Partial<Record<Intl.LDMLPluralRule, string>>> = { one: "st", two: "nd", few: "rd" };

const ORDINALS = new Intl.PluralRules("en", { type: "ordinal" });

/** Time zone of the person. */
export const OWN_ZONE = new Intl.DateTimeFormat().resolvedOptions().timeZone;

const UNITS = [
  ["day", 86_400],
  ["hour", 3600],
  ["minute", 60],
] as const;

/** Returns what starts the runs of an automation, for people. */
export function triggerWords(trigger: AutomationTrigger): string {
  switch (trigger.type) {
    case "schedule": {
      const schedule = readCron(trigger.cron);
      if (schedule?.every === "hour")
        return schedule.minute === 0 ? "Every hour" : `Every hour at :${String(schedule.minute).padStart(2, "0")}`;
      return withZone(schedule === null ? `At ${trigger.cron}` : scheduleWords(schedule), trigger.timeZone);
    }
    case "interval": {
      const { seconds, activeHours } = trigger;
      const [unit, length] = UNITS.find(([, unitLength]) => seconds % unitLength === 0) ?? (["second", 1] as const);
      const words = `Every ${seconds === length ? unit : counted(seconds / length, unit)}`;
      if (activeHours === undefined) return words;
      const { from, to, days, timeZone } = activeHours;
      const onDays = days === undefined ? "" : ` on ${days.map((day) => DAY_NAMES[day].slice(0, 3)).join(", ")}`;
      return withZone(`${words}, ${from} to ${to}${onDays}`, timeZone);
    }
    case "event":
      return `At ${trigger.types.join(", ")}`;
    case "webhook":
      return trigger.scheme === "none" ? "When a service calls" : `When ${SCHEME_NAMES[trigger.scheme]} calls`;
  }
}

/** Names the time zone unless it is that of the person. */
function withZone(words: string, timeZone: string): string {
  return timeZone === OWN_ZONE ? words : `${words} (${timeZone})`;
}

function scheduleWords(schedule: Exclude<SimpleSchedule, { every: "hour" }>): string {
  if (schedule.every === "day") return `Every day at ${schedule.time}`;
  if (schedule.every === "month") return `Every ${schedule.day}${SUFFIXES[ORDINALS.select(schedule.day)] ?? "th"} at ${schedule.time}`;
  const days = schedule.days.join();
  if (days === "MON,TUE,WED,THU,FRI") return `On weekdays at ${schedule.time}`;
  const [first] = schedule.days;
  if (schedule.days.length === 1 && first !== undefined) return `Every ${DAY_NAMES[first]} at ${schedule.time}`;
  return `${schedule.days.map((day) => DAY_NAMES[day].slice(0, 3)).join(", ")} at ${schedule.time}`;
}
