import type { AutomationTrigger } from "#sdk";
import { automationsText as text } from "../texts/automations.ts";
import { readCron } from "./simple-schedule.ts";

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
      if (schedule?.every === "hour") return text.hourly(schedule.minute);
      return withZone(schedule === null ? text.pattern(trigger.cron) : text.scheduled(schedule), trigger.timeZone);
    }
    case "interval": {
      const { seconds, activeHours } = trigger;
      const [unit, length] = UNITS.find(([, unitLength]) => seconds % unitLength === 0) ?? (["second", 1] as const);
      const words = text.interval(seconds / length, unit);
      if (activeHours === undefined) return words;
      return withZone(text.withinHours(words, activeHours.from, activeHours.to, activeHours.days), activeHours.timeZone);
    }
    case "event":
      return text.atEvents(trigger.types);
    case "webhook":
      return text.atCalls(trigger.scheme);
  }
}

/** Names the time zone unless it is that of the person. */
function withZone(words: string, timeZone: string): string {
  return timeZone === OWN_ZONE ? words : text.inZone(words, timeZone);
}
