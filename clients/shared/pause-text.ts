import type { SessionPause } from "#sdk";
import { DAY_MS } from "./durations.ts";

/** Returns a time as on a clock, with its day if it is a day or more ahead. @param timeZone by default that of the user */
export function resetTime(instant: string, now = Date.now(), timeZone?: string): string {
  const day = Date.parse(instant) - now < DAY_MS ? {} : ({ month: "short", day: "numeric" } as const);
  return new Date(instant).toLocaleString("en", { ...day, hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZone });
}

/** Explains a pause, and how it ends. @param agent name of the agent, for the start of a sentence */
export function pauseText({ reason, limit = "usage limit", resumesAt, resetsAt }: SessionPause, agent = "The agent"): string {
  if (reason === "signIn") return `${agent}'s sign-in has failed. Queued turns wait until you try again.`;
  if (reason === "credits") return `${agent}'s provider reports that its credits are used up. Queued turns wait until you try again.`;
  const cause = `${agent}'s ${limit} is reached.`;
  if (resumesAt !== undefined) return `${cause} Continues at ${resetTime(resumesAt)}.`;
  return `${cause} ${resetsAt === undefined ? "The time of its reset is unknown." : `It resets at ${resetTime(resetsAt)}.`}`;
}
