import type { AutomationTrigger } from "../../../generated/gateway/types.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { checkEntryTypes } from "../audit/entry-types.ts";
import { cronSchedule, isTimeZone } from "./cron-schedule.ts";

/**
 * Checks what the schema of triggers cannot express.
 *
 * @param now Unix milliseconds
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkTriggers(triggers: readonly AutomationTrigger[], now: number): void {
  for (const [index, trigger] of triggers.entries()) {
    const field = `/triggers/${index}`;
    if (trigger.type === "schedule") checkSchedule(trigger, field, now);
    if (trigger.type === "event") checkEntryTypes(trigger.types, `${field}/types`);
    if (trigger.type === "interval" && trigger.activeHours !== undefined) checkTimeZone(trigger.activeHours, `${field}/activeHours`);
    if (trigger.type === "webhook" && triggers.findIndex(({ type }) => type === "webhook") !== index)
      throw invalidField(field, "must not be a second webhook: an automation has one URL");
  }
}

function checkSchedule({ cron, timeZone }: { cron: string; timeZone: string }, field: string, now: number): void {
  checkTimeZone({ timeZone }, field);
  let next: number | null;
  try {
    next = cronSchedule(cron, timeZone).next(now);
  } catch (error) {
    throw invalidField(`${field}/cron`, `must be a cron pattern: ${error instanceof Error ? error.message : "it is invalid"}`);
  }
  if (next === null) throw invalidField(`${field}/cron`, "must match a date that exists");
}

function checkTimeZone({ timeZone }: { timeZone: string }, field: string): void {
  if (!isTimeZone(timeZone)) throw invalidField(`${field}/timeZone`, "must be the name of a time zone, for example Europe/Vienna or UTC");
}
