import type { AutomationLanding, AutomationPolicy, AutomationStep, AutomationTrigger } from "../../../generated/gateway/types.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import { hostRuleProblems } from "../../core/config/host-entries.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkFields, checkSettingFields } from "../../core/request/known-fields.ts";
import { found } from "../../core/request/resource.ts";
import { HostRules } from "../../core/security/host-rules.ts";
import { checkLandingOptions } from "../../repositories/landings/stored-landing.ts";
import type { RepositoryStore } from "../../repositories/remotes/repository-store.ts";
import { checkEntryTypes } from "../audit/entry-types.ts";
import { SESSION_RETENTION } from "../settings/values/known-settings.ts";
import type { Definition } from "./automation.ts";
import { automationAgents, type CostLimitChecks } from "./check-cost-limit.ts";
import { hasAgentOfAutomation, readsStrangers } from "./policy.ts";
import { checkGithubResults } from "./posts/check-github.ts";
import { cronSchedule, isTimeZone } from "./triggers/cron-schedule.ts";

const STEP_REFERENCE = /\{\{\s*steps\.([\w-]+)/g;

const POLICY_FIELDS: Record<keyof AutomationPolicy, true> = { permissions: true, questions: true, git: true, hosts: true, land: true };
const LANDING_FIELDS = {
  way: true,
  maxRounds: true,
  maxCost: true,
  stopBeforeMerge: true,
  allowNoChecks: true,
  bots: true,
  maxMinutes: true,
  reviewer: true,
  skipReview: true,
  changesTests: true,
};
const HOSTS_FIELD = "/policy/hosts";

/** Knowledge of the gateway that the check of an automation needs. */
export interface DefinitionChecks {
  /** @throws GatewayError AGENT_NOT_FOUND */
  readonly checkAgent: (agentType: string, tenantId: string) => Promise<void>;
  /** @throws GatewayError CONFIG_UNAVAILABLE */
  readonly hasProject: (tenantId: string, projectId: string) => Promise<boolean>;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/**
 * Checks those settings of an automation that a request contains.
 *
 * @throws GatewayError INVALID_MESSAGE, AGENT_NOT_FOUND, NOT_FOUND, CONFIG_UNAVAILABLE
 */
export async function checkDefinition(definition: Definition, given: object, tenantId: string, checks: DefinitionChecks): Promise<void> {
  const { agentType, projectId, triggers, prompt, steps } = definition;
  const { checkAgent, hasProject, now } = checks;
  if (prompt === undefined && steps === undefined) throw invalidField("/prompt", "is required unless there are steps");
  if (prompt !== undefined && steps !== undefined) throw invalidField("/steps", "must be omitted if there is a prompt");
  if ("steps" in given && steps !== undefined) {
    checkSteps(steps);
    for (const step of steps) if (step.type === "agent" && step.agentType !== undefined) await checkAgent(step.agentType, tenantId);
  }
  checkGithubResults(definition);
  checkPolicy(definition);
  checkReviewFields(definition);
  checkLanding(definition);
  checkRetention(definition);
  if ("triggers" in given) checkTriggers(triggers, now());
  if ("agentType" in given && agentType !== undefined) await checkAgent(agentType, tenantId);
  const reviewer = definition.policy?.land?.reviewer;
  if ("policy" in given && reviewer !== undefined) await checkAgent(reviewer, tenantId);
  if ("projectId" in given && projectId !== undefined && !(await hasProject(tenantId, projectId)))
    throw new GatewayError("NOT_FOUND", "The project does not exist.", {
      details: [{ path: "/projectId", message: "names no project" }],
    });
}

function checkRetention({ retention = {}, session, steps }: Definition): void {
  checkFields(retention, SESSION_RETENTION, "/retention");
  if (session === "own" && steps === undefined && Object.keys(retention).length > 0)
    throw invalidField("/retention", "requires a new session for each run");
}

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

/** Checks what the schema of steps cannot express. @throws GatewayError INVALID_MESSAGE */
function checkSteps(steps: readonly AutomationStep[]): void {
  const earlier = new Map<string, AutomationStep["type"]>();
  for (const [index, step] of steps.entries()) {
    const field = `/steps/${index}`;
    const checkEarlier = (name: string, path: string) => {
      if (!earlier.has(name)) throw invalidField(`${field}/${path}`, `must name an earlier step, and "${name}" is none`);
    };
    if (earlier.has(step.name)) throw invalidField(`${field}/name`, "must be different from the names of the other steps");
    for (const [position, name] of (step.after ?? []).entries()) checkEarlier(name, `after/${position}`);
    const [template, path] = step.type === "agent" ? [step.prompt, "prompt"] : [step.question, "question"];
    for (const [, name = ""] of template.matchAll(STEP_REFERENCE)) checkEarlier(name, path);
    if (step.type === "agent" && step.continues !== undefined) {
      checkEarlier(step.continues, "continues");
      if (earlier.get(step.continues) !== "agent") throw invalidField(`${field}/continues`, "must name a step of an agent");
      if (step.agentType !== undefined) throw invalidField(`${field}/agentType`, "must be omitted if the step continues another one");
    }
    earlier.set(step.name, step.type);
  }
}

/** Knowledge of the gateway that the checks of `policy.hosts` and `review` need. */
export interface HostChecks extends CostLimitChecks {
  readonly sandboxPolicy: Pick<SandboxPolicy, "isolationOf">;
  readonly repositories: Pick<RepositoryStore, "read">;
}

/** Pure. @throws GatewayError INVALID_MESSAGE */
function checkReviewFields({ review, steps, session, github, triggers }: Definition): void {
  if (review === undefined) return;
  if (!triggers.some(({ type }) => type === "webhook")) throw invalidField("/review", "requires a webhook trigger");
  if (steps !== undefined || session === "own" || github?.labels !== undefined || github?.post === "pullRequest") {
    throw invalidField("/review", "must be omitted with steps, the session own, labels, or the post pullRequest");
  }
}

/** Pure. @throws GatewayError INVALID_MESSAGE */
function checkLanding({ policy: { land } = {}, projectId, review, steps, session, github }: Definition): void {
  if (land === undefined) return;
  checkFields(land, LANDING_FIELDS satisfies Record<keyof AutomationLanding, boolean>, "/policy/land");
  checkLandingOptions(land, "/policy/land");
  if (projectId === undefined) throw invalidField("/projectId", "is required for a landing: name a project with a repository");
  if (steps !== undefined || review !== undefined || session === "own" || github?.post === "pullRequest") {
    throw invalidField("/policy/land", "must be omitted with steps, review, the session own, or the post pullRequest");
  }
}

/** Checks that the pull requests or the landings of an automation can be reviewed. @throws GatewayError NOT_FOUND, INVALID_MESSAGE */
export async function checkReview(definition: Definition, tenantId: string, checks: HostChecks): Promise<void> {
  const { review, policy: { land } = {} } = definition;
  if (review !== undefined) found(await checks.repositories.read(tenantId, review.repositoryId), "repository");
  else if (land === undefined || land.skipReview || !readsStrangers(definition)) return;
  const agentType = (await automationAgents(definition, tenantId, checks)).at(-1) ?? "";
  if (checks.sandboxPolicy.isolationOf(agentType) !== undefined) return;
  if (review === undefined) {
    const summary = `Strangers can write the text of a webhook or an event, but the reviewer "${agentType}" runs without a sandbox. Turn it on with diminuendo --sandbox, or ask the operator.`;
    throw invalidField("/policy/land/reviewer", "must be an agent with a sandbox", summary);
  }
  const summary = `Pull requests have other people's code, but the agent "${agentType}" runs without a sandbox. Ask the operator for one.`;
  throw invalidField("/review", "requires an agent with a sandbox", summary);
}

/** Checks the form of the policy and the settings of an automation. Pure. @throws GatewayError INVALID_MESSAGE */
function checkPolicy(definition: Definition): void {
  const { policy = {}, settings = {}, steps = [] } = definition;
  checkFields(policy, POLICY_FIELDS, "/policy");
  checkSettingFields(settings);
  const { hosts = [] } = policy;
  if (hosts.includes("host")) throw invalidField(HOSTS_FIELD, 'must not have the entry "host": omit the list to reach all permitted hosts');
  const [problem] = hostRuleProblems(hosts);
  if (problem !== undefined) throw invalidField(HOSTS_FIELD, problem);
  for (const [place, step] of steps.entries()) {
    if (step.type !== "agent") continue;
    const path = `/steps/${place}/settings`;
    checkSettingFields(step.settings, path);
    const escapes = step.continues === undefined && step.settings === undefined && !hasAgentOfAutomation(step, definition);
    if (escapes && Object.keys(settings).length > 0) {
      const summary = `The settings of the automation do not apply to the step "${step.name}", which names another agent. Give it its own settings, or {} for none.`;
      throw invalidField(path, "is required for another agent than that of the automation", summary);
    }
  }
}

/**
 * Checks that the hosts of an automation can be enforced, and that the operator permits them. Sandboxes apply both lists anyway, because that
 * of the operator can change.
 *
 * @throws GatewayError INVALID_MESSAGE, CONFIG_UNAVAILABLE
 */
export async function checkHosts(definition: Definition, tenantId: string, checks: HostChecks): Promise<void> {
  const hosts = definition.policy?.hosts;
  if (hosts === undefined) return;
  const isolations = (await automationAgents(definition, tenantId, checks)).map((agentType) => {
    const isolation = checks.sandboxPolicy.isolationOf(agentType, hosts);
    if (isolation !== undefined) return isolation;
    const summary = `The hosts cannot be enforced, because the agent "${agentType}" runs without a sandbox of the gateway. Ask the operator for one, or remove the hosts.`;
    throw invalidField(HOSTS_FIELD, "requires agents with a sandbox", summary);
  });
  const beyond = hosts.find((entry) => entry !== "none" && !isolations.some((each) => new HostRules(each.hosts).permitsEntry(entry)));
  if (beyond === undefined || isolations.length === 0) return;
  const summary = `The operator does not permit "${beyond}", and an automation cannot permit more. Remove it, or ask the operator to add it to SANDBOX_HOSTS.`;
  throw invalidField(HOSTS_FIELD, "must have only hosts that the operator permits", summary);
}
