import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { SandboxPolicy } from "../../agents/sandbox/policy/sandbox-policy.ts";
import type { ProvisionSource } from "./provisions.ts";

const UNENFORCEABLE_HOSTS =
  "The session is restricted to certain hosts, but its agent has no sandbox here that could enforce this. Ask the operator for one, or remove the hosts from the automation's policy.";

/** Gives a session the rules of its sandbox. Nothing starts in one whose hosts cannot be enforced. */
export function isolationSource(policy: Pick<SandboxPolicy, "isolationOf">): ProvisionSource {
  return async ({ tenantId, session: { agentType, restrictions } }) => {
    const isolation = policy.isolationOf(agentType, restrictions?.hosts, tenantId);
    if (isolation !== undefined || restrictions?.hosts === undefined) return { isolation };
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message: UNENFORCEABLE_HOSTS }, { isSafe: true });
  };
}
