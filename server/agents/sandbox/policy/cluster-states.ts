import type { AgentSandbox } from "../../../../generated/gateway/types.ts";
import type { Gateways } from "../../../core/util/gateways.ts";
import { EXCEPTIONS } from "./explanations.ts";
import type { SandboxPolicy } from "./sandbox-policy.ts";

const CALL = "sandbox.states";
/** Time for which the list of agents waits for another gateway, in ms. */
const RESPONSE_MS = 1000;

type States = ReturnType<SandboxPolicy["states"]>;

/** Returns a function that reads the state of each agent at all gateways, because a session may run at any of them. */
export function clusterStates(
  gateways: Pick<Gateways, "others" | "serve" | "call">,
  policy: Pick<SandboxPolicy, "states">,
): () => Promise<ReadonlyMap<string, AgentSandbox>> {
  gateways.serve(CALL, () => policy.states());
  return async () => {
    const states = new Map(policy.states());
    const unknown: States = [...states.keys()].map((type) => [type, { state: "active", exceptions: [EXCEPTIONS.unknownGateway] }]);
    const calls = gateways.others.map((peer) =>
      gateways.call<States>(peer, CALL, {}, AbortSignal.timeout(RESPONSE_MS)).catch(() => unknown),
    );
    for (const [agentType, other] of (await Promise.all(calls)).flat()) {
      const known = states.get(agentType);
      // A gateway that runs programs without a sandbox matters more than one that runs none.
      if (known?.blocksPrograms && other.state !== "active" && !other.blocksPrograms) states.set(agentType, fromOtherGateway(other));
      if (known?.state === "active") states.set(agentType, other.state === "active" ? merged(known, other) : fromOtherGateway(other));
    }
    return states;
  };
}

function merged(known: AgentSandbox, other: AgentSandbox): AgentSandbox {
  const further = other.exceptions.filter(({ cause }) => !known.exceptions.some((exception) => exception.cause === cause));
  return { ...known, exceptions: [...known.exceptions, ...further] };
}

function fromOtherGateway(state: AgentSandbox): AgentSandbox {
  return state.cause === undefined ? state : { ...state, cause: `${state.cause} This applies to some gateways of the cluster.` };
}
