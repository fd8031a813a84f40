import type { AutomationPolicy } from "../../../../generated/gateway/types.ts";
import type { SandboxPolicy } from "../../../agents/sandbox/policy/sandbox-policy.ts";
import { hostRuleProblems } from "../../../core/config/host-entries.ts";
import { invalidField } from "../../../core/request/gateway-error.ts";
import { checkFields, checkSettingFields } from "../../../core/request/known-fields.ts";
import { HostRules } from "../../../core/security/host-rules.ts";
import type { Definition } from "../automation.ts";
import { automationAgents, type CostLimitChecks } from "../check-cost-limit.ts";
import { hasAgentOfAutomation } from "./policy.ts";

/** Knowledge of the gateway that the check of `policy.hosts` needs. */
export interface HostChecks extends CostLimitChecks {
  readonly sandboxPolicy: Pick<SandboxPolicy, "isolationOf">;
}

const POLICY_FIELDS: Record<keyof AutomationPolicy, true> = { permissions: true, questions: true, git: true, hosts: true };
const HOSTS_FIELD = "/policy/hosts";

/** Checks the form of the policy and the settings of an automation. Pure. @throws GatewayError INVALID_MESSAGE */
export function checkPolicy(definition: Definition): void {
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
