import { isDeepStrictEqual } from "node:util";
import type {
  AgentStep,
  AutomationPolicy,
  EffectivePolicy,
  NewLanding,
  SessionRestrictions,
  SettingValues,
} from "../../../generated/gateway/types.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { Definition, StoredRun } from "./automation.ts";
import { stepAgent } from "./automation.ts";
import type { AgentTerms } from "./turns/local-turn.ts";

/* What the agents of an automation may do. All functions are pure. */

type Run = Pick<StoredRun, "definition" | "input">;

/** The terms of any other session. */
const ATTENDED: EffectivePolicy = { permissions: "ask", questions: "ask", git: "write" };
const READ_ONLY: EffectivePolicy = { permissions: "reject", questions: "dismiss", git: "read" };

/** Returns the policy that an automation states. For one from before policies, it states what keeps its behaviour. */
export function statedPolicy(definition: Definition): AutomationPolicy {
  return definition.policy ?? (readsStrangers(definition) ? ATTENDED : {});
}

/** @param input data of a run, which can come from a trigger that the automation no longer has */
export function effectivePolicy(definition: Definition, input: Run["input"] = {}): EffectivePolicy {
  if (definition.policy === undefined) return ATTENDED;
  const { land: _land, ...ofAgents } = definition.policy;
  return { ...(isExposed({ definition, input }) ? READ_ONLY : ATTENDED), ...ofAgents };
}

/** Returns `permissions` for the landing of a run. Where the run asks only by default, the landing has its own default. */
export function repairPermissionsOf({ definition, input }: Run): Required<NewLanding>["permissions"] {
  const { permissions } = effectivePolicy(definition, input);
  const isDefault = definition.policy !== undefined && definition.policy.permissions === undefined;
  return permissions === "ask" && isDefault ? "routine" : permissions;
}

/** Returns the terms for the agent of a run, or of one of its steps. */
export function agentTerms({ definition, input }: Run, step?: AgentStep): AgentTerms {
  const { permissions, questions, ...limits } = effectivePolicy(definition, input);
  const inherited = step === undefined || hasAgentOfAutomation(step, definition) ? definition.settings : undefined;
  return {
    requests: { permissions, questions },
    restrictions: restrictionsOf(limits),
    settings: combined(inherited, step?.settings),
    // For a pull request, the gateway pushes the work itself.
    failsWithPush: definition.github?.post !== "pullRequest",
  };
}

/** Whether the settings of an automation apply to a step. Modes and options differ between agents. */
export function hasAgentOfAutomation(step: AgentStep, { steps = [], agentType }: Definition): boolean {
  return (stepAgent(step, steps) ?? agentType) === agentType;
}

/** Whether a run can work in the session that an automation keeps for its definition. */
export function fitsOwnSession({ definition, input }: Run, current: Definition): boolean {
  const sessionOf = (run: Run) => {
    const { session, agentType, projectId } = run.definition;
    const { settings, restrictions } = agentTerms(run);
    return [session, agentType, projectId, settings, restrictions, isExposed(run)];
  };
  return isDeepStrictEqual(sessionOf({ definition, input }), sessionOf({ definition: current, input: {} }));
}

/** Returns the metadata of a session that a run creates. See `isScheduled`. */
export function sessionMetadata(run: Run & Pick<StoredRun, "id" | "automationId">, step?: string): Record<string, unknown> {
  const { id: runId, automationId } = run;
  return { automation: { automationId, runId, ...omitUndefined({ step }), ...(!isExposed(run) && { isScheduled: true }) } };
}

function isExposed({ definition, input }: Run): boolean {
  return readsStrangers(definition) || "body" in input || "event" in input;
}

export function readsStrangers({ triggers }: Definition): boolean {
  return triggers.some(({ type }) => type === "webhook" || type === "event");
}

function restrictionsOf({ git, hosts }: Pick<EffectivePolicy, "git" | "hosts">): SessionRestrictions | null {
  if (git === "write" && hosts === undefined) return null;
  return { ...(git === "read" && { git }), ...omitUndefined({ hosts }) };
}

function combined(first: SettingValues = {}, second: SettingValues = {}): SettingValues {
  const options = { ...first.options, ...second.options };
  return { ...omitUndefined({ modeId: second.modeId ?? first.modeId }), ...(Object.keys(options).length > 0 && { options }) };
}
