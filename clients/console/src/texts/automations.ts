import type {
  AutomationReport,
  AutomationSession,
  CatchUpPolicy,
  OverlapPolicy,
  RunCause,
  RunStatus,
  StepStatus,
  WebhookScheme,
} from "#sdk";
import { number } from "./format.ts";
import type { SimpleSchedule, Weekday } from "./simple-schedule.ts";

const DAYS: Readonly<Record<Weekday, string>> = { MON: "Mon", TUE: "Tue", WED: "Wed", THU: "Thu", FRI: "Fri", SAT: "Sat", SUN: "Sun" };
const LONG_DAYS: Readonly<Record<Weekday, string>> = {
  ...{ MON: "Monday", TUE: "Tuesday", WED: "Wednesday", THU: "Thursday", FRI: "Friday", SAT: "Saturday", SUN: "Sunday" },
};
const ORDINALS = new Intl.PluralRules("en", { type: "ordinal" });
const SUFFIXES: Readonly<Partial<Record<Intl.LDMLPluralRule, string>>> = { one: "st", two: "nd", few: "rd" };

/** Texts about automations, which are loaded when their pages are opened. */
export const automationsText = {
  why: "Work that agents do by themselves: at a time, at an event, or when another service calls.",
  none: "Choose an example to begin with, or start from nothing. You can change everything before it runs.",
  noneYet: "There are no automations yet.",
  onlyMembers: "You may not see the automations of this tenant.",
  create: "New automation",
  find: "Find an automation",
  cancel: "Cancel",
  save: "Save",
  edit: "Edit",
  runNow: "Run now",
  runNowOf: (name: string) => `Run now: ${name}`,
  started: (name: string) => `${name} is running.`,
  pause: "Pause",
  resume: "Resume",
  delete: "Delete",
  deleteTitle: (name: string) => `Delete “${name}”?`,
  deleteWhy: "Runs that have not ended are stopped, and the history is deleted. Sessions stay.",
  paused: "Paused",
  next: (time: string) => `Next run ${time}`,
  within: (duration: string) => `in ${duration}`,
  atTime: (time: string) => `on ${time}`,
  now: "now",
  onRequest: "Runs on request",
  actsFor: (name: string) => `Acts for ${name}`,

  // Triggers
  hourly: (minute: number) => (minute === 0 ? "Every hour" : `Every hour at :${String(minute).padStart(2, "0")}`),
  scheduled(schedule: Exclude<SimpleSchedule, { every: "hour" }>): string {
    if (schedule.every === "day") return `Every day at ${schedule.time}`;
    if (schedule.every === "month") return `Every ${schedule.day}${SUFFIXES[ORDINALS.select(schedule.day)] ?? "th"} at ${schedule.time}`;
    const days = schedule.days.join();
    if (days === "MON,TUE,WED,THU,FRI") return `On weekdays at ${schedule.time}`;
    const [first] = schedule.days;
    if (schedule.days.length === 1 && first !== undefined) return `Every ${LONG_DAYS[first]} at ${schedule.time}`;
    return `${schedule.days.map((day) => DAYS[day]).join(", ")} at ${schedule.time}`;
  },
  pattern: (cron: string) => `At ${cron}`,
  inZone: (words: string, timeZone: string) => `${words} (${timeZone})`,
  interval: (count: number, unit: "second" | "minute" | "hour" | "day") => `Every ${count === 1 ? unit : `${number(count)} ${unit}s`}`,
  withinHours: (words: string, from: string, to: string, days: readonly Weekday[] | undefined) =>
    `${words}, ${from} to ${to}${days === undefined ? "" : ` on ${days.map((day) => DAYS[day]).join(", ")}`}`,
  atEvents: (types: readonly string[]) => `At ${types.join(", ")}`,
  atCalls: (scheme: WebhookScheme) => (scheme === "none" ? "When a service calls" : `When ${automationsText.schemes[scheme]} calls`),
  schemes: { none: "any service", github: "GitHub", slack: "Slack", stripe: "Stripe", standard: "Standard Webhooks" },

  // Runs
  runs: "History",
  noRuns: "It has not run yet.",
  moreRuns: "Show earlier runs",
  nextRuns: "Next runs",
  noNextRuns: "No run is planned.",
  yourTime: (timeZone: string) => `In your time zone, ${timeZone}`,
  statuses: {
    ...{ queued: "Waiting to start", running: "Running", waiting: "Needs your decision", succeeded: "Done", failed: "Failed" },
    ...{ cancelled: "Cancelled", skipped: "Skipped", missed: "Missed" },
  } satisfies Record<RunStatus, string>,
  nothingToReport: "Nothing to report",
  skippedWhy: "The run before had not ended.",
  missedWhy: "The gateway was not running.",
  causes: {
    ...{ schedule: "by schedule", interval: "by schedule", event: "at an event", webhook: "by a call", user: "by hand" },
  } satisfies Record<RunCause, string>,
  credits: (cost: string) => `${cost} credits`,
  openSession: "Open session",
  openSessionOf: (name: string) => `Open session: ${name}`,
  openRun: "Show steps",
  stepsOfRun: (time: string) => `Show steps: ${time}`,
  moreActions: "More actions",
  cancelRun: "Cancel run",
  run: "Run",

  // Steps of a run
  steps: "Steps",
  stepStatuses: {
    ...{ pending: "Not started", running: "Working", waiting: "Needs your decision", succeeded: "Done", failed: "Failed" },
    ...{ rejected: "Rejected", skipped: "Skipped", cancelled: "Cancelled" },
  } satisfies Record<StepStatus, string>,
  approved: "Approved",
  decidedBy: (what: string, name: string) => `${what} by ${name}`,
  nobodyDecided: "Nobody decided in time",
  decideUntil: (time: string) => `Until ${time}`,
  approve: "Approve",
  reject: "Reject",
  comment: "Comment for the next steps (optional)",
  onlyWriters: "You may not decide this.",
  decided: (isApproved: boolean) => (isApproved ? "Approved. The run continues." : "Rejected."),

  // Editor
  newTitle: "New automation",
  editTitle: (name: string) => `Edit ${name}`,
  examples: "Begin with an example",
  name: "Name",
  nameExample: "Nightly review",
  kind: "Kind of work",
  kinds: { task: "One task", workflow: "Several steps" },
  prompt: "What should the agent do?",
  placeholders: "Insert:",
  agent: "Agent",
  agentOfSteps: "Agent of steps without their own",
  defaultAgent: "Default agent",
  project: "Project",
  noProject: "No project",
  session: "Conversation",
  sessions: {
    own: "Continue the same session",
    new: "A new session for each run",
  } satisfies Record<AutomationSession, string>,

  step: (place: number) => `Step ${place}`,
  stepKinds: { agent: "An agent works", approval: "A person decides" },
  stepName: "Name",
  stepNameHint: "Small letters, digits and _",
  question: "What should the person decide?",
  withinHoursField: "Hours to decide",
  continues: "Session",
  ownSession: "A new session",
  continuesOf: (name: string) => `Continue that of ${name}`,
  starts: "Starts",
  startsAfter: "after the steps above",
  startsWith: "together with the step above",
  startsCustom: (names: readonly string[]) => (names.length === 0 ? "at once" : `after ${names.join(", ")}`),
  addStep: "Add a step",
  addApproval: "Add a decision",
  moveUp: (name: string) => `Move ${name} up`,
  moveDown: (name: string) => `Move ${name} down`,
  removeStep: (name: string) => `Remove ${name}`,

  when: "When should it run?",
  triggerKinds: { schedule: "At a time", interval: "At an interval", event: "At an event", webhook: "When a service calls" },
  removeTrigger: (words: string) => `Remove: ${words}`,
  every: "Repeat",
  everyChoices: [
    ["hour", "Every hour"],
    ["day", "Every day"],
    ["weekdays", "On weekdays"],
    ["week", "On some days of the week"],
    ["month", "Every month"],
    ["cron", "By a cron pattern"],
  ] as const,
  time: "Time",
  minute: "Minute",
  dayOfMonth: "Day",
  days: "Days",
  dayNames: LONG_DAYS,
  shortDays: DAYS,
  cron: "Cron pattern",
  cronHint: "Minute, hour, day of the month, month, day of the week",
  timeZone: "Time zone",
  intervalField: "Every",
  unit: "Unit",
  units: [
    ["60", "minutes"],
    ["3600", "hours"],
    ["86400", "days"],
    ["1", "seconds"],
  ] as const,
  onlyActive: "Only in some hours of the day",
  from: "From",
  to: "To",
  events: "Events",
  eventsHint: "Prefixes of journal entry types, separated by commas, such as turn.failed",
  scheme: "How does the service sign its calls?",
  noScheme: "It does not. The address has a secret.",
  webhookSecret: "Secret for signatures",
  keepSecret: "Leave it empty to keep the present one",
  addCondition: "Only for some calls",
  conditionField: "If this field",
  conditionHint: "Such as body.action",
  conditionValues: "is one of",
  removeCondition: (field: string) => `Remove the condition for ${field}`,
  urlAfterSave: "You get the address for the service when you have saved.",
  webhookUrl: "Address for the service",
  webhookUrlWhy: "Enter it at the service that should start the automation. It contains a secret.",
  rotateUrl: "Replace the address",
  copy: "Copy",

  report: "Send me the answer",
  reports: {
    ...{ never: "Never", findings: "Only if there is something to report", always: "After every run" },
  } satisfies Record<AutomationReport, string>,
  more: "Limits and exceptions",
  overlap: "If the last run has not ended",
  defaultOverlap: "Queue with events or webhooks, else skip",
  overlaps: {
    skip: "Skip the new one",
    queue: "Start the new one afterwards",
    allow: "Run both at once",
  } satisfies Record<OverlapPolicy, string>,
  catchUp: "If the gateway was not running in time",
  catchUps: {
    one: "Make up for the last run",
    all: "Make up for up to ten runs",
    none: "Leave it out",
  } satisfies Record<CatchUpPolicy, string>,
  timeout: "Longest run in minutes",
  maxCost: "Highest cost of a run in credits (optional)",
};
