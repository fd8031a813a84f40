import type { NewLanding } from "#sdk";
import type { Options } from "../../arguments.ts";
import type { OptionValues } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { SKIP_OPTIONS, skippedSteps } from "../../options/commit-options.ts";

/** Options of every command that starts landings. */
export const LANDING_OPTIONS = {
  way: {
    value: "WAY",
    about: "folder, remote or pull-request (default: depends on the repository)",
    choices: ["folder", "remote", "pull-request", "pull_request"],
  },
  rounds: { value: "N", about: "maximum number of repairs for each session; may be 0 (default: 3)" },
  "max-cost": { value: "CREDITS", about: "credits that each session's task, repairs and reviews may cost" },
  "max-minutes": { value: "N", about: "minutes for each turn of the agent (default: 120 with a task, else unlimited)", isCount: true },
  reviewer: { value: "AGENT", about: "agent that reads new code for you (default: the repository's, else that of a task)" },
  permissions: {
    value: "ANSWER",
    about: "routine, ask, allow or reject (default: routine, which allows edits, reading git, and the repository's commands)",
    choices: ["routine", "ask", "allow", "reject"],
  },
  "stop-before-merge": { about: "leave the pull request open once its checks have passed" },
  "allow-no-checks": { about: "merge a pull request without checks, if the test command passes" },
  bot: { multiple: true, value: "NAME", about: "also send this account's comments to the agent; can be repeated" },
  ...SKIP_OPTIONS,
} as const satisfies Options;

/** Options of `land` and `run --land` that a plan sets for each task. */
export const SINGLE_OPTIONS = {
  after: { multiple: true, value: "SESSION", about: "wait until this session has landed; can be repeated", isSession: true },
  job: { value: "NAME", about: "job that it belongs to, for landings follow and landings stop-all" },
  message: { short: "m", value: "TEXT", about: "message of the commit (default: the agent's, or the session's name)" },
  title: { value: "TEXT", about: "title of the pull request" },
  body: { value: "TEXT", about: "description of the pull request in Markdown" },
} as const satisfies Options;

export const NO_REVIEW_OPTION = { "no-review": { about: "let no agent review the work, which then lands unread" } } as const;

/** Options of `run` that require `--land`. */
export const TASK_OPTIONS = {
  ...SINGLE_OPTIONS,
  "changes-tests": { multiple: true, value: "PATH", about: "existing tests that the task may change, as in .gitignore; can be repeated" },
  ...NO_REVIEW_OPTION,
  ...LANDING_OPTIONS,
} as const satisfies Options;

/** Returns the fields of a landing for the options that were given. Pure. @throws UsageError */
export function readLanding(options: Partial<OptionValues<typeof TASK_OPTIONS>>): NewLanding {
  const { way, rounds, permissions, reviewer, job, title, body } = options;
  if (!/^\d+$/.test(rounds ?? "0")) throw new UsageError("--rounds must be 0 or a positive integer.");
  if (reviewer !== undefined && options["no-review"]) throw new UsageError("Give either --reviewer or --no-review, not both.");
  const fields = {
    ...{ way: way?.replace("-", "_"), permissions, reviewer, job, title, body, ...skippedSteps(options) },
    maxRounds: rounds && Number(rounds),
    maxCost: options["max-cost"],
    maxMinutes: options["max-minutes"],
    skipReview: options["no-review"],
    changesTests: options["changes-tests"],
    after: [...new Set(options.after)],
    commitMessage: options.message,
    bots: options.bot,
    stopBeforeMerge: options["stop-before-merge"],
    allowNoChecks: options["allow-no-checks"],
  };
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => isGiven(value)));
}

/** Whether a value is not that of an omitted option. Pure. */
export function isGiven(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false;
}
