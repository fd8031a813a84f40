import type { AgentSandbox } from "../../../../generated/gateway/types.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import type { SandboxPolicy } from "./sandbox-policy.ts";

const CALL = "sandbox.states";
/** Time for which the list of agents waits for another gateway, in ms. */
const ANSWER_MS = 1000;

type States = ReturnType<SandboxPolicy["states"]>;

/**
 * Returns a function that reads the state of each agent at the gateway with the least isolation, because a session may run at any of them.
 * Gateways that do not answer are left out.
 */
export function clusterStates(
  gateways: Pick<Gateways, "others" | "serve" | "call">,
  policy: Pick<SandboxPolicy, "states">,
): () => Promise<ReadonlyMap<string, AgentSandbox>> {
  gateways.serve(CALL, () => policy.states());
  return async () => {
    const calls = gateways.others.map((peer) => gateways.call<States>(peer, CALL, {}, AbortSignal.timeout(ANSWER_MS)).catch(() => []));
    const states = new Map(policy.states());
    for (const [agentType, other] of (await Promise.all(calls)).flat()) {
      const known = states.get(agentType);
      if (known !== undefined && opennessOf(other) > opennessOf(known)) states.set(agentType, fromOtherGateway(other));
    }
    return states;
  };
}

function opennessOf({ state, exceptions }: AgentSandbox): number {
  return state === "active" ? exceptions.length : Number.POSITIVE_INFINITY;
}

function fromOtherGateway(state: AgentSandbox): AgentSandbox {
  return state.cause === undefined ? state : { ...state, cause: `${state.cause} This applies to some gateways of the cluster.` };
}
