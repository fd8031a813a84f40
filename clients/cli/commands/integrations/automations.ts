import type {
  Automation,
  AutomationPatch,
  AutomationPolicy,
  AutomationTrigger,
  GithubPost,
  NewAutomation,
  RecordedRun,
  RestClient,
} from "#sdk";
import { HOLD_REASONS, runStartText } from "../../../shared/automation-runs.ts";
import { collect } from "../../../shared/collect.ts";
import { agentChoicesOf } from "../../../shared/sandbox-notes.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { noteMissingSandbox, readSettings, SETTING_OPTIONS } from "../../options/agent-settings.ts";
import { readJson } from "../../options/json-file.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine, utcMinute } from "../../style.ts";

const DEFAULT_LIMIT = 20;
const MAX_PAGE = 200;
const TEXT_LENGTH = 80;
/** Options that specify what the agent of an automation may do. */
const POLICY_OPTIONS = {
  permissions: {
    value: "ANSWER",
    about: "allow, reject or ask for permission requests (default: ask; with --event, reject)",
    choices: ["allow", "reject", "ask"],
  },
  questions: {
    value: "ANSWER",
    about: "dismiss or ask for questions of the agent (default: ask; with --event, dismiss)",
    choices: ["dismiss", "ask"],
  },
  git: { value: "ACCESS", about: "read or write (default: write; with --event, read)", choices: ["read", "write"] },
  land: { value: "WAY", about: "land the work of each run, once an agent has reviewed it", choices: ["folder", "remote", "pull-request"] },
  reviewer: { value: "AGENT", about: "with --land: agent that reviews the work (default: the repository's, or the automation's own)" },
  "no-review": { about: "with --land: land the work although nobody has read it" },
  "changes-tests": { value: "PATH", about: "with --land: existing tests that a run may change; repeat it for several", multiple: true },
  "max-minutes": { value: "MINUTES", about: "with --land: time limit for each repair (default: 120)", isCount: true },
  host: { value: "HOST", about: "the only host that the agent reaches, or none; repeat it for several", multiple: true },
} as const satisfies Options;

const CREATE_OPTIONS = {
  cron: { value: "PATTERN", about: "times as a cron pattern with five fields; repeat it for several", multiple: true },
  "time-zone": { value: "ZONE", about: "time zone of the patterns, for example Europe/Vienna (default: your own)" },
  every: { value: "SECONDS", about: "time from one run to the next", isCount: true },
  event: {
    value: "TYPE",
    about: "prefix of the types of entries that start a run, for example turn.failed; repeat it for several",
    multiple: true,
  },
  agent: { value: "AGENT", about: "agent that does the work (default: that of the project, or of the gateway)" },
  project: { value: "ID", about: "project of the sessions" },
  ...SETTING_OPTIONS,
  ...POLICY_OPTIONS,
} as const satisfies Options;

const DECISION_OPTIONS = {
  comment: { value: "TEXT", about: "reason, which later steps can use" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "automations list",
    about: "list the automations of the tenant",
    example: "diminuendo automations list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.automations.list());
      return listing(
        found,
        ["ID", "STATE", "NEXT RUN (UTC)", "LAST RUN", "NAME"],
        automationRow,
        "No automations. Create one with: diminuendo automations create",
      );
    },
  }),
  command({
    name: "automations create",
    about: "create an automation that runs on a schedule, at events or on request, and print its ID",
    example: 'diminuendo automations create "Morning report" "Summarize the open issues." --cron "0 9 * * MON-FRI"',
    arguments: [{ name: "NAME" }, { name: "PROMPT" }],
    options: CREATE_OPTIONS,
    async run({ args: [name, prompt], options, rest }) {
      const { agent: agentType, project: projectId } = options;
      const { body } = await rest.automations.create({
        body: {
          name,
          prompt,
          triggers: readTriggers(options),
          ...readSettings(options),
          policy: readPolicy(options),
          ...(agentType === undefined ? {} : { agentType }),
          ...(projectId === undefined ? {} : { projectId }),
        },
      });
      return defined(rest, body, "Created");
    },
  }),
  command({
    name: "automations define",
    about: "create or change an automation from a JSON file, which can have every field of the REST API",
    example: "diminuendo automations define release.json",
    details: "The file has the fields of a new automation, for example steps and webhook triggers. With --id it has those to change.",
    arguments: [{ name: "FILE" }],
    options: { id: { value: "ID", about: "automation to change (default: create one)" } },
    /** Creates or changes an automation by a file. The gateway checks its fields. */
    async run({ args: [file], options, rest }) {
      const { automations } = rest;
      const definition = readJson(file);
      const automationId = options.id;
      if (automationId === undefined)
        return defined(rest, (await automations.create({ body: definition as NewAutomation })).body, "Created");
      return defined(rest, (await automations.update({ automationId, body: definition as AutomationPatch })).body, "Changed");
    },
  }),
  command({
    name: "automations show",
    about: "print an automation as JSON",
    example: "diminuendo automations show $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [automationId], rest }) {
      const { body } = await rest.automations.read({ automationId });
      return { json: body, text: JSON.stringify(body, null, 2) };
    },
  }),
  command({
    name: "automations approve",
    about: "approve a step that waits for a decision",
    example: "diminuendo automations approve $ID release",
    arguments: [{ name: "RUN" }, { name: "STEP" }],
    options: DECISION_OPTIONS,
    run({ args: [runId, step], options, rest }) {
      return decide(rest, { runId, step }, true, options.comment);
    },
  }),
  command({
    name: "automations reject",
    about: "reject a step that waits for a decision, which cancels the run",
    example: 'diminuendo automations reject $ID release --comment "Not on Fridays"',
    arguments: [{ name: "RUN" }, { name: "STEP" }],
    options: DECISION_OPTIONS,
    run({ args: [runId, step], options, rest }) {
      return decide(rest, { runId, step }, false, options.comment);
    },
  }),
  command({
    name: "automations run",
    about: "start a run now, and print its ID",
    example: "diminuendo automations run $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [automationId], rest }) {
      const { body } = await rest.automations.run({ automationId });
      return {
        json: body,
        note: runStartText(body),
        text: body.id,
      };
    },
  }),
  command({
    name: "automations runs",
    about: "list the runs of an automation, newest first",
    example: "diminuendo automations runs $ID",
    arguments: [{ name: "ID" }],
    options: { limit: { value: "COUNT", about: "maximum number of runs (default: 20)", isCount: true } },
    async run({ args: [automationId], options, rest }) {
      const { limit = DEFAULT_LIMIT } = options;
      const found = await collect(rest.automations.runs({ automationId, limit: Math.min(limit, MAX_PAGE) }), limit);
      return listing(found, ["ID", "STATUS", "CAUSE", "PLANNED (UTC)", "SESSION", "RESULT"], runRow, "No runs.");
    },
  }),
  command({
    name: "automations next",
    about: "print the times of the next runs",
    example: "diminuendo automations next $ID --count 3",
    arguments: [{ name: "ID" }],
    options: { count: { value: "COUNT", about: "number of times (default: 10)", isCount: true } },
    async run({ args: [automationId], options, rest }) {
      const { count } = options;
      const { body } = await rest.automations.next({ automationId, ...(count === undefined ? {} : { count }) });
      if (body.items.length === 0) return { json: body.items, note: "No run is planned." };
      return { json: body.items, text: body.items.join("\n") };
    },
  }),
  command({
    name: "automations cancel",
    about: "cancel a run, and stop its agent",
    example: "diminuendo automations cancel $ID",
    arguments: [{ name: "RUN" }],
    async run({ args: [runId], rest }) {
      const { body } = await rest.automationRuns.cancel({ runId });
      return { json: body, note: "Cancelled the run." };
    },
  }),
  command({
    name: "automations retry",
    about: "repeat a run that has not succeeded, with its input, and print the ID of the new run",
    example: "diminuendo automations retry $ID",
    arguments: [{ name: "RUN" }],
    async run({ args: [runId], rest }) {
      const { body } = await rest.automationRuns.retry({ runId });
      return { json: body, note: "Repeated the run.", text: body.id };
    },
  }),
  command({
    name: "automations pause",
    about: "pause the triggers and the queued runs of an automation; you can still start a run yourself",
    example: "diminuendo automations pause $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [automationId], rest }) {
      const { body } = await rest.automations.pause({ automationId });
      return { json: body, note: "Paused the automation." };
    },
  }),
  command({
    name: "automations resume",
    about: "resume the triggers and the queued runs of an automation",
    example: "diminuendo automations resume $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [automationId], rest }) {
      const { body } = await rest.automations.resume({ automationId });
      return { json: body, note: "Resumed the automation." };
    },
  }),
  command({
    name: "automations delete",
    about: "delete an automation with its runs",
    example: "diminuendo automations delete $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [automationId], rest }) {
      await rest.automations.delete({ automationId });
      return { json: { id: automationId, deleted: true }, note: "Deleted the automation." };
    },
  }),
];

async function decide(
  rest: RestClient,
  step: { runId: string; step: string },
  approved: boolean,
  comment: string | undefined,
): Promise<Result> {
  const { body } = await rest.automationRunSteps.decide({ ...step, body: { approved, ...(comment === undefined ? {} : { comment }) } });
  return { json: body, note: `${approved ? "Approved" : "Rejected"} the step.` };
}

/** Reports the ID of an automation, when it runs and where its requests go. */
async function defined(rest: RestClient, automation: Automation, done: "Created" | "Changed"): Promise<Result> {
  const { projectId, policy } = automation;
  const project = projectId ? await rest.projects.read({ projectId }).catch(() => undefined) : undefined;
  await noteMissingSandbox(rest, agentChoicesOf(automation, project?.body), policy?.permissions === "allow");
  const { id, nextRunAt, webhookUrl } = automation;
  const next = nextRunAt === undefined ? "" : ` It runs next at ${utcMinute(nextRunAt)} UTC.`;
  const url = webhookUrl === undefined ? "" : ` Requests go to ${webhookUrl}`;
  return { json: automation, note: `${done} the automation.${next}${url}`, text: id };
}

function readTriggers(options: OptionValues<typeof CREATE_OPTIONS>): AutomationTrigger[] {
  const timeZone = options["time-zone"] ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
  const { every: seconds, event: types } = options;
  return [
    ...options.cron.map((cron) => ({ type: "schedule", cron, timeZone }) as const),
    ...(seconds === undefined ? [] : [{ type: "interval", seconds } as const]),
    ...(types.length === 0 ? [] : [{ type: "event", types } as const]),
  ];
}

function automationRow({ id, state, nextRunAt, lastRun, name }: Automation): string[] {
  return [id, state, nextRunAt === undefined ? "" : utcMinute(nextRunAt), lastRun?.status ?? "", oneLine(name, TEXT_LENGTH)];
}

function runRow({ id, status, cause, plannedAt, sessionId, error, answer, heldBy, retriedBy, github }: RecordedRun): string[] {
  const result = heldBy === undefined ? (error?.message ?? answer ?? "") : HOLD_REASONS[heldBy];
  const shown = retriedBy === undefined ? status : `${status}, repeated`;
  return [id, shown, cause, utcMinute(plannedAt), sessionId ?? "", githubPostText(github) ?? oneLine(result, TEXT_LENGTH)];
}

/** Returns the page of a result at GitHub, or why it is not there; undefined if there is nothing to post. */
function githubPostText(post: GithubPost | undefined): string | undefined {
  if (post === undefined || post.status === "skipped") return undefined;
  const { status, url = "", message } = post;
  return oneLine(status === "posted" ? url : `GitHub: ${status}. ${message ?? ""}`, 2 * TEXT_LENGTH);
}

/** Reads the values of `POLICY_OPTIONS`. Pure. */
function readPolicy(options: OptionValues<typeof POLICY_OPTIONS>): AutomationPolicy {
  const { permissions, questions, git, host, land, reviewer, "changes-tests": tests, "max-minutes": maxMinutes } = options;
  const terms = {
    ...(reviewer !== undefined && { reviewer }),
    ...(options["no-review"] && { skipReview: true }),
    ...(tests.length > 0 && { changesTests: [...tests] }),
    ...(maxMinutes !== undefined && { maxMinutes }),
  };
  if (land === undefined && Object.keys(terms).length > 0) {
    throw new UsageError("--reviewer, --no-review, --changes-tests and --max-minutes require --land.");
  }
  return {
    ...(permissions && { permissions }),
    ...(questions && { questions }),
    ...(git && { git }),
    ...(land && { land: { way: land === "pull-request" ? "pull_request" : land, ...terms } }),
    ...(host.length > 0 && { hosts: [...host] }),
  };
}
