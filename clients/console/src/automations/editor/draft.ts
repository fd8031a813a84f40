import type {
  Automation,
  AutomationPatch,
  AutomationPolicy,
  AutomationReport,
  AutomationReview,
  AutomationSession,
  AutomationStep,
  AutomationTrigger,
  CatchUpPolicy,
  GithubPostKind,
  GithubResults,
  NewAutomation,
  OverlapPolicy,
  RetentionPolicy,
  SettingValues,
} from "#sdk";

/** The changes that remove all limits of an automation. */
const NO_RUN_LIMITS = { maxFailures: null, maxRunsPerDay: null, maxCostPerDay: null } satisfies AutomationPatch;

/** Start of a step: after all steps above, together with the step above, or after those that are named. */
export type Start = "after" | "with" | readonly string[];

/** A step as the editor shows it. */
export interface StepDraft {
  /** Identifies the step while the person edits it. */
  readonly key: string;
  readonly type: AutomationStep["type"];
  readonly name: string;
  /** Name by which other steps refer to it, while `name` is empty or that of another step. */
  readonly alias?: string | undefined;
  readonly start: Start;
  /** The prompt of an agent, or the question to a person. */
  readonly text: string;
  /** Empty for the default agent. */
  readonly agentType: string;
  /** Name of the step whose session continues; empty for a new session. */
  readonly continues: string;
  readonly settings: SettingValues | null;
  readonly withinHours: number;
}

/** An automation as the editor shows it. Texts are empty where the automation has nothing. */
export interface Draft {
  readonly name: string;
  readonly isWorkflow: boolean;
  /** Null unless the runs review pull requests. */
  readonly review: AutomationReview | null;
  readonly prompt: string;
  readonly steps: readonly StepDraft[];
  readonly agentType: string;
  readonly projectId: string;
  readonly settings: SettingValues | null;
  readonly policy: PolicyDraft;
  readonly session: AutomationSession;
  readonly triggers: readonly AutomationTrigger[];
  readonly webhookSecret: string;
  readonly report: AutomationReport;
  readonly github: GithubDraft;
  /** Empty for the default of the gateway, which depends on the triggers. */
  readonly overlap: OverlapPolicy | "";
  readonly catchUp: CatchUpPolicy;
  readonly retention: RetentionPolicy;
  readonly limits: RunLimitsDraft;
  readonly timeoutMinutes: number;
  readonly maxCost: string;
}

export const EMPTY: Draft = {
  ...{ settings: null, retention: {}, review: null, policy: policyDraft() },
  limits: runLimitsDraft({}),
  github: githubDraft(),
  ...{ name: "", isWorkflow: false, prompt: "", steps: [], agentType: "", projectId: "", session: "new", triggers: [], webhookSecret: "" },
  ...{ report: "always", overlap: "", catchUp: "one", timeoutMinutes: 60, maxCost: "" },
};

/** Returns an automation, or an example of one, for the editor. Pure. */
export function automationDraft(automation: NewAutomation | Automation): Draft {
  const { prompt = "", steps, agentType = "", projectId = "", triggers = [], maxCost = "", ...rest } = automation;
  const { name, session, report, overlap, catchUp, timeoutMinutes } = { ...EMPTY, ...rest };
  return {
    ...{ name, prompt, agentType, projectId, session, triggers, report, overlap, catchUp, timeoutMinutes, maxCost: String(maxCost) },
    limits: runLimitsDraft(automation),
    settings: automation.settings ?? null,
    policy: policyDraft(automation.policy),
    retention: automation.retention ?? {},
    review: automation.review ?? null,
    isWorkflow: steps !== undefined,
    steps: stepDrafts(steps ?? []),
    github: githubDraft(automation.github),
    webhookSecret: "",
  };
}

/** Whether each run has its own sessions. Pure. */
export function hasNewSessions({ isWorkflow, session }: Draft): boolean {
  return isWorkflow || session === "new";
}

/** Returns the request that creates an automation. Pure. */
export function newAutomation(draft: Draft): NewAutomation {
  const { name, isWorkflow, prompt, agentType, projectId, session, triggers, webhookSecret } = draft;
  const { report, overlap, catchUp, timeoutMinutes, maxCost } = draft;
  return {
    ...{ name: name.trim(), session, triggers: [...triggers], report, catchUp, timeoutMinutes },
    ...enteredRunLimits(draft.limits),
    ...(overlap === "" ? {} : { overlap }),
    ...enteredGithubField(draft.github),
    ...(isWorkflow ? { steps: stepsOf(draft.steps) } : { prompt }),
    ...(draft.settings === null ? {} : { settings: draft.settings }),
    ...(draft.review === null ? {} : { review: draft.review }),
    ...(hasNewSessions(draft) && Object.keys(draft.retention).length > 0 && { retention: draft.retention }),
    policy: enteredPolicy(draft.policy),
    ...(agentType === "" ? {} : { agentType }),
    ...(projectId === "" ? {} : { projectId }),
    ...(webhookSecret === "" ? {} : { webhookSecret }),
    ...(maxCost.trim() === "" ? {} : { maxCost: maxCost.trim() }),
  };
}

/** Returns the request that changes an automation. Triggers stand in it only if they were changed, because intervals restart. Pure. */
export function automationPatch(draft: Draft, before: Automation): AutomationPatch {
  const { triggers, ...changes } = newAutomation(draft);
  const areSameTriggers = JSON.stringify(triggers) === JSON.stringify(before.triggers);
  return {
    agentType: null,
    settings: null,
    projectId: null,
    maxCost: null,
    ...NO_RUN_LIMITS,
    github: null,
    retention: null,
    review: null,
    ...changes,
    ...(areSameTriggers ? {} : { triggers: triggers ?? [] }),
  };
}

/** Returns a name for a new step that no other one has. Pure. */
export function freeName(steps: readonly StepDraft[], base: string): string {
  const names = new Set(steps.map(({ name }) => name));
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base}_${number}`;
    if (!names.has(name)) return name;
  }
}

/** Steps that start together, and those that they wait for. */
interface Stage {
  readonly before: readonly string[];
  readonly names: readonly string[];
}

function next(stage: Stage, start: Start, name: string): Stage {
  return start === "with" ? { before: stage.before, names: [...stage.names, name] } : { before: stage.names, names: [name] };
}

function stepsOf(drafts: readonly StepDraft[]): AutomationStep[] {
  let stage: Stage = { before: [], names: [] };
  return drafts.map(({ type, name, start, text, agentType, continues, settings, withinHours }) => {
    stage = next(stage, start, name);
    const after = [...(typeof start === "string" ? stage.before : start)];
    if (type === "approval") return { type, name, after, question: text, withinHours };
    return {
      ...{ type, name, after, prompt: text },
      ...(agentType === "" || continues !== "" ? {} : { agentType, settings: {} }),
      ...(continues === "" ? {} : { continues }),
      ...(settings === null ? {} : { settings }),
    };
  });
}

function stepDrafts(steps: readonly AutomationStep[]): StepDraft[] {
  let stage: Stage = { before: [], names: [] };
  return steps.map((step, index) => {
    const { type, name } = step;
    const after = step.after ?? (index === 0 ? [] : [steps[index - 1]?.name ?? ""]);
    const start = (["after", "with"] as const).find(
      (way) => (way === "after" || index > 0) && areSame(next(stage, way, name).before, after),
    );
    stage = next(stage, start ?? after, name);
    return {
      ...{ key: name, type, name, start: start ?? after, agentType: "", continues: "", settings: null, withinHours: 168 },
      ...(type === "approval"
        ? { text: step.question, ...(step.withinHours === undefined ? {} : { withinHours: step.withinHours }) }
        : { text: step.prompt, agentType: step.agentType ?? "", continues: step.continues ?? "", settings: step.settings ?? null }),
    };
  });
}

function areSame(left: readonly string[], right: readonly string[]): boolean {
  return left.length === right.length && left.every((name) => right.includes(name));
}

type RunLimits = Pick<NewAutomation, "maxFailures" | "maxRunsPerDay" | "maxCostPerDay">;

/** The limits that stop an automation, as the editor shows them. Empty where the automation has none. */
export type RunLimitsDraft = Readonly<Record<keyof RunLimits, string>>;

/** Returns the limits of an automation for the editor. Pure. */
function runLimitsDraft({ maxFailures, maxRunsPerDay, maxCostPerDay = "" }: RunLimits): RunLimitsDraft {
  return { maxFailures: String(maxFailures ?? ""), maxRunsPerDay: String(maxRunsPerDay ?? ""), maxCostPerDay };
}

/** Returns the limits that somebody has entered. Pure. */
function enteredRunLimits({ maxFailures, maxRunsPerDay, maxCostPerDay }: RunLimitsDraft): RunLimits {
  return {
    ...(maxFailures === "" ? {} : { maxFailures: Number(maxFailures) }),
    ...(maxRunsPerDay === "" ? {} : { maxRunsPerDay: Number(maxRunsPerDay) }),
    ...(maxCostPerDay.trim() === "" ? {} : { maxCostPerDay: maxCostPerDay.trim() }),
  };
}

/** A policy as the editor shows it. Texts are empty for the defaults. */
export interface PolicyDraft {
  readonly permissions: Required<AutomationPolicy>["permissions"] | "";
  readonly questions: Required<AutomationPolicy>["questions"] | "";
  readonly git: Required<AutomationPolicy>["git"] | "";
  readonly hosts: string;
  readonly land: AutomationPolicy["land"];
}

/** Returns a policy for the editor. Pure. */
function policyDraft({ permissions, questions, git, hosts, land }: AutomationPolicy = {}): PolicyDraft {
  return {
    permissions: permissions ?? "",
    questions: questions ?? "",
    git: git ?? "",
    hosts: hosts === undefined ? "" : hosts.join(", ") || "none",
    land,
  };
}

/** Returns the policy for a request. Pure. */
function enteredPolicy({ permissions, questions, git, hosts, land }: PolicyDraft): AutomationPolicy {
  const entries = hosts.split(/[\s,]+/).filter((entry) => entry !== "");
  return {
    ...(permissions && { permissions }),
    ...(questions && { questions }),
    ...(git && { git }),
    ...(entries.length > 0 && { hosts: entries }),
    ...(land && { land }),
  };
}

/** Results at GitHub, as the editor shows them. Texts are empty where it has nothing. */
export interface GithubDraft {
  readonly post: GithubPostKind | "";
  /** Separated by commas. */
  readonly labels: string;
  readonly repository: string;
  readonly number: string;
}

/** Returns the results at GitHub for the editor. Pure. */
function githubDraft({ post, labels = [], repository = "", number }: GithubResults = {}): GithubDraft {
  return { post: post ?? "", labels: labels.join(", "), repository, number: String(number ?? "") };
}

/** Returns the field of a request; none if nothing is posted. Leaves out what the editor hides. Pure. */
export function enteredGithubField({ post, repository, number, ...draft }: GithubDraft): { github?: GithubResults } {
  if (post === "pullRequest") return { github: { post } };
  const labels = draft.labels.split(",").flatMap((label) => label.trim() || []);
  if (post === "" && labels.length === 0) return {};
  return {
    github: {
      ...(post !== "" && { post }),
      ...(labels.length > 0 && { labels }),
      ...(repository.trim() !== "" && { repository: repository.trim() }),
      ...(number !== "" && { number: Number(number) }),
    },
  };
}
