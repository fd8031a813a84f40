/* Decides when a landing takes the commands that a person has approved for it with a retry. Pure. */
import { isDeepStrictEqual } from "node:util";
import { hasEnded, isStalled, type LandingSettings, type Phase, type StoredLanding } from "./stored-landing.ts";

/** Phases whose step is never abandoned, because it changes the session's branch or pays an agent. */
const COMPLETED_FIRST: readonly Phase[] = ["work", "prepare", "fix", "repair", "review", "push"];
/** Phases that continue with other commands, because the landing is prepared again after them. */
const BEFORE_PREPARING: readonly Phase[] = ["await_tasks", "work", "await_review", "repair", "held"];

/** Whether a landing has these settings, or takes them at the end of its step. */
export function hasSettings({ approval, newSettings }: StoredLanding, { tests, fixCommand }: LandingSettings): boolean {
  const own = newSettings ?? approval;
  return own.fixCommand === fixCommand && isDeepStrictEqual(own.tests, tests);
}

/** Returns why a landing cannot be retried with some settings; undefined if it can. */
export function retryProblem(landing: StoredLanding, settings: LandingSettings): string | undefined {
  if (hasEnded(landing.phase)) return "The landing has ended, so it cannot be retried.";
  if (landing.isSent) return "The merge was sent already, so the landing cannot be tested again.";
  if (landing.phase !== "held" || isStalled(landing) || !hasSettings(landing, settings)) return undefined;
  return "The landing is held, and has the repository's present commands. To test it again, approve it.";
}

/** Whether the present step has to end before the landing takes other commands. */
export function completesStep({ phase }: StoredLanding): boolean {
  return COMPLETED_FIRST.includes(phase);
}

/** Whether a landing that takes other commands has to leave its phase, which depends on results of the former ones. */
export function restartsWithSettings(landing: StoredLanding): boolean {
  return isStalled(landing) || !BEFORE_PREPARING.includes(landing.phase);
}
