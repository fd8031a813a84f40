import type { JobState } from "#sdk";
import { number } from "../page/format.ts";

/** Texts of the page about jobs, which are loaded when it is opened. */
export const jobsText = {
  why: "What the gateway does in the background. A job that fails is tried again by itself, for up to a day.",
  show: "Show",
  all: "All jobs",
  nothing: "There are no such jobs.",
  nothingYet: "There are no jobs.",
  states: {
    running: "Running",
    queued: "Waiting",
    failed: "Failed, will be tried again",
    dead: "Failed permanently",
    done: "Done",
    cancelled: "Cancelled",
  } satisfies Record<JobState, string>,
  /** Name of a type such as `webhook.deliver`. */
  nameOf: (type: string) => `${type.charAt(0).toUpperCase()}${type.slice(1)}`.replace(".", ": ").replaceAll("_", " "),
  progressOf: (name: string) => `Progress of ${name}`,
  added: (time: string) => `added ${time}`,
  ended: (time: string) => `ended ${time}`,
  next: (time: string) => `next attempt ${time}`,
  starts: (time: string) => `starts ${time}`,
  attempts: (attempts: number) => `${number(attempts)} attempts`,
  ofMember: (name: string) => `for ${name}`,
  actionsFor: (name: string) => `Actions for ${name}`,
  runNow: "Run now",
  runAgain: "Run again",
  cancel: "Cancel the job",
  cancelled: "The job is cancelled.",
  runs: "The job runs again.",
  runAll: "Run all again",
  allRun: (count: number) => (count === 1 ? "1 job runs again." : `${number(count)} jobs run again.`),
  earlier: "Show earlier jobs",
} as const;
